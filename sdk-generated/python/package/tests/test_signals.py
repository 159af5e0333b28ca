"""Sleep, signals, typed schedules and debounced results: what the conformance scenarios do not cover."""

from __future__ import annotations

import asyncio
import importlib
import sys
import threading
import unittest
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from typing import Any, Optional
from unittest import mock

import agwp
from agwp.testing import claimed_job, run_async_handler, run_handler
from support import SERVER, Proxy, a_job, a_queue, eventually

NOON = datetime(2027, 1, 5, 12, tzinfo=timezone.utc)


@dataclass
class Price:
    amount: Decimal


def readme_example() -> Any:
    examples = Path(__file__).parent.parent / "examples"
    with mock.patch.object(sys, "path", [str(examples), *sys.path]), mock.patch.object(sys, "dont_write_bytecode", True):
        return importlib.import_module("signals")


class WithoutServerTest(unittest.TestCase):
    def test_readme_example_with_and_without_its_signal(self) -> None:
        example = readme_example()
        paid = run_handler(example.router, claimed_job(example.ORDER, {"id": 1}, signals={"payment": example.Payment(500)}))
        self.assertEqual(({"value": "paid 500"}, {"cooling-off": timedelta(hours=1)}), (paid.outcome.result, paid.sleeps))
        unpaid = run_handler(example.router, claimed_job(example.ORDER, {"id": 1}))
        self.assertEqual(({"value": "unpaid"}, {}), (unpaid.outcome.result, unpaid.sleeps))

    def test_durations_are_rounded_up_to_milliseconds(self) -> None:
        async def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            for name, duration in {"a": 1.1, "b": timedelta(microseconds=1001), "c": -5, "d": timedelta(days=3650)}.items():
                await job.async_sleep(name, duration)
            await job.async_sleep_until("e", job.scheduled_for)
            return agwp.Outcome.passed()

        sleeps = asyncio.run(run_async_handler(handle, claimed_job("q", {}, scheduled_for=NOON))).sleeps
        self.assertEqual([timedelta(seconds=1.1), timedelta(milliseconds=2), timedelta(0), timedelta(days=3650), NOON], list(sleeps.values()))

    def test_invalid_arguments_are_rejected(self) -> None:
        job = claimed_job("q", {})
        for duration in (float("nan"), float("inf"), timedelta(days=3651)):
            self.assertRaisesRegex(ValueError, "at most 3650 days", job.sleep, "a", duration)
        self.assertRaisesRegex(ValueError, "time zone", job.sleep_until, "a", NOON.replace(tzinfo=None))
        self.assertRaisesRegex(ValueError, "name", job.wait_for_signal, "two words", 1)
        self.assertRaises(agwp.SignalTimeout, job.wait_for_signal, "a", 1)
        self.assertRaisesRegex(ValueError, "already used", job.wait_for_signal, "a", 1)

    def test_uncaught_signal_error_makes_the_job_dead(self) -> None:
        for signals, reason in (({}, "signal_timeout"), ({"a": {"amount": "secret"}}, "invalid_signal"), ({"a": None}, "invalid_signal")):
            with self.subTest(signals):
                outcome = run_handler(lambda job: job.wait_for_signal("a", 1, Price), claimed_job("q", {}, signals=signals)).outcome
                self.assertEqual(agwp.Outcome.dead(reason, outcome.text), outcome)
                self.assertNotIn("secret", outcome.text)


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class WithServerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.proxy = Proxy()
        self.addCleanup(self.proxy.__exit__)
        self.client = agwp.Client(self.proxy.url)
        self.addCleanup(self.client.close)
        self.queue = a_queue()

    def start(self, handler: agwp.Handler, queue: str) -> None:
        worker = agwp.Worker(self.client, "w1", [queue], handler, wait_seconds=1, grace=0)
        self.addCleanup(worker.close)
        threading.Thread(target=worker.run, daemon=True).start()

    def test_readme_example_waits_and_sleeps_although_responses_are_lost(self) -> None:
        example = readme_example()
        self.proxy.lose_answer("/steps/wait")
        self.proxy.lose_answer("/signals")
        job_id = self.client.enqueue(example.ORDER, example.Order(7), unique_key="order-7", max_attempts=1).job_id
        self.addCleanup(self.client.cancel_job, job_id)
        self.start(example.router, example.ORDER.queue)
        eventually(lambda: len(self.proxy.calls("/steps/wait")) == 2)
        self.assertEqual("signal", self.client.get_job(job_id).waiting_for)

        example.on_payment(self.client, 7, 500)

        eventually(lambda: self.client.get_job(job_id).waiting_for == "sleep")
        first, retry = self.proxy.calls("/signals")
        self.assertEqual(first["request_id"], retry["request_id"])

    def test_values_arrive_as_sent(self) -> None:
        values: dict[str, tuple[Any, Any]] = {
            "object": (Price(Decimal("0.1000000000000000000010")), Price),
            "integer": (2**70, int),
            "list": (["a"], list[str]),
            "wrapped": ({"value": 1}, dict[str, int]),
            "none": (None, Optional[int]),
            "approval": (None, None),
        }
        job_id, received = a_job(self.client, self.queue), []

        async def send() -> None:
            async with agwp.AsyncClient(SERVER) as client:
                for name, (value, _) in values.items():
                    await client.send_signal(name, value, job_id=job_id)
                await client.send_signal("bytes", b"\xff", job_id=job_id, value_type=agwp.Bytes)

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            received.extend(job.wait_for_signal(name, 60, value_type) for name, (_, value_type) in values.items())
            received.append(job.wait_for_signal("bytes", 60, agwp.Bytes))
            return agwp.Outcome.passed()

        asyncio.run(send())
        self.start(handle, self.queue)
        self.client.await_job(job_id, 30)
        self.assertEqual([*(value for value, _ in values.values()), b"\xff"], received)

    def test_name_of_another_kind_of_step_makes_the_job_dead(self) -> None:
        calls = {
            "sleep": lambda job: job.sleep("a", 0),
            "step": lambda job: job.step("a", lambda: 1),
            "children": lambda job: job.children("a", []),
            "signal": lambda job: job.wait_for_signal("a", 0),
        }

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            calls[job.payload["calls"][job.attempts - 1]](job)
            return agwp.Outcome.postpone(0)

        self.start(handle, self.queue)
        for pair in (["sleep", "step"], ["sleep", "children"], ["sleep", "signal"], ["step", "sleep"]):
            with self.subTest(pair):
                job = self.client.await_job(a_job(self.client, self.queue, payload={"calls": pair}), 30)
                self.assertEqual(("dead", "invalid_step", 2), (job.state, job.last_error.reason, job.attempts))

    def test_schedule_omits_the_defaults_that_it_cannot_have(self) -> None:
        prices = agwp.JobType(self.queue, Price, type_name="price", priority=3, delay_seconds=60)
        job = self.client.update_schedule(self.queue, cron="@yearly", job=prices.schedule_template(Price(Decimal(2)), max_attempts=2)).job
        self.assertEqual(("price", {"amount": "2"}, 3, 2), (job.type, job.payload, job.priority, job.max_attempts))

    def test_await_result_follows_only_replacements(self) -> None:
        prices = agwp.JobType(self.queue, Price, type_name="price", sequence_mode="replace").with_result(Decimal)

        def chain(key: str, *modes: str) -> list[str]:
            return [self.client.enqueue(prices, Price(Decimal(n)), sequence_key=key, sequence_mode=mode).job_id for n, mode in enumerate(modes)]

        async def await_async(job_id: str, timeout: float) -> Decimal:
            async with agwp.AsyncClient(SERVER) as client:
                return await client.await_result(prices, job_id, timeout)

        waits = (lambda *arguments: self.client.await_result(prices, *arguments), lambda *arguments: asyncio.run(await_async(*arguments)))
        replaced, cancelled, retyped = chain("a", "replace", "replace", "replace"), chain("b", "replace", "cancel"), chain("c", "replace")
        other = a_job(self.client, self.queue, type="other", sequence_key="c", sequence_mode="replace")
        self.client.cancel_job(other)
        for wait in waits:
            for first, error, last in (
                (replaced[0], agwp.JobNotFinished, replaced[2]),
                (cancelled[0], agwp.JobNotPassed, cancelled[0]),
                (retyped[0], agwp.InvalidResult, other),
            ):
                with self.assertRaises(error) as raised:
                    wait(first, 0)
                self.assertEqual(last, raised.exception.job.job_id)
        router = agwp.Router()
        router.handler(prices)(lambda price, job: price.amount)
        self.start(router, self.queue)
        self.assertEqual([2, 2], [wait(replaced[0], 30) for wait in waits])


if __name__ == "__main__":
    unittest.main()
