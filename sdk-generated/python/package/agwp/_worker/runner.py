"""Runs handlers, and warns of or abandons those that keep running after their claim is lost."""

from __future__ import annotations

import logging
import threading
from typing import Callable

from agwp._outcome import Outcome
from agwp._throttle import ThrottledWarning
from agwp._worker.claim import Claim
from agwp._worker.latch import Latch
from agwp._worker.threads import Threads

_log = logging.getLogger("agwp")
_CHECK_INTERVAL_SECONDS = 5.0
_STILL_RUNNING = "job %s: the handler is still running after its cancellation (%s)"
_ABANDONED = f"{_STILL_RUNNING}, so it was abandoned and its slot is free"


class Run:
    """One call of a handler, which ends when the handler returns or is abandoned."""

    def __init__(self) -> None:
        self.outcome: Outcome | None = None
        self.abandoned = False
        self.ended = Latch()
        self._first = threading.Lock()

    def end(self, *, abandoned: bool) -> bool:
        """Returns False if the run has ended before."""
        if not self._first.acquire(blocking=False):
            return False
        self.abandoned = abandoned
        self.ended.set()
        return True


class HandlerRunner:
    def __init__(self, handler: Callable[[Claim], Outcome | None], max_abandoned: int, threads: Threads) -> None:
        self._handler = handler
        self._threads = threads
        self._may_abandon = max_abandoned > 0
        self._abandonable = threading.Semaphore(max_abandoned)
        self._occupies_slot = ThrottledWarning(f"{_STILL_RUNNING} and occupies a slot; set or raise max_abandoned_handlers to free it")
        self.has_abandoned = False

    def run(self, claim: Claim) -> Run:
        """Returns the run when it has ended."""
        run = Run()

        def watch() -> None:
            if claim.is_lost and not run.ended.wait(0):
                self._threads.start("agwp-watchdog", lambda: self._watch(claim, run))

        claim.on_stop(watch)
        if self._may_abandon and self._threads.start("agwp-handler", lambda: self._call(claim, run)):
            run.ended.wait()
        else:
            self._call(claim, run)
        claim.clear_stop_actions()
        if run.abandoned:
            self.has_abandoned = True
            _log.error(_ABANDONED, claim.job.job_id, claim.why_lost)
        return run

    def _call(self, claim: Claim, run: Run) -> None:
        try:
            run.outcome = self._handler(claim)
        finally:
            if not run.end(abandoned=False):
                self._abandonable.release()

    def _watch(self, claim: Claim, run: Run) -> None:
        while not run.ended.wait(_CHECK_INTERVAL_SECONDS):
            if not self._abandonable.acquire(blocking=False):
                self._occupies_slot.log(claim.job.job_id, claim.why_lost)
            elif not run.end(abandoned=True):
                self._abandonable.release()
