"""Field types whose JSON form every SDK can read and write."""

from __future__ import annotations

import base64
import re
from datetime import timedelta
from decimal import Decimal
from typing import Annotated

from pydantic import BaseModel, BeforeValidator, ConfigDict, PlainSerializer
from pydantic_core import PydanticCustomError

DURATION_EXPECTED = "Input should be an ISO 8601 duration string such as PT5S; in Go, use agwp.Duration"

# Java gives each part its own sign.
_DURATION = re.compile(r"([-+]?)P(?=.)(?:(-?\d+)D)?(?:T(?=.)(?:(-?\d+)H)?(?:(-?\d+)M)?(?:(-?\d+(?:\.\d+)?)S)?)?", re.ASCII)
_DECIMAL_EXPONENT_MAX = 9999


def _read_bytes(value: object) -> object:
    try:
        return base64.b64decode(value, validate=True) if isinstance(value, str) else value
    except ValueError:
        raise PydanticCustomError("base64", "Input should be a standard base64 string with padding") from None


def _write_bytes(value: bytes) -> str:
    return base64.b64encode(value).decode("ascii")


def _read_duration(value: object) -> timedelta:
    if isinstance(value, timedelta):
        return value
    if not isinstance(value, str) or (match := _DURATION.fullmatch(value)) is None:
        raise PydanticCustomError("duration", DURATION_EXPECTED)
    sign, days, hours, minutes, seconds = match.groups("0")
    try:
        duration = timedelta(days=int(days), hours=int(hours), minutes=int(minutes), microseconds=int(Decimal(f"{seconds}e6")))
        return -duration if sign == "-" else duration
    except OverflowError:
        raise PydanticCustomError("duration", "Input should be a duration of at most 999999999 days") from None


def _write_duration(value: timedelta) -> str:
    seconds, rest = divmod(abs(value), timedelta(seconds=1))
    fraction = f".{rest.microseconds:06}".rstrip(".0")
    return f"{'-' if value < timedelta(0) else ''}PT{seconds}{fraction}S"


def _write_decimal(value: Decimal) -> str:
    if abs(value.adjusted()) > _DECIMAL_EXPONENT_MAX:
        raise ValueError(f"the exponent of a decimal must be -{_DECIMAL_EXPONENT_MAX} to {_DECIMAL_EXPONENT_MAX}")
    return f"{value:f}"


Bytes = Annotated[bytes, BeforeValidator(_read_bytes), PlainSerializer(_write_bytes, when_used="json")]
"""``bytes`` that are a standard base64 string in JSON. pydantic writes plain ``bytes`` as UTF-8 text."""

Duration = Annotated[timedelta, BeforeValidator(_read_duration), PlainSerializer(_write_duration, when_used="json")]
"""A ``timedelta`` that is an ISO 8601 string such as ``PT5S`` in JSON. pydantic writes a plain ``timedelta`` of 365 days or more with years."""

PlainDecimal = Annotated[Decimal, PlainSerializer(_write_decimal, when_used="json")]
"""A ``Decimal`` that is a string without an exponent in JSON. pydantic writes 0.00000001 as ``1E-8``."""

SERIALIZERS = (_write_bytes, _write_duration, _write_decimal)


class ContractModel(BaseModel):
    """The base class of models that are generated from a queue's contract.

    A job type omits a field that is None and defaults to None, because a contract rejects null unless the field is nullable. Unknown fields are
    kept, so that the server rejects a misspelt optional field, which pydantic would drop.
    """

    # The generator writes a default as it is in the contract, such as "PT5S" for a duration.
    model_config = ConfigDict(extra="allow", validate_default=True)
