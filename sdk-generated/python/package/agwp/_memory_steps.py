"""Stores steps in memory, for tests of handlers."""

from __future__ import annotations

import json
import uuid
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta, timezone
from typing import Any

from agwp._errors import InvalidStepError
from agwp._generated.messages import EnqueueJobRequest, Job, SaveStepRequest, Step, WaitInStepRequest
from agwp._message import json_of
from agwp._signals import encode_signal
from agwp._worker.claim import Claim
from agwp._worker.steps import JobWaiting, stored_as_value


class MemorySteps:
    """The arguments ``steps``, ``children`` and ``signals`` are those of :func:`agwp.testing.claimed_job`."""

    def __init__(
        self, claim: Claim, steps: Mapping[str, object], children: Mapping[str, Sequence[Mapping[str, Any]]], signals: Mapping[str, object]
    ) -> None:
        self.values: dict[str, Any] = json.loads(json_of(dict(steps)))
        self.requests: dict[str, list[EnqueueJobRequest]] = {}
        self.sleeps: dict[str, timedelta | datetime] = {}
        self._signals = json.loads(json_of({name: encode_signal(value, None, None) for name, value in signals.items()}))
        self._claim = claim
        self._results = children

    def find(self, name: str) -> Step | None:
        self._check(name, None)
        return self._stored(name) if name in self.values or name in self._results else None

    def save(self, name: str, value: dict[str, object]) -> Step:
        self.values[name] = json.loads(json_of(value))["value"]
        return self._stored(name)

    def children(self, name: str, jobs: list[EnqueueJobRequest]) -> list[Job]:
        self._check(name, jobs)
        if name in self.values:
            raise stored_as_value(name)
        self.requests[name] = jobs
        if jobs and name not in self._results:
            self._claim.is_released = True
            self._claim.stopped.set()
            raise JobWaiting
        results = self._results.get(name, [])
        if len(results) != len(jobs):
            raise ValueError(f"step {name!r} has {len(jobs)} children, but the test supplies {len(results)} results")
        return [self._child(request, result) for request, result in zip(jobs, results)]

    def wait(self, request: WaitInStepRequest) -> Step:
        name = request.name
        self._check(name, None)
        if name in self.values:
            raise stored_as_value(name)
        if name in self._results:
            raise InvalidStepError(f"an earlier attempt used the step name {name!r} for children")
        signal = None
        if request.signal:
            signal = "received" if name in self._signals else "timed_out"
        else:
            self.sleeps[name] = request.until or timedelta(milliseconds=request.duration_milliseconds or 0)
        return self._stored(name).model_copy(update={"value": self._signals.get(name), "signal": signal})

    def _check(self, name: str, jobs: list[EnqueueJobRequest] | None) -> None:
        SaveStepRequest(worker=self._claim.label, fencing_token=1, name=name, jobs=jobs)  # Validates the arguments.
        if self._claim.is_released:
            raise JobWaiting

    def _stored(self, name: str) -> Step:
        value = {"value": self.values.get(name)}
        wait = name not in self.values
        return Step(name=name, revision=0, value=value, wait=wait, attempts=1, holder="local|test", saved_at=datetime.now(timezone.utc))

    def _child(self, request: EnqueueJobRequest, result: Mapping[str, Any]) -> Job:
        now = datetime.now(timezone.utc)
        state = result.get("state", "succeeded")
        identity = {"job_id": str(uuid.uuid4()), "parent_id": self._claim.job.job_id, "priority": 0, "attempts": 1, "max_attempts": 5}
        times = {"run_at": now, "created_at": now, "updated_at": now, "finished_at": now}
        end = {"state": state, "outcome": "passed" if state == "succeeded" else None}
        sent = {field: value for field, value in json.loads(request.to_json()).items() if field in Job.model_fields}
        return Job.model_validate({**identity, **times, **end, **sent, **result})
