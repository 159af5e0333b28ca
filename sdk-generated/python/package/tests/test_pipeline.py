"""Asynchronous completion and prefetch, against a real server."""

from __future__ import annotations

import asyncio
import threading
import unittest
from typing import Any

import agwp
from support import SERVER, Heard, Proxy, a_queue, eventually
from test_worker import Running

PASSED = agwp.Outcome.passed()


class OptionsTest(unittest.TestCase):
    def test_values_out_of_range_are_rejected(self) -> None:
        with agwp.Client("http://127.0.0.1:1") as client:
            for kind in (agwp.Worker, agwp.AsyncWorker):
                for option in ("prefetch", "max_pending_reports"):
                    for value in (0, 1000):
                        kind(client, "w1", ["q"], lambda job: PASSED, **{option: value})
                    for value in (-1, 1001, 1.5):
                        with self.subTest(kind=kind, option=option, value=value), self.assertRaisesRegex(ValueError, f"{option} must be 0..1000"):
                            kind(client, "w1", ["q"], lambda job: PASSED, **{option: value})


@unittest.skipUnless(SERVER, "needs AGWP_SERVER")
class PipelineTest(unittest.TestCase):
    def setUp(self) -> None:
        self.queue, self.proxy = a_queue(), Proxy()
        self.addCleanup(self.proxy.__exit__)
        self.direct, self.client = agwp.Client(SERVER), agwp.Client(self.proxy.url)
        self.addCleanup(self.direct.close)
        self.addCleanup(self.client.close)
        self.gate = threading.Event()
        self.addCleanup(self.gate.set)

    def enqueue(self, count: int) -> list[str]:
        requests = [agwp.EnqueueJobRequest(queue=self.queue, priority=-n, max_attempts=1, payload={"n": n}) for n in range(count)]
        return [job.job_id for job in self.direct.enqueue_jobs(jobs=requests).jobs]

    def running(self, handler: Any, **options: Any) -> Running:
        return Running(self.client, self.queue, handler, lease_seconds=60, **options)

    def states(self, jobs: list[str]) -> list[str]:
        return [self.direct.get_job(job).state for job in jobs]

    def pass_after_gate(self, job: agwp.ClaimedJob) -> agwp.Outcome:
        self.gate.wait(20)
        return PASSED

    def test_one_slot_fills_batches_of_completions_and_failures(self) -> None:
        jobs = self.enqueue(60)
        outcomes = [PASSED, agwp.Outcome.dead("broken")]

        with self.running(lambda job: outcomes[job.payload["n"] % 2], prefetch=200, max_pending_reports=400) as running:
            eventually(lambda: running.heard.words().count("reported") == 60)

        self.assertEqual(["succeeded", "dead"] * 30, self.states(jobs))
        self.assertEqual(jobs, [job for word, job, _ in running.heard.events if word == "claimed"])
        self.assertEqual(201, self.proxy.calls("/claim")[0]["max_jobs"])
        self.assertTrue(self.proxy.calls("/jobs/complete") and self.proxy.calls("/jobs/fail"))
        self.assertNotIn("claim_next", str(self.proxy.seen))

    def test_each_result_is_stored_although_the_handler_reuses_a_list(self) -> None:
        jobs, ids = self.enqueue(20), [""]

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            ids[0] = job.job.job_id
            return agwp.Outcome.passed(result={"ids": ids})

        with self.running(handler, prefetch=20, max_pending_reports=20) as running:
            eventually(lambda: running.heard.words().count("reported") == 20)

        self.assertEqual([{"ids": [job]} for job in jobs], [self.direct.get_job(job).result for job in jobs])

    def test_failures_whose_response_is_lost_are_looked_up_and_not_sent_again(self) -> None:
        jobs = self.enqueue(20)
        self.proxy.lose_answer("/fail", 20)

        with self.running(lambda job: agwp.Outcome.dead("broken"), prefetch=20, max_pending_reports=20) as running:
            eventually(lambda: running.heard.words().count("reported") == 20)

        self.assertEqual(["dead"] * 20, self.states(jobs))
        self.assertEqual(20, sum(len(body.get("failures", [body])) for body in self.proxy.calls("/fail")))

    def test_an_oversized_result_fails_only_its_own_job(self) -> None:
        jobs = self.enqueue(5)
        oversized = agwp.Outcome.passed(result={"text": "x" * 300_000})

        with self.running(lambda job: oversized if job.id == jobs[2] else PASSED, prefetch=5, max_pending_reports=5) as running:
            eventually(lambda: running.heard.words().count("reported") == 5)

        self.assertEqual(["succeeded", "succeeded", "dead", "succeeded", "succeeded"], self.states(jobs))
        self.assertEqual("invalid_result", self.direct.get_job(jobs[2]).last_error.reason)

    def test_a_fatal_error_releases_prefetched_jobs(self) -> None:
        jobs = self.enqueue(12)

        with self.running(self.pass_after_gate, prefetch=20, wait_seconds=0) as running:
            running.heard.await_word("claimed")
            self.proxy.refuse("/claim")
            eventually(lambda: running.error and running.heard.words().count("released") == 11)
            self.assertEqual(["claimed"] + ["queued"] * 11, self.states(jobs))
            self.gate.set()
            running.heard.await_word("reported")

    def test_a_listener_can_close_the_worker_and_no_thread_remains(self) -> None:
        self.enqueue(1)
        closed = threading.Event()

        class Closer(agwp.WorkerListener):
            def reported(self, job: agwp.Job, outcome: agwp.Outcome) -> None:
                worker.close()
                closed.set()

        before = set(threading.enumerate())
        with agwp.Worker(self.client, "w1", [self.queue], lambda job: PASSED, max_pending_reports=1, listener=Closer()) as worker:
            worker.run()
            self.assertTrue(closed.wait(20))

        eventually(lambda: not {"agwp-handler", "agwp-reports"} & {thread.name for thread in set(threading.enumerate()) - before})

    def test_async_worker_prefetches_and_flushes_its_reports(self) -> None:
        jobs, heard = self.enqueue(3), Heard()
        self.proxy.delay_call("/complete", self.gate)

        async def handle(job: agwp.ClaimedJob) -> agwp.Outcome:
            if job.id == jobs[-1]:
                self.assertNotIn("reported", heard.words())
                worker.stop()
                self.gate.set()
            return PASSED

        worker = agwp.AsyncWorker(self.client, "w1", [self.queue], handle, prefetch=2, max_pending_reports=3, listener=heard)
        asyncio.run(worker.run_until_signal())

        self.assertEqual(3, self.proxy.calls("/claim")[0]["max_jobs"])
        self.assertEqual(["succeeded"] * 3, self.states(jobs))
