"""Named job types, typed results and the recording clients."""

from __future__ import annotations

import asyncio
import json
import pickle
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Optional, Union
from uuid import UUID

import agwp
from agwp import Outcome
from agwp.testing import AsyncRecordingClient, HandlerRun, RecordingClient, claimed_job, run_async_handler, run_handler
from pydantic import BaseModel, Field, SecretStr
from support import JOB, SERVER, a_queue


@dataclass
class Pair:
    a: int
    b: int


@dataclass
class Box:
    value: int


class Lenient(BaseModel):
    note: str = ""


class Detailed(Lenient):
    detail: int = 1


class Receipt(BaseModel):
    receipt_id: UUID = Field(alias="id")
    total: Decimal


PAIR = Pair(7, 2)
UNNAMED = agwp.JobType("math", Pair)
PRODUCT = agwp.JobType("math", Pair, type_name="product", priority=3)
RECEIPT = Receipt(id=UUID(int=1), total=Decimal("0.10"))


def finished(**fields: Any) -> agwp.Job:
    passed = {"type": "product", "state": "succeeded", "outcome": "passed", "finished_at": JOB["updated_at"]}
    return agwp.Job.from_dict({**JOB, **passed, **fields})


class RoutingTest(unittest.TestCase):
    def test_jobs_are_routed_by_queue_and_type(self) -> None:
        router = agwp.Router()
        types = [UNNAMED, PRODUCT, agwp.JobType("other", Pair, type_name="product")]
        for index, job_type in enumerate(types):
            router.handler(job_type)(lambda pair, job, index=index: index)
        self.assertEqual(["math", "other"], router.queues)
        self.assertEqual([{"value": index} for index in range(3)], [run_handler(router, claimed_job(each, PAIR)).outcome.result for each in types])
        error = run_handler(router, claimed_job("other", {})).error
        self.assertEqual("the router has no handler for the queue 'other' and jobs without a type", str(error))
        with self.assertRaisesRegex(ValueError, "^the queue 'math' already has a handler for the type 'product'$"):
            router.handler(PRODUCT.with_result(int))(lambda pair, job: 1)

    def test_an_unknown_type_is_postponed_with_one_warning(self) -> None:
        router = agwp.Router()
        router.handler(UNNAMED)(lambda pair, job: None)
        with self.assertLogs("agwp") as logs:
            runs = [run_handler(router, claimed_job(PRODUCT, PAIR, attempts=attempts)) for attempts in (2, 301)]
        self.assertEqual([Outcome.postpone(2), Outcome.postpone(300)], [run.outcome for run in runs])
        self.assertEqual("This worker has no handler for the type product, so it postponed the job by 300 s.\n", runs[1].log)
        self.assertEqual(["WARNING:agwp:this worker has no handler for the type product in queue math, so it postpones those jobs"], logs.output)

    def test_only_a_valid_type_name_sets_the_type(self) -> None:
        for message, action in (
            ("type\n +String should match", lambda: agwp.JobType("q", Pair, type_name="no spaces")),
            ("type\n +String should have at least 1", lambda: agwp.JobType("q", Pair, type_name="")),
            ("set type_name", lambda: agwp.JobType("q", Pair, type="product")),
            ("set type_name", lambda: PRODUCT.request(PAIR, type="other")),
        ):
            with self.subTest(message), self.assertRaisesRegex(ValueError, message):
                action()
        self.assertEqual("product", json.loads(PRODUCT.with_result(int).outbox_json(PAIR))["type"])

    def test_a_child_in_a_test_has_its_type(self) -> None:
        job = claimed_job(UNNAMED, PAIR, children={"parts": [{"result": {"value": 14}}]})
        self.assertEqual([14], [PRODUCT.with_result(int).result_of(child) for child in job.children("parts", [PRODUCT.request(PAIR)])])


