"""A handler that saves a step, enqueues jobs for worker.py and adds up their results."""

import glob

import agwp


# tag::steps
def count_lines(job: agwp.ClaimedJob) -> agwp.Outcome:
    paths = job.step("list", lambda: glob.glob(job.payload["pattern"]))
    children = job.children("check", [agwp.EnqueueJobRequest(queue="validate", payload={"path": path}) for path in paths])
    return agwp.Outcome.passed(result={"lines": sum(child.result["lines"] for child in children if child.result)})


# end::steps
