"""Routes claimed jobs through middleware to typed handlers."""

# The overloads of `handler` overlap on purpose: a declared result restricts what the handler may return.
# mypy: disable-error-code="overload-overlap"

from __future__ import annotations

import inspect
from collections.abc import Awaitable, Sequence
from typing import Any, Callable, TypeVar, cast, overload

from pydantic import ValidationError

from agwp._codec import Codec, problems_of
from agwp._exact_json import ReceivedObject
from agwp._generated.messages import Attestation
from agwp._job_type import JobType, JobTypeWithResult, codec_of, result_codec_of
from agwp._message import literals_of
from agwp._outcome import Outcome, UnstorableResult, cut, invalid_result, passed_with, typed_result_of
from agwp._typed_result import check_result
from agwp._unknown_type import UnknownTypeHandler
from agwp._worker.claim import ClaimedJob, claim_of
from agwp._worker.steps import JobWaiting
from agwp._worker.threaded import is_async

P = TypeVar("P")
R = TypeVar("R")

Handler = Callable[[ClaimedJob], Outcome]
AsyncHandler = Callable[[ClaimedJob], Awaitable[Outcome]]
Middleware = Callable[[ClaimedJob, Handler], Outcome]
AsyncMiddleware = Callable[[ClaimedJob, AsyncHandler], Awaitable[Outcome]]


class JobFailed(Exception):
    """Raise this in a typed handler or in middleware to finish the job with the outcome ``failed``, without a retry.

    The arguments are those of :meth:`Outcome.failed`, except that a summary is truncated to 4096 characters.
    """

    def __init__(self, summary: str, *, result: object = None, attestation: Attestation | None = None, log_url: str | None = None) -> None:
        super().__init__(summary)
        self.outcome: Outcome = Outcome.failed(cut(summary), result=result, attestation=attestation, log_url=log_url)


class _Routes:
    def __init__(self) -> None:
        self._routes: dict[tuple[str, str | None], tuple[JobType[Any], Callable[[Any, ClaimedJob], object]]] = {}
        self._unknown_type = UnknownTypeHandler()

    @property
    def queues(self) -> list[str]:
        """The queues that have a handler so far. Pass them to the worker."""
        return list(dict.fromkeys(queue for queue, _ in self._routes))

    def _add(self, job_type: JobType[P], handler: Callable[[P, ClaimedJob], object]) -> None:
        key = (job_type.queue, job_type.type_name)
        if key in self._routes:
            named = "" if job_type.type_name is None else f" for the type {job_type.type_name!r}"
            raise ValueError(f"the queue {job_type.queue!r} already has a handler{named}")
        try:
            inspect.signature(handler, follow_wrapped=False).bind(None, None)
        except TypeError as error:
            raise ValueError(f"the handler of {job_type!r} must accept two arguments, the payload and the claimed job: {error}") from None
        self._routes[key] = (job_type, handler)

    def _call_handler(self, job: ClaimedJob) -> object:
        key = (job.job.queue, job.job.type)
        if key not in self._routes:
            if job.job.type is not None:
                return self._unknown_type(job)
            raise LookupError(f"the router has no handler for the queue {job.job.queue!r} and jobs without a type")
        job_type, handler = self._routes[key]
        claim_of(job).is_type_strict = codec_of(job_type).strict
        try:
            payload = job_type.decode(ReceivedObject(job.payload, literals_of(job.job)))
        except ValidationError as invalid:
            return Outcome.dead("invalid_payload", cut(problems_of(invalid, "payload")))
        return handler(payload, job)

    def _checked_outcome(self, job: ClaimedJob, returned: object) -> Outcome:
        if isinstance(returned, Outcome) and returned.verdict != "passed":
            return returned
        job_type, _ = self._routes[job.job.queue, job.job.type]
        codec = result_codec_of(cast("JobTypeWithResult[Any, object]", job_type)) if isinstance(job_type, JobTypeWithResult) else None
        try:
            outcome = _to_outcome(returned, codec)
            if codec is not None:
                check_result(typed_result_of(returned) if isinstance(returned, Outcome) else returned, outcome.result, codec)
        except UnstorableResult as error:
            return invalid_result(str(error))
        return outcome


