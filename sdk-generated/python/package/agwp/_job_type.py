"""Job types: a queue, a payload type and default fields."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Generic, TypeVar, cast, overload

from typing_extensions import TypedDict, Unpack

from agwp._codec import Codec
from agwp._exact_json import ReceivedObject
from agwp._generated.messages import DependencyFailure, EnqueueJobRequest, Job, SequenceMode
from agwp._message import json_of, literals_of, to_send
from agwp._server_limits import require_enqueueable
from agwp._typed_result import result_of

P = TypeVar("P")
R = TypeVar("R")

_NOT_IN_SCHEDULES = ("after", "delay_seconds", "max_delay_seconds", "name", "request_id", "run_at", "sequence_version", "start_by")


class JobOptions(TypedDict, total=False):
    """The fields of :class:`EnqueueJobRequest` except ``queue``, ``type`` and ``payload``. None leaves a field to the server's default."""

    after: list[str] | None
    concurrency_key: str | None
    delay_seconds: int | None
    halt_on_failure: bool | None
    labels: list[str] | None
    max_attempts: int | None
    max_delay_seconds: int | None
    name: str | None
    non_retryable_reasons: str | None
    on_dependency_failure: DependencyFailure | str | None
    priority: int | None
    request_id: str | None
    retry_delay_max_seconds: int | None
    retry_delay_seconds: int | None
    retry_jitter_percent: int | None
    run_at: datetime | None
    sequence_key: str | None
    sequence_mode: SequenceMode | str | None
    sequence_version: int | None
    start_by: datetime | None
    subject: str | None
    subject_digest: str | None
    timeout_seconds: int | None
    traceparent: str | None
    unique_key: str | None


