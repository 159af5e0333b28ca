"""The backend for the setting ``TASKS``."""

from __future__ import annotations

import re
import uuid
from functools import partial
from typing import TYPE_CHECKING, Any, Callable, TypeVar

from django.core import checks
from django.db import connections
from django.db.models import QuerySet
from django.db.transaction import TransactionManagementError
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.utils import timezone
from typing_extensions import ParamSpec

from agwp._client import Client
from agwp._errors import AgwpError
from agwp._generated.messages import EnqueueJobRequest, Job, Signal
from agwp._message import json_of, to_send
from agwp._transactions import connections_in_transaction, is_test_transaction
from agwp.django._jobs import ID_LABEL, aborted, ready_result, request_for, result_id_of, result_of_job, result_of_request, update
from agwp.django._options import Options
from agwp.django._task_types import find_task, import_tasks, type_of

if TYPE_CHECKING:
    from agwp.django.outbox.models import OutboxRow

P = ParamSpec("P")
R = TypeVar("R")

_RESULT_ID = re.compile("[0-9a-f]{32}")


class AgwpBackend(BaseTaskBackend):
    """Enqueues tasks as AGWP jobs, which ``manage.py agwp_worker`` runs. Raises ``ImproperlyConfigured`` for invalid options."""

    supports_async_task = True
    supports_defer = True
    supports_get_result = True
    supports_priority = True

    def __init__(self, alias: str, params: dict[str, Any]) -> None:
        super().__init__(alias, params)
        self._options = Options(alias, self.options)

    @property
    def client(self) -> Client:
        """The client of this backend's server. It is shared, so do not close it."""
        return self._options.client()

    def import_tasks(self) -> None:
        """Imports the ``tasks`` module of every installed application, and the ``TASK_MODULES``."""
        import_tasks(self._options.task_modules)

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        return [checks.Error(problem, id="agwp.E001") for problem in self._options.problems()]

    def enqueue(self, task: Task[P, R], args: list[Any], kwargs: dict[str, Any]) -> TaskResult[P, R]:
        """Inserts an outbox row or, without an outbox, sends the job when the caller's open transactions have committed."""
        self.validate_task(task)
        found = find_task(type_of(task))
        if found is None or found.func is not task.func:
            raise InvalidTask(f"A worker cannot find the task {task.module_path}. Define it with @task at the top level of its module.")
        result = ready_result(task, uuid.uuid4().hex, args, kwargs, timezone.now())
        request = request_for(result, self._options.job_defaults)
        if self._options.outbox_database is None:
            _after_commit(partial(self._send, request, result))
        else:
            _require_no_other_transaction(self._options.outbox_database)
            self._outbox().create(id=result.id, request=json_of(to_send(request)))
            task_enqueued.send(type(self), task_result=result)
        return result

    def get_result(self, result_id: str) -> TaskResult[..., Any]:
        """Accepts the ID of a result, or the job ID of a task that was enqueued without Django."""
        is_result_id = _RESULT_ID.fullmatch(result_id)
        # The outbox comes first, because the relay deletes a row only after it has created the job.
        if is_result_id and self._options.outbox_database is not None and (row := self._outbox().filter(id=result_id).first()):
            request = EnqueueJobRequest.model_validate_json(row.request)
            result = result_of_request(self._task(result_id, request.type), self.alias, result_id, request, row.created_at)
            if row.error is not None:
                update(result, status=TaskResultStatus.FAILED, errors=[aborted("rejected", row.error)])
            return result
        job = self._job(result_id)
        return result_of_job(self._task(result_id, job.type), self.alias, job)

    def send_signal(self, result_id: str, name: str, value: object = None, *, value_type: Any = None) -> Signal:
        """Calls :meth:`agwp.Client.send_signal` for a task's job immediately, even inside a transaction.

        Raises ``TaskResultDoesNotExist`` if there is no job, as when the relay has not yet sent the task.
        """
        return self.client.send_signal(name, value, job_id=self._job(result_id).job_id, value_type=value_type)

    def _job(self, result_id: str) -> Job:
        job = self._job_with_label(ID_LABEL + result_id) if _RESULT_ID.fullmatch(result_id) else self._job_with_id(result_id)
        if job is None:
            raise TaskResultDoesNotExist(result_id)
        return job

    def _send(self, request: EnqueueJobRequest, result: TaskResult[..., Any]) -> None:
        # For a duplicate unique key, the server returns the existing job.
        update(result, id=result_id_of(self.client.enqueue_job(request)))
        task_enqueued.send(type(self), task_result=result)

    def _outbox(self) -> QuerySet[OutboxRow]:
        # A model can be imported only if its application is installed.
        from agwp.django.outbox.models import OutboxRow

        return QuerySet(OutboxRow, using=self._options.outbox_database)

    def _job_with_label(self, label: str) -> Job | None:
        # A token that is restricted to some queues must name the queue.
        queues: list[str | None] = [*sorted(self.queues)] or [None]
        jobs = (job for queue in queues for job in self.client.list_jobs(queue=queue, labels=label))
        return next((job for job in jobs if job.dead_letter_of is None), None)

    def _job_with_id(self, job_id: str) -> Job | None:
        try:
            job = self.client.get_job(job_id)
        except ValueError:
            return None
        except AgwpError as error:
            if error.code in ("not_found", "invalid_argument"):
                return None
            raise
        return job if not self.queues or job.queue in self.queues else None

    def _task(self, result_id: str, job_type: str | None) -> Task[..., Any]:
        task = find_task(job_type or "")
        if task is None:
            self.import_tasks()
            task = find_task(job_type or "")
        if task is None:
            raise TaskResultDoesNotExist(f"{result_id} has the type {job_type}, which is not a known task")
        return task


def job_defaults_of(backend: AgwpBackend) -> dict[str, Any]:
    return backend._options.job_defaults


def max_attempts_of(backend: AgwpBackend) -> int | None:
    limit: int | None = job_defaults_of(backend)["max_attempts"]
    return limit


def _require_no_other_transaction(outbox_database: str) -> None:
    """An outbox row would survive another database's rollback, and a row that waited for its commit could be lost in a crash."""
    for connection in connections_in_transaction():
        if connection.alias != outbox_database and not is_test_transaction(connection):
            raise TransactionManagementError(
                f"A task with the outbox in the database {outbox_database!r} would survive the rollback of the open transaction of "
                f"{connection.alias!r}. Use a backend whose OUTBOX_DATABASE is {connection.alias!r}, or enqueue the task in "
                f"transaction.on_commit(..., using={connection.alias!r})."
            )


def _after_commit(action: Callable[[], None]) -> None:
    """Runs the action when every transaction that is open on this thread has committed, and never if one is rolled back."""
    pending = {each.alias for each in connections_in_transaction()}

    def committed(alias: str) -> None:
        pending.remove(alias)
        if not pending:
            action()

    if not pending:
        action()
    for alias in list(pending):
        connections[alias].on_commit(partial(committed, alias))
