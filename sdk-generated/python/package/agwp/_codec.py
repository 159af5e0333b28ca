"""Converts between the typed values of one job type and JSON."""

from __future__ import annotations

import dataclasses
import json
import logging
from typing import Generic, TypeVar, cast

from pydantic import AliasChoices, BaseModel, TypeAdapter, ValidationError

from agwp._difference import difference
from agwp._exact_json import Literals, quote_decimals

T = TypeVar("T")

_log = logging.getLogger("agwp")
_MASKED_SECRET = '"**********"'


class Codec(Generic[T]):
    """``field`` is the job's field that holds the values, such as ``payload``."""

    def __init__(self, value_type: type[T], field: str, queue: str, strict: bool) -> None:
        self.strict = strict
        self._adapter = TypeAdapter(value_type)
        self._field = field
        self._queue = queue
        self._warned = False

    def encode(self, value: T) -> object:
        """Returns the value as JSON. If that decodes to another value, raises ``ValueError`` in strict mode, and otherwise warns once."""
        encoded = self._dump(value)
        decoded = self.decode(encoded, {})
        # A field of type Any can change its Python type, as from UUID to str, and still have the same JSON. So does a secret, which pydantic masks.
        if decoded != value and (_unordered(self._dump(decoded)) != _unordered(encoded) or _MASKED_SECRET in json.dumps(encoded)):
            raise ValueError(f"a worker would decode another {self._field} for queue {self._queue}; check for secret types and one-way aliases")
        if not self._warned and (changed := self.difference(value, decoded)):
            problem = f"the {self._field} for queue {self._queue} would not arrive as sent: {changed}"
            if self.strict:
                raise ValueError(problem)
            self._warned = True
            _log.warning("%s; a strict job type would reject it", problem)
        return encoded

    def decode(self, encoded: object, literals: Literals) -> T:
        """Raises ``pydantic.ValidationError`` if the JSON does not match the type."""
        # Only in JSON mode does a strict model accept a string as a UUID, datetime or Decimal.
        value = self._adapter.validate_json(json.dumps(encoded))
        if not _has_float(encoded):
            return value
        # pydantic reads a JSON number through a float even for a Decimal field, but it reads a string exactly.
        try:
            quoted = self._quote_decimals(encoded, value, literals)
            if quoted == encoded:
                return value
            exact = self._adapter.validate_json(json.dumps(quoted))
            # A union such as `Decimal | str` would keep the string.
            return exact if self._quote_decimals(encoded, exact, literals) == quoted else value
        except (ValueError, TypeError):
            # The type's own validators or serializers require the float.
            return value

    def difference(self, sent: T, received: T) -> str | None:
        """Returns the first difference between a value and its decoded copy, or None."""
        try:
            return difference(sent, received, self._field)
        except (ValueError, TypeError, RecursionError) as error:
            return f"it cannot be compared ({error})"

    def _quote_decimals(self, encoded: object, value: T, literals: Literals) -> object:
        # A dump knows every kind of container and alias, but lacks a field that is excluded or has its own serializer.
        quoted = quote_decimals(encoded, self._adapter.dump_python(value, by_alias=True, round_trip=True, warnings=False), literals)
        return quote_decimals(quoted, _attributes(value), literals)

    def _dump(self, value: T) -> object:
        return self._adapter.dump_python(value, mode="json", by_alias=True, round_trip=True, warnings="error")


def problems_of(invalid: ValidationError, field: str) -> str:
    """Lists the errors without the invalid values, which may be secret."""
    return "; ".join(f"{'.'.join(map(str, error['loc'])) or field}: {error['msg']}" for error in invalid.errors())


def _attributes(value: object) -> object:
    """Returns the value with a dict in place of each model and dataclass, by the names that their fields are read from."""
    if isinstance(value, BaseModel):
        fields = type(value).model_fields
        return {key: _attributes(getattr(value, name, None)) for name, field in fields.items() for key in _keys(name, field.validation_alias)}
    if dataclasses.is_dataclass(value):
        return {field.name: _attributes(getattr(value, field.name, None)) for field in dataclasses.fields(value)}
    unchanged = value
    if isinstance(value, dict):
        return {key: _attributes(member) for key, member in cast("dict[object, object]", value).items()}
    return [_attributes(item) for item in cast("list[object]", value)] if isinstance(value, (list, tuple)) else unchanged


def _keys(name: str, alias: object) -> list[str]:
    keys: list[object] = [name, *alias.choices] if isinstance(alias, AliasChoices) else [name, alias]
    return [key for key in keys if isinstance(key, str)]


def _unordered(encoded: object) -> object:
    """Returns JSON with its arrays sorted, because equal sets can be dumped in different orders."""
    if isinstance(encoded, dict):
        return {key: _unordered(member) for key, member in cast("dict[str, object]", encoded).items()}
    if isinstance(encoded, list):
        return sorted(map(_unordered, cast("list[object]", encoded)), key=lambda item: json.dumps(item, sort_keys=True))
    return encoded


def _has_float(value: object) -> bool:
    if isinstance(value, dict):
        return any(map(_has_float, cast("dict[str, object]", value).values()))
    return any(map(_has_float, cast("list[object]", value))) if isinstance(value, list) else isinstance(value, float)
