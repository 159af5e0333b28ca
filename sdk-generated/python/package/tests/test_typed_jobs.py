"""Job types, routers, middleware, waiting and signals."""

from __future__ import annotations

import asyncio
import json
import math
import os
import signal
import subprocess
import sys
import unittest
import urllib.request
from dataclasses import dataclass
from datetime import datetime, timezone
from decimal import Decimal
from pathlib import Path
from typing import Any
from uuid import UUID

import agwp
from agwp import Outcome
from agwp.otel import async_trace_context, trace_context
from agwp.testing import claimed_job, run_async_handler, run_handler
from opentelemetry import trace
from pydantic import BaseModel, ConfigDict, Field, SecretStr
from support import JOB, SERVER, Stub, a_job, a_queue, answer, eventually, problem
from test_start import loaded_by
from test_worker import Running

EXAMPLES = Path(__file__).resolve().parent.parent / "examples"
VALUES: dict[str, Any] = {"id": UUID(int=1), "at": datetime(2026, 1, 2, tzinfo=timezone.utc), "price": Decimal("0.10")}
ENCODED = {"id": "00000000-0000-0000-0000-000000000001", "at": "2026-01-02T00:00:00Z", "price": "0.10"}


@dataclass
class Sum:
    a: int
    b: int


class Order(BaseModel):
    model_config = ConfigDict(strict=True)
    order_id: UUID = Field(alias="id")
    at: datetime
    price: Decimal


SUM = agwp.JobType("sums", Sum, priority=7, max_attempts=3)
ONE_PLUS_TWO = Sum(1, 2)


def raising(error: Exception) -> Any:
    def handler(*_: object) -> None:
        raise error

    return handler


class JobTypeTest(unittest.TestCase):
    def test_overrides_replace_or_clear_defaults(self) -> None:
        self.assertEqual(
            {"queue": "sums", "payload": {"a": 1, "b": 2}, "priority": 0}, SUM.request(Sum(1, 2), priority=0, max_attempts=None).to_dict()
        )

    def test_options_cover_the_contract(self) -> None:
        self.assertEqual(set(agwp.EnqueueJobRequest.model_fields) - {"queue", "type", "payload"}, set(agwp.JobOptions.__annotations__))

    def test_invalid_definitions_and_payloads_are_rejected(self) -> None:
        for message, action in (
            ("queue", lambda: agwp.JobType("no spaces", Sum)),
            ("prioritty", lambda: agwp.JobType("q", Sum, prioritty=1)),
            ("Sum", lambda: SUM.request({"a": 1, "b": 2})),
            ("int", lambda: SUM.request(Sum(1, "two"))),
            ("JSON object, got int", lambda: agwp.JobType("q", int).request(1)),
        ):
            with self.subTest(message), self.assertRaisesRegex(ValueError, message):
                action()

    def test_a_payload_that_would_decode_to_other_values_is_rejected(self) -> None:
        class Login(BaseModel):
            password: SecretStr

        class Renamed(BaseModel):
            n: int = Field(0, serialization_alias="N")

        class Untyped(BaseModel):
            value: Any

        for payload in (Login(password=SecretStr("hunter2")), Renamed(n=5)):
            with self.subTest(payload), self.assertRaisesRegex(ValueError, "would decode another payload"):
                agwp.JobType("q", type(payload)).request(payload)
        with self.assertLogs("agwp", "WARNING"):
            self.assertEqual({"value": ENCODED["id"]}, agwp.JobType("q", Untyped, strict=False).request(Untyped(value=VALUES["id"])).payload)

    def test_a_returned_error_or_generator_does_not_pass(self) -> None:
        def outcome_of(returned: object) -> Outcome:
            router = agwp.Router()
            router.handler(SUM)(lambda *_: returned)
            return router(claimed_job(SUM, ONE_PLUS_TWO))

        self.assertEqual(Outcome.failed("x" * 4096), outcome_of(agwp.JobFailed("x" * 5000)))
        with self.assertRaisesRegex(OSError, "disk full"):
            outcome_of(OSError("disk full"))
        with self.assertRaisesRegex(TypeError, "generator"):
            outcome_of(n for n in (1, 2))

    def test_validation_errors_name_the_method(self) -> None:
        with Stub(answer(200, JOB)) as stub, agwp.Client(stub.url) as client, self.assertRaisesRegex(ValueError, "error for get_job\n"):
            client.get_job("j1", wait_seconds=-1)

    def test_extras_are_imported_only_by_their_modules(self) -> None:
        self.assertEqual(set(), {"cryptography", "opentelemetry"} & loaded_by("from agwp import *\nimport agwp.testing"))


