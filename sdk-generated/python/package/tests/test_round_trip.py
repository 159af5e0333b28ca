"""Exact decoding, strict job types, and what the unit-test helpers check."""

from __future__ import annotations

import asyncio
import functools
import json
import subprocess
import sys
import time
import unittest
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from typing import Annotated, Any, Union
from uuid import UUID

import agwp
from agwp._message import read_json
from agwp._worker.claim import claim_of
from agwp.testing import claimed_job, run_async_handler, run_handler
from pydantic import BaseModel, ConfigDict, Field, PlainSerializer, PlainValidator, PrivateAttr, field_validator
from support import JOB, SERVER, a_queue


class Size(Enum):
    SMALL = "small"


@dataclass
class Line:
    price: Decimal
    ratio: float = 1


class Order(BaseModel):
    model_config = ConfigDict(extra="allow")
    lines: list[Line] = Field([], alias="items")
    by_id: dict[UUID, tuple[Size, timedelta]] = {}
    tags: set[str] = set()
    due: datetime = datetime(2027, 1, 2, tzinfo=timezone(timedelta(hours=2)))
    untyped: Any = None
    _cache: int = PrivateAttr(0)


@dataclass
class Empty:
    pass


def received(queue: str, payload: str, **fields: Any) -> agwp.ClaimedJob:
    """Returns a claimed job whose payload has been read from the given text, as from a response."""
    job = claimed_job(queue, {}, **fields)
    claim_of(job).job = agwp.Job.from_json(job.job.to_json().replace('"payload": {}', f'"payload": {payload}'))
    return job


def decoded(payload_type: Any, payload: str) -> Any:
    values: list[Any] = []
    router = agwp.Router()
    router.handler(agwp.JobType("q", payload_type))(lambda value, job: values.append(value))
    outcome = run_handler(router, received("q", payload)).outcome
    return values[0] if values else outcome


class RoundTripTest(unittest.TestCase):
    def test_decimal_fields_are_exact_and_other_numbers_keep_their_type(self) -> None:
        order = decoded(Order, '{"items": [{"price": 1.0, "ratio": 2.50}, {"price": 12345678901234567.890}], "untyped": [2.50]}')

        self.assertEqual(["1.0", "12345678901234567.890"], [str(line.price) for line in order.lines])
        self.assertEqual([float, float], [type(order.lines[0].ratio), type(order.untyped[0])])

    def test_a_decimal_is_exact_however_its_field_is_serialized(self) -> None:
        class Prices(BaseModel):
            printed: Annotated[Decimal, PlainSerializer(str)]
            hidden: Decimal = Field(exclude=True)
            renamed: Decimal = Field(validation_alias="other")

        payload = '{"printed": 2.50, "hidden": 25000000.00, "other": 12345678901234567.89}'

        for prices in (decoded(Prices, payload), agwp.JobType("q", dict[str, Decimal]).decode(received("q", payload).job)):
            self.assertEqual(["2.50", "25000000.00", "12345678901234567.89"], [str(price) for price in dict(prices).values()])

    def test_a_job_that_comes_with_a_batch_of_reports_is_exact_too(self) -> None:
        job = claimed_job("q", {})
        next_job = job.job.to_json().replace('"payload": {}', '"payload": {"price": 2.50}')
        response = '{"results": [{"job": ' + json.dumps(JOB)[:-1] + ', "next_job": ' + next_job + "}}]}"
        router = agwp.Router()
        router.handler(agwp.JobType("q", Line))(lambda line, job: str(line.price))

        claim_of(job).job = read_json(response, agwp.JobResults.from_dict).results[0].job.next_job

        self.assertEqual({"value": "2.50"}, run_handler(router, job).outcome.result)

    def test_a_type_that_needs_a_json_number_still_gets_one(self) -> None:
        class Either(BaseModel):
            price: Union[Decimal, str]

        class Rounded(BaseModel):
            price: Decimal

            @field_validator("price", mode="before")
            @classmethod
            def rounded(cls, price: float) -> float:
                return round(price, 1)

        self.assertEqual([Decimal("2.5")] * 2, [decoded(each, '{"price": 2.50}').price for each in (Either, Rounded)])

    def test_a_strict_type_accepts_what_arrives_unchanged(self) -> None:
        order = Order(items=[Line(Decimal("1.10"))], by_id={UUID(int=1): (Size.SMALL, timedelta(1))}, tags={"a", "b"}, untyped={"n": [2**70]}, x=1)
        order._cache = 1

        self.assertEqual([{"price": "1.10", "ratio": 1}], agwp.JobType("q", Order).request(order).payload["items"])

    def test_a_set_may_arrive_in_another_order(self) -> None:
        class Seats(BaseModel):
            taken: set[int] = set()
            _cache: int = PrivateAttr(0)

        seats = Seats()
        seats._cache = 1
        # The larger hash table keeps 1 before 8. A new set has 8 first.
        seats.taken = set(range(64))
        for seat in set(range(64)) - {1, 8}:
            seats.taken.remove(seat)

        self.assertEqual({"taken": [1, 8]}, agwp.JobType("q", Seats).request(seats).payload)

    def test_a_class_without_equality_is_compared_by_its_attributes(self) -> None:
        class Sku:
            def __init__(self, code: str, note: str = "") -> None:
                self.code, self.note = code, note

        skus = agwp.JobType("q", dict[str, Annotated[Any, PlainValidator(Sku), PlainSerializer(lambda sku: sku.code)]])

        self.assertEqual({"a": "x"}, skus.request({"a": Sku("x")}).payload)
        with self.assertRaisesRegex(ValueError, "payload.a.note would arrive with another value"):
            skus.request({"a": Sku("x", "fragile")})

    def test_a_strict_type_names_the_field_that_would_change(self) -> None:
        @dataclass
        class Discounted(Line):
            codes: list[str] = field(default_factory=list)

        orders = agwp.JobType("q", Order)
        for order, message in (
            (Order(untyped={"ids": [1, UUID(int=1)]}), r"payload.untyped.ids\[1\] would arrive as str instead of UUID"),
            (Order(untyped={1: "a"}), "payload.untyped would arrive with other keys"),
            (Order(items=[Discounted(Decimal(1))]), r"payload.lines\[0\] would arrive as Line instead of Discounted"),
        ):
            with self.subTest(message), self.assertRaisesRegex(ValueError, f"^the payload for queue q would not arrive as sent: {message}$"):
                orders.request(order)


