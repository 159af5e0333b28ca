"""What a worker reports and logs when a handler or the worker itself fails, and how it waits at shutdown."""

from __future__ import annotations

import asyncio
import base64
import threading
import time
import unittest
from typing import Any
from unittest import mock

import agwp
from pydantic import TypeAdapter
from support import SERVER, Stub, a_job, a_queue, eventually, problem


class StoppedWorkerTest(unittest.TestCase):
    def test_a_background_worker_logs_the_error_that_stops_it(self) -> None:
        async def run(client: agwp.Client) -> None:
            await asyncio.gather(agwp.AsyncWorker(client, "w1", ["q"], agwp.AsyncRouter()).run(), return_exceptions=True)

        with Stub(problem(401, "unauthenticated")) as stub, agwp.Client(stub.url) as client, self.assertLogs("agwp", "ERROR") as logs:
            asyncio.run(run(client))
        self.assertEqual(["ERROR:agwp:worker w1 stopped: refused: unauthenticated (unauthenticated, HTTP 401)"], logs.output)


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class HandlerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client = agwp.Client(SERVER, token=lambda: "token-hunter2")
        self.addCleanup(self.client.close)
        self.queue = a_queue()

    def worker(self, handler: agwp.Handler, **options: Any) -> agwp.Worker:
        return agwp.Worker(self.client, "w1", [self.queue], handler, **options)

    def test_secrets_are_masked_in_the_error_and_both_logs(self) -> None:
        secret = "hunter2"

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            message = f"redis://:{secret}@cache pg://u:p@{secret}@db/x?password={secret}&ssl=1 token-{secret}"
            if job.payload:
                return agwp.Outcome.retry("down", message)
            try:
                return TypeAdapter(int).validate_python(secret)
            except ValueError as invalid:
                raise OSError(message) from invalid

        with self.assertLogs("agwp") as logs, self.worker(handle) as worker:
            threading.Thread(target=worker.run).start()
            jobs = [self.client.await_job(a_job(self.client, self.queue, payload=each, max_attempts=1), 30) for each in ({}, {"returns": True})]
        job_log = base64.b64decode(self.client.get_job_log(jobs[0].job_id).data).decode()
        for text in (*(job.last_error.message for job in jobs), job_log, "".join(logs.output)):
            self.assertIn("redis://:***@cache pg://u:***@db/x?password=***&ssl=1 ***", text)
            self.assertNotIn(secret, text)

    def test_close_waits_for_a_handler_and_renews_its_lease(self) -> None:
        started = threading.Event()

        def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            started.set()
            time.sleep(3)
            return agwp.Outcome.passed()

        job_id = a_job(self.client, self.queue)
        worker = self.worker(handle, grace=0, lease_seconds=2)
        with mock.patch("agwp._worker.threaded._RELEASE_WITHIN_SECONDS", 1.0), self.assertLogs("agwp") as logs, worker:
            threading.Thread(target=worker.run).start()
            started.wait(15)
        self.assertEqual("passed", self.client.get_job(job_id).outcome)
        self.assertRegex(logs.output[0], f"is waiting for handlers .* job {job_id}$")

    def test_a_worker_that_abandoned_a_handler_fails(self) -> None:
        hung = threading.Event()
        self.addCleanup(hung.set)
        job_id = a_job(self.client, self.queue, timeout_seconds=1, max_attempts=1)
        worker = self.worker(lambda job: hung.wait(), max_abandoned_handlers=1)
        with mock.patch("agwp._worker.runner._CHECK_INTERVAL_SECONDS", 0.05), self.assertLogs("agwp", "ERROR") as logs:
            threading.Thread(target=lambda: eventually(lambda: logs.output) and worker.stop()).start()
            self.assertRaises(agwp.AbandonedHandlerError, worker.run_until_signal)
        self.assertRegex(logs.output[0], f"job {job_id}: .* was abandoned")
