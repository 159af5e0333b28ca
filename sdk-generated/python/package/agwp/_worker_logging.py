"""The log of a worker command."""

from __future__ import annotations

import json
import logging
from datetime import datetime, timezone

from agwp._generated.messages import Job
from agwp._outcome import Outcome
from agwp._worker.threaded import WorkerListener

LEVELS = {"error": logging.ERROR, "warn": logging.WARNING, "info": logging.INFO, "debug": logging.DEBUG}

_log = logging.getLogger("agwp")
_JOB_FIELDS = ("job_id", "queue", "type")


def configure_logging(level: str | None, log_format: str | None) -> None:
    """Logs to standard error. If the application has configured logging, changes only what the arguments specify."""
    if log_format is not None or not _log.hasHandlers():
        handler = logging.StreamHandler()
        handler.setFormatter(_JsonFormatter() if log_format == "json" else logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
        logging.basicConfig(level=logging.INFO, handlers=[handler], force=True)
    if level is not None:
        logging.getLogger().setLevel(LEVELS[level])
        _log.setLevel(LEVELS[level])


class _JsonFormatter(logging.Formatter):
    """Uses the field names of the server's JSON log."""

    def format(self, record: logging.LogRecord) -> str:
        fields = {
            "@timestamp": datetime.fromtimestamp(record.created, timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z"),
            "level": record.levelname,
            "logger_name": record.name,
            "message": record.getMessage(),
            **{name: getattr(record, name, None) for name in _JOB_FIELDS},
            "stack_trace": self.formatException(record.exc_info) if record.exc_info else None,
        }
        return json.dumps({name: value for name, value in fields.items() if value is not None}, default=str)


class LoggingListener(WorkerListener):
    """Logs how each attempt ends."""

    def claimed(self, job: Job) -> None:
        _log_job(logging.DEBUG, job, "started")

    def reported(self, job: Job, outcome: Outcome) -> None:
        event = outcome.verdict if outcome.reason is None else f"ended its attempt with {outcome.reason}"
        _log_job(logging.INFO, job, f"{event}: {outcome.text}" if outcome.text else event)

    def released(self, job: Job) -> None:
        _log_job(logging.INFO, job, "was released")

    def lost(self, job: Job, why: str) -> None:
        _log_job(logging.WARNING, job, f"was lost: {why}")

    def unknown(self, job: Job, outcome: Outcome) -> None:
        _log_job(logging.WARNING, job, "may run again: the server did not acknowledge its outcome")


def _log_job(level: int, job: Job, event: str) -> None:
    _log.log(level, "job %s (%s) %s", job.job_id, job.type or job.queue, event, extra={name: getattr(job, name) for name in _JOB_FIELDS})
