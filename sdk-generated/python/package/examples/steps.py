"""A handler that saves a step, enqueues jobs for worker.py and adds up their results."""

import glob
from dataclasses import dataclass
from pathlib import Path

import agwp
from worker import CHECK, Check, router


# tag::steps
@dataclass
class Count:
    pattern: str


COUNT = agwp.JobType("validate", Count, type_name="count").with_result(int)


@router.handler(COUNT)
def count_lines(count: Count, job: agwp.ClaimedJob) -> int:
    paths = job.step("list", lambda: glob.glob(count.pattern), list[str])
    children = job.children("check", [CHECK.request(Check(path=Path(path))) for path in paths])
    try:
        return sum(CHECK.result_of(child) for child in children)
    except agwp.JobNotPassed as error:
        raise agwp.JobFailed(str(error)) from error


# end::steps
