"""One claim, from when it was given until it is ended or lost."""

from __future__ import annotations

import enum
import math
import re
import threading
import time
from datetime import datetime, timedelta
from typing import Any, Awaitable, Callable, Dict, Iterable, List, NoReturn, Optional, TypeVar, Union, overload

from agwp._client import Client, transport_of
from agwp._connection import Alarm
from agwp._errors import AgwpError, LostClaim, retry_after
from agwp._generated.messages import EnqueueJobRequest, HeartbeatJobRequest, Job
from agwp._masking import mask_secrets
from agwp._outcome import TEXT_CHARS_MAX
from agwp._worker.cancellation import Cancellation
from agwp._worker.heartbeats import Heartbeats
from agwp._worker.lazy import Lazy
from agwp._worker.log import LogUploader, LogWriter
from agwp._worker.server_steps import ServerSteps
from agwp._worker.steps import Steps, StepStore, async_wait

T = TypeVar("T")

_AGAIN_SECONDS_MIN = 0.2
_NO_CHARACTER = re.compile("[\0\ud800-\udfff]")
_NO_ALARM = Alarm(lambda: None)


class _State(enum.Enum):
    HELD = 1
    ENDING = 2
    ENDED = 3
    LOST = 4


class Claim:
    """Heartbeats at a third of the lease. When the server cannot be reached the claim is kept until its lease has run out by this
    machine's own monotonic clock, since until then nobody else gets the job.
    """

    stopped: Lazy[Cancellation] = Lazy(Cancellation)

    def __init__(self, client: Client, job: Job, label: str, lease_seconds: int, heartbeats: Heartbeats) -> None:
        self.job = job
        self.label = label
        # The number of this claim: a later claim of the job, though by a worker of the same label, has a larger one.
        self.fencing_token: int = job.attempts
        self.why_lost: str = ""
        self.was_cancelled: bool = False
        # Whether the server has released the claim, so that the job waits for its children, a time or a signal.
        self.is_released: bool = False
        self.is_last_attempt: bool = (job.attempts if job.attempts_used is None else job.attempts_used) >= job.max_attempts
        self.received_at: float = time.monotonic()
        # False if a router has passed the job to the handler of a job type that is not strict.
        self.is_type_strict: bool = True
        # When the next heartbeat is to be sent.
        self.due: float = 0.0
        self.client: Client = client
        self._lease = lease_seconds
        self._lease_ends = self.received_at + lease_seconds
        self._deadline = self.received_at + (job.timeout_seconds or math.inf)
        self.log: LogUploader = LogUploader(client, job, label, self._deadline)
        self._heartbeats = heartbeats
        self._timeout = _NO_ALARM
        self._watch = _NO_ALARM
        self._lock = threading.RLock()
        self._state = _State.HELD
        # None once the handler has been stopped.
        self._stops: Optional[List[Callable[[], None]]] = []
        self._may_be_released = False
        self._deferred_rejection: Optional[LostClaim] = None
        self._percent: Optional[int] = None
        self._message: Optional[str] = None

    def start(self, at_once: bool) -> None:
        """``at_once`` when the claim may be older than its answer, because that came late."""
        if self.job.timeout_seconds:
            self._timeout = transport_of(self.client).alarms.at(self._deadline, self._time_out)
        self._schedule(0.0 if at_once else self._lease / 3)

    def progress(self, percent: int, message: Optional[str]) -> None:
        with self._lock:
            self._percent = percent
            self._message = self._message if message is None else message

    @property
    def is_lost(self) -> bool:
        return self._state is _State.LOST

    @property
    def is_held(self) -> bool:
        return self._state is _State.HELD

    def mask(self, text: str) -> str:
        """Masks the secrets in an error's message or traceback."""
        # The claim of a test job has no client.
        return mask_secrets(text, transport_of(self.client).token if self.client else None)

    def check_lease(self) -> None:
        """Loses the claim if its lease has expired by this machine's clock."""
        if time.monotonic() >= self._lease_ends:
            self._run_out()

    def begin_wait(self) -> None:
        """Precedes a request that may release the claim. Until :meth:`end_wait`, a rejected heartbeat does not prove a loss."""
        with self._lock:
            self._may_be_released = True

    def end_wait(self, released: bool) -> None:
        with self._lock:
            self._may_be_released = False
            rejection, self._deferred_rejection = self._deferred_rejection, None
            if released and self.is_held:
                self.is_released = True
                self._state = _State.ENDED
        if self.is_released:
            self.end()
            # Not stop_handler: a cancellation would replace the exception that unwinds the handler.
            self.stopped.set()
        elif rejection is not None:
            self.rejected(rejection)

    def rejected(self, rejection: LostClaim) -> None:
        """Handles the server's response that the claim is no longer held."""
        with self._lock:
            if self._may_be_released:
                self._deferred_rejection = rejection
                self._watch.cancel()
                return
        self._lose(str(rejection), rejection.reason)

    def may_start(self) -> bool:
        """False if the claim is lost. Reads the clock, because the alarms are late after the process was suspended."""
        now = time.monotonic()
        if now >= self._deadline:
            self._time_out()
        elif now >= self._lease_ends:
            self._lose("its lease expired before its handler could start")
        return not self.is_lost

    def on_stop(self, action: Callable[[], None]) -> None:
        """Has ``action`` called, once, when the handler is to stop; at once when it is to already."""
        with self._lock:
            if self._stops is not None:
                self._stops.append(action)
                return
        action()

    def clear_stop_actions(self) -> None:
        """Call it after the handler's run. The actions refer to the claim, which only the cyclic garbage collector could otherwise free."""
        with self._lock:
            if self._stops is not None:
                self._stops.clear()

    def stop_handler(self) -> None:
        with self._lock:
            self.stopped.set()
            actions, self._stops = self._stops, None
        for action in actions or ():
            action()

    def begin_end(self) -> bool:
        """Says that the outcome is about to be reported. False when the claim was lost or released before: nothing is to be reported then. From
        now on the answer to the report tells whether it is lost; heartbeats only keep it until :meth:`end`.
        """
        with self._lock:
            if self._state is _State.LOST or self.is_released:
                return False
            self._state = _State.ENDING
            return True

    def end(self) -> None:
        """Ends the heartbeats: what became of the report is known, or will not be."""
        with self._lock:
            self._state = _State.ENDED
            self._watch.cancel()
            self._timeout.cancel()
        self.log.stop()
        self._heartbeats.forget(self)

    def begin_beat(self) -> Optional[HeartbeatJobRequest]:
        """What is to be sent now; None once the claim has ended."""
        with self._lock:
            if self._state not in (_State.HELD, _State.ENDING):
                return None
            # Looking a host up has no time limit: the lease is watched from outside the call.
            self._watch.cancel()
            ends = max(self._lease_ends, time.monotonic() + _AGAIN_SECONDS_MIN)
            self._watch = transport_of(self.client).alarms.at(ends + _AGAIN_SECONDS_MIN, self._run_out)
            return HeartbeatJobRequest(
                worker=self.label,
                fencing_token=self.fencing_token,
                lease_seconds=self._lease,
                progress=self._percent,
                status_message=self._message,
                omit_payload=True,
            )

    def may_take(self) -> float:
        """Seconds that a heartbeat may take which is sent now, so that it can be sent again before the lease runs out."""
        return max(_AGAIN_SECONDS_MIN, min(self._lease / 3, self._lease_ends - time.monotonic()))

    def beat(self) -> None:
        """Sends a heartbeat for this claim alone."""
        request = self.begin_beat()
        if request is None:
            return
        sent = time.monotonic()
        try:
            self.client.heartbeat_job(self.job.job_id, request, timeout=self.may_take(), tries_max=1)
            self.told(sent, None)
        except AgwpError as error:
            self.told(sent, error)

    def told(self, sent: float, error: Optional[AgwpError]) -> None:
        """What came of a heartbeat; ``error`` is None when the claim was kept."""
        if error is None:
            # From before the call: the server's lease began later, so this one ends first.
            self._lease_ends = sent + self._lease
            self._schedule(self._lease / 3 - (time.monotonic() - sent))
        elif isinstance(error, LostClaim):
            self.rejected(error)
        else:
            self._heartbeats.unreachable.log(error)
            left = self._lease_ends - time.monotonic()
            if left > 0:
                # A server that asks for time gets half of what is left at most.
                self._schedule(min(left, max(_AGAIN_SECONDS_MIN, self._lease / 10, min(retry_after(error), left / 2))))
            else:
                self._run_out()

    def _schedule(self, seconds: float) -> None:
        with self._lock:
            # No sooner: a log that nobody reads may hold up the thread that is to come here.
            self._watch.cancel()
            if self._state in (_State.HELD, _State.ENDING):
                self.due = time.monotonic() + seconds
                self._heartbeats.schedule(self)

    def _run_out(self) -> None:
        self._lose("its lease expired while the server was unreachable")

    def _time_out(self) -> None:
        self._lose(f"its timeout of {self.job.timeout_seconds} s expired")

    def __reduce__(self) -> NoReturn:
        raise TypeError("a claim cannot be copied or go to another process: pass job.payload or job.job, which can")

    def _lose(self, why: str, reason: Optional[str] = None) -> None:
        with self._lock:
            # A heartbeat that was under way when the claim ended finds it ended: that is no loss.
            if self._state is not _State.HELD:
                return
            self._state = _State.LOST
            self.why_lost = why
            self.was_cancelled = reason == "job_cancelled"
            self._timeout.cancel()
        self.log.stop()
        self.stop_handler()


