"""Runs a task that uses its job without a server."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from django.tasks import Task
from django.utils.json import normalize_json

from agwp._handler_testing import HandlerRun, claimed_job, run_handler
from agwp._outcome import Outcome
from agwp._worker.claim import ClaimedJob
from agwp.django._context import call_task
from agwp.django._jobs import outcome_of, result_of_job
from agwp.django._task_types import type_of

__all__ = ["run_task"]


def run_task(task: Task[..., Any], args: Sequence[object] = (), kwargs: Mapping[str, object] | None = None, **options: Any) -> HandlerRun:
    """Calls a sync or async task as :func:`agwp.testing.run_handler` calls a handler. Sends none of Django's task signals.

    ``options`` are those of :func:`agwp.testing.claimed_job`, such as ``steps`` and ``signals``. The return value is in ``run.outcome.result``.
    """

    def handle(job: ClaimedJob) -> Outcome:
        return outcome_of(normalize_json(call_task(result_of_job(task, task.backend, job.job), job)))

    payload = normalize_json({"args": list(args), "kwargs": dict(kwargs or {})})
    fields: dict[str, Any] = {"type": type_of(task), "attempts_used": options.get("attempts", 1), **options}
    return run_handler(handle, claimed_job(task.queue_name, payload, **fields))
