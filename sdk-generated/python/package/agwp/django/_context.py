"""The context of a task that an AGWP worker runs."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django.tasks import TaskContext, TaskResult

from agwp._worker.claim import ClaimedJob

if TYPE_CHECKING:

    @dataclass(kw_only=True)
    class JobContext(TaskContext[..., Any]):
        job: ClaimedJob

else:
    # Django's class is frozen and not generic, unlike its stub.
    @dataclass(frozen=True, kw_only=True)
    class JobContext(TaskContext):
        job: ClaimedJob


def call_task(result: TaskResult[..., Any], job: ClaimedJob) -> object:
    context = [JobContext(task_result=result, job=job)] if result.task.takes_context else []
    return result.task.call(*context, *result.args, **result.kwargs)
