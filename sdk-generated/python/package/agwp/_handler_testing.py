"""Runs handlers without a server. :mod:`agwp.testing` exports these names."""

from __future__ import annotations

import asyncio
import json
import logging
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta, timezone
from typing import Any, TypeVar, cast

from agwp._client import Client
from agwp._generated.messages import EnqueueJobRequest, Job
from agwp._job_type import JobType, request_with
from agwp._memory_steps import MemorySteps
from agwp._outcome import Outcome
from agwp._router import AsyncHandler, Handler
from agwp._server_limits import default_attempts, storable, violation
from agwp._worker.claim import Claim, ClaimedJob, claim_of, steps_of
from agwp._worker.heartbeats import Heartbeats
from agwp._worker.log import LogUploader
from agwp._worker.steps import JobWaiting
from agwp._worker.threaded import as_outcome, final_outcome, is_async, outcome_of_error

P = TypeVar("P")

_log = logging.getLogger("agwp")


@dataclass(frozen=True)
class HandlerRun:
    """The result of :func:`run_handler`.

    Attributes:
        outcome: what a worker would report. An exception becomes a retry with the reason ``handler_failed``.
        log: everything written to the job's log, decoded as UTF-8.
        error: the exception that the handler raised, or None.
        steps: the JSON value of each saved step, by name. Pass it to :func:`claimed_job` to resume the job.
        children: the requests of each call of ``children``, by name.
        waiting: whether the job waits for children. The outcome is then ``Outcome.postpone(0)``.
        sleeps: the duration or the wake time of each sleep, by name. Sleeps return immediately.
    """

    outcome: Outcome
    log: str
    error: Exception | None = None
    steps: dict[str, Any] = field(default_factory=dict[str, Any], hash=False)
    children: dict[str, list[EnqueueJobRequest]] = field(default_factory=dict[str, list[EnqueueJobRequest]], hash=False)
    waiting: bool = False
    sleeps: dict[str, timedelta | datetime] = field(default_factory=dict[str, Any], hash=False)


class _MemoryLog(LogUploader):
    def __init__(self) -> None:
        self.data = bytearray()

    def write(self, data: bytes) -> None:
        self.data += data


def claimed_job(
    job_type: JobType[P] | str,
    payload: P | dict[str, Any],
    *,
    steps: Mapping[str, object] | None = None,
    children: Mapping[str, Sequence[Mapping[str, Any]]] | None = None,
    signals: Mapping[str, object] | None = None,
    **fields: Any,
) -> ClaimedJob:
    """Builds the first claim of a job, held by ``local|test``. To simulate a cancellation, call ``job.stopped.set()``.

    Args:
        job_type: a job type, whose defaults apply, or the name of a queue.
        payload: a value of the payload type, or a dict, which is not validated against the payload type.
        steps: the JSON values that earlier attempts have saved, by step name.
        children: by step name, the :class:`agwp.Job` fields of each finished child, such as ``{"result": {"lines": 2}}``. A child has passed
            unless its fields specify otherwise. For any other name, the job waits.
        signals: the value of each signal, by name, as for :meth:`agwp.Client.send_signal`. A wait for any other signal times out immediately.
        fields: other fields of :class:`agwp.Job`, such as ``attempts=3`` or ``scheduled_for``.

    Raises ``ValueError`` if the payload cannot be encoded, or if a field is unknown or invalid.
    """
    if isinstance(job_type, str):
        request = EnqueueJobRequest(queue=job_type, payload=cast("dict[str, Any]", payload))
    elif isinstance(payload, dict):
        request = request_with(job_type, cast("dict[str, Any]", payload), {})
    else:
        request = job_type.request(payload)
    now = datetime.now(timezone.utc)
    claimed = {"job_id": str(uuid.uuid4()), "state": "claimed", "priority": 0, "attempts": 1, "claimed_by": "local|test"}
    given: dict[str, Any] = {**json.loads(request.to_json()), **fields}
    given.setdefault("max_attempts", default_attempts(given.get("sequence_key"), given.get("sequence_mode")))
    job = Job.model_validate({**claimed, "run_at": now, "created_at": now, "updated_at": now, **given})
    # A claim that is never started uses neither a client nor heartbeats.
    claim = Claim(cast(Client, None), job, "test", 60, cast(Heartbeats, None))
    claim.log = _MemoryLog()
    return ClaimedJob(claim, MemorySteps(claim, steps or {}, children or {}, signals or {}))


def run_handler(handler: Handler, job: ClaimedJob, *, strict: bool | None = None) -> HandlerRun:
    """Calls a :class:`agwp.Router`, with its middleware, or an untyped handler on a job from :func:`claimed_job`.

    Raises ``AssertionError`` if the server would reject the payload or the outcome, for example for a result over 256 KiB or a string with U+0000.
    With ``strict=False``, the default for a job type that is not strict, it logs a warning instead. Raises ``ValueError`` for an ``async`` handler.
    """
    if is_async(handler):
        raise ValueError("the handler is async: use run_async_handler")
    try:
        run = HandlerRun(as_outcome(handler(job)), _log_of(job))
    except JobWaiting:
        run = HandlerRun(Outcome.postpone(0), _log_of(job))
    except Exception as error:  # noqa: BLE001 - A worker catches every error too.
        run = HandlerRun(outcome_of_error(error, claim_of(job)), _log_of(job), error)
    return _checked(run, job, strict)


async def run_async_handler(handler: AsyncHandler, job: ClaimedJob, *, strict: bool | None = None) -> HandlerRun:
    """:func:`run_handler` for an :class:`agwp.AsyncRouter` or an ``async`` handler."""
    try:
        run = HandlerRun(as_outcome(await handler(job)), _log_of(job))
    except JobWaiting:
        run = HandlerRun(Outcome.postpone(0), _log_of(job))
    except Exception as error:  # noqa: BLE001 - A worker catches every error too.
        run = HandlerRun(outcome_of_error(error, claim_of(job)), _log_of(job), error)
    if not steps_of(job).running.is_idle:
        # The remaining steps need the event loop.
        await asyncio.to_thread(steps_of(job).finish, run.outcome)
    return _checked(run, job, strict)


def _checked(run: HandlerRun, job: ClaimedJob, strict: bool | None) -> HandlerRun:
    run = replace(run, outcome=final_outcome(job, run.outcome))
    if claim_of(job).is_released:
        # A worker ignores whatever the handler does after the release.
        run = HandlerRun(Outcome.postpone(0), run.log, waiting=True)
    store = cast(MemorySteps, steps_of(job).store)
    run = replace(run, steps=dict(store.values), children=dict(store.requests), sleeps=dict(store.sleeps))
    if problem := violation(claim_of(job).job.payload, run.outcome):
        if claim_of(job).is_type_strict if strict is None else strict:
            raise AssertionError(problem)
        _log.warning("%s", problem)
    return replace(run, outcome=storable(run.outcome))


def _log_of(job: ClaimedJob) -> str:
    return cast(_MemoryLog, claim_of(job).log).data.decode("utf-8", "replace")
