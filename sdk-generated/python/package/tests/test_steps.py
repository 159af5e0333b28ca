"""``step`` and ``children``: what the conformance scenarios do not cover."""

from __future__ import annotations

import asyncio
import importlib
import logging
import sys
import threading
import time
import unittest
import uuid
from dataclasses import dataclass
from datetime import datetime, timezone
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

import agwp
from agwp.testing import claimed_job, run_async_handler, run_handler
from support import SERVER, Heard, Proxy, a_job, a_queue, eventually


@dataclass
class Invoice:
    total: Decimal
    at: datetime


INVOICE = Invoice(Decimal("0.1000000000000000000010"), datetime(2027, 1, 5, tzinfo=timezone.utc))
CHILD = agwp.EnqueueJobRequest(queue="parts", payload={"part": 1})


def must_not_run() -> Any:
    raise AssertionError("the function of a saved step ran")


class WithoutServerTest(unittest.TestCase):
    def test_readme_example_waits_resumes_and_fails_with_a_child(self) -> None:
        examples = Path(__file__).parent.parent / "examples"
        with mock.patch.object(sys, "path", [str(examples), *sys.path]), mock.patch.object(sys, "dont_write_bytecode", True):
            example = importlib.import_module("steps")
        first = run_handler(example.router, claimed_job(example.COUNT, {"pattern": __file__}))
        self.assertEqual((True, agwp.Outcome.postpone(0), None), (first.waiting, first.outcome, first.error))
        self.assertEqual([{"path": __file__}], [request.payload for request in first.children["check"]])

        for child, expected in (({"result": {"value": 7}}, ("passed", {"value": 7})), ({"state": "dead"}, ("failed", None))):
            job = claimed_job(example.COUNT, {"pattern": ""}, steps=first.steps, children={"check": [child]})
            outcome = run_handler(example.router, job).outcome
            self.assertEqual(expected, (outcome.verdict, outcome.result))

    def test_stored_step_that_does_not_fit_makes_the_job_dead(self) -> None:
        for call, message in (
            (lambda job: job.step("a", must_not_run, int), "step 'a' does not fit its type: value: Input should be a valid integer"),
            (lambda job: job.children("a", []), "step name 'a' for a value"),
            (lambda job: job.step("b", must_not_run), "step name 'b' for children"),
        ):
            with self.subTest(message):
                outcome = run_handler(call, claimed_job("q", {}, steps={"a": "4242"}, children={"b": []})).outcome
                self.assertEqual("invalid_step", outcome.reason)
                self.assertTrue(outcome.text.endswith(message), outcome.text)

    def test_step_may_call_children(self) -> None:
        async def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            await asyncio.gather(*(job.async_step(f"{name}-step", partial(job.async_children, name, [])) for name in "ab"))
            return agwp.Outcome.passed(result=job.step("c-step", lambda: job.children("c", [])))

        self.assertEqual({"value": []}, asyncio.run(run_async_handler(handle, claimed_job("q", {}))).outcome.result)

    def test_value_that_would_change_is_rejected_and_not_saved(self) -> None:
        values = [float("nan"), [float("inf")], (1, 2), {1: "a"}, {1}, b"a", uuid.uuid4(), Decimal(1), {"at": INVOICE.at}, INVOICE, object()]
        for value in [*values, "a\0", "x" * 65_536]:
            with self.subTest(value):
                job = claimed_job("q", {})
                with self.assertRaisesRegex(ValueError, "step 'a' cannot be saved"):
                    job.step("a", partial(lambda returned: returned, value))
                self.assertRaises(agwp.InvalidStepError, job.step, "b", must_not_run)
                run = run_handler(lambda job: agwp.Outcome.passed(), job)
                self.assertEqual(("invalid_step", {}), (run.outcome.reason, run.steps))
        with self.assertRaisesRegex(ValueError, "step 'a' cannot be saved"):
            claimed_job("q", {}).step("a", lambda: float("nan"), float)

    def test_name_is_reusable_only_after_a_failure(self) -> None:
        job = claimed_job("q", {})
        with self.assertRaises(ZeroDivisionError):
            job.step("a", lambda: 1 / 0)
        self.assertIsNone(job.step("a", lambda: None))
        with self.assertRaisesRegex(ValueError, "already used"):
            job.children("a", [])

    def test_invalid_name_is_rejected_before_the_function_runs(self) -> None:
        with self.assertRaisesRegex(ValueError, "name"):
            claimed_job("q", {}).step("two words", must_not_run)

    def test_async_function_requires_async_step(self) -> None:
        with self.assertRaisesRegex(ValueError, "use async_step"):
            claimed_job("q", {}).step("a", lambda: asyncio.sleep(0))

    def test_supplied_results_must_match_the_children(self) -> None:
        job = claimed_job("q", {}, children={"parts": [{}, {"state": "dead"}]})
        with self.assertRaisesRegex(ValueError, "has 1 children, but the test supplies 2"):
            job.children("parts", [CHILD])
        ended = [(child.state, child.outcome, child.payload) for child in job.children("parts", [CHILD, CHILD])]
        self.assertEqual([("succeeded", "passed", {"part": 1}), ("dead", None, {"part": 1})], ended)

    def test_middleware_sees_a_wait_as_a_postponement(self) -> None:
        seen = []

        async def middleware(job: agwp.ClaimedJob, call_next: agwp.AsyncHandler) -> agwp.Outcome:
            seen.append(await call_next(job))
            return agwp.Outcome.passed()

        invoices = agwp.JobType("invoices", Invoice)
        router = agwp.AsyncRouter(middleware=[middleware])

        @router.handler(invoices)
        async def handle(invoice: Invoice, job: agwp.ClaimedJob) -> None:
            await job.async_step("sum", lambda: asyncio.sleep(0, 3))
            await job.async_children("parts", [CHILD])

        run = asyncio.run(run_async_handler(router, claimed_job(invoices, INVOICE)))
        self.assertEqual([agwp.Outcome.postpone(0)], seen)
        self.assertEqual((True, agwp.Outcome.postpone(0), {"sum": 3}), (run.waiting, run.outcome, run.steps))


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class WithServerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.proxy = Proxy()
        self.addCleanup(self.proxy.__exit__)
        self.client = agwp.Client(SERVER)
        self.addCleanup(self.client.close)
        self.queue = a_queue()
        self.heard = Heard()

    def start(self, handler: agwp.Handler, **options: Any) -> agwp.Worker:
        client = agwp.Client(self.proxy.url)
        self.addCleanup(client.close)
        worker = agwp.Worker(client, "w1", [self.queue], handler, wait_seconds=1, grace=0, listener=self.heard, **options)
        self.addCleanup(worker.close)
        threading.Thread(target=worker.run, daemon=True).start()
        return worker

    def test_typed_values_and_numbers_are_restored_exactly(self) -> None:
        numbers = {"snake_Case": [2**200, -(2**63) - 1, 0.1 + 0.2, 1.0, 5e-324, 1e300, None]}
        seen = []

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            first = job.attempts == 1
            seen.append(repr(job.step("numbers", (lambda: numbers) if first else must_not_run)))
            invoice = job.step("invoice", (lambda: INVOICE) if first else must_not_run, Invoice)
            seen.append((str(invoice.total), invoice.at))
            return agwp.Outcome.postpone(0) if first else agwp.Outcome.passed()

        job_id = a_job(self.client, self.queue)
        self.start(handle)
        self.heard.await_word("reported")
        self.assertEqual([repr(numbers), (str(INVOICE.total), INVOICE.at)] * 2, seen)
        self.assertEqual({"value": numbers}, self.client.list_job_steps(job_id).steps[0].value)

    def test_children_are_collected_from_every_page(self) -> None:
        count = 250

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            if "part" in job.payload:
                return agwp.Outcome.passed(result={"part": job.payload["part"], "padding": "x" * 40_000})
            children = job.children("parts", (agwp.EnqueueJobRequest(queue=self.queue, payload={"part": part}) for part in range(count)))
            return agwp.Outcome.passed(result={"parts": [(child.result or {})["part"] for child in children]})

        job_id = a_job(self.client, self.queue, max_attempts=1)
        self.start(handle, concurrency=4)
        self.assertEqual({"parts": list(range(count))}, self.client.await_job(job_id, 120).result)
        self.assertGreater(len(self.proxy.calls("/steps/find")), 1)

    def test_async_handler_resumes_after_its_children(self) -> None:
        ran = []

        async def prepare() -> int:
            ran.append("prepare")
            return 2

        async def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            if "part" in job.payload:
                return agwp.Outcome.passed()
            count = await job.async_step("count", prepare)
            try:
                children = await job.async_children("parts", [agwp.EnqueueJobRequest(queue=self.queue, payload={"part": 1})] * count)
            finally:
                # The wait must not cancel the task.
                await asyncio.sleep(0.05)
                ran.append("cleanup")
            return agwp.Outcome.passed(result={"outcomes": [child.outcome for child in children]})

        async def main() -> agwp.Job:
            async with agwp.AsyncClient(SERVER) as client:
                job = await client.enqueue_job(queue=self.queue, max_attempts=1)
                async with agwp.AsyncWorker(client, "w1", [self.queue], handle, listener=self.heard) as worker:
                    running = asyncio.create_task(worker.run())
                    job = await client.await_job(job.job_id, 30)
                await running
                return job

        self.assertEqual({"outcomes": ["passed", "passed"]}, asyncio.run(main()).result)
        self.assertEqual(["prepare", "cleanup", "cleanup"], ran)
        self.assertEqual(["claimed", "released"], self.heard.words()[:2])

    def test_handler_that_swallows_the_wait_is_stopped_and_runs_no_step(self) -> None:
        seen = []

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            for call in (lambda: job.children("parts", [agwp.EnqueueJobRequest(queue=a_queue())]), lambda: job.step("a", must_not_run)):
                try:
                    call()
                except agwp.WaitingForChildren:
                    seen.append((job.is_lost, job.stopped.is_set()))
            raise RuntimeError("after the release")

        a_job(self.client, self.queue)
        with self.assertLogs("agwp", logging.DEBUG) as logs:
            self.start(handle)
            self.heard.await_word("released")
        self.assertEqual([(True, True)] * 2, seen)
        self.assertEqual(["claimed", "released"], self.heard.words())
        self.assertEqual([], [record for record in logs.records if record.levelno > logging.DEBUG])

    def test_step_that_races_the_wait_is_not_a_lost_claim(self) -> None:
        released, sent = threading.Event(), threading.Event()
        raised = []

        def hold_the_wait(path: str, message: dict[str, Any]) -> dict[str, Any]:
            if message.get("waiting"):
                released.set()
                # Stays unset, unless the step ends before this response arrives.
                sent.wait(0.5)
            return message

        def step(job: agwp.ClaimedJob) -> None:
            released.wait(15)
            try:
                job.step("a", must_not_run)
            except (agwp.WaitingForChildren, agwp.LostClaim) as error:
                raised.append(type(error))
            sent.set()

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            threading.Thread(target=step, args=(job,), daemon=True).start()
            job.children("parts", [agwp.EnqueueJobRequest(queue=a_queue())])
            return agwp.Outcome.passed()

        self.proxy.changes.append(hold_the_wait)
        a_job(self.client, self.queue)
        self.start(handle)
        self.heard.await_word("released")
        self.assertEqual([agwp.WaitingForChildren], eventually(lambda: raised))
        self.assertEqual([], self.proxy.calls("/steps/find"))

    def test_children_are_matched_with_the_requests_of_this_call(self) -> None:
        def run(first: list[object], second: list[object]) -> agwp.Job:
            return self.client.await_job(a_job(self.client, self.queue, payload={"attempts": [first, second]}), 30)

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            if "n" in job.payload:
                return agwp.Outcome.passed()
            requests = [agwp.EnqueueJobRequest(queue=self.queue, payload={"n": n}) for n in job.payload["attempts"][job.attempts - 1]]
            return agwp.Outcome.passed(str([child.payload["n"] for child in job.children("parts", requests)]))

        self.start(handle)
        self.assertEqual("[2, 1, 1]", run([1, 1, 2], [2, 1.0, 1]).summary)
        job = run([1, 2], [2, True])
        self.assertEqual(("dead", "children_mismatch"), (job.state, job.last_error.reason))
        self.assertRegex(job.last_error.message, r"jobs\[1\] \(queue \S+, no type\) is not stored; the stored child .* is not requested")

    def test_running_step_is_saved_before_the_claim_ends(self) -> None:
        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            started = threading.Event()
            threading.Thread(target=job.step, args=("slow", lambda: started.set() or time.sleep(0.3))).start()
            started.wait()
            if job.payload:
                job.children("parts", [agwp.EnqueueJobRequest(queue=a_queue())])
            raise OSError("disk full")

        self.start(handle)
        for payload, event in (({"waits": True}, "released"), ({}, "reported")):
            job_id = a_job(self.client, self.queue, payload=payload, max_attempts=1)
            self.heard.await_word(event)
            self.assertIn("slow", [step.name for step in self.client.list_job_steps(job_id).steps])

    def test_retries_end_when_the_lease_expires(self) -> None:
        raised = []

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            self.proxy.down = True
            try:
                job.children("parts", [CHILD])
            except agwp.AgwpError as error:
                raised.append(type(error))
            return agwp.Outcome.passed()

        a_job(self.client, self.queue)
        self.start(handle, lease_seconds=2)
        self.heard.await_word("lost")
        self.assertEqual([agwp.LostClaim], raised)
        self.assertGreater(len(self.proxy.calls("/steps")), 1)

    def test_shutdown_ends_the_retries_and_releases_the_job(self) -> None:
        self.proxy.lose_call("/steps/find", times=1000)
        a_job(self.client, self.queue)
        worker = self.start(lambda job: job.step("a", must_not_run))
        eventually(lambda: self.proxy.calls("/steps/find"))
        worker.close()
        self.assertEqual(["claimed", "released"], self.heard.words())

    def test_name_of_children_cannot_become_a_value_step(self) -> None:
        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            if job.attempts == 1:
                job.children("parts", [])
                return agwp.Outcome.postpone(0)
            return agwp.Outcome.passed(job.step("parts", must_not_run))

        job_id = a_job(self.client, self.queue, max_attempts=1)
        self.start(handle)
        self.assertIn("used the step name 'parts' for children", str(self.client.await_job(job_id, 30).last_error))


if __name__ == "__main__":
    unittest.main()