class Router(_Routes):
    """A handler for :class:`Worker` that decodes each job's payload and calls the typed handler of its queue and type.

    A typed handler receives the payload and the :class:`ClaimedJob`. If it returns, the job passes: a model, dataclass or dict becomes the
    result, and another value except None becomes ``{"value": ...}``. It can also return an :class:`Outcome` or raise :class:`JobFailed`. Other
    exceptions are retried. A payload that does not decode makes the job ``dead``, with the reason ``invalid_payload``. A job whose type has
    no handler is postponed.

    Args:
        middleware: functions ``(job, call_next)`` that wrap decoding and the handler, outermost first. Each returns an :class:`Outcome`,
            usually ``call_next(job)``. Raises ``ValueError`` if one is ``async``.
    """

    def __init__(self, *, middleware: Sequence[Middleware] = ()) -> None:
        super().__init__()
        self._chain: Handler = self._handle
        for position, each in reversed(list(enumerate(middleware, 1))):
            _require_sync(each)
            self._chain = _wrap(position, each, self._chain)

    @overload
    def handler(
        self, job_type: JobTypeWithResult[P, R]
    ) -> Callable[[Callable[[P, ClaimedJob], R | Outcome]], Callable[[P, ClaimedJob], R | Outcome]]: ...

    @overload
    def handler(self, job_type: JobType[P]) -> Callable[[Callable[[P, ClaimedJob], R]], Callable[[P, ClaimedJob], R]]: ...

    def handler(self, job_type: JobType[P]) -> Callable[[Callable[[P, ClaimedJob], Any]], Callable[[P, ClaimedJob], Any]]:
        """Returns a decorator that registers a handler and returns it unchanged.

        The decorator raises ``ValueError`` if the job type already has a handler, or if the handler is ``async`` or does not accept two arguments.
        """

        def register(handler: Callable[[P, ClaimedJob], R]) -> Callable[[P, ClaimedJob], R]:
            _require_sync(handler)
            self._add(job_type, handler)
            return handler

        return register

    def __call__(self, job: ClaimedJob) -> Outcome:
        """Runs the middleware and the handler. Raises ``LookupError`` for a job without a type if its queue has no unnamed job type."""
        try:
            return self._chain(job)
        except JobFailed as failed:
            return failed.outcome

    def _handle(self, job: ClaimedJob) -> Outcome:
        try:
            return self._checked_outcome(job, self._call_handler(job))
        except JobFailed as failed:
            return failed.outcome
        except JobWaiting:
            return Outcome.postpone(0)


class AsyncRouter(_Routes):
    """A :class:`Router` for :class:`AsyncWorker`. Its handlers and middleware are ``async`` functions."""

    def __init__(self, *, middleware: Sequence[AsyncMiddleware] = ()) -> None:
        super().__init__()
        self._chain: AsyncHandler = self._handle
        for position, each in reversed(list(enumerate(middleware, 1))):
            self._chain = _wrap_async(position, each, self._chain)

    @overload
    def handler(
        self, job_type: JobTypeWithResult[P, R]
    ) -> Callable[[Callable[[P, ClaimedJob], Awaitable[R | Outcome]]], Callable[[P, ClaimedJob], Awaitable[R | Outcome]]]: ...

    @overload
    def handler(self, job_type: JobType[P]) -> Callable[[Callable[[P, ClaimedJob], Awaitable[R]]], Callable[[P, ClaimedJob], Awaitable[R]]]: ...

    def handler(self, job_type: JobType[P]) -> Callable[[Callable[[P, ClaimedJob], Awaitable[Any]]], Callable[[P, ClaimedJob], Awaitable[Any]]]:
        """Returns a decorator that registers a handler and returns it unchanged.

        The decorator raises ``ValueError`` if the job type already has a handler, or if the handler does not accept two arguments.
        """

        def register(handler: Callable[[P, ClaimedJob], Awaitable[R]]) -> Callable[[P, ClaimedJob], Awaitable[R]]:
            self._add(job_type, handler)
            return handler

        return register

    async def __call__(self, job: ClaimedJob) -> Outcome:
        """Runs the middleware and the handler. Raises ``LookupError`` for a job without a type if its queue has no unnamed job type."""
        try:
            return await self._chain(job)
        except JobFailed as failed:
            return failed.outcome

    async def _handle(self, job: ClaimedJob) -> Outcome:
        try:
            returned = self._call_handler(job)
            return self._checked_outcome(job, await returned if inspect.isawaitable(returned) else returned)
        except JobFailed as failed:
            return failed.outcome
        except JobWaiting:
            return Outcome.postpone(0)


def _wrap(position: int, middleware: Middleware, call_next: Handler) -> Handler:
    return lambda job: _or_no_outcome(middleware(job, call_next), position, middleware)


def _wrap_async(position: int, middleware: AsyncMiddleware, call_next: AsyncHandler) -> AsyncHandler:
    async def run(job: ClaimedJob) -> Outcome:
        returned: object = middleware(job, call_next)
        return _or_no_outcome(await returned if inspect.isawaitable(returned) else returned, position, middleware)

    return run


def _or_no_outcome(returned: object, position: int, middleware: object) -> Outcome:
    if returned is not None:
        # Outer middleware may convert another value, and the worker rejects one that remains.
        return cast(Outcome, returned)
    name = getattr(middleware, "__name__", type(middleware).__name__)
    return Outcome.retry("no_outcome", f"middleware {position} ({name}) returned no outcome; return that of the next handler")


def _require_sync(function: object) -> None:
    if is_async(function):
        raise ValueError(f"{getattr(function, '__name__', function)} is async: use an AsyncRouter")


def _to_outcome(returned: object, codec: Codec[object] | None) -> Outcome:
    if isinstance(returned, Outcome):
        return returned
    if isinstance(returned, Exception):
        raise returned
    if inspect.isgenerator(returned):
        # Its return value, which can be a failed outcome, would be lost.
        raise TypeError("the handler returned a generator; it must finish its work and return the result")
    return passed_with(returned if codec is None else codec.encode_result(returned))
