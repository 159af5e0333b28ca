"""Encodes and decodes the values of signals, which have the form of typed results."""

from __future__ import annotations

import contextlib
from typing import Any, ClassVar, TypeVar

from pydantic import ValidationError

from agwp._codec import Codec, problems_of
from agwp._generated.messages import Step
from agwp._message import literals_of
from agwp._outcome import encode_result
from agwp._typed_result import decode_result

T = TypeVar("T")


class SignalError(Exception):
    """A wait for a signal ended without a value. Unless the handler catches this error, the job becomes dead, because a retry would see the same.

    Attributes:
        reason: the job's ``last_error.reason`` in that case.
    """

    reason: ClassVar[str]


class SignalTimeout(SignalError):
    """The signal did not arrive before the timeout."""

    reason = "signal_timeout"


class InvalidSignal(SignalError):
    """The signal's value does not fit its type."""

    reason = "invalid_signal"


def encode_signal(value: T, value_type: type[T] | None, queue: str | None) -> dict[str, Any] | None:
    if value_type is None:
        return encode_result(value)
    return encode_result(Codec(value_type, "signal", queue or "of the job", strict=True).encode(value))


def value_of_signal(step: Step, codec: Codec[T] | None) -> T | None:
    """Returns the value of a finished wait, or None without a codec."""
    if step.signal != "received":
        raise SignalTimeout(f"the signal {step.name!r} did not arrive before its timeout")
    if codec is None:
        return None
    try:
        return decode_result(step.value or {}, literals_of(step), codec)
    except ValidationError as invalid:
        if not step.value:
            # The server stores None as an empty object.
            with contextlib.suppress(ValidationError):
                return codec.decode(None, {})
        raise InvalidSignal(f"the value of the signal {step.name!r} does not fit its type: {problems_of(invalid, 'value')}") from None
