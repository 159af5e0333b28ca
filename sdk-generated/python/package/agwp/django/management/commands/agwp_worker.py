"""``manage.py agwp_worker``"""

from __future__ import annotations

from argparse import Namespace
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import connections
from django.tasks import DEFAULT_TASK_BACKEND_ALIAS, task_backends

from agwp._errors import AgwpError
from agwp._worker_options import EXIT_REJECTED, add_worker_options, run_worker
from agwp.django._attempts import can_lower_attempts
from agwp.django._runner import TaskRunner
from agwp.django.backend import AgwpBackend, max_attempts_of


class Command(BaseCommand):
    help = "Runs the tasks of an AGWP backend until SIGTERM or SIGINT."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--backend", default=DEFAULT_TASK_BACKEND_ALIAS, metavar="ALIAS", help="Backend in TASKS (default: default).")
        add_worker_options(parser)

    def handle(self, *args: Any, **options: Any) -> None:
        alias = options["backend"]
        backend = task_backends[alias] if alias in task_backends.settings else None
        if not isinstance(backend, AgwpBackend):
            raise CommandError(f"TASKS[{alias!r}]['BACKEND'] must be 'agwp.django.backend.AgwpBackend'; select another alias with --backend")
        queues = sorted(backend.queues) or options["queues"]
        if not queues:
            raise CommandError(f"TASKS[{alias!r}]['QUEUES'] is empty, so --queue is required")
        backend.import_tasks()
        # The server would return a job ahead on its lowered last attempt, and a crash would then fail a task that never started.
        batching = not any(can_lower_attempts(max_attempts_of(each)) for each in task_backends.all() if isinstance(each, AgwpBackend))
        # Tasks run on other threads, which have their own connections.
        connections.close_all()
        try:
            run_worker(Namespace(**options), backend.client, queues, TaskRunner(backend), batching=batching)
        except AgwpError as error:
            raise CommandError(error, returncode=EXIT_REJECTED) from error
        except ValueError as error:
            raise CommandError(error) from error