class ResultTest(unittest.TestCase):
    def run_returning(self, result_type: object, value: object) -> HandlerRun:
        async def handler(pair: Pair, job: agwp.ClaimedJob) -> object:
            return value

        job_type, router, async_router = PRODUCT.with_result(result_type), agwp.Router(), agwp.AsyncRouter()
        router.handler(job_type)(lambda pair, job: value)
        async_router.handler(job_type)(handler)
        run = run_handler(router, claimed_job(job_type, PAIR))
        self.assertEqual(run.outcome, asyncio.run(run_async_handler(async_router, claimed_job(job_type, PAIR))).outcome)
        return run

    def test_a_result_is_stored_alike_with_and_without_an_outcome(self) -> None:
        for result_type, value, stored in (
            (int, 0, {"value": 0}),
            (Box, Box(1), {"value": 1}),
            (list[Box], [Box(1)], {"value": [{"value": 1}]}),
            (dict[str, int], {"value": 1}, {"value": 1}),
            (dict[int, Box], {1: Box(2)}, {"1": {"value": 2}}),
            (dict[str, Box], {"a": Box(2)}, {"a": {"value": 2}}),
            (Union[Lenient, int], 3, {"value": 3}),
            (Optional[int], None, None),
            (Receipt, RECEIPT, {"id": "00000000-0000-0000-0000-000000000001", "total": "0.10"}),
        ):
            with self.subTest(result_type):
                outcome = self.run_returning(result_type, value).outcome
                self.assertEqual(("passed", stored), (outcome.verdict, outcome.result))
                self.assertEqual(outcome, self.run_returning(result_type, Outcome.passed(result=value)).outcome)
                self.assertEqual(value, PRODUCT.with_result(result_type).result_of(finished(result=stored)))

    def test_a_result_that_would_not_arrive_as_sent_makes_the_job_dead(self) -> None:
        for result_type, value, problem in (
            (int, "14", "result: Input should be a valid integer"),
            (int, None, "result: Input should be a valid integer"),
            (Lenient, Detailed(), "result would arrive as Lenient instead of Detailed"),
            (Union[Box, int], 1, "result would arrive as Box instead of int"),
            (Any, 1, "result would arrive as dict instead of int"),
            (SecretStr, SecretStr("hunter2"), "result would arrive with another value"),
        ):
            for returned in (value, Outcome.passed(result=value)):
                with self.subTest(result_type):
                    expected = Outcome.dead("invalid_result", f"the result would not arrive as sent: {problem}")
                    self.assertEqual(expected, self.run_returning(result_type, returned).outcome)

    def test_a_dict_can_stand_for_the_declared_model_if_it_decodes(self) -> None:
        stored = {"id": "00000000-0000-0000-0000-000000000001", "total": "0.10"}
        self.assertEqual(stored, self.run_returning(Receipt, Outcome.passed(result=stored)).outcome.result)
        for invalid in ({"total": "0.10"}, {**stored, "totl": "0.20"}):
            self.assertEqual("invalid_result", self.run_returning(Receipt, invalid).outcome.reason)

    def test_the_result_of_a_failed_outcome_is_not_checked(self) -> None:
        failed = Outcome.failed("no", result={"problems": 2})
        self.assertEqual(failed, self.run_returning(int, failed).outcome)

    def test_a_result_without_a_json_form_is_rejected(self) -> None:
        self.assertRaises(TypeError, Outcome.passed, result={"a": object()})
        self.assertRaises(ValueError, Outcome.passed, result=[float("nan")])

    def test_a_decimal_is_decoded_from_its_exact_text(self) -> None:
        job = agwp.Job.from_json(finished(result={"value": 1.5}).to_json().replace('"value": 1.5', '"value": 0.12345678901234567890'))
        self.assertEqual("0.12345678901234567890", str(PRODUCT.with_result(Decimal).result_of(job)))

    def test_each_error_carries_the_job(self) -> None:
        error = {"reason": "timeout", "message": "too slow", "at": JOB["updated_at"]}
        for job, kind, message in (
            (finished(state="queued", outcome=None, finished_at=None), agwp.JobNotFinished, "job j1 has not finished"),
            (finished(state="failed", outcome="failed"), agwp.JobNotPassed, "job j1 failed"),
            (finished(state="failed", outcome="failed", summary="no"), agwp.JobNotPassed, "job j1 failed: no"),
            (finished(state="dead", outcome=None, last_error=error), agwp.JobNotPassed, "job j1 is dead: timeout: too slow"),
            (finished(state="cancelled", outcome=None), agwp.JobNotPassed, "job j1 was cancelled"),
            (finished(type="sum", outcome="failed"), agwp.InvalidResult, "job j1 has the type sum, not product"),
            (finished(type=None), agwp.InvalidResult, "job j1 has no type, not product"),
            (finished(), agwp.InvalidResult, "the result of job j1 does not decode: result: Input should be an object"),
            (finished(result={"value": 1}), agwp.InvalidResult, "the result of job j1 does not decode: result: Input should be an object"),
        ):
            with self.subTest(message):
                with self.assertRaises(kind) as raised:
                    PRODUCT.with_result(Lenient).result_of(job)
                copy = pickle.loads(pickle.dumps(raised.exception))
                self.assertEqual((message, job), (str(copy), copy.job))
        with self.assertRaisesRegex(agwp.InvalidResult, "^job j1 has the type product, but the job type has no name$"):
            UNNAMED.with_result(int).result_of(finished())

    def test_a_statement_has_the_type_and_typed_fields(self) -> None:
        subject = "sha256:" + "ab" * 32
        job = claimed_job(PRODUCT, PAIR, subject=subject)
        predicate = json.loads(agwp.job_statement(job, passed=True, extra={"output": RECEIPT}))["predicate"]
        self.assertEqual(("product", Outcome.passed(result=RECEIPT).result), (predicate["job_type"], predicate["output"]))
        self.assertNotIn("job_type", json.loads(agwp.job_statement(claimed_job(UNNAMED, PAIR, subject=subject), passed=True))["predicate"])
        for extra in ({"job_type": "other"}, {"output": object()}, {"output": float("inf")}):
            with self.subTest(extra), self.assertRaises(ValueError):
                agwp.job_statement(job, passed=True, extra=extra)

    @unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
    def test_both_clients_return_the_result_from_a_server(self) -> None:
        async def await_result(job_type: Any, job_id: str) -> object:
            async with agwp.AsyncClient(SERVER) as client:
                return await client.await_result(job_type, job_id, 30)

        queue, router = a_queue(), agwp.Router()
        cases = [(Receipt, RECEIPT), (dict[str, int], {}), (Optional[int], None), (Optional[dict[str, int]], None), (list[int], [])]
        types = [agwp.JobType(queue, Pair, type_name=f"t{index}").with_result(result_type) for index, (result_type, _) in enumerate(cases)]
        for job_type, (_, value) in zip(types, cases):
            router.handler(job_type)(lambda pair, job, value=value: value)
        with agwp.Client(SERVER) as client, agwp.Worker(client, "w1", router.queues, router) as worker:
            threading.Thread(target=worker.run).start()
            for job_type, (result_type, value) in zip(types, cases):
                with self.subTest(result_type):
                    job_id = client.enqueue(job_type, PAIR, max_attempts=1).job_id
                    self.assertEqual(value, client.await_result(job_type, job_id, 30))
                    self.assertEqual(value, asyncio.run(await_result(job_type, job_id)))


