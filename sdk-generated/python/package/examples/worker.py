"""Checks that files are not empty: ``python -m agwp worker worker:router``."""

# tag::worker
from pathlib import Path

from pydantic import BaseModel

import agwp


class Check(BaseModel):
    path: Path


def log_attempt(job: agwp.ClaimedJob, call_next: agwp.Handler) -> agwp.Outcome:
    print("attempt", job.attempts, file=job.log)
    return call_next(job)


CHECK = agwp.JobType("validate", Check, type_name="check").with_result(int)
router = agwp.Router(middleware=[log_attempt])


@router.handler(CHECK)
def check(payload: Check, job: agwp.ClaimedJob) -> int:
    job.progress(50, f"reading {payload.path}")
    lines = payload.path.read_text().splitlines()
    if not lines:
        raise agwp.JobFailed("the file is empty")
    return len(lines)


# end::worker