class ClaimedJob:
    """A job this worker holds."""

    def __init__(self, claim: Claim, store: Optional[StepStore] = None) -> None:
        self._claim = claim
        self._log = LogWriter(claim.log)
        self._steps = Steps(store or ServerSteps(claim), claim)

    def __repr__(self) -> str:
        return f"ClaimedJob({self.id!r}, fencing_token={self.fencing_token})"

    @property
    def job(self) -> Job:
        """The job as it was when claimed."""
        return self._claim.job

    @property
    def id(self) -> str:
        return self._claim.job.job_id

    @property
    def payload(self) -> Dict[str, Any]:
        """What to do; never None."""
        return self._claim.job.payload or {}

    @property
    def attempts(self) -> int:
        """Which claim of the job this is, counted from 1."""
        return self._claim.job.attempts

    @property
    def fencing_token(self) -> int:
        """The fencing token of this claim, 1 to 4294967295: larger than that of every earlier claim of the job.

        The worker sends it with every call; give it to every store you write to for the job, and let that refuse a lower one, so that a
        paused worker cannot write over what its successor wrote.
        """
        return self._claim.fencing_token

    @property
    def scheduled_for(self) -> Optional[datetime]:
        """The time for which a schedule enqueued the job, in every attempt. None if no schedule enqueued it."""
        return self._claim.job.scheduled_for

    @property
    def log(self) -> LogWriter:
        """The log of this attempt, which the worker uploads to the server."""
        return self._log

    @property
    def is_lost(self) -> bool:
        """True once somebody else may work on the job: stop, and touch nothing outside any more."""
        return self._claim.is_lost or self._claim.is_released

    @property
    def stopped(self) -> threading.Event:
        """Set when the handler is to return at once: the claim is lost, the job's timeout has expired, the job waits in a step, or the
        worker was closed and its grace is over. What a handler returns after it has seen the event set is not reported.

        A thread cannot be interrupted from outside, so look here between steps, or wait with ``job.stopped.wait(seconds)`` instead of
        ``time.sleep``. The handler of an :class:`AsyncWorker` is cancelled besides.
        """
        return self._claim.stopped

    def progress(self, percent: float, message: Optional[str] = None) -> None:
        """Says how far the work is; sent with the next heartbeat.

        Args:
            percent: 0..100; a fraction is cut off.
            message: for people, at most 4096 characters. None leaves the last one. U+0000 and surrogates are sent as U+FFFD.
        """
        if not 0 <= percent <= 100:
            raise ValueError(f"percent must be 0..100, got {percent}")
        # The server would refuse the heartbeat, and the claim would be lost by it.
        if message is not None and len(message) > TEXT_CHARS_MAX:
            raise ValueError(f"message must be at most {TEXT_CHARS_MAX} characters, got {len(message)}")
        self._claim.progress(int(percent), None if message is None else _NO_CHARACTER.sub("\ufffd", message))

    def step(self, name: str, function: Callable[[], T], value_type: Optional[type[T]] = None) -> T:
        """Calls the function and saves its value with the job. If an earlier attempt has saved the step, returns that value instead.

        The function runs again if the attempt ends before the value is saved. If the function raises, nothing is saved. Transient failures of
        the server are retried for as long as the claim lasts.

        Args:
            name: unique within the job, 1 to 128 characters of ``A-Z a-z 0-9 . _ : / @ -``.
            function: returns a value of up to 64 KiB as JSON.
            value_type: a type that pydantic can decode, such as a dataclass or ``datetime``. Without it, the value must be plain JSON or None.

        Raises:
            ValueError: the name is invalid or was already used in this attempt.
            InvalidStepError: the value cannot be stored, or the stored value does not fit the type. The job becomes dead.
            LostClaim: the claim is lost.
            AgwpError: the server rejected the step.
        """
        return self._steps.step(name, function, value_type)

    @overload
    async def async_step(self, name: str, function: Callable[[], Awaitable[T]], value_type: Optional[type[T]] = None) -> T: ...

    @overload
    async def async_step(self, name: str, function: Callable[[], T], value_type: Optional[type[T]] = None) -> T: ...

    async def async_step(self, name: str, function: Callable[[], Any], value_type: Optional[type[T]] = None) -> T:
        """:meth:`step` for an ``async`` handler. The function runs on the event loop, and may return an awaitable."""
        return await self._steps.async_step(name, function, value_type)

    def children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> List[Job]:
        """Enqueues the jobs once, and returns them in request order when all have finished, with any outcome.

        While a child is unfinished, the call releases the claim without using an attempt, and raises :class:`JobWaiting`. The handler
        later runs again from its start, so put earlier work in a :meth:`step`. The call first waits for steps that run concurrently.

        Every attempt must request the same queues, types, names and payloads, in any order. Otherwise the call raises :class:`InvalidStepError`.
        The name and the other errors are as for :meth:`step`.

        Args:
            name: the name of the step that stores the children.
            jobs: 0 to 1000 requests, for example from :meth:`JobType.request`, without ``request_id``, ``unique_key`` or ``sequence_key``.
        """
        return self._steps.children(name, jobs)

    async def async_children(self, name: str, jobs: Iterable[EnqueueJobRequest]) -> List[Job]:
        """:meth:`children` for an ``async`` handler."""
        return await self._steps.async_children(name, jobs)

    def sleep(self, name: str, duration: Union[float, timedelta]) -> None:
        """Returns when the duration has passed since the first call with this name, in any attempt.

        Until then, the call releases the claim and raises :class:`JobWaiting`, as :meth:`children` does. The name and the errors are as for
        :meth:`step`.

        Args:
            name: the name of the step that stores the wake time.
            duration: seconds or a ``timedelta``, at most 3650 days. It is rounded up to milliseconds, and a negative duration is 0.
        """
        self._steps.sleep(name, duration)

    async def async_sleep(self, name: str, duration: Union[float, timedelta]) -> None:
        """:meth:`sleep` for an ``async`` handler."""
        await async_wait(name, lambda: self.sleep(name, duration))

    def sleep_until(self, name: str, time: datetime) -> None:
        """:meth:`sleep` until a time, by the database's clock. Raises ``ValueError`` if the time has no time zone."""
        self._steps.sleep_until(name, time)

    async def async_sleep_until(self, name: str, time: datetime) -> None:
        """:meth:`sleep_until` for an ``async`` handler."""
        await async_wait(name, lambda: self.sleep_until(name, time))

    @overload
    def wait_for_signal(self, name: str, timeout: Union[float, timedelta]) -> None: ...

    @overload
    def wait_for_signal(self, name: str, timeout: Union[float, timedelta], value_type: type[T]) -> T: ...

    def wait_for_signal(self, name: str, timeout: Union[float, timedelta], value_type: Optional[type[T]] = None) -> Optional[T]:
        """Returns the value of the signal with this name, which :meth:`Client.send_signal` sends. A signal that arrived earlier is kept.

        The job waits as in :meth:`sleep`. Every attempt receives the same value, or the same timeout.

        Args:
            name: the name of the signal and of its step.
            timeout: a duration as for :meth:`sleep`.
            value_type: a type that pydantic can decode. Without it, the call ignores the value and returns None.

        Raises:
            SignalTimeout: the signal did not arrive in time.
            InvalidSignal: the value does not fit the type.
        """
        return self._steps.wait_for_signal(name, timeout, value_type)

    @overload
    async def async_wait_for_signal(self, name: str, timeout: Union[float, timedelta]) -> None: ...

    @overload
    async def async_wait_for_signal(self, name: str, timeout: Union[float, timedelta], value_type: type[T]) -> T: ...

    async def async_wait_for_signal(self, name: str, timeout: Union[float, timedelta], value_type: Optional[type[T]] = None) -> Optional[T]:
        """:meth:`wait_for_signal` for an ``async`` handler."""
        return await async_wait(name, lambda: self._steps.wait_for_signal(name, timeout, value_type))


def steps_of(job: ClaimedJob) -> Steps:
    return job._steps  # pyright: ignore[reportPrivateUsage]  # Private only to users.


def claim_of(job: ClaimedJob) -> Claim:
    return job._claim  # pyright: ignore[reportPrivateUsage]  # Hidden from users, not from its own module.
