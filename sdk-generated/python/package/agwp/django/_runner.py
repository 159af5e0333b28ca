"""The worker's handler, which runs the task of a claimed job."""

from __future__ import annotations

from typing import Any

from django.db import connections
from django.tasks import TaskResult, TaskResultStatus
from django.tasks.base import TaskError
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json
from pydantic import ValidationError

from agwp._codec import problems_of
from agwp._errors import LostClaim
from agwp._masking import log_failure, traceback_of
from agwp._outcome import TEXT_CHARS_MAX, Outcome, cut
from agwp._server_limits import violation
from agwp._signals import SignalError
from agwp._unknown_type import UnknownTypeHandler
from agwp._worker.claim import ClaimedJob, claim_of, steps_of
from agwp.django._attempts import Attempts
from agwp.django._context import call_task
from agwp.django._jobs import Payload, aborted, class_path, outcome_of, result_of_job, update
from agwp.django._task_types import find_task
from agwp.django.backend import AgwpBackend, max_attempts_of


class TaskRunner:
    def __init__(self, backend: AgwpBackend) -> None:
        self._backend = backend
        self._sender = type(backend)
        self._postpone = UnknownTypeHandler()

    def __call__(self, job: ClaimedJob) -> Outcome:
        if job.job.type is None:
            return Outcome.dead("invalid_payload", "the job has no type, so it names no Django task")
        task = find_task(job.job.type)
        if task is None:
            return self._postpone(job)
        try:
            Payload.model_validate(job.payload)
        except ValidationError as invalid:
            return Outcome.dead("invalid_payload", cut(problems_of(invalid, "payload")))
        backend = task.get_backend()
        attempts = Attempts(job.job, max_attempts_of(backend if isinstance(backend, AgwpBackend) else self._backend))
        if not attempts.may_run():
            return attempts.dead("attempts_exhausted", "The task did not run again, because the previous attempt was interrupted.")
        result = result_of_job(task, self._backend.alias, job.job)
        # close_old_connections would not do: it keeps a connection that broke while idle, and one whose thread ends after this job.
        connections.close_all()
        try:
            return self._run(job, result, attempts)
        finally:
            connections.close_all()

    def _run(self, job: ClaimedJob, result: TaskResult[..., Any], attempts: Attempts) -> Outcome:
        task_started.send_robust(self._sender, task_result=result)
        try:
            returned = call_task(result, job)
        except BaseException as raised:  # noqa: BLE001 - As in Django's own backend, SystemExit also fails only the task.
            if outcome := self._ended_by_step(job, result, attempts, raised):
                return outcome
            text = traceback_of(raised)
            error = TaskError(exception_class_path=class_path(type(raised)), traceback=claim_of(job).mask(text))
            job.log.write(error.traceback)
            may_retry = attempts.may_retry(error.exception_class_path)
            if not may_retry and error.traceback == text:
                # Django's receiver of task_finished logs the current exception, so there is one only if it contains no secret.
                self._fail(result, error)
                return attempts.dead(error.exception_class_path, text)
            log_failure(f"job {job.id}: the task {result.task.module_path} failed in attempt {result.attempts}", raised, claim_of(job).mask)
        else:
            return self._ended_by_step(job, result, attempts, None) or self._complete(result, returned, attempts)
        if may_retry:
            return Outcome.retry(error.exception_class_path, cut(error.traceback[-TEXT_CHARS_MAX:]))
        self._fail(result, error)
        return attempts.dead(error.exception_class_path, error.traceback)

    def _ended_by_step(self, job: ClaimedJob, result: TaskResult[..., Any], attempts: Attempts, raised: BaseException | None) -> Outcome | None:
        """Returns the outcome if a step has decided it, even if the task caught the step's exception."""
        fatal = steps_of(job).end() or (raised if isinstance(raised, SignalError) else None)
        if claim_of(job).is_released or (isinstance(raised, LostClaim) and job.is_lost):
            # The worker reports nothing, and another claim may continue the task.
            return Outcome.postpone(0)
        if fatal is None:
            return None
        message = claim_of(job).mask(str(fatal))
        self._fail(result, aborted(fatal.reason, message))
        return attempts.dead(fatal.reason, message)

    def _complete(self, result: TaskResult[..., Any], returned: object, attempts: Attempts) -> Outcome:
        try:
            value = normalize_json(returned)
            outcome = outcome_of(value)
            problem = violation({}, outcome)
        except (TypeError, ValueError, RecursionError) as invalid:
            problem = f"the return value cannot be stored: {invalid}"
        if problem:
            self._fail(result, aborted("invalid_result", problem))
            return attempts.dead("invalid_result", problem)
        update(result, status=TaskResultStatus.SUCCESSFUL, finished_at=timezone.now(), _return_value=value)
        task_finished.send_robust(self._sender, task_result=result)
        return outcome

    def _fail(self, result: TaskResult[..., Any], error: TaskError) -> None:
        result.errors.append(error)
        update(result, status=TaskResultStatus.FAILED, finished_at=timezone.now())
        # The task may have failed because a connection broke, and receivers may need the database.
        connections.close_all()
        task_finished.send_robust(self._sender, task_result=result)
