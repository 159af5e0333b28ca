"""Decodes the result of a job, and reports why a job has none."""

from __future__ import annotations

import contextlib
import dataclasses
from typing import Any, TypeVar

from pydantic import BaseModel, ValidationError

from agwp._codec import Codec, problems_of
from agwp._exact_json import Literals, loads
from agwp._generated.messages import Job
from agwp._message import json_of, literals_of
from agwp._outcome import UnstorableResult, encode_result

R = TypeVar("R")


class ResultError(Exception):
    """A job has no result of the declared type. ``job`` is the job as the server last returned it."""

    def __init__(self, message: str, job: Job) -> None:
        super().__init__(message)
        self.job = job

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (str(self), self.job)


class JobNotFinished(ResultError):
    """The job has not finished within the timeout. It may still finish."""


class JobNotPassed(ResultError):
    """The job failed, is dead or was cancelled."""


class InvalidResult(ResultError):
    """The job has another type, or its result does not decode."""


def result_of(job: Job, type_name: str | None, codec: Codec[R]) -> R:
    if job.type != type_name:
        actual = "no type" if job.type is None else f"the type {job.type}"
        expected = "but the job type has no name" if type_name is None else f"not {type_name}"
        raise InvalidResult(f"job {job.job_id} has {actual}, {expected}", job)
    if job.finished_at is None:
        raise JobNotFinished(f"job {job.job_id} has not finished", job)
    if job.outcome != "passed":
        raise JobNotPassed(f"job {job.job_id} {_failure_of(job)}", job)
    try:
        return decode_result(job.result, literals_of(job), codec)
    except ValidationError as invalid:
        raise InvalidResult(f"the result of job {job.job_id} does not decode: {problems_of(invalid, 'result')}", job) from None


def check_result(value: R, stored: dict[str, Any] | None, codec: Codec[R]) -> None:
    """Raises :class:`UnstorableResult` unless ``stored`` decodes to ``value``, or to a model or dataclass that a dict stands for."""
    received, literals = loads("null" if stored is None else json_of(stored))
    try:
        decoded = decode_result(received, literals, codec)
        problem = None if _stands_for(value, decoded) else codec.difference(value, decoded)
    except ValidationError as invalid:
        problem = problems_of(invalid, "result")
    if problem is not None:
        raise UnstorableResult(f"the result would not arrive as sent: {problem}")


def _stands_for(value: object, decoded: object) -> bool:
    """A model ignores unknown keys, so a dict with a misspelt key decodes too."""
    has_fields = isinstance(decoded, BaseModel) or dataclasses.is_dataclass(decoded)
    return has_fields and isinstance(value, dict) and value.keys() <= (encode_result(decoded) or {}).keys()


def decode_result(stored: dict[str, Any] | None, literals: Literals, codec: Codec[R]) -> R:
    if stored is None or stored.keys() != {"value"}:
        return codec.decode(stored, literals)
    with contextlib.suppress(ValidationError):
        whole = codec.decode(stored, literals)
        # A model whose fields all have defaults accepts any object, and drops the member.
        if "value" in (encode_result(whole) or {}):
            return whole
    return codec.decode(stored["value"], literals)


def _failure_of(job: Job) -> str:
    if job.state == "cancelled":
        return "was cancelled"
    parts: list[str | None]
    if job.state == "dead":
        parts = ["is dead"] if job.last_error is None else ["is dead", job.last_error.reason, job.last_error.message]
    else:
        parts = ["failed", job.summary]
    return ": ".join(filter(None, parts))
