"""The driver's commands for typed jobs, which compat-tests/drivers.md specifies."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Generator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from functools import cache
from pathlib import Path
from typing import Any, Callable, Generic, Optional, TypeVar, Union

import agwp
from agwp.otel import async_trace_context, trace_context
from agwp.signing import InvalidSignature, SigningKey, VerificationKey
from opentelemetry import trace
from pydantic import AwareDatetime, BaseModel, Field

P = TypeVar("P")
R = TypeVar("R")
Order = dict[str, Any]
_POLL_SECONDS = 0.05
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_UNSTORABLE = {"huge": "x" * 300_000, "nan": float("nan"), "nul": "a\0b"}


@dataclass
class Sum:
    a: int
    b: int


@dataclass
class Quotient:
    quotient: int
    remainder: int


@dataclass
class Script:
    action: str
    until: str = ""
    key: str = ""


class Subscribe(BaseModel):
    topic: str


class Unsubscribe(BaseModel):
    topic: str


class UrgentSubscribe(Subscribe):
    level: int = 1


class Sample(BaseModel):
    field: str
    amount: Optional[Decimal] = None
    ratio: Optional[float] = None
    id: Optional[int] = None
    text: Optional[str] = None
    time: Optional[datetime] = None
    bytes: Optional[agwp.Bytes] = None
    untyped: Optional[dict[str, Any]] = None
    union: Union[Subscribe, Unsubscribe, None] = None
    subclass: Optional[Subscribe] = None
    excluded: Optional[str] = Field(None, exclude=True)


class Color(Enum):
    RED = "red"
    GREEN = "green"
    BLUE = "blue"


@dataclass
class Nested:
    n: int


class Wire(BaseModel, Generic[P]):
    value: P


class OptionalWire(BaseModel):
    value: Optional[str] = None


class Echo(BaseModel, Generic[P]):
    text: str
    echo: P


# The type of the value, and the function that returns its text.
_WIRE_TYPES: dict[str, tuple[Any, Callable[[Any], str]]] = {
    "integer": (int, str),
    "double": (float, str),
    "boolean": (bool, lambda value: str(value).lower()),
    "string": (str, str),
    "enum": (Color, lambda value: str(value.value)),
    "time": (AwareDatetime, lambda value: str((value - _EPOCH) // timedelta(milliseconds=1))),
    "duration": (agwp.Duration, lambda value: str(value // timedelta(milliseconds=1))),
    "decimal": (Decimal, str),
    "bytes": (agwp.Bytes, bytes.hex),
    "list": (list[int], lambda value: ",".join(map(str, value))),
    "nested": (Nested, lambda value: str(value.n)),
    "optional": (Optional[str], lambda value: "absent" if value is None else str(value)),
}


def _wire_routes(order: Order) -> list[tuple[agwp.JobType[Any], Callable[[Any, agwp.ClaimedJob], object]]]:
    def route(name: str) -> tuple[agwp.JobType[Any], Callable[[Any, agwp.ClaimedJob], object]]:
        value_type, text_of = _WIRE_TYPES[name]
        payload_type: Any = OptionalWire if name == "optional" else Wire.__class_getitem__(value_type)
        echo: Any = Echo.__class_getitem__(value_type)
        return agwp.JobType(order["wire_queue"], payload_type, type_name=name), lambda wire, job: echo(text=text_of(wire.value), echo=wire.value)

    return [route(name) for name in _WIRE_TYPES if "wire_queue" in order]


@cache
def sample_type(queue: str, strict: bool) -> agwp.JobType[Sample]:
    return agwp.JobType(queue, Sample) if strict else agwp.JobType(queue, Sample, strict=False)


def enqueue_sample(order: Order) -> dict[str, object]:
    builders: dict[str, Callable[[str], object]] = {
        "ratio": float,
        "bytes": str.encode,
        "time": lambda value: _EPOCH + timedelta(milliseconds=int(value)),
        "untyped": lambda value: {"n": int(value)},
        "union": lambda value: Unsubscribe(topic=value),
        "subclass": lambda value: UrgentSubscribe(topic=value),
    }
    sample = Sample.model_validate({"field": order["field"], order["field"]: builders.get(order["field"], str)(order["value"])})
    try:
        with agwp.Client(order["server"]) as client:
            return {"job_id": client.enqueue(sample_type(order["queue"], order["strict"]), sample).job_id}
    except ValueError as rejected:
        return {"rejected": str(rejected)}


def _describe(sample: Sample, job: agwp.ClaimedJob) -> str:
    if sample.time is not None:
        return str((sample.time - _EPOCH) // timedelta(milliseconds=1))
    if sample.bytes is not None:
        return sample.bytes.decode()
    return str(getattr(sample, sample.field) if sample.untyped is None else sample.untyped["n"])


def sum_type(queue: str) -> agwp.JobType[Sum]:
    return agwp.JobType(queue, Sum, priority=7, max_attempts=3)


def enqueue_sum(order: Order) -> dict[str, object]:
    overrides: agwp.JobOptions = {"priority": order["priority"]} if "priority" in order else {}
    job_type, payload, via = sum_type(order["queue"]), Sum(order["a"], order["b"]), order.get("via")
    if via == "outbox":
        return {"row": job_type.outbox_json(payload, sequence_key="sums")}
    with agwp.Client(order["server"], idempotent_enqueue=False) if via == "unidentified" else agwp.Client(order["server"]) as client:
        if via == "idempotent":
            request = job_type.request(payload)
            job = client.enqueue_job(request)
            client.enqueue_jobs(jobs=[request, request])
            return {"job_id": job.job_id}
        return {"job_id": client.enqueue(job_type, payload, **overrides).job_id}


def schedule_sum(order: Order) -> dict[str, object]:
    job = sum_type(order["queue"]).schedule_template(Sum(order["a"], order["b"]))
    with agwp.Client(order["server"]) as client:
        client.update_schedule(order["schedule"], cron=order["cron"], job=job)
    return {"schedule": order["schedule"]}


def send_signal(order: Order) -> dict[str, object]:
    target = {field: order[field] for field in ("job_id", "queue", "unique_key") if field in order}
    with agwp.Client(order["server"]) as client:
        return {"job_id": client.send_signal(order["name"], Quotient(order["quotient"], order["remainder"]), **target).job_id}


def product_type(queue: str) -> agwp.JobTypeWithResult[Sum, int]:
    return agwp.JobType(queue, Sum, type_name="product").with_result(int)


def quotient_type(queue: str) -> agwp.JobTypeWithResult[Sum, Quotient]:
    return agwp.JobType(queue, Sum, type_name="quotient").with_result(Quotient)


def _named_type(order: Order) -> agwp.JobTypeWithResult[Sum, Any]:
    return product_type(order["queue"]) if order["type"] == "product" else quotient_type(order["queue"])


def enqueue_named(order: Order) -> dict[str, object]:
    with agwp.Client(order["server"]) as client:
        return {"job_id": client.enqueue(_named_type(order), Sum(order["a"], order["b"])).job_id}


def await_result(order: Order) -> dict[str, object]:
    try:
        with agwp.Client(order["server"]) as client:
            result = client.await_result(_named_type(order), order["job_id"], order["timeout_seconds"])
    except agwp.ResultError as error:
        kinds = {agwp.JobNotFinished: "timeout", agwp.JobNotPassed: "not_passed", agwp.InvalidResult: "invalid_result"}
        return {"error": kinds[type(error)], "message": str(error)}
    return {"result": asdict(result) if isinstance(result, Quotient) else result}


def await_job(order: Order) -> dict[str, object]:
    with agwp.Client(order["server"]) as client:
        return {"state": client.await_job(order["job_id"], order["timeout_seconds"]).state}


def sign(order: Order) -> dict[str, object]:
    envelope = SigningKey(order["key"]).sign(order["statement"].encode()).body
    assert isinstance(envelope, bytes)
    return {"envelope": envelope.decode()}


def verify(order: Order) -> dict[str, object]:
    try:
        VerificationKey(order["key"]).verify(order["envelope"])
    except InvalidSignature:
        return {"signed": False}
    return {"signed": True}


def serve(order: Order, emit: Callable[..., None], on_asyncio: bool) -> None:
    sums, scripts = sum_type(order["sum_queue"]), agwp.JobType(order["script_queue"], Script)
    signed = agwp.JobType(order["script_queue"], Script, type_name="signed").with_result(Quotient)
    options = {"concurrency": 2, "lease_seconds": 3, "grace": order["grace_seconds"]}

    def script(payload: Script, job: agwp.ClaimedJob) -> object:
        if payload.action == "wait":
            emit("claimed", job_id=job.id)
            while not Path(payload.until).exists() and not job.stopped.wait(_POLL_SECONDS):
                pass
        return _act(payload, job)

    async def async_script(payload: Script, job: agwp.ClaimedJob) -> object:
        if payload.action == "wait":
            emit("claimed", job_id=job.id)
            while not Path(payload.until).exists():
                await asyncio.sleep(_POLL_SECONDS)
        return _act(payload, job)

    async def serve_on_asyncio() -> None:
        router = agwp.AsyncRouter(middleware=[async_trace_context, _async_middleware("outer"), _async_middleware("inner")])
        router.handler(sums)(_as_async(_add))
        router.handler(product_type(sums.queue))(_as_async(_multiply))
        router.handler(quotient_type(sums.queue))(_as_async(_divide))
        router.handler(signed)(_as_async(_sign_result))
        router.handler(scripts)(async_script)
        router.handler(sample_type(order["sample_queue"], True))(_as_async(_describe))
        for job_type, handler in _wire_routes(order):
            router.handler(job_type)(_as_async(handler))
        async with agwp.AsyncClient(order["server"]) as client:
            await agwp.AsyncWorker(client, "typed", router.queues, router, **options).run_until_signal()

    if on_asyncio:
        asyncio.run(serve_on_asyncio())
        return
    router = agwp.Router(middleware=[trace_context, _middleware("outer"), _middleware("inner")])
    router.handler(sums)(_add)
    router.handler(product_type(sums.queue))(_multiply)
    router.handler(quotient_type(sums.queue))(_divide)
    router.handler(signed)(_sign_result)
    router.handler(scripts)(script)
    router.handler(sample_type(order["sample_queue"], True))(_describe)
    for job_type, handler in _wire_routes(order):
        router.handler(job_type)(handler)
    with agwp.Client(order["server"]) as client:
        agwp.Worker(client, "typed", router.queues, router, **options).run_until_signal()


def _add(payload: Sum, job: agwp.ClaimedJob) -> int:
    job.log.write("sum")
    return payload.a + payload.b


def _multiply(payload: Sum, job: agwp.ClaimedJob) -> int:
    return payload.a * payload.b


def _divide(payload: Sum, job: agwp.ClaimedJob) -> Quotient:
    if payload.b == 0:
        raise agwp.JobFailed("division by zero")
    return Quotient(*divmod(payload.a, payload.b))


def _sign_result(script: Script, job: agwp.ClaimedJob) -> agwp.Outcome:
    result = Quotient(3, 1)
    statement = agwp.job_statement(job, passed=True, extra={"output": result})
    return agwp.Outcome.passed(result=result, attestation=SigningKey(Path(script.key).read_bytes()).sign(statement))


def _as_async(handler: Callable[[P, agwp.ClaimedJob], R]) -> Callable[[P, agwp.ClaimedJob], Awaitable[R]]:
    async def run(payload: P, job: agwp.ClaimedJob) -> R:
        return handler(payload, job)

    return run


def _act(script: Script, job: agwp.ClaimedJob) -> object:
    if script.action == "return_failed":
        return agwp.Outcome.failed("found 2 problems")
    if script.action == "raise_failed":
        raise agwp.JobFailed("found 2 problems")
    if script.action == "error":
        raise OSError("disk full")
    if script.action == "leak":
        raise OSError(script.key)
    if script.action in _UNSTORABLE:
        return _UNSTORABLE[script.action]
    if script.action == "trace":
        return trace.format_trace_id(trace.get_current_span().get_span_context().trace_id)
    if script.action == "attest":
        return agwp.Outcome.passed(attestation=SigningKey(Path(script.key).read_bytes()).sign(agwp.job_statement(job, passed=True)))
    return {"object": {"ok": True}, "list": [1, 2], "nothing": None, "wait": None}[script.action]


@contextmanager
def _logged(name: str, job: agwp.ClaimedJob) -> Generator[None, None, None]:
    job.log.write(f"{name}(")
    try:
        yield
    except Exception:
        job.log.write("!)")
        raise
    job.log.write(")")


def _middleware(name: str) -> agwp.Middleware:
    def middleware(job: agwp.ClaimedJob, call_next: agwp.Handler) -> agwp.Outcome:
        with _logged(name, job):
            return call_next(job)

    return middleware


def _async_middleware(name: str) -> agwp.AsyncMiddleware:
    async def middleware(job: agwp.ClaimedJob, call_next: agwp.AsyncHandler) -> agwp.Outcome:
        with _logged(name, job):
            return await call_next(job)

    return middleware