class RouterTest(unittest.TestCase):
    def run_both(self, handler: Any, job_type: Any = SUM, payload: Any = ONE_PLUS_TWO, **fields: Any) -> Any:
        """Runs the handler in both kinds of router, which must agree."""

        def logged(name: str) -> Any:
            def middleware(job: agwp.ClaimedJob, call_next: Any) -> Any:
                job.log.write(name)
                return call_next(job)

            return middleware

        async def async_handler(payload: Any, job: agwp.ClaimedJob) -> Any:
            await asyncio.sleep(0)
            return handler(payload, job)

        router = agwp.Router(middleware=[trace_context, logged("1"), logged("2")])
        router.handler(SUM)(handler)
        async_router = agwp.AsyncRouter(middleware=[async_trace_context, logged("1"), logged("2")])
        async_router.handler(SUM)(async_handler)
        run = run_handler(router, claimed_job(job_type, payload, **fields))
        async_run = asyncio.run(run_async_handler(async_router, claimed_job(job_type, payload, **fields)))
        self.assertEqual((run.outcome, "12"), (async_run.outcome, async_run.log))
        self.assertEqual("12", run.log)
        return run

    def test_return_values_become_outcomes(self) -> None:
        for returned, expected in (
            (None, Outcome.passed()),
            (0, Outcome.passed(result={"value": 0})),
            ([Sum(1, 2)], Outcome.passed(result={"value": [{"a": 1, "b": 2}]})),
            (VALUES, Outcome.passed(result=ENCODED)),
            (Order(**VALUES), Outcome.passed(result=ENCODED)),
            (Outcome.postpone(5), Outcome.postpone(5)),
        ):
            with self.subTest(returned):
                self.assertEqual(expected, self.run_both(lambda *_, value=returned: value).outcome)

    def test_errors_are_retried_but_values_outside_json_are_not(self) -> None:
        error = OSError("disk full")
        run = self.run_both(raising(error))
        self.assertEqual((Outcome.retry("handler_failed", "OSError: disk full"), error), (run.outcome, run.error))
        for handler in (lambda *_: object(), lambda *_: {"a": math.nan}, lambda *_: Outcome.passed(result=object())):
            self.assertEqual("invalid_result", self.run_both(handler).outcome.reason)
        self.assertEqual("handler_failed", self.run_both(lambda *_: Order()).outcome.reason)

    def test_job_failed_is_a_failed_outcome(self) -> None:
        failed = raising(agwp.JobFailed("no", result={"n": 2}))
        self.assertEqual(Outcome.failed("no", result={"n": 2}), self.run_both(failed).outcome)
        self.assertEqual({"n": 2}, run_handler(agwp.Router(middleware=[failed]), claimed_job("q", {})).outcome.result)

    def test_an_invalid_payload_is_dead_inside_the_middleware(self) -> None:
        self.assertEqual(Outcome.dead("invalid_payload", "b: Field required"), self.run_both(raising(AssertionError()), payload={"a": 1}).outcome)

    def test_a_queue_without_a_handler_is_retried(self) -> None:
        self.assertIn("no handler for the queue 'other'", self.run_both(lambda *_: None, "other", {}).outcome.text)

    def test_the_trace_context_lasts_for_one_job(self) -> None:
        def span_id(*_: object) -> int:
            return trace.get_current_span().get_span_context().span_id

        self.assertEqual({"value": 42}, self.run_both(span_id, traceparent=f"00-{7:032x}-{42:016x}-01").outcome.result)
        self.assertEqual({"value": 0}, self.run_both(span_id).outcome.result)

    def test_mistakes_are_rejected_immediately(self) -> None:
        async def coroutine(*_: object) -> None:
            pass

        router = agwp.Router()
        router.handler(SUM)(lambda payload, job: None)
        with Stub(answer(200, JOB)) as stub, agwp.Client(stub.url) as client:
            for message, action in (
                ("already has a handler", lambda: router.handler(SUM)(lambda payload, job: None)),
                ("two arguments", lambda: agwp.Router().handler(SUM)(lambda payload: None)),
                ("use an AsyncRouter", lambda: agwp.Router().handler(SUM)(coroutine)),
                ("use an AsyncRouter", lambda: agwp.Router(middleware=[async_trace_context])),
                ("use an AsyncWorker", lambda: agwp.Worker(client, "w", ["q"], coroutine)),
                ("use an AsyncWorker", lambda: agwp.Worker(client, "w", ["q"], agwp.AsyncRouter())),
                ("use run_async_handler", lambda: run_handler(coroutine, claimed_job("q", {}))),
                ("timeout must be 0 or more", lambda: client.await_job("j1", -1)),
            ):
                with self.subTest(message), self.assertRaisesRegex(ValueError, message):
                    action()

    def test_the_readme_unit_test_passes(self) -> None:
        run = subprocess.run(
            [sys.executable, "-B", "-W", "error", "-m", "unittest", "test_handler", "test_producer"],
            cwd=EXAMPLES,
            capture_output=True,
            text=True,
            check=False,
        )
        self.assertRegex(run.stderr, r"Ran 2 tests in \S+\n\nOK\n$")


