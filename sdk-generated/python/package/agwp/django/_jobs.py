"""Converts task results to job requests, and jobs to task results."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Optional, TypeVar

from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.base import TASK_MAX_PRIORITY, TASK_MIN_PRIORITY, TaskError
from django.utils import timezone
from pydantic import AwareDatetime, BaseModel, ValidationError
from typing_extensions import ParamSpec

from agwp._generated.messages import EnqueueJobRequest, Job
from agwp._outcome import Outcome
from agwp._server_limits import require_enqueueable
from agwp.django import TaskAborted
from agwp.django._keys import keys_of
from agwp.django._task_types import type_of

P = ParamSpec("P")
R = TypeVar("R")

# The result ID exists before the job does. Labels are indexed, so the job can be found by this one.
ID_LABEL = "django-task="


class Payload(BaseModel):
    args: list[Any]
    kwargs: dict[str, Any]
    # A retry changes the job's run_at.
    run_after: Optional[AwareDatetime] = None


def ready_result(task: Task[P, R], result_id: str, args: list[Any], kwargs: dict[str, Any], enqueued_at: datetime) -> TaskResult[P, R]:
    return TaskResult(
        task=task,
        id=result_id,
        status=TaskResultStatus.READY,
        enqueued_at=enqueued_at,
        started_at=None,
        last_attempted_at=None,
        finished_at=None,
        args=args,
        kwargs=kwargs,
        backend=task.backend,
        errors=[],
        worker_ids=[],
    )


def update(result: TaskResult[..., Any], **fields: object) -> None:
    """A result is frozen for its users. Django's own backends change it in the same way."""
    for name, value in fields.items():
        object.__setattr__(result, name, value)


def request_for(result: TaskResult[..., Any], defaults: dict[str, Any]) -> EnqueueJobRequest:
    """Raises ``ValueError`` for a request that the server would reject, because the job may be sent only after the caller's commit.

    If the result has no ID, the job ID will identify it.
    """
    task = result.task
    payload: dict[str, Any] = {"args": result.args, "kwargs": result.kwargs}
    run_at = task.run_after
    if run_at is not None:
        run_at = run_at if timezone.is_aware(run_at) else timezone.make_aware(run_at, timezone.get_default_timezone())
        payload["run_after"] = run_at.isoformat()
    fields: dict[str, Any] = {**defaults, **keys_of(task)}
    if result.id:
        fields.update(request_id=result.id, labels=[*(defaults.get("labels") or []), ID_LABEL + result.id])
    request = EnqueueJobRequest(queue=task.queue_name, type=type_of(task), payload=payload, priority=int(task.priority), run_at=run_at, **fields)
    require_enqueueable(request)
    return request


def result_of_request(
    task: Task[..., Any], alias: str, result_id: str, request: EnqueueJobRequest | Job, enqueued_at: datetime
) -> TaskResult[..., Any]:
    """Returns the result as it was when enqueued. An invalid payload has no arguments, so that its job's failure can be read."""
    try:
        payload = Payload.model_validate(request.payload or {})
    except ValidationError:
        payload = Payload(args=[], kwargs={})
    # An operator or another producer can set a priority that Django rejects.
    priority = max(TASK_MIN_PRIORITY, min(TASK_MAX_PRIORITY, request.priority or 0))
    task = task.using(backend=alias, queue_name=request.queue, priority=priority, run_after=payload.run_after and _django_time(payload.run_after))
    return ready_result(task, result_id, payload.args, payload.kwargs, _django_time(enqueued_at))


def result_id_of(job: Job) -> str:
    """A job that Django did not enqueue, such as that of a schedule, has its job ID as the result ID."""
    return next((label.removeprefix(ID_LABEL) for label in job.labels or [] if label.startswith(ID_LABEL)), job.job_id)


def result_of_job(task: Task[..., Any], alias: str, job: Job) -> TaskResult[..., Any]:
    result = result_of_request(task, alias, result_id_of(job), job, job.created_at)
    if job.attempts_used:
        claimed_at = job.claimed_at and _django_time(job.claimed_at)
        # Django counts attempts by this list, and a job has only its latest holder.
        worker_ids = [""] * (job.attempts_used - 1) + [job.claimed_by or ""]
        update(result, started_at=claimed_at, last_attempted_at=claimed_at, worker_ids=worker_ids)
    if error := job.last_error:
        # The worker reports an exception's class path as the reason. The server's reasons have no dot.
        is_exception = "." in error.reason
        result.errors.append(
            TaskError(exception_class_path=error.reason, traceback=error.message or "") if is_exception else aborted(error.reason, error.message)
        )
    if job.finished_at is None:
        update(result, status=TaskResultStatus.RUNNING if job.state == "claimed" else TaskResultStatus.READY)
    elif job.outcome == "passed":
        value = (job.result or {}).get("value")
        update(result, status=TaskResultStatus.SUCCESSFUL, finished_at=_django_time(job.finished_at), _return_value=value)
    else:
        update(result, status=TaskResultStatus.FAILED, finished_at=_django_time(job.finished_at))
        if job.state != "dead":
            result.errors.append(aborted(job.outcome or job.state, job.summary))
    return result


def outcome_of(return_value: object) -> Outcome:
    return Outcome.passed(result=None if return_value is None else {"value": return_value})


def class_path(kind: type[BaseException]) -> str:
    return f"{kind.__module__}.{kind.__qualname__}"


def aborted(reason: str, message: str | None) -> TaskError:
    return TaskError(exception_class_path=class_path(TaskAborted), traceback=f"{reason}: {message}" if message else reason)


def _django_time(time: datetime) -> datetime:
    if settings.USE_TZ or timezone.is_naive(time):
        return time
    return timezone.make_naive(time, timezone.get_default_timezone())
