"""The ``OPTIONS`` of a backend in the setting ``TASKS``."""

from __future__ import annotations

import os
from functools import cache
from typing import Any

from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db import connections

from agwp._client import Client
from agwp._generated.messages import EnqueueJobRequest

_NAMES = ("CLIENT", "JOB_DEFAULTS", "OUTBOX_DATABASE", "SERVER", "TASK_MODULES")
# The other fields come from the task, or describe a single job.
_JOB_DEFAULTS = (
    "concurrency_key",
    "labels",
    "max_attempts",
    "non_retryable_reasons",
    "retry_delay_max_seconds",
    "retry_delay_seconds",
    "retry_jitter_percent",
    "timeout_seconds",
)


class Options:
    def __init__(self, alias: str, options: dict[str, Any]) -> None:
        self._setting = f"TASKS[{alias!r}]['OPTIONS']"
        self._require_known(options, _NAMES)
        if "OUTBOX_DATABASE" not in options:
            raise ImproperlyConfigured(
                f"{self._setting}: OUTBOX_DATABASE is required. Set it to a database alias, such as 'default', and run agwp-server relay; "
                "or set it to None to accept that a crash or an unreachable server after a commit loses the task"
            )
        self._server: str = options.get("SERVER") or os.environ.get("AGWP_SERVER") or "http://127.0.0.1:8080"
        self._client_arguments: dict[str, Any] = {
            "token": os.environ.get("AGWP_TOKEN", "").strip() or None,
            "ca_file": os.environ.get("AGWP_CA_FILE") or None,
            **options.get("CLIENT", {}),
        }
        self.outbox_database: str | None = options["OUTBOX_DATABASE"]
        self.task_modules: list[str] = options.get("TASK_MODULES", [])
        # Django's own backends run a task once, so existing tasks may not be idempotent.
        self.job_defaults: dict[str, Any] = {"max_attempts": 1, **options.get("JOB_DEFAULTS", {})}
        self._require_known(self.job_defaults, _JOB_DEFAULTS)

    def client(self) -> Client:
        return _shared_client(self._server, **self._client_arguments)

    def problems(self) -> list[str]:
        """Returns what is wrong with the values, for Django's system checks."""
        problems = []
        try:
            self.client()
            EnqueueJobRequest(queue="default", **self.job_defaults)
        except (TypeError, ValueError) as invalid:
            problems.append(str(invalid))
        if self.outbox_database is not None:
            if not apps.is_installed("agwp.django.outbox"):
                problems.append("OUTBOX_DATABASE requires 'agwp.django.outbox' in INSTALLED_APPS")
            if self.outbox_database not in connections or connections[self.outbox_database].vendor not in ("postgresql", "sqlite"):
                problems.append(f"OUTBOX_DATABASE must be the alias of a PostgreSQL or SQLite database, got {self.outbox_database!r}")
            elif _defers_write_lock(self.outbox_database):
                problems.append(
                    "OUTBOX_DATABASE is a SQLite database with deferred transactions, which fail with 'database is locked' when the relay writes; "
                    f"set DATABASES[{self.outbox_database!r}]['OPTIONS']['transaction_mode'] = 'IMMEDIATE'"
                )
        return [f"{self._setting}: {problem}" for problem in problems]

    def _require_known(self, given: dict[str, Any], known: tuple[str, ...]) -> None:
        if unknown := [name for name in given if name not in known]:
            raise ImproperlyConfigured(f"{self._setting}: {unknown[0]!r} is not supported; choose from {', '.join(known)}")


def _defers_write_lock(alias: str) -> bool:
    """A deferred SQLite transaction that has read cannot wait for another writer, whatever its timeout."""
    mode = connections[alias].settings_dict["OPTIONS"].get("transaction_mode") or "DEFERRED"
    return connections[alias].vendor == "sqlite" and mode.upper() == "DEFERRED"


@cache
def _shared_client(server: str, **arguments: Any) -> Client:
    """Django creates a backend for each thread and asyncio task. They share one connection pool."""
    return Client(server, **arguments)