class JobType(Generic[P]):
    """A kind of job, shared by its producers (:meth:`Client.enqueue`) and its handler (:meth:`Router.handler`).

    Args:
        queue: 1 to 128 characters of ``A-Z a-z 0-9 . _ : -``.
        payload_type: a pydantic model, a dataclass, or another type that pydantic encodes as a JSON object.
        type_name: the ``type`` of its jobs, which lets job types share a queue. 1 to 256 characters of ``A-Z a-z 0-9 . _ : -``. Defaults to none.
        strict: whether to reject a payload that a handler would not receive as it was sent, such as a subclass or a model with an excluded
            field, and a type with plain ``bytes``. Defaults to True. With False, each causes one warning instead.
        defaults: fields for every job of this type, such as ``max_attempts=3``.

    Raises ``ValueError`` if the queue, the payload type, the type name or a default is invalid.
    """

    def __init__(
        self, queue: str, payload_type: type[P], *, type_name: str | None = None, strict: bool = True, **defaults: Unpack[JobOptions]
    ) -> None:
        self._queue = queue
        self._type_name = type_name
        self._payload_type = payload_type
        self._codec = Codec(payload_type, "payload", queue, strict)
        self._codec.check_unambiguous(strict)
        self._defaults = defaults
        request_with(self, {}, {})  # Validates the queue, the type name and the defaults.

    @property
    def queue(self) -> str:
        """The queue of this type's jobs."""
        return self._queue

    @property
    def type_name(self) -> str | None:
        """The ``type`` of this type's jobs, or None."""
        return self._type_name

    @overload
    def with_result(self, result_type: type[R]) -> JobTypeWithResult[P, R]: ...

    @overload
    def with_result(self, result_type: object) -> JobTypeWithResult[P, Any]: ...

    def with_result(self, result_type: Any) -> JobTypeWithResult[P, Any]:
        """Returns a copy of this job type that declares its result, for :meth:`Client.await_result`.

        ``result_type`` is any type that pydantic can decode, such as a dataclass or ``int``. If a handler passes with a result that would not
        arrive as sent in that type, the job is dead. Type checkers cannot infer a union, so annotate the variable in that case.
        """
        return JobTypeWithResult(self, result_type)

    def request(self, payload: P, **overrides: Unpack[JobOptions]) -> EnqueueJobRequest:
        """Returns the request for one job, for example for ``client.enqueue_jobs(jobs=[...])``. ``overrides`` replace the type's defaults.

        Raises ``ValueError`` if the payload is not of the payload type, is not a JSON object or has a secret type or a one-way alias, or if an
        override is invalid. A strict type also raises it for every other payload that would not arrive as sent.
        """
        encoded = self._codec.encode(payload)
        if isinstance(encoded, dict):
            return request_with(self, cast("dict[str, object]", encoded), overrides)
        raise ValueError(f"the payload of {self!r} must encode as a JSON object, got {type(encoded).__name__}")

    def schedule_template(self, payload: P, **overrides: Unpack[JobOptions]) -> EnqueueJobRequest:
        """Returns the ``job`` of :meth:`Client.update_schedule`: the :meth:`request`, without defaults that a schedule rejects, such as a delay."""
        return self.request(payload, **cast(JobOptions, {**dict.fromkeys(_NOT_IN_SCHEDULES), **overrides}))

    def outbox_json(self, payload: P, **overrides: Unpack[JobOptions]) -> str:
        """Returns the JSON for the ``request`` column of an outbox row, which ``agwp-server relay`` enqueues after your transaction commits.

        The arguments and errors are those of :meth:`request`. It also raises ``ValueError`` for what the server would reject, such as U+0000 or a
        payload over 256 KiB, so that your transaction rolls back.
        """
        request = self.request(payload, **overrides)
        require_enqueueable(request)
        return json_of(to_send(request))

    def decode(self, payload: object) -> P:
        """Converts a job's JSON payload to the payload type. Raises ``pydantic.ValidationError``, a ``ValueError``, if it does not match.

        Pass the :class:`Job` itself to decode its exact text: in ``job.payload``, numbers with a fraction are already floats.
        """
        if isinstance(payload, Job):
            return self._codec.decode(payload.payload or {}, literals_of(payload))
        return self._codec.decode(payload, payload.literals if isinstance(payload, ReceivedObject) else {})

    def __repr__(self) -> str:
        named = "" if self._type_name is None else f", type_name={self._type_name!r}"
        return f"JobType({self._queue!r}, {getattr(self._payload_type, '__name__', self._payload_type)}{named})"


class JobTypeWithResult(JobType[P], Generic[P, R]):
    """A job type that declares its result type. :meth:`JobType.with_result` creates it."""

    def __init__(self, job_type: JobType[P], result_type: type[R]) -> None:
        vars(self).update(vars(job_type))
        self._result_codec = Codec(result_type, "result", job_type.queue, strict=True)
        self._result_codec.check_unambiguous(self._codec.strict)

    def result_of(self, job: Job) -> R:
        """Returns the decoded result of a job that has passed, for example of a child from :meth:`ClaimedJob.children`.

        Raises:
            InvalidResult: the job has another type, or its result does not decode.
            JobNotFinished: the job has not finished.
            JobNotPassed: the job failed, is dead or was cancelled.
        """
        return result_of(job, self.type_name, self._result_codec)


def result_codec_of(job_type: JobTypeWithResult[P, R]) -> Codec[R]:
    return job_type._result_codec  # pyright: ignore[reportPrivateUsage]  # Private only to users.


def codec_of(job_type: JobType[P]) -> Codec[P]:
    return job_type._codec  # pyright: ignore[reportPrivateUsage]  # Private only to users.


def request_with(job_type: JobType[P], payload: dict[str, object], overrides: JobOptions) -> EnqueueJobRequest:
    fields: dict[str, object] = {**job_type._defaults, **overrides}  # pyright: ignore[reportPrivateUsage]  # Private only to users.
    if "type" in fields:
        raise ValueError("type cannot be a default or an override: set type_name on the JobType")
    return EnqueueJobRequest.model_validate(dict(queue=job_type.queue, type=job_type.type_name, payload=payload, **fields))