class WaitingTest(unittest.TestCase):
    def test_polls_are_capped_and_paced_if_the_server_does_not_wait(self) -> None:
        with Stub(answer(200, JOB), answer(200, {**JOB, "finished_at": JOB["run_at"]})) as stub, agwp.Client(stub.url) as client:
            self.assertIsNotNone(client.await_job("j1", math.inf).finished_at)
        self.assertEqual(["/v1/jobs/j1?wait_seconds=20"] * 2, [request["path"] for request in stub.requests])

        async def wait(url: str) -> agwp.Job:
            async with agwp.AsyncClient(url) as client:
                return await client.await_job("j1", 0.3)

        with Stub(answer(200, JOB)) as stub:
            self.assertIsNone(asyncio.run(wait(stub.url)).finished_at)
        self.assertLessEqual(len(stub.requests), 3)

    def test_run_until_signal_raises_a_fatal_error_and_restores_the_handlers(self) -> None:
        before = signal.getsignal(signal.SIGTERM), signal.getsignal(signal.SIGINT)
        with Stub(problem(401, "unauthenticated")) as stub, agwp.Client(stub.url) as client:
            with self.assertRaises(agwp.AccessRefused):
                agwp.Worker(client, "w", ["q"], agwp.Router()).run_until_signal()
            with self.assertRaises(agwp.AccessRefused):
                asyncio.run(agwp.AsyncWorker(client, "w", ["q"], agwp.AsyncRouter()).run_until_signal())
        self.assertEqual(before, (signal.getsignal(signal.SIGTERM), signal.getsignal(signal.SIGINT)))


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class ServerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client = agwp.Client(SERVER)
        self.addCleanup(self.client.close)
        self.queue = a_queue()

    def test_a_batch_of_strict_models_makes_the_round_trip(self) -> None:
        orders, router = agwp.JobType(self.queue, Order), agwp.Router()
        router.handler(orders)(lambda order, job: order == Order(**VALUES))
        jobs = self.client.enqueue_jobs(jobs=[orders.request(Order(**VALUES), priority=priority) for priority in (1, 2)]).jobs
        with Running(self.client, self.queue, router):
            finished = [self.client.await_job(job.job_id, 30) for job in jobs]
        self.assertEqual([(ENCODED, {"value": True})] * 2, [(job.payload, job.result) for job in finished])

    def test_untyped_payloads_and_results_encode_uuid_datetime_and_decimal(self) -> None:
        with Running(self.client, self.queue, lambda job: Outcome.passed(result={"nested": [VALUES]})):
            job = self.client.await_job(a_job(self.client, self.queue, payload=VALUES), 30)
        self.assertEqual((ENCODED, {"nested": [ENCODED]}), (job.payload, job.result))

    def test_an_async_worker_drains_after_a_signal(self) -> None:
        sums, router = agwp.JobType(self.queue, Sum), agwp.AsyncRouter()

        async def main() -> agwp.Job:
            @router.handler(sums)
            async def add(payload: Sum, job: agwp.ClaimedJob) -> int:
                signal.raise_signal(signal.SIGINT)
                await asyncio.sleep(0.2)
                return payload.a + payload.b

            async with agwp.AsyncClient(SERVER) as client:
                job = await client.enqueue(sums, Sum(1, 2))
                await agwp.AsyncWorker(client, "w", router.queues, router).run_until_signal()
                return await client.await_job(job.job_id, 0)

        self.assertEqual({"value": 3}, asyncio.run(main()).result)

    def test_the_fastapi_example_runs_its_own_jobs_and_shuts_down(self) -> None:
        command = [sys.executable, "-B", "-m", "uvicorn", "fastapi_app:app", "--port", "0", "--no-access-log"]
        with subprocess.Popen(command, cwd=EXAMPLES, env={**os.environ, "NO_COLOR": "1"}, stderr=subprocess.PIPE, text=True) as app:
            try:
                url = next(word for line in app.stderr if "running on" in line for word in line.split() if word.startswith("http://"))
                http = urllib.request.build_opener(urllib.request.ProxyHandler({}))
                order = urllib.request.Request(f"{url}/orders", b'{"price": "0.10", "quantity": 3}', {"Content-Type": "application/json"})
                with http.open(order, timeout=30) as response:
                    job = self.client.await_job(json.load(response)["job_id"], 30)
                self.assertEqual({"total": "0.30"}, job.result)
                http.open(f"{url}/health", timeout=30).close()
            finally:
                app.terminate()
            eventually(lambda: app.poll() is not None, 30)
            self.assertIn("Application shutdown complete", app.stderr.read())
