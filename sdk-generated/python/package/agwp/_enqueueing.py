"""Request IDs for the jobs of an enqueue call, and the warning that the server has ignored a field."""

from __future__ import annotations

import os
from typing import Any

from agwp._call import Call
from agwp._throttle import ThrottledWarning

# A server that supports one of these fields returns it in the job.
_ECHOED = ("type", "request_id", "sequence_key", "start_by", "delay_seconds")


def jobs_in(call: Call[Any], sent: dict[str, Any] | None) -> list[dict[str, Any]]:
    """Returns the jobs that a call enqueues. They are part of ``sent``, which is a copy of the caller's request."""
    if sent is None:
        return []
    if call.path == "/v1/jobs/batch":
        return list(sent["jobs"])
    return [sent] if call.path == "/v1/jobs" else []


class Enqueueing:
    """The state of one client."""

    def __init__(self, generates_ids: bool) -> None:
        self._generates_ids = generates_ids
        self._ignored = ThrottledWarning("the server ignored the %s of job %s; upgrade every replica to 1.10.0 or later")

    def prepare(self, jobs: list[dict[str, Any]]) -> bool:
        """Adds the missing request IDs if the client generates them. Returns whether there are jobs, and each has a request ID."""
        if self._generates_ids:
            for job in jobs:
                job.setdefault("request_id", os.urandom(16).hex())
        return bool(jobs) and all("request_id" in job for job in jobs)

    def check_echo(self, requests: list[dict[str, Any]], response: Any) -> None:
        """Warns if a job of the response lacks a field of its request."""
        for request, job in zip(requests, getattr(response, "jobs", None) or [response]):
            missing = [field for field in _ECHOED if field in request and getattr(job, field) is None]
            # With a unique key, the response may be an existing job that has other fields.
            if missing and "unique_key" not in request:
                self._ignored.log(missing[0], job.job_id)
