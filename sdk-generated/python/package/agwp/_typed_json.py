"""Encodes typed values as plain JSON."""

from __future__ import annotations

import dataclasses
import json
from collections.abc import Iterable
from functools import lru_cache
from typing import Any, cast

from pydantic import BaseModel, PydanticUserError, RootModel, TypeAdapter
from pydantic_core import to_jsonable_python

from agwp._portable import SERIALIZERS, ContractModel

_SCALARS = frozenset((str, int, float, bool, type(None)))


def encode_typed(value: object) -> object:
    """Returns a model, a dataclass or another value that pydantic can encode as plain JSON."""
    exclude = unset_nones(value)
    if dataclasses.is_dataclass(value) and (adapter := _portable_adapter(cast(Any, type(value)))):
        return adapter.dump_python(value, mode="json", by_alias=True, exclude=exclude, warnings="error")
    # NaN stays NaN instead of becoming null, so that the caller rejects it.
    return to_jsonable_python(value, by_alias=True, exclude=exclude, inf_nan_mode="constants")


def unset_nones(value: Any) -> Any:
    """Returns pydantic's ``exclude`` for the model fields that were never set and are None, so that ``model_fields_set`` survives decoding."""
    kind = type(cast(object, value))
    unset: dict[object, object] = {}
    members: Iterable[tuple[object, object]]
    if kind in _SCALARS:
        return None
    if issubclass(kind, dict):
        members = value.items()
    elif issubclass(kind, (list, tuple)):
        members = enumerate(cast("list[object]", value))
    elif issubclass(kind, RootModel):
        return unset_nones(value.root)
    elif issubclass(kind, BaseModel):
        members = vars(cast(object, value)).items()
        unset = {name: True for name, member in members if member is None and _is_absent(value, name)}
    elif dataclasses.is_dataclass(kind):
        members = [(field.name, getattr(value, field.name, None)) for field in dataclasses.fields(value)]
    else:
        return None
    return {**unset, **{key: inner for key, member in members if (inner := unset_nones(member))}} or None


def _is_absent(model: BaseModel, name: str) -> bool:
    """Whether None in this field stands for an absent field instead of null."""
    return name not in model.model_fields_set or (isinstance(model, ContractModel) and type(model).model_fields[name].default is None)


def sort_sets(encoded: object, dumped: object) -> object:
    """Sorts the arrays of ``encoded`` that are sets in pydantic's Python dump, because the order of a set differs between processes."""
    unchanged = encoded
    if isinstance(encoded, dict) and isinstance(dumped, dict):
        members, originals = cast("dict[str, object]", encoded), cast("dict[object, object]", dumped)
        if len(members) == len(originals):
            return {key: sort_sets(member, original) for (key, member), original in zip(members.items(), originals.values())}
    elif isinstance(encoded, list):
        items = cast("list[object]", encoded)
        if isinstance(dumped, (set, frozenset)):
            return sorted(items, key=json.dumps)
        if isinstance(dumped, (list, tuple)) and len(items) == len(cast("list[object]", dumped)):
            return list(map(sort_sets, items, cast("list[object]", dumped)))
    return unchanged


@lru_cache(maxsize=256)
def _portable_adapter(kind: type) -> TypeAdapter[Any] | None:
    """Returns an adapter if the dataclass has a portable field, because ``to_jsonable_python`` ignores the annotations of a dataclass."""
    try:
        adapter: TypeAdapter[Any] = TypeAdapter(kind)
    except (PydanticUserError, TypeError):
        return None
    return adapter if _is_portable(adapter.core_schema) else None


def _is_portable(schema: object) -> bool:
    if isinstance(schema, dict):
        return any(map(_is_portable, cast("dict[str, object]", schema).values()))
    if isinstance(schema, (list, tuple)):
        return any(map(_is_portable, cast("list[object]", schema)))
    return any(schema is serializer for serializer in SERIALIZERS)
