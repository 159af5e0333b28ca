"""Adaptive batching and explicit sizes, against a real server."""

from __future__ import annotations

import asyncio
import json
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
                    for value in (None, 0, 1000):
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

    def enqueue(self, count: int, max_attempts: int = 2) -> list[str]:
        requests = [agwp.EnqueueJobRequest(queue=self.queue, priority=-n, max_attempts=max_attempts, payload={"n": n}) for n in range(count)]
        return [job.job_id for job in self.direct.enqueue_jobs(jobs=requests).jobs]

    def running(self, handler: Any, **options: Any) -> Running:
        return Running(self.client, self.queue, handler, lease_seconds=60, **options)

    def states(self, jobs: list[str]) -> list[str]:
        return [self.direct.get_job(job).state for job in jobs]

    def first_claim(self) -> tuple[int, int]:
        request = self.proxy.calls("/claim")[0]
        return request["max_jobs"], request.get("max_jobs_ahead", 0)

    def pass_after_gate(self, job: agwp.ClaimedJob) -> agwp.Outcome:
        self.gate.wait(20)
        return PASSED

    def test_quick_handlers_are_batched_by_default(self) -> None:
        jobs = self.enqueue(100)

        with self.running(lambda job: PASSED) as running:
            eventually(lambda: running.heard.words().count("reported") == 100)

        self.assertEqual(jobs, [job for word, job, _ in running.heard.events if word == "claimed"])
        self.assertEqual(100, len(self.direct.list_jobs(queue=self.queue, state="succeeded", page_size=100).jobs))
        self.assertEqual((1, 0), self.first_claim())
        self.assertTrue(any("max_jobs_ahead" in request for request in self.proxy.calls("/claim")))
        self.assertEqual({True}, {request.get("omit_jobs") for request in self.proxy.calls("/jobs/complete")})
        self.assertEqual(100, sum(len(request.get("completions", [request])) for request in self.proxy.calls("/complete")))

    def test_sizes_of_zero_disable_batching(self) -> None:
        self.assert_one_job_at_a_time(self.enqueue(20), prefetch=0, max_pending_reports=0)
        self.assertNotIn("max_jobs_ahead", str(self.proxy.seen))

    def test_last_attempts_keep_their_slots(self) -> None:
        self.assert_one_job_at_a_time(self.enqueue(20, max_attempts=1))

    def assert_one_job_at_a_time(self, jobs: list[str], **options: Any) -> None:
        with self.running(lambda job: PASSED, **options) as running:
            eventually(lambda: running.heard.words().count("reported") == len(jobs))

        self.assertEqual(["claimed", "reported"] * len(jobs), running.heard.words())
        self.assertEqual([True] * len(jobs), ["claim_next" in request for request in self.proxy.calls("/complete")])

    def test_jobs_that_wait_behind_a_slow_handler_are_released(self) -> None:
        jobs = self.enqueue(40)

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            return self.pass_after_gate(job) if job.id == jobs[30] else PASSED

        with self.running(handler) as running:
            eventually(lambda: running.heard.words().count("reported") == 30 and "released" in running.heard.words())
            eventually(lambda: self.states(jobs[30:]) == ["claimed"] + ["queued"] * 9)
            self.gate.set()
            eventually(lambda: running.heard.words().count("reported") == 40)

        self.assertEqual([1] * 10, [self.direct.get_job(job).attempts_used for job in jobs[30:]])

    def test_a_batch_of_large_results_stays_below_one_mebibyte(self) -> None:
        self.enqueue(100)
        outcome = agwp.Outcome.passed(result={"text": "x" * 20_000})

        with self.running(lambda job: outcome, prefetch=100, max_pending_reports=100) as running:
            eventually(lambda: running.heard.words().count("reported") == 100)

        self.assertLess(max(len(json.dumps(request)) for request in self.proxy.calls("/jobs/complete")), 1 << 20)

    def test_one_slot_fills_batches_of_completions_and_failures(self) -> None:
        jobs = self.enqueue(60)
        outcomes = [PASSED, agwp.Outcome.dead("broken")]

        with self.running(lambda job: outcomes[job.payload["n"] % 2], prefetch=200, max_pending_reports=400) as running:
            eventually(lambda: running.heard.words().count("reported") == 60)

        self.assertEqual(["succeeded", "dead"] * 30, self.states(jobs))
        self.assertEqual(jobs, [job for word, job, _ in running.heard.events if word == "claimed"])
        self.assertEqual((1, 200), self.first_claim())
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

        def reject_the_second_claim(path: str, response: dict[str, Any]) -> dict[str, Any]:
            if path.endswith("/claim"):
                self.proxy.refuse("/claim")
            return response

        self.proxy.changes.append(reject_the_second_claim)

        with self.running(self.pass_after_gate, prefetch=20) as running:
            running.heard.await_word("claimed")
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

        self.assertEqual((1, 2), self.first_claim())
        self.assertEqual(["succeeded"] * 3, self.states(jobs))
