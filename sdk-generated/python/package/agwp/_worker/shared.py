"""Reports that wait at the same moment share a call (ADR-0030)."""

from __future__ import annotations

import logging
import threading
import time
from typing import Callable, Generic, List, Optional, Tuple, TypeVar, Union

from agwp._errors import AgwpError, is_of_no_operation, may_pass
from agwp._generated.messages import Job
from agwp._results import JobResults

_log = logging.getLogger("agwp")
PER_CALL_MAX = 100
# Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones.
_WAIT_SECONDS_MAX = 0.01
_DOUBLED_MAX = 6
_LEASES_WITHOUT = 2

R = TypeVar("R")


def wait_behind(in_flight: int) -> float:
    """How many seconds a report waits at most for that many earlier requests."""
    return _WAIT_SECONDS_MAX * 2.0 ** min(in_flight - 1, _DOUBLED_MAX)


class CallsForMany:
    """Whether a call for many is worth a try. A 1.0.0 server has none; after two leases it may have been upgraded."""

    def __init__(self, lease_seconds: int) -> None:
        self._without = _LEASES_WITHOUT * lease_seconds
        self._again = time.monotonic()

    def are_tried(self) -> bool:
        return time.monotonic() >= self._again

    def refused(self, refusal: AgwpError) -> None:
        if is_of_no_operation(refusal):
            self._again = time.monotonic() + self._without


class _Report(Generic[R]):
    """``told`` is set when it was answered, and when it is its turn to send those in ``to_send``. One that was told neither an answer nor an
    error is to be sent alone.
    """

    def __init__(self, job_id: str, request: R) -> None:
        self.job_id = job_id
        self.request = request
        self.told = threading.Event()
        self.to_send: List[_Report[R]] = []
        self.answer: Optional[Job] = None
        self.error: Optional[AgwpError] = None


class SharedCalls(Generic[R]):
    """Sends reports of one kind, on the threads of those who report. One that finds none under way is sent at once; those that come
    meanwhile go together when it is answered, or after 10 ms: none waits for the lost answer to another.

    Args:
        one: sends a report alone.
        many: sends several, and answers what came of each in the same order.
    """

    def __init__(self, one: Callable[[str, R], Job], many: Callable[[List[Tuple[str, R]]], JobResults], lease_seconds: int) -> None:
        self._one = one
        self._many = many
        self._lock = threading.Lock()
        self._waiting: List[_Report[R]] = []
        self._sending = 0
        self._calls_for_many = CallsForMany(lease_seconds)

    def send(self, job_id: str, request: R) -> Job:
        """Answers and raises as the call for one does."""
        mine = _Report(job_id, request)
        if self._calls_for_many.are_tried():
            self._share(mine)
        if mine.error is not None:
            raise mine.error
        return mine.answer or self._one(job_id, request)

    def send_batch(self, calls: List[Tuple[str, R]]) -> List[Union[Job, AgwpError, None]]:
        """Sends the reports immediately, in one request. Returns the job or the error of each, or None if it must be sent alone."""
        reports = [_Report(job_id, request) for job_id, request in calls]
        if self._calls_for_many.are_tried():
            self._send_together(reports)
        return [report.error or report.answer for report in reports]

    def _share(self, mine: _Report[R]) -> None:
        with self._lock:
            self._waiting.append(mine)
            if self._sending == 0 or len(self._waiting) == PER_CALL_MAX:
                self._sending += 1
                self._is_turn_of(mine)
            wait = wait_behind(self._sending)
        if not mine.told.wait(wait):
            with self._lock:
                if mine in self._waiting:
                    self._sending += 1
                    self._is_turn_of(mine)
            mine.told.wait()
        if mine.to_send:
            try:
                self._send_together(mine.to_send)
            finally:
                self._hand_over()

    def _is_turn_of(self, sender: _Report[R]) -> None:
        sender.to_send, self._waiting = self._waiting, []
        sender.told.set()

    def _hand_over(self) -> None:
        with self._lock:
            if self._waiting:
                self._is_turn_of(self._waiting[0])
            else:
                self._sending -= 1

    def _send_together(self, reports: List[_Report[R]]) -> None:
        try:
            if len(reports) == 1:
                reports[0].answer = self._one(reports[0].job_id, reports[0].request)
                return
            results = self._many([(each.job_id, each.request) for each in reports]).results
            for report, result in zip(reports, results):
                report.answer = result.job
                # A database that could not be reached is no verdict on the report.
                report.error = None if result.error and result.error.code == "unavailable" else result.error
        except AgwpError as failed:
            if may_pass(failed) or len(reports) == 1:
                for report in reports:
                    report.error = failed
            else:
                # For the fault of one of them, or by a server without batch operations.
                _log.debug("%d reports are sent one by one: %s", len(reports), failed)
                self._calls_for_many.refused(failed)
        finally:
            for report in reports:
                report.told.set()
