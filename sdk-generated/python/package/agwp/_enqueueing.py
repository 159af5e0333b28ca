"""Request IDs for the jobs of an enqueue call."""

from __future__ import annotations

import os
from typing import Any

from agwp._call import Call


def jobs_in(call: Call[Any], sent: dict[str, Any] | None) -> list[dict[str, Any]]:
    """Returns the jobs that a call enqueues. They are part of ``sent``, which is a copy of the caller's request."""
    if sent is None:
        return []
    if call.path == "/v1/jobs/batch":
        return list(sent["jobs"])
    return [sent] if call.path == "/v1/jobs" else []


def prepare_enqueue(jobs: list[dict[str, Any]], generates_ids: bool) -> bool:
    """Adds the missing request IDs if the client generates them. Returns whether there are jobs, and each has a request ID."""
    if generates_ids:
        for job in jobs:
            job.setdefault("request_id", os.urandom(16).hex())
    return bool(jobs) and all("request_id" in job for job in jobs)
