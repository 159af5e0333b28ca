"""Postpones the jobs whose type has no handler in this worker."""

from __future__ import annotations

from agwp._outcome import Outcome
from agwp._throttle import ThrottledWarning
from agwp._worker.claim import ClaimedJob

_DELAY_SECONDS_MAX = 300


class UnknownTypeHandler:
    """Releases a job without using an attempt, so that a newer worker can run it. Keep one for each worker: it throttles its warning."""

    def __init__(self) -> None:
        self._warning = ThrottledWarning("this worker has no handler for the type %s in queue %s, so it postpones those jobs")

    def __call__(self, job: ClaimedJob) -> Outcome:
        delay = min(job.attempts, _DELAY_SECONDS_MAX)
        job.log.write(f"This worker has no handler for the type {job.job.type}, so it postponed the job by {delay} s.\n")
        self._warning.log(job.job.type, job.job.queue)
        return Outcome.postpone(delay)
