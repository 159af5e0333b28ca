"""The worker's handler, which runs the task of a claimed job."""

from __future__ import annotations

import logging
import traceback
from typing import Any

from django.db import connections
from django.tasks import TaskContext, TaskResult, TaskResultStatus
from django.tasks.base import TaskError
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json
from pydantic import ValidationError

from agwp._generated.messages import Job
from agwp._outcome import Outcome, cut
from agwp._server_limits import violation
from agwp._unknown_type import UnknownTypeHandler
from agwp._worker.claim import ClaimedJob
from agwp.django._jobs import class_path, result_of_job, update
from agwp.django._task_types import find_task
from agwp.django.backend import AgwpBackend

_log = logging.getLogger("agwp")


class TaskRunner:
    def __init__(self, backend: AgwpBackend) -> None:
        self._alias = backend.alias
        self._sender = type(backend)
        self._postpone = UnknownTypeHandler()

    def __call__(self, job: ClaimedJob) -> Outcome:
        if job.job.type is None:
            return Outcome.dead("invalid_payload", "the job has no type, so it names no Django task")
        task = find_task(job.job.type)
        if task is None:
            return self._postpone(job)
        try:
            result = result_of_job(task, self._alias, job.job)
        except ValidationError as invalid:
            return Outcome.dead("invalid_payload", cut(str(invalid)))
        # close_old_connections would not do: it keeps a connection that broke while idle, and one whose thread ends after this job.
        connections.close_all()
        try:
            return self._run(job, result)
        finally:
            connections.close_all()

    def _run(self, job: ClaimedJob, result: TaskResult[..., Any]) -> Outcome:
        task_started.send_robust(self._sender, task_result=result)
        try:
            context = [TaskContext(task_result=result)] if result.task.takes_context else []
            value = normalize_json(result.task.call(*context, *result.args, **result.kwargs))
            outcome = Outcome.passed(result=None if value is None else {"value": value})
            if problem := violation({}, outcome):
                raise ValueError(problem)
        except BaseException as raised:  # noqa: BLE001 - As in Django's own backend, SystemExit also fails only the task.
            # Called here, because Django's receiver of task_finished logs the current exception.
            return self._fail(job, result, raised)
        update(result, status=TaskResultStatus.SUCCESSFUL, finished_at=timezone.now(), _return_value=value)
        task_finished.send_robust(self._sender, task_result=result)
        return outcome

    def _fail(self, job: ClaimedJob, result: TaskResult[..., Any], raised: BaseException) -> Outcome:
        error = TaskError(exception_class_path=class_path(type(raised)), traceback="".join(traceback.format_exception(raised)))
        job.log.write(error.traceback)
        # Keeps the end of the traceback, which has the exception.
        message = cut(error.traceback[::-1])[::-1]
        if _may_retry(job.job, error.exception_class_path):
            _log.warning("job %s: the task %s failed in attempt %d", job.id, result.task.module_path, result.attempts, exc_info=raised)
            return Outcome.retry(error.exception_class_path, message)
        result.errors.append(error)
        update(result, status=TaskResultStatus.FAILED, finished_at=timezone.now())
        # The task may have failed because a connection broke, and receivers may need the database.
        connections.close_all()
        task_finished.send_robust(self._sender, task_result=result)
        # Not retry: a worker that is shutting down would release the job, which would then run once more than max_attempts allows.
        return Outcome.dead(error.exception_class_path, message)


def _may_retry(job: Job, reason: str) -> bool:
    return (job.attempts_used or job.attempts) < job.max_attempts and reason not in (job.non_retryable_reasons or "").split(",")
