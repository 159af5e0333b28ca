"""The heartbeats of a worker's claims, which share calls."""

from __future__ import annotations

import logging
import math
import threading
import time
from functools import partial
from typing import TYPE_CHECKING, Callable, List, Optional, Set

from agwp._client import Client, transport_of
from agwp._connection import Alarm
from agwp._errors import AgwpError, NoAnswer, may_pass, retry_after
from agwp._generated.messages import JobHeartbeat
from agwp._throttle import ThrottledWarning
from agwp._worker.shared import CallsForMany

if TYPE_CHECKING:
    from agwp._worker.claim import Claim

_log = logging.getLogger("agwp")
_PER_CALL_MAX = 100
# Limits the concurrent single heartbeats after transient failures, because a worker may hold thousands of claims.
_FALLBACKS_MAX = 100


class Heartbeats:
    """One that is due takes along those that are due soon, in one ``heartbeat_jobs`` call, and none ever waits for another: a call for many
    that gets no answer, or is refused as a whole, is followed at once by one for each, unless the server has asked for time.
    After a transient failure, claims beyond ``_FALLBACKS_MAX`` are retried in a later batch.
    """

    def __init__(self, client: Client, lease_seconds: int, unreachable: ThrottledWarning) -> None:
        self.unreachable = unreachable
        self._client = client
        # Half of the time between two heartbeats: once taken along, a claim stays in step with the others.
        self._ahead = lease_seconds / 6
        self._lock = threading.Lock()
        self._waiting: Set[Claim] = set()
        self._calls_for_many = CallsForMany(lease_seconds)
        self._fallbacks = threading.Semaphore(_FALLBACKS_MAX)
        # One alarm, for the earliest heartbeat.
        self._alarm: Optional[Alarm] = None
        self._alarm_at = math.inf

    def schedule(self, claim: Claim) -> None:
        """Sends the claim's heartbeat when it is due, or earlier with another's."""
        with self._lock:
            self._waiting.add(claim)
            self._wake_by(claim.due)

    def forget(self, claim: Claim) -> None:
        # Needs no lock, because _due iterates over a copy.
        self._waiting.discard(claim)

    def _wake_by(self, when: float) -> None:
        if when < self._alarm_at:
            alarm = transport_of(self._client).alarms.at(when, self._due)
            if self._alarm is not None:
                self._alarm.cancel()
            self._alarm, self._alarm_at = alarm, when

    def _due(self) -> None:
        in_batches = self._calls_for_many.are_tried()
        with self._lock:
            now, waiting = time.monotonic(), self._waiting.copy()
            until = now + self._ahead if in_batches and any(claim.due <= now for claim in waiting) else now
            due = [claim for claim in waiting if claim.due <= until]
            self._waiting.difference_update(due)
            self._alarm_at = math.inf
            self._wake_by(min((claim.due for claim in waiting.difference(due)), default=math.inf))
        size = _PER_CALL_MAX if in_batches else 1
        for start in range(0, len(due), size):
            together = due[start : start + size]
            # The thread of the alarms never sends.
            _on_a_thread(partial(self._send, together), together)

    def _send(self, due: List[Claim]) -> None:
        beats = [(claim, request) for claim in due if (request := claim.begin_beat()) is not None]
        if len(beats) < 2:
            for claim, _ in beats:
                claim.beat()
            return
        sent = time.monotonic()
        # Half of what one alone may take, so that time is left to send each alone.
        within = min(claim.may_take() for claim, _ in beats) / 2
        together = [JobHeartbeat(job_id=claim.job.job_id, heartbeat=beat) for claim, beat in beats]
        try:
            results = self._client.heartbeat_jobs(heartbeats=together, timeout=within, tries_max=1).results
        except AgwpError as refused:
            if retry_after(refused):
                for claim, _ in beats:
                    claim.told(sent, refused)
                return
            _log.debug("%d heartbeats are sent one by one: %s", len(beats), refused)
            self._calls_for_many.refused(refused)
            for claim, _ in beats:
                if not may_pass(refused):
                    _on_a_thread(claim.beat, [claim])
                elif not self._fallbacks.acquire(blocking=False):
                    claim.told(sent, refused)
                elif not _on_a_thread(partial(self._fall_back, claim), [claim]):
                    self._fallbacks.release()
            return
        for (claim, _), result in zip(beats, results):
            claim.told(sent, result.error)

    def _fall_back(self, claim: Claim) -> None:
        try:
            claim.beat()
        finally:
            self._fallbacks.release()


def _on_a_thread(send: Callable[[], None], claims: List[Claim]) -> bool:
    """Returns whether the thread has started."""
    try:
        threading.Thread(target=send, name="agwp-heartbeat", daemon=True).start()
    except RuntimeError as no_thread:
        # As when a job has used up the processes of its container: they are tried again, and lost with their leases.
        for claim in claims:
            claim.told(time.monotonic(), NoAnswer(f"not sent: {no_thread}"))
        return False
    return True