class RecordingTest(unittest.TestCase):
    def test_requests_are_recorded_in_order(self) -> None:
        with RecordingClient() as client:
            first = client.enqueue(PRODUCT, PAIR, delay_seconds=5)
            payload = {"id": UUID(int=1)}
            batch = [UNNAMED.request(Pair(1, 1), name="a"), PRODUCT.request(Pair(2, 2), after=["a"])]
            jobs = [first, *client.enqueue_jobs(jobs=batch).jobs, client.enqueue_job(queue="other", type="product", payload=payload)]
        payload.clear()
        self.assertEqual(4, len({job.job_id for job in jobs if job.state == "queued"}))
        self.assertEqual(("product", 3, {"a": 7, "b": 2}), (first.type, first.priority, first.payload))
        self.assertEqual([PRODUCT.request(PAIR, delay_seconds=5), *batch], client.requests[:3])
        self.assertEqual({"id": "00000000-0000-0000-0000-000000000001"}, client.requests[3].payload)
        self.assertEqual(([PAIR, Pair(2, 2)], [Pair(1, 1)]), (client.payloads(PRODUCT), client.payloads(UNNAMED)))
        client.clear()
        self.assertEqual([], client.requests)

    def test_jobs_in_the_mode_wait_default_to_14_attempts(self) -> None:
        keyed = agwp.JobType("q", Pair, sequence_key="k")
        requests = [keyed.request(PAIR), keyed.request(PAIR, sequence_mode="wait"), keyed.request(PAIR, sequence_mode="replace")]
        jobs = RecordingClient().enqueue_jobs(jobs=[*requests, keyed.request(PAIR, sequence_key=None)]).jobs
        self.assertEqual([14, 14, 5, 5], [job.max_attempts for job in jobs])
        self.assertEqual(14, claimed_job(keyed, PAIR).job.max_attempts)

    def test_invalid_requests_and_other_operations_are_errors(self) -> None:
        client = RecordingClient()
        self.assertRaises(ValueError, client.enqueue_job, queue="no spaces")
        self.assertRaises(ValueError, client.enqueue_job, queue="q", payload={"a": object()})
        with self.assertRaisesRegex(NotImplementedError, "^a recording client can only enqueue jobs; use a TestServer for GET /v1/jobs/{job_id}$"):
            client.await_job("j1", 30)
        self.assertRaises(NotImplementedError, client.list_jobs)
        self.assertEqual([], client.requests)

    def test_threads_and_tasks_share_a_client(self) -> None:
        async def enqueue_all() -> list[Pair]:
            async with AsyncRecordingClient() as client:
                await asyncio.gather(*(client.enqueue(PRODUCT, pair) for pair in pairs))
                with self.assertRaises(NotImplementedError):
                    await client.await_job("j1", 30)
            return [PRODUCT.decode(request.payload) for request in client.requests]

        pairs, client = [Pair(a, 0) for a in range(50)], RecordingClient()
        with ThreadPoolExecutor(4) as threads:
            list(threads.map(lambda pair: client.enqueue(PRODUCT, pair), pairs))
        self.assertCountEqual(pairs, client.payloads(PRODUCT))
        self.assertCountEqual(pairs, asyncio.run(enqueue_all()))
