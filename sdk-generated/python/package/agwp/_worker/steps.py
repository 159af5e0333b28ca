"""The steps of one attempt: unique names, and the encoding of their values."""

from __future__ import annotations

import contextlib
import inspect
import threading
from collections.abc import Awaitable, Generator, Iterable
from contextvars import copy_context
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any, Callable, Protocol, TypeVar, cast

from pydantic import ValidationError

from agwp._codec import Codec, problems_of
from agwp._errors import AgwpError, InvalidStepError, LostClaim, may_pass
from agwp._generated.messages import EnqueueJobRequest, Job, Step, WaitInStepRequest
from agwp._message import literals_of
from agwp._outcome import Outcome, cut
from agwp._server_limits import json_problem
from agwp._signals import value_of_signal
from agwp._transactions import require_no_transaction
from agwp._worker.children import in_request_order
from agwp._worker.running_steps import RunningSteps, is_inside_step

if TYPE_CHECKING:
    from agwp._worker.claim import Claim

_VALUE_BYTES_MAX = 64 * 1024
_WAIT_MAX = timedelta(days=3650)

T = TypeVar("T")


class JobWaiting(BaseException):
    """Unwinds a handler whose job waits for children, a time or a signal. Let it propagate; the worker reports nothing in any case.

    It is not a failure, so like ``asyncio.CancelledError`` it is not an ``Exception``. A router's middleware receives ``Outcome.postpone(0)``.
    """

    def __str__(self) -> str:
        return "the job has been released to wait"


WaitingForChildren = JobWaiting


class StepStore(Protocol):
    """Stores the steps of one job."""

    def find(self, name: str) -> Step | None: ...

    def save(self, name: str, value: dict[str, object]) -> Step: ...

    def children(self, name: str, jobs: list[EnqueueJobRequest]) -> list[Job]: ...

    def wait(self, request: WaitInStepRequest) -> Step: ...


class Steps:
    """Implements the step methods of :class:`ClaimedJob`. Thread-safe."""

    def __init__(self, store: StepStore, claim: Claim) -> None:
        self.store = store
        self.running = RunningSteps(claim)
        self._claim = claim
        self._lock = threading.Lock()
        self._names: set[str] = set()
        self._fatal: InvalidStepError | None = None
        self._handler_ended = False

    def step(self, name: str, function: Callable[[], T], value_type: type[T] | None) -> T:
        require_no_transaction(name)
        codec = self._codec(value_type)
        with self._using(name), self.running.step(), self._recording():
            step = self._find(name)
            if step is None:
                value = function()
                if inspect.iscoroutine(value):
                    value.close()
                    raise ValueError(f"the function of step {name!r} is async: use async_step")
                step = self._save(name, _encode(name, value, codec))
            return _decode(step, codec)

    async def async_step(self, name: str, function: Callable[[], Awaitable[T] | T], value_type: type[T] | None) -> T:
        require_no_transaction(name)
        codec = self._codec(value_type)
        with self._using(name), self.running.step(), self._recording():
            step = await _on_a_thread(lambda: self._find(name))
            if step is None:
                value = function()
                encoded = _encode(name, cast(T, await value if inspect.isawaitable(value) else value), codec)
                step = await _on_a_thread(lambda: self._save(name, encoded))
            return _decode(step, codec)

    def children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> list[Job]:
        require_no_transaction(name)
        requests = list(jobs)
        with self._using(name), self.running.release(), self._recording():
            self._require_usable()
            return in_request_order(name, requests, self.store.children(name, requests))

    async def async_children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> list[Job]:
        requests = list(jobs)
        return await async_wait(name, lambda: self.children(name, requests))

    def sleep(self, name: str, duration: float | timedelta) -> None:
        self._wait(name, duration_milliseconds=_milliseconds(duration))

    def sleep_until(self, name: str, time: datetime) -> None:
        if time.utcoffset() is None:
            raise ValueError(f"the time of step {name!r} must have a time zone, got {time}")
        self._wait(name, until=time)

    def wait_for_signal(self, name: str, timeout: float | timedelta, value_type: type[T] | None) -> T | None:
        codec = None if value_type is None else self._codec(value_type)
        return value_of_signal(self._wait(name, duration_milliseconds=_milliseconds(timeout), signal=True), codec)

    def end(self) -> InvalidStepError | None:
        """Waits for the steps that the handler has left running. Returns the error that makes the job dead, if any."""
        self._handler_ended = True
        self.running.await_idle()
        return self._fatal

    def finish(self, outcome: Outcome) -> Outcome:
        """Calls :meth:`end`. Returns the handler's outcome, unless a step has made the job dead."""
        fatal = self.end()
        return outcome if fatal is None else Outcome.dead(fatal.reason, cut(str(fatal)))

    def _wait(self, name: str, **fields: Any) -> Step:
        require_no_transaction(name)
        request = WaitInStepRequest(worker=self._claim.label, fencing_token=self._claim.fencing_token, name=name, **fields)
        with self._using(name), self.running.release(), self._recording():
            self._require_usable()
            return _saved(name, lambda: self.store.wait(request))

    def _codec(self, value_type: type[T] | None) -> Codec[T]:
        return Codec(cast("type[T]", Any) if value_type is None else value_type, "value", self._claim.job.queue, strict=True)

    def _find(self, name: str) -> Step | None:
        self.running.await_releases()
        self._require_no_fatal_error()
        return self.store.find(name)

    def _save(self, name: str, value: dict[str, object]) -> Step:
        return _saved(name, lambda: self.store.save(name, value))

    def _require_no_fatal_error(self) -> None:
        if self._fatal is not None:
            raise self._fatal

    def _require_usable(self) -> None:
        self._require_no_fatal_error()
        if self._handler_ended and not self._claim.is_released and not is_inside_step():
            raise LostClaim("the claim is lost: its handler has returned", code="not_found")

    @contextlib.contextmanager
    def _using(self, name: str) -> Generator[None, None, None]:
        """Reserves the name for the rest of the attempt, unless the block raises."""
        self._require_usable()
        with self._lock:
            if name in self._names:
                raise ValueError(f"the step name {name!r} was already used in this attempt; in a loop, add the index to the name")
            self._names.add(name)
        try:
            yield
        except BaseException:
            with self._lock:
                self._names.remove(name)
            raise

    @contextlib.contextmanager
    def _recording(self) -> Generator[None, None, None]:
        """Records the first fatal error. Use it inside ``running``, so that the error is recorded before a wait for the step ends."""
        try:
            yield
        except InvalidStepError as error:
            self._fatal = self._fatal or error
            raise


