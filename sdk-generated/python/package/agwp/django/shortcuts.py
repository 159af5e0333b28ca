"""AGWP's features for Django tasks: keys, steps, children, sleep and signals."""

from __future__ import annotations

from dataclasses import fields
from typing import Any, TypeVar, cast

from django.tasks import Task, TaskContext
from django.utils import timezone
from typing_extensions import ParamSpec, Unpack

from agwp._generated.messages import EnqueueJobRequest
from agwp._worker.claim import ClaimedJob
from agwp.django._context import JobContext
from agwp.django._jobs import ready_result, request_for
from agwp.django._keys import KeyedTask, Keys, keys_of
from agwp.django.backend import AgwpBackend, job_defaults_of

__all__ = ["job_of", "job_request", "with_keys"]

P = ParamSpec("P")
R = TypeVar("R")


def job_of(context: TaskContext[..., Any]) -> ClaimedJob:
    """Returns the claimed job of a task with ``takes_context=True``. Raises ``TypeError`` if another backend runs the task."""
    if not isinstance(context, JobContext):
        raise TypeError("only a task that agwp_worker runs has a job; in a test, use agwp.django.testing.run_task")
    return context.job


def with_keys(task: Task[P, R], **keys: Unpack[Keys]) -> Task[P, R]:
    """Returns a copy of the task whose job has a unique, sequence or concurrency key, as ``task.using`` does for Django's options.

    The keys override ``JOB_DEFAULTS``, and other backends ignore them. Raises ``ValueError`` if a key is unknown or invalid.
    """
    if unknown := sorted(keys.keys() - Keys.__annotations__.keys()):
        raise ValueError(f"{unknown[0]!r} is not supported; choose from {', '.join(Keys.__annotations__)}")
    merged: Keys = {**keys_of(task), **keys}
    request = EnqueueJobRequest.model_validate({"queue": "default", **merged})
    if request.sequence_key is None and (request.sequence_mode is not None or request.sequence_version is not None):
        raise ValueError("sequence_mode and sequence_version require sequence_key")
    return cast("Task[P, R]", KeyedTask(keys=merged, **{each.name: getattr(task, each.name) for each in fields(Task)}))


def job_request(task: Task[P, R], /, *args: P.args, **kwargs: P.kwargs) -> EnqueueJobRequest:
    """Returns the request that runs the task, for :meth:`agwp.ClaimedJob.children` or a schedule. The ID of its job is the result ID."""
    backend = task.get_backend()
    defaults = job_defaults_of(backend) if isinstance(backend, AgwpBackend) else {}
    return request_for(ready_result(task, "", list(args), kwargs, timezone.now()), defaults)