class HelperTest(unittest.TestCase):
    def run_typed(self, returned: object, strict: bool) -> agwp.Outcome:
        job_type, router = agwp.JobType("q", Empty, strict=strict), agwp.Router()
        router.handler(job_type)(lambda *_: returned)
        return run_handler(router, claimed_job(job_type, Empty())).outcome

    def test_what_the_server_would_reject_causes_a_warning_or_fails_a_strict_type(self) -> None:
        longest = "é" * ((256 * 1024 - len('{"value":""}')) // 2)
        nested = functools.reduce(lambda inner, _: [inner], range(63), 1)
        for returned, message in (
            (longest + "x", "result: it has 262145 bytes"),
            ({"a\0": 1}, r"result: it contains U\+0000"),
            ([nested], "result: it is nested deeper than 64"),
            (agwp.Outcome.failed("\0"), r"summary or message: it contains U\+0000"),
        ):
            with self.subTest(message):
                with self.assertLogs("agwp", "WARNING") as logs:
                    self.assertEqual("invalid_result" if "result" in message else None, self.run_typed(returned, False).reason)
                self.assertRegex(logs.output[0], message)
                with self.assertRaisesRegex(AssertionError, message):
                    self.run_typed(returned, True)
        for returned in (longest, nested, "\\u0000"):
            self.assertEqual("passed", self.run_typed(returned, True).verdict)

    def test_untyped_handlers_are_checked_by_default(self) -> None:
        async def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            return agwp.Outcome.passed()

        with self.assertRaisesRegex(AssertionError, "the server would reject the payload"):
            asyncio.run(run_async_handler(handler, claimed_job("q", {"name": "\0"})))

    def test_the_middleware_that_returns_nothing_is_named(self) -> None:
        def forgetful(job: agwp.ClaimedJob, call_next: Any) -> Any:
            pass

        def outer(job: agwp.ClaimedJob, call_next: Any) -> Any:
            return call_next(job)

        expected = agwp.Outcome.retry("no_outcome", "middleware 2 (forgetful) returned no outcome; return that of the next handler")
        self.assertEqual(expected, run_handler(agwp.Router(middleware=[outer, forgetful]), claimed_job("q", {})).outcome)
        self.assertEqual(expected, asyncio.run(run_async_handler(agwp.AsyncRouter(middleware=[outer, forgetful]), claimed_job("q", {}))).outcome)

    def test_a_missing_extra_names_the_package_to_install(self) -> None:
        for module, missing, package in (("signing", "cryptography", "cryptography"), ("otel", "opentelemetry", "opentelemetry-api")):
            program = f"import sys; sys.modules['{missing}'] = None; import agwp.{module}"
            errors = subprocess.run([sys.executable, "-I", "-c", program], capture_output=True, text=True, check=False).stderr
            self.assertTrue(errors.endswith(f": pip install {package}\n"), errors)


@unittest.skipUnless(SERVER, "AGWP_SERVER is not set")
class AsyncLateResultTest(unittest.IsolatedAsyncioTestCase):
    async def state_after_close(self, work: Any) -> str:
        queue, closing = a_queue(), asyncio.Event()

        async def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            closing.set()
            await work(job)
            return agwp.Outcome.passed()

        async with agwp.AsyncClient(SERVER) as client:
            job = await client.enqueue_job(queue=queue)
            async with agwp.AsyncWorker(client, "w", [queue], handler, grace=1) as worker:
                running = asyncio.ensure_future(worker.run())
                await closing.wait()
            await running
            return (await client.get_job(job.job_id)).state

    async def test_a_handler_that_catches_its_cancellation_has_observed_it(self) -> None:
        async def work(job: agwp.ClaimedJob) -> None:
            try:
                await asyncio.Event().wait()
            except asyncio.CancelledError:
                pass

        with self.assertLogs("agwp", "WARNING") as logs:
            self.assertEqual("queued", await self.state_after_close(work))
        self.assertIn("outcome was discarded", logs.output[0])

    async def test_a_handler_that_blocks_the_loop_has_not(self) -> None:
        def block(job: agwp.ClaimedJob) -> None:
            while not claim_of(job).stopped.requested:
                time.sleep(0.01)

        async def work(job: agwp.ClaimedJob) -> None:
            # The close starts first.
            await asyncio.sleep(0)
            block(job)

        self.assertEqual("succeeded", await self.state_after_close(work))


if __name__ == "__main__":
    unittest.main()