async def async_wait(name: str, call: Callable[[], T]) -> T:
    """Runs a call that may release the claim, without blocking the event loop."""
    require_no_transaction(name)
    context = copy_context()
    return await _on_a_thread(lambda: context.run(call))


def _saved(name: str, save: Callable[[], Step]) -> Step:
    try:
        return save()
    except AgwpError as error:
        if error.status not in (400, 413) or may_pass(error):
            raise
        raise InvalidStepError(f"step {name!r} cannot be saved: {error}") from error


def _milliseconds(duration: float | timedelta) -> int:
    """Rounds up. A negative duration is 0."""
    seconds = duration.total_seconds() if isinstance(duration, timedelta) else duration
    if not seconds <= _WAIT_MAX.total_seconds():
        raise ValueError(f"a wait must be at most {_WAIT_MAX.days} days, got {duration}")
    # Through timedelta, because 1.1 * 1000 is above 1100.
    return -(timedelta(seconds=max(0, seconds)) // timedelta(milliseconds=-1))


def _encode(name: str, value: T, codec: Codec[T]) -> dict[str, object]:
    try:
        encoded = {"value": codec.encode(value)}
    except Exception as error:  # noqa: BLE001 - The type's own serializers and validators can raise anything.
        raise InvalidStepError(f"step {name!r} cannot be saved: {error}") from None
    if problem := json_problem(encoded, _VALUE_BYTES_MAX):
        raise InvalidStepError(f"step {name!r} cannot be saved: its value {problem}")
    return encoded


def _decode(step: Step, codec: Codec[T]) -> T:
    if step.wake_at is not None:
        raise InvalidStepError(f"an earlier attempt used the step name {step.name!r} for {'a signal' if step.signal else 'a sleep'}")
    if step.wait:
        raise InvalidStepError(f"an earlier attempt used the step name {step.name!r} for children")
    try:
        return codec.decode((step.value or {}).get("value"), literals_of(step))
    except ValidationError as invalid:
        raise InvalidStepError(f"the stored value of step {step.name!r} does not fit its type: {problems_of(invalid, 'value')}") from None


def stored_as_value(name: str) -> InvalidStepError:
    return InvalidStepError(f"an earlier attempt used the step name {name!r} for a value")


def _on_a_thread(work: Callable[[], T]) -> Awaitable[T]:
    # Imported here, so that a threaded worker does not load asyncio.
    from agwp._worker.asynchronous import on_a_thread

    return on_a_thread(work)
