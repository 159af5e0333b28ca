"""Matches the requests of a call of ``children`` with the stored children."""

from __future__ import annotations

from collections import defaultdict, deque

from agwp._canonical_json import canonical_json
from agwp._errors import InvalidStepError
from agwp._exact_json import loads
from agwp._generated.messages import EnqueueJobRequest, Job
from agwp._message import json_of, literals_of


def in_request_order(name: str, requests: list[EnqueueJobRequest], children: list[Job]) -> list[Job]:
    """Returns the child of each request. Raises :class:`InvalidStepError` unless both have the same queues, types, names and payloads."""
    stored: defaultdict[object, deque[Job]] = defaultdict(deque)
    for child in children:
        stored[child.queue, child.type, child.name, canonical_json(child.payload or {}, literals_of(child), omit_nulls=True)].append(child)
    matched: list[Job] = []
    missing: list[str] = []
    for index, request in enumerate(requests):
        payload = canonical_json(*loads(json_of(request.payload or {})), omit_nulls=True)
        if equal := stored.get((request.queue, request.type, request.name, payload)):
            matched.append(equal.popleft())
        else:
            missing.append(f"jobs[{index}] {_describe(request)} is not stored")
    surplus = [f"the stored child {child.job_id} {_describe(child)} is not requested" for equal in stored.values() for child in equal]
    if not missing and not surplus:
        return matched
    differences = "; ".join(each[0] + (f" (and {len(each) - 1} more)" if len(each) > 1 else "") for each in (missing, surplus) if each)
    message = f"the children of step {name} differ from the stored ones: {differences}; compute values that vary between attempts in a step"
    raise InvalidStepError(message, "children_mismatch")


def _describe(job: EnqueueJobRequest | Job) -> str:
    return f"(queue {job.queue}, {'no type' if job.type is None else f'type {job.type}'})"
