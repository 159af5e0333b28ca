"""Runs a worker's claims in order on a bounded set of threads, and determines how many more it may hold."""

from __future__ import annotations

import logging
import threading
from collections import deque
from typing import Callable, NamedTuple

from agwp._worker.claim import Claim
from agwp._worker.threads import Threads
from agwp._worker.window import WINDOW_MAX, Window

_log = logging.getLogger("agwp")
_PENDING_WINDOWS = 3
# An idle thread ends, which also closes its thread-local resources, such as database connections.
_IDLE_SECONDS = 1.0


class Demand(NamedTuple):
    """The size of a claim request, and whether the worker holds no claim."""

    jobs: int
    jobs_ahead: int
    is_idle: bool


class Slots:
    """Calls ``work`` for each claim, and again in the same slot for a claim that ``work`` returns. A size of None is adaptive."""

    def __init__(
        self, concurrency: int, prefetch: int | None, max_pending_reports: int | None, work: Callable[[Claim], Claim | None], threads: Threads
    ) -> None:
        self._concurrency = concurrency
        self._prefetch = prefetch
        self._max_pending = max_pending_reports
        self._work = work
        self._threads = threads
        self._window = Window(concurrency)
        self._lock = threading.Lock()
        self._has_job = threading.Condition(self._lock)
        self._has_demand = threading.Condition(self._lock)
        self._settled = threading.Condition(self._lock)
        self._waiting: deque[Claim] = deque()
        self._busy: set[Claim] = set()
        # The numbers of claims without a slot whose report or release is not acknowledged yet.
        self._pending = 0
        self._releasing = 0
        self._started = 0
        self._sleeping = 0
        self._is_waking = False
        self._awaits_demand = False
        self._backlog = False
        self._closed = False

    def await_demand(self, backlog: bool) -> Demand | None:
        """Waits until a claim request is due, or returns None after :meth:`close`. ``backlog``: the last response had jobs claimed ahead."""
        with self._lock:
            self._backlog = backlog
            while not self._closed:
                if demand := self._demand():
                    return demand
                self._awaits_demand = True
                self._has_demand.wait()
            return None

    def add(self, claims: list[Claim]) -> list[Claim]:
        """Returns the claims to release, because the slots are closed or a thread cannot be started. See :meth:`released`."""
        with self._lock:
            held = len(self._busy) + len(self._waiting)
            accepted = 0 if self._closed else len(claims)
            while accepted and self._started < min(self._concurrency, held + accepted):
                if self._threads.start("agwp-handler", self._run):
                    self._started += 1
                else:
                    _log.error("cannot start a thread for a handler, so its job is released; raise the process limit, or lower the concurrency")
                    accepted = max(0, self._started - held)
            self._waiting.extend(claims[:accepted])
            self._releasing += len(claims) - accepted
            self._wake()
            return claims[accepted:]

    def expire(self, received_until: float) -> list[Claim]:
        """Removes the waiting claims that had arrived by that time, and closes the window if there are any. See :meth:`released`."""
        with self._lock:
            expired = self._remove_waiting(received_until)
            if expired:
                self._window.close()
                self._notify_changed()
            return expired

    def close(self) -> list[Claim]:
        """Removes the claims that have not started. See :meth:`released`."""
        with self._lock:
            self._closed = True
            self._has_job.notify_all()
            self._has_demand.notify()
            return self._remove_waiting(float("inf"))

    def released(self) -> None:
        """Must be called for each claim that :meth:`add`, :meth:`expire` or :meth:`close` has returned."""
        with self._lock:
            self._releasing -= 1
            self._notify_changed()

    def record_run(self, seconds: float) -> None:
        with self._lock:
            self._window.record(seconds)

    def reserve_report(self) -> bool:
        """Returns whether a report may free its slot; if so, :meth:`acknowledged` must follow. Blocks while too many reports are pending."""
        with self._lock:
            limit = self._max_pending
            if limit is None:
                limit = self._concurrency + _PENDING_WINDOWS * WINDOW_MAX if self._window.size() else 0
            if not limit:
                return False
            while self._pending >= limit:
                self._settled.wait()
            self._pending += 1
            return True

    def acknowledged(self, reports: int) -> None:
        with self._lock:
            self._pending -= reports
            self._settled.notify_all()
            self._notify_changed()

    def needs_next_job(self) -> bool:
        with self._lock:
            return not self._waiting and not self._closed

    def busy(self) -> list[Claim]:
        with self._lock:
            return list(self._busy)

    def await_drained(self, seconds: float) -> bool:
        """Waits, after :meth:`close`, until the worker holds no claim."""
        with self._lock:
            return self._settled.wait_for(self._is_idle, seconds)

    def _is_idle(self) -> bool:
        return not (self._busy or self._waiting or self._pending or self._releasing)

    def _demand(self) -> Demand | None:
        unused = self._concurrency - len(self._busy) - len(self._waiting)
        if unused < 1 and not self._backlog:
            return None
        allowed, least = self._prefetch, 1
        if allowed is None:
            window = self._window.size()
            allowed = window if self._max_pending is not None else min(window, _PENDING_WINDOWS * window - self._pending)
            least = max(1, window // 2)
        room = unused + allowed
        if room < least:
            return None
        jobs = min(max(0, unused), room)
        return Demand(jobs, min(WINDOW_MAX, room - jobs), self._is_idle())

    def _remove_waiting(self, received_until: float) -> list[Claim]:
        removed: list[Claim] = []
        while self._waiting and self._waiting[0].received_at <= received_until:
            removed.append(self._waiting.popleft())
        self._releasing += len(removed)
        return removed

    def _notify_changed(self) -> None:
        if self._closed:
            self._settled.notify_all()
        elif self._awaits_demand and self._demand():
            self._awaits_demand = False
            self._has_demand.notify()

    def _wake(self) -> None:
        # One thread at a time, which wakes the next. With quick handlers, most threads then never compete for the GIL.
        if self._sleeping and self._waiting and not self._is_waking:
            self._is_waking = True
            self._has_job.notify()

    def _run(self) -> None:
        claim = self._next(None, None)
        while claim is not None:
            following = None
            try:
                following = self._work(claim)
            except BaseException:  # noqa: BLE001 - The waiting claims need this thread.
                claim.end()
                _log.exception("job %s: the worker failed, so the lease will expire", claim.job.job_id)
            claim = self._next(claim, following)

    def _next(self, finished: Claim | None, following: Claim | None) -> Claim | None:
        """Returns the thread's next claim, or None if the thread must end."""
        with self._lock:
            if finished is not None:
                self._busy.remove(finished)
                if following is not None:
                    self._busy.add(following)
                    return following
                self._notify_changed()
            notified = True
            while not self._waiting:
                if self._closed or not notified:
                    self._started -= 1
                    return None
                self._sleeping += 1
                notified = self._has_job.wait(_IDLE_SECONDS)
                self._sleeping -= 1
                self._is_waking = False
            claim = self._waiting.popleft()
            self._busy.add(claim)
            self._wake()
            return claim
