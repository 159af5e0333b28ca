"""Converts between the typed values of one job type and JSON."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import logging
from functools import lru_cache
from typing import Any, Generic, TypeVar, cast

from pydantic import AliasChoices, BaseModel, TypeAdapter, ValidationError
from pydantic_core import ErrorDetails, PydanticSerializationError

from agwp._difference import difference
from agwp._exact_json import Literals, quote_decimals
from agwp._json_kinds import JsonKinds
from agwp._masking import mask_secrets
from agwp._typed_json import sort_sets, unset_nones

T = TypeVar("T")

_log = logging.getLogger("agwp")
_MASKED_SECRET = '"**********"'
# The errors whose messages can quote the value.
_MESSAGES = {
    "assertion_error": "A validator rejected the value",
    "value_error": "A validator rejected the value",
    "union_tag_invalid": "Input should have one of the tags {expected_tags} in {discriminator}",
    "uuid_parsing": "Input should be a valid UUID",
    "zoneinfo_str": "Input should be a valid time zone",
}


class Codec(Generic[T]):
    """``field`` is the job's field that holds the values, such as ``payload``."""

    def __init__(self, value_type: type[T], field: str, queue: str, strict: bool) -> None:
        self.strict = strict
        self._adapter: TypeAdapter[T]
        self._adapter, self._kinds = _analyze(value_type)
        self._field = field
        self._queue = queue
        self._warned = False

    def check_unambiguous(self, strict: bool) -> None:
        """Raises ``ValueError`` in strict mode, and otherwise warns, if other languages would misread the type."""
        if self._kinds.has_plain_bytes:
            problem = f"the {self._field} type for queue {self._queue} has plain bytes, which other SDKs read and write as base64: use agwp.Bytes"
            if strict:
                raise ValueError(problem)
            _log.warning("%s; a strict job type would reject it", problem)

    def encode(self, value: T) -> object:
        """Returns the value as JSON. If that decodes to another value, raises ``ValueError`` in strict mode, and otherwise warns once."""
        try:
            unset = unset_nones(value)
            encoded = self._dump(value, unset)
            decoded = self.decode(encoded, {})
            if unset and decoded != value:
                # The omitted fields may be all that distinguishes the members of a union.
                complete = self._dump(value, None)
                if (exact := self.decode(complete, {})) == value:
                    encoded, decoded = complete, exact
        except ValidationError as invalid:
            raise ValueError(f"the {self._field} for queue {self._queue} would not decode: {problems_of(invalid, self._field)}") from None
        except (PydanticSerializationError, UnicodeError, RecursionError) as error:
            raise ValueError(f"the {self._field} for queue {self._queue} cannot be encoded: {mask_secrets(str(error))}") from None
        # A field of type Any can change its Python type, as from UUID to str, and still have the same JSON. So does a secret, which pydantic masks.
        if decoded != value and (
            _unordered(self._dump(decoded, unset_nones(decoded))) != _unordered(encoded) or _MASKED_SECRET in json.dumps(encoded)
        ):
            raise ValueError(f"a worker would decode another {self._field} for queue {self._queue}; check for secret types and one-way aliases")
        if not self._warned and (changed := self.difference(value, decoded)):
            problem = f"the {self._field} for queue {self._queue} would not arrive as sent: {changed}"
            if self.strict:
                raise ValueError(problem)
            self._warned = True
            _log.warning("%s; a strict job type would reject it", problem)
        return encoded

    def encode_result(self, value: object) -> object:
        """Returns the value as JSON if it has the declared type, and otherwise unchanged."""
        try:
            return self._adapter.dump_python(cast(T, value), mode="json", by_alias=True, exclude=unset_nones(value), warnings="error")
        except (ValueError, TypeError, RecursionError):
            return value

    def decode(self, encoded: object, literals: Literals) -> T:
        """Raises ``pydantic.ValidationError`` if the JSON does not match the type."""
        text = json.dumps(encoded)
        self._kinds.validator.validate_json(text)
        # Only in JSON mode does a strict model accept a string as a UUID, datetime or Decimal.
        value = self._adapter.validate_json(text)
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
            return f"it cannot be compared ({type(error).__name__})"

    def _quote_decimals(self, encoded: object, value: T, literals: Literals) -> object:
        # A dump knows every kind of container and alias, but lacks a field that is excluded or has its own serializer.
        quoted = quote_decimals(encoded, self._adapter.dump_python(value, by_alias=True, round_trip=True, warnings=False), literals)
        return quote_decimals(quoted, _attributes(value), literals)

    def _dump(self, value: T, exclude: Any) -> object:
        options: dict[str, Any] = {"by_alias": True, "round_trip": True, "exclude": exclude}
        encoded = self._adapter.dump_python(value, mode="json", warnings="error", **options)
        if self._kinds.has_sets:
            # A set of models has no Python dump.
            with contextlib.suppress(TypeError):
                return sort_sets(encoded, self._adapter.dump_python(value, warnings=False, **options))
        return encoded


def _analyze(value_type: Any) -> tuple[TypeAdapter[Any], JsonKinds]:
    """Cached, because each call of ``step`` passes its type."""
    try:
        hash(value_type)
    except TypeError:
        return _cached_analysis.__wrapped__(value_type)
    return _cached_analysis(value_type)


@lru_cache(maxsize=256)
def _cached_analysis(value_type: Any) -> tuple[TypeAdapter[Any], JsonKinds]:
    adapter: TypeAdapter[Any] = TypeAdapter(value_type)
    adapter.rebuild()  # Completes a deferred schema, or raises for an undefined type.
    return adapter, JsonKinds(adapter.core_schema)


def problems_of(invalid: ValidationError, field: str) -> str:
    """Lists the errors without the invalid values, which may be secret."""
    return "; ".join(f"{'.'.join(map(str, error['loc'])) or field}: {_message_of(error)}" for error in invalid.errors())


def _message_of(error: ErrorDetails) -> str:
    return _MESSAGES[error["type"]].format_map(error.get("ctx", {})) if error["type"] in _MESSAGES else error["msg"]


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
