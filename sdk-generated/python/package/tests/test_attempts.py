"""Logs, timeouts and postponement, as far as they are specific to Python. The conformance suite covers the rest."""

from __future__ import annotations

import asyncio
import base64
import unittest

import agwp
from support import SERVER, Heard, a_job, a_queue
from test_worker import Running


class AttemptsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client = agwp.Client(SERVER)
        self.addCleanup(self.client.close)
        self.queue = a_queue()

    def test_the_log_accepts_print_bytes_and_invalid_text(self) -> None:
        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            print("größe", 1, file=job.log, flush=True)
            job.log.write(b"\x00\xff")
            job.log.write("\ud800")
            return agwp.Outcome.passed()

        job_id = a_job(self.client, self.queue)
        with Running(self.client, self.queue, handler, lease_seconds=60) as running:
            running.heard.await_word("reported")

        self.assertEqual("größe 1\n".encode() + b"\x00\xff?", base64.b64decode(self.client.get_job_log(job_id).data or ""))

    def test_a_timeout_cancels_the_task_of_an_async_handler(self) -> None:
        heard = Heard()
        was_lost = []

        async def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            try:
                await asyncio.sleep(600)
            except asyncio.CancelledError:
                was_lost.append(job.is_lost)
                raise
            return agwp.Outcome.passed()

        async def work() -> None:
            async with agwp.AsyncWorker(self.client, "w1", [self.queue], handler, lease_seconds=600, grace=0, listener=heard) as worker:
                running = asyncio.ensure_future(worker.run())
                await asyncio.to_thread(heard.await_word, "lost")
            await running

        a_job(self.client, self.queue, timeout_seconds=1, max_attempts=1)
        asyncio.run(work())

        self.assertEqual(([True], ["claimed", "lost"]), (was_lost, heard.words()))

    def test_postponements_are_compared_and_validated(self) -> None:
        self.assertEqual(agwp.Outcome.postpone(30), agwp.Outcome.postpone(30))
        self.assertNotEqual(agwp.Outcome.postpone(30), agwp.Outcome.postpone(31))
        with self.assertRaisesRegex(ValueError, "delay_seconds"):
            agwp.Outcome.postpone(-1)
