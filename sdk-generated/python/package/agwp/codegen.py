"""Portable replacements for the types that datamodel-code-generator imports, under the names that its ``import-overrides`` option requires."""

from agwp._portable import Bytes, ContractModel, Duration, PlainDecimal

__all__ = ["Base64Str", "ContractModel", "Decimal", "timedelta"]

Base64Str = Bytes
"""``bytes``, as ``agwp.Bytes``. pydantic's ``Base64Str`` holds only UTF-8 text, and its constructor decodes the value."""

Decimal = PlainDecimal
"""A ``decimal.Decimal`` that is written without an exponent."""

timedelta = Duration
"""A ``datetime.timedelta`` that is written without years, as ``agwp.Duration``."""
