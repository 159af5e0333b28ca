"""Applies a backend's ``max_attempts`` to the jobs of other producers, which the server would run several times."""

from __future__ import annotations

from agwp._generated.messages import Job
from agwp._outcome import TEXT_CHARS_MAX, Outcome, cut
from agwp._server_limits import default_attempts
from agwp.django._jobs import result_id_of

_SERVER_DEFAULT = 5


class Attempts:
    """The attempts of one claimed job."""

    def __init__(self, job: Job, backend_max: int | None) -> None:
        self._job = job
        self._number = job.attempts_used or job.attempts
        # In the mode wait, a scheduled run that does not halt its sequence still defaults to 5 attempts.
        is_unset = job.max_attempts in (_SERVER_DEFAULT, default_attempts(job.sequence_key, job.sequence_mode)) and result_id_of(job) == job.job_id
        self._max = min(backend_max, job.max_attempts) if is_unset and backend_max else job.max_attempts

    def may_run(self) -> bool:
        """An attempt beyond the limit follows a crash or a timeout, unless the previous attempt made the job dead and an operator retried it."""
        error = self._job.last_error
        return self._number <= self._max or (error is not None and (error.message or "").startswith(_last_attempt(self._number - 1)))

    def may_retry(self, reason: str) -> bool:
        return self._number < self._max and reason not in (self._job.non_retryable_reasons or "").split(",")

    def dead(self, reason: str, message: str) -> Outcome:
        """Keeps the end of the message, where a traceback has its exception. By the prefix, :meth:`may_run` recognizes an operator's retry."""
        prefix = _last_attempt(self._number) if self._max < self._job.max_attempts else ""
        # Not retry: a worker that is shutting down would release the job, which would then run once more than max_attempts allows.
        return Outcome.dead(reason, prefix + cut(message[len(prefix) - TEXT_CHARS_MAX :]))


def can_lower_attempts(backend_max: int | None) -> bool:
    """Whether the limit can end a job before the attempt that the server considers its last."""
    return backend_max is not None and backend_max < _SERVER_DEFAULT


def _last_attempt(number: int) -> str:
    return f"Attempt {number} was the last.\n"
