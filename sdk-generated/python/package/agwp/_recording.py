"""Clients that record enqueued jobs in memory. :mod:`agwp.testing` exports these names."""

from __future__ import annotations

import json
import threading
import uuid
from datetime import datetime, timezone
from typing import Any, TypeVar

from agwp._async_client import AsyncClient
from agwp._call import Call
from agwp._client import Client
from agwp._connection import Breaker
from agwp._enqueueing import jobs_in
from agwp._generated.messages import EnqueueJobRequest, Job
from agwp._job_type import JobType
from agwp._server_limits import default_attempts
from agwp._server_version import Response
from agwp._token import Bearer
from agwp._transport import Transport

P = TypeVar("P")

_SERVER = "http://recording.invalid"


class _MemoryTransport(Transport):
    def __init__(self) -> None:
        super().__init__(
            _SERVER, Bearer(None), connect_timeout=1, request_timeout=1, tries_max=1, authorities=None, direct=True, idempotent_enqueue=False
        )
        self.lock = threading.Lock()
        self.requests: list[dict[str, Any]] = []

    def _try(self, call: Call[Any], target: str, body: bytes | None, within: float, breaker: Breaker | None) -> Response:
        requests = jobs_in(call, None if body is None else json.loads(body))
        if not requests:
            raise NotImplementedError(f"a recording client can only enqueue jobs; use a TestServer for {call.method} {call.path}")
        with self.lock:
            self.requests += requests
        jobs = [_queued(request) for request in requests]
        return Response(200, {}, json.dumps(jobs[0] if call.answer is Job else {"jobs": jobs}).encode())


def _queued(request: dict[str, Any]) -> dict[str, Any]:
    now = datetime.now(timezone.utc).isoformat()
    max_attempts = default_attempts(request.get("sequence_key"), request.get("sequence_mode"))
    defaults = {"job_id": str(uuid.uuid4()), "state": "queued", "priority": 0, "attempts": 0, "max_attempts": max_attempts}
    sent = {field: value for field, value in request.items() if field in Job.model_fields}
    return {**defaults, "run_at": now, "created_at": now, "updated_at": now, **sent}


class _Recording:
    _memory: _MemoryTransport

    @property
    def requests(self) -> list[EnqueueJobRequest]:
        """The request of each enqueued job, in order, as a server would receive it."""
        with self._memory.lock:
            return [EnqueueJobRequest.from_dict(request) for request in self._memory.requests]

    def payloads(self, job_type: JobType[P]) -> list[P]:
        """Returns the decoded payloads of the jobs that have this job type's queue and name, in order."""
        key = (job_type.queue, job_type.type_name)
        return [job_type.decode(request.payload or {}) for request in self.requests if (request.queue, request.type) == key]

    def clear(self) -> None:
        """Removes the recorded requests."""
        with self._memory.lock:
            self._memory.requests.clear()


class RecordingClient(Client, _Recording):
    """A :class:`agwp.Client` for tests of producers, which needs no server. Thread-safe.

    It validates and records each enqueued job, and returns it as queued. It neither deduplicates nor runs jobs. Every other operation raises
    ``NotImplementedError``.
    """

    def __init__(self) -> None:
        self._transport = self._memory = _MemoryTransport()


class AsyncRecordingClient(AsyncClient, _Recording):
    """A :class:`RecordingClient` that is an :class:`agwp.AsyncClient`."""

    def __init__(self) -> None:
        super().__init__(_SERVER)
        self._client = RecordingClient()
        self._memory = self._client._memory
