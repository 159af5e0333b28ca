"""Checks that each JSON value has the kind that its field declares, so that pydantic does not coerce it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import Any

from pydantic_core import SchemaValidator, core_schema

from agwp._portable import DURATION_EXPECTED

# A pydantic core schema. The library's union of TypedDicts does not suit a generic traversal.
Schema = Any

_ANY = core_schema.any_schema()
_STRING = core_schema.str_schema(strict=True)


def _matching(pattern: str, message: str) -> Schema:
    return core_schema.custom_error_schema(core_schema.str_schema(strict=True, pattern=pattern), "format", custom_error_message=message)


_SCALARS: dict[str, Schema] = {
    "NoneType": core_schema.none_schema(),
    "none": core_schema.none_schema(),
    "bool": core_schema.bool_schema(strict=True),
    "int": core_schema.int_schema(strict=True),
    "float": core_schema.float_schema(strict=True, allow_inf_nan=False),
    "str": _STRING,
    "bytes": _STRING,
    "uuid": _STRING,
    "time": _STRING,
    "decimal": core_schema.decimal_schema(allow_inf_nan=True),
    "date": _matching(r"^\d{4}-", "Input should be a date string such as 2027-03-27"),
    "datetime": _matching(r"^\d{4}-\d\d-\d\d.", "Input should be an RFC 3339 time string"),
    # pydantic writes years of 365 days, but never months.
    "timedelta": _matching(r"^[-+]?P[^MT]*(T.*)?$", DURATION_EXPECTED),
}
# Schemas that pass the input unchanged to the schema under this key.
_WRAPPERS = {
    "custom-error": "schema",
    "function-after": "schema",
    "json-or-python": "json_schema",
    "lax-or-strict": "lax_schema",
    "call": "arguments_schema",
}


class JsonKinds:
    """A validator with the structure of a type's schema, but with strict scalars and without classes or validator functions.

    pydantic's own strict mode would not do: after a ``before`` validator it rejects every string for a time and every object for a dataclass.
    What such a validator receives is left to that validator.

    Attributes:
        has_plain_bytes: whether the type has ``bytes`` that pydantic reads and writes as UTF-8 text.
        has_sets: whether the type has a set.
    """

    def __init__(self, schema: Schema) -> None:
        self.has_plain_bytes = False
        self.has_sets = False
        self.validator = SchemaValidator(self._convert(schema, {}), {"hide_input_in_errors": True})

    def _convert(self, schema: Schema, config: Mapping[str, Any]) -> Schema:
        kind, config = schema["type"], schema.get("config", config)
        if kind in _SCALARS:
            return self._scalar(schema, config)
        if kind == "function-after" and schema["schema"]["type"] == "bytes" and "serialization" in schema:
            return _STRING  # An explicit encoding, such as Base64Bytes.
        if kind in _WRAPPERS or kind in ("model", "dataclass"):
            return self._convert(schema[_WRAPPERS.get(kind, "schema")], config)
        if kind == "chain":
            return self._convert(schema["steps"][0], config)
        if kind in ("enum", "literal"):
            return _one_of(schema.get("members") or schema["expected"], kind)
        if kind in ("model-fields", "typed-dict", "dataclass-args"):
            return self._object(schema["fields"], config)
        return self._container(schema, config)

    def _scalar(self, schema: Schema, config: Mapping[str, Any]) -> Schema:
        kind = schema["type"]
        self.has_plain_bytes |= kind == "bytes" and config.get("val_json_bytes", "utf8") == "utf8"
        # A field with its own serializer, such as an ID that is written as a string, must read what it writes.
        is_custom = schema.get("strict") is False or "serialization" in schema
        return _ANY if is_custom or _accepts_numbers(kind, {**config, **schema}) else _SCALARS[kind]

    def _object(self, fields: list[Schema] | dict[str, Schema], config: Mapping[str, Any]) -> Schema:
        by_name: dict[str, Schema] = {field["name"]: field for field in fields} if isinstance(fields, list) else fields
        converted = {
            name: core_schema.typed_dict_field(
                self._convert(field["schema"], config),
                required=field.get("required", True) and field["schema"]["type"] != "default",
                validation_alias=field.get("validation_alias"),
            )
            for name, field in by_name.items()
            if field.get("init") is not False
        }
        lookup: Any = {key: config[key] for key in ("validate_by_name", "validate_by_alias", "loc_by_alias") if key in config}
        return core_schema.typed_dict_schema(converted, config=lookup)

    def _container(self, schema: Schema, config: Mapping[str, Any]) -> Schema:
        def convert(inner: Schema) -> Schema:
            return self._convert(inner or _ANY, config)

        kind = schema["type"]
        if kind in ("list", "set", "frozenset", "generator"):
            self.has_sets |= kind.endswith("set")
            return core_schema.list_schema(convert(schema.get("items_schema")))
        if kind == "tuple":
            return core_schema.tuple_schema(list(map(convert, schema["items_schema"])), variadic_item_index=schema.get("variadic_item_index"))
        if kind == "dict":
            return core_schema.dict_schema(values_schema=convert(schema.get("values_schema")))
        if kind == "nullable":
            return core_schema.nullable_schema(convert(schema["schema"]))
        if kind == "default":
            return core_schema.with_default_schema(convert(schema["schema"]), default=None)
        if kind == "union":
            choices: list[Schema] = [choice[0] if isinstance(choice, tuple) else choice for choice in schema["choices"]]
            return core_schema.union_schema([(convert(choice), _label(choice)) for choice in choices], mode="left_to_right")
        if kind == "tagged-union":
            return core_schema.tagged_union_schema({tag: convert(choice) for tag, choice in schema["choices"].items()}, schema["discriminator"])
        if kind == "arguments":
            return {**schema, "arguments_schema": [{**each, "schema": convert(each["schema"])} for each in schema["arguments_schema"]]}
        if kind == "definitions":
            definitions: list[Schema] = [{**convert(each), "ref": each["ref"]} for each in schema["definitions"]]
            return core_schema.definitions_schema(convert(schema["schema"]), definitions)
        return core_schema.definition_reference_schema(schema["schema_ref"]) if kind == "definition-ref" else _ANY


def _accepts_numbers(kind: str, settings: Mapping[str, Any]) -> bool:
    """Whether the type's own settings ask for a number in place of a string."""
    if kind == "str":
        return bool(settings.get("coerce_numbers_to_str"))
    if kind == "timedelta" and settings.get("ser_json_timedelta") == "float":
        return True
    return kind in ("date", "datetime", "time", "timedelta") and settings.get("ser_json_temporal", "iso8601") != "iso8601"


def _one_of(members: Iterable[object], kind: str) -> Schema:
    values = [member.value if isinstance(member, Enum) else member for member in members]
    names = sorted({type(value).__name__ for value in values})
    if kind == "literal" and names == ["str"]:
        return core_schema.literal_schema(values)  # It may select the member of a union.
    return core_schema.union_schema([_SCALARS.get(name, _ANY) for name in names])


def _label(schema: Schema) -> str:
    """The name of a union's member in the path of an error."""
    return str(schema["cls"].__name__ if "cls" in schema else schema.get("schema_ref", schema["type"]).partition(":")[0].rpartition(".")[2])
