"""Finds the first difference between a value and its decoded copy."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Mapping
from datetime import datetime
from decimal import Decimal
from typing import cast

from pydantic import BaseModel


def difference(sent: object, received: object, path: str) -> str | None:
    """Returns a path and what happens there, or None if the two are the same. A value may be secret, so none is named."""
    if sent is received:
        return None
    if (one := _as_mapping(sent)) is not None and (other := _as_mapping(received)) is not None:
        if one.keys() != other.keys():
            return f"{path} would arrive with other keys"
        return _first(difference(value, other[key], f"{path}.{key}") for key, value in one.items())
    return _difference_of_objects(sent, received, path)


def _difference_of_objects(sent: object, received: object, path: str) -> str | None:
    # An int is a valid float.
    if type(sent) is not type(received) and not (type(sent) is int and type(received) is float):
        return f"{path} would arrive as {type(received).__name__} instead of {type(sent).__name__}"
    if (fields := _fields(sent)) is not None:
        return difference(fields, _fields(received), path)
    if isinstance(sent, (list, tuple)):
        one, other = cast("list[object]", sent), cast("list[object]", received)
        if len(one) != len(other):
            return f"{path} would arrive with another length"
        return _first(difference(item, other[index], f"{path}[{index}]") for index, item in enumerate(one))
    return None if _comparable(sent) == _comparable(received) else f"{path} would arrive with another value"


def _as_mapping(value: object) -> Mapping[object, object] | None:
    return cast("Mapping[object, object]", value) if isinstance(value, Mapping) else None


def _fields(value: object) -> dict[str, object] | None:
    if isinstance(value, BaseModel):
        # Not vars(), which also has cached properties.
        return {**{name: getattr(value, name, None) for name in type(value).model_fields}, **(value.model_extra or {})}
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name, None) for field in dataclasses.fields(value)}
    # Without __eq__, a copy is never equal.
    return getattr(value, "__dict__", None) if type(value).__eq__ is object.__eq__ else None


def _comparable(value: object) -> object:
    """``==`` ignores the scale of a decimal and the offset of a time."""
    if isinstance(value, Decimal):
        # 1E+2 and 100 both have no decimal places.
        sign, _, exponent = parts = value.as_tuple()
        return (sign, value, min(exponent, 0)) if isinstance(exponent, int) else parts
    return value.isoformat() if isinstance(value, datetime) else value


def _first(differences: Iterable[str | None]) -> str | None:
    return next(filter(None, differences), None)
