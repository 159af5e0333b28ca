"""The options that worker commands share, and the worker that they describe. Each command supplies its own client."""

from __future__ import annotations

import argparse
import asyncio
import logging
import os
import re
import socket
from collections.abc import Sequence
from typing import Any, cast

from agwp._client import Client
from agwp._router import AsyncHandler, Handler
from agwp._worker.asynchronous import AsyncWorker, threaded_worker
from agwp._worker.threaded import Worker, is_async, stop_when_empty
from agwp._worker_logging import LEVELS, LoggingListener, configure_logging

EXIT_REJECTED = 4
"""The exit status if the server rejects the token or the claims, as for ag-worker."""

_log = logging.getLogger("agwp")
_UNIT_SECONDS = {"": 1, "s": 1, "m": 60, "h": 3_600, "d": 86_400}


def add_worker_options(parser: argparse.ArgumentParser) -> None:
    """Adds the options that :func:`run_worker` reads."""
    add = parser.add_argument_group("worker options").add_argument
    add("--queue", action="append", dest="queues", metavar="NAME", help="Claim only from this queue. Repeatable (default: all queues).")
    add("--label", help="Worker label, which must be unique among concurrent workers (default: host name, process ID and a random suffix).")
    add("--concurrency", type=int, default=1, metavar="N", help="Number of jobs that run concurrently, 1..1000 (default: 1).")
    add("--no-batching", action="store_true", help="Claim only for free slots, and wait for each acknowledgement (default: batch quick jobs).")
    add("--lease", type=int, default=60, metavar="SECONDS", help="Time until a claim expires without a heartbeat, 1..86400 (default: 60).")
    add("--grace", "--drain", type=_seconds, default=10, metavar="DURATION", help="Time for running jobs to finish after a signal (default: 10s).")
    add("--exit-when-empty", action="store_true", help="Exit when no job is running or claimable (default: keep running).")
    add("--log-level", choices=list(LEVELS), help="Log level (default: the application's, or else info).")
    add("--log-format", choices=["text", "json"], help="Log to standard error in this format (default: the application's logging, or else text).")


def run_worker(options: argparse.Namespace, client: Client, queues: Sequence[str], handler: Handler | AsyncHandler, *, batching: bool = True) -> None:
    """Configures logging and runs a worker until a signal, then drains it. Call it on the main thread.

    ``queues`` are all the queues that the handler serves. Raises ``ValueError`` for an invalid option, and the errors of :meth:`Worker.run`.
    """
    selected = list(dict.fromkeys(options.queues or queues))
    if unknown := [queue for queue in selected if queue not in queues]:
        raise ValueError(f"there is no handler for the queue {unknown[0]!r}; choose from {', '.join(queues)}")
    label = _unique_label() if options.label is None else options.label
    settings: dict[str, Any] = {"concurrency": options.concurrency, "lease_seconds": options.lease, "grace": options.grace}
    if options.no_batching or not batching:
        settings.update(prefetch=0, max_pending_reports=0)
    worker: Worker | AsyncWorker
    if is_async(handler):
        worker = AsyncWorker(client, label, selected, cast(AsyncHandler, handler), listener=LoggingListener(), **settings)
    else:
        worker = Worker(client, label, selected, cast(Handler, handler), listener=LoggingListener(), **settings)
    if options.exit_when_empty:
        stop_when_empty(worker if isinstance(worker, Worker) else threaded_worker(worker))
    configure_logging(options.log_level, options.log_format)
    _log.info("worker %s claims from %s with concurrency %d", label, ", ".join(selected), options.concurrency)
    if isinstance(worker, Worker):
        worker.run_until_signal()
    else:
        asyncio.run(worker.run_until_signal())
    _log.info("worker %s stopped", label)


def _seconds(text: str) -> float:
    duration = re.fullmatch(r"(\d+(?:\.\d+)?)([smhd]?)", text)
    if duration is None:
        raise argparse.ArgumentTypeError(f"must be a duration such as 30s or 10m, got {text}")
    return float(duration[1]) * _UNIT_SECONDS[duration[2]]


def _unique_label() -> str:
    # Containers can share both the host name and the process ID.
    host = re.sub(r"[^A-Za-z0-9._-]", "-", socket.gethostname())[:100]
    return f"{host}-{os.getpid()}-{os.urandom(3).hex()}"
