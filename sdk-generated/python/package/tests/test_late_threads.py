"""A worker that ends while one of its threads comes late, as any may on a busy machine."""

from __future__ import annotations

import asyncio
import subprocess
import sys
import threading
import unittest
from typing import List
from unittest.mock import patch

import agwp
import urllib3
from agwp._connection import Alarms, Breaker, call_within, make_endable
from agwp._worker.threaded import end_grace
from support import SERVER, Heard, Proxy, a_job, a_queue, eventually

PASSED = agwp.Outcome.passed()


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class LateThreadsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client = agwp.Client(SERVER)
        self.addCleanup(self.client.close)
        self.queue = a_queue()
        self.heard = Heard()

    def test_a_handler_that_stops_its_worker_claims_no_next_job(self) -> None:
        jobs = [a_job(self.client, self.queue) for _ in range(2)]

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            # The thread that stop() starts has not come to run.
            with patch.object(worker, "_stop"):
                worker.stop()
            return PASSED

        with patch.object(self.heard, "reported", lambda job, outcome: worker.stop()):
            with agwp.Worker(self.client, "w1", [self.queue], handler, listener=self.heard) as worker:
                worker.run()

        self.assertEqual([1, 0], [self.client.get_job(job_id).attempts for job_id in jobs])

    def test_an_outcome_that_the_close_leaves_unanswered_is_told_as_unknown_before_it_ends_and_once(self) -> None:
        a_job(self.client, self.queue)
        threads: List[threading.Thread] = []

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            threads.append(threading.current_thread())
            proxy.down = True
            worker.stop()
            return PASSED

        with Proxy() as proxy, agwp.Client(proxy.url) as client, patch("agwp._worker.threaded._RELEASE_WITHIN_SECONDS", 0.0):
            with agwp.Worker(client, "w1", [self.queue], handler, grace=0, listener=self.heard) as worker:
                worker.run()
                eventually(lambda: proxy.calls("/complete"))

            self.assertEqual(["claimed", "unknown"], self.heard.words())
            eventually(lambda: not threads[0].is_alive(), 60)
            self.assertEqual(["claimed", "unknown"], self.heard.words())

    def test_a_close_that_is_cancelled_tells_of_it_too_while_the_loop_goes_on(self) -> None:
        a_job(self.client, self.queue)
        told: List[agwp.Outcome] = []
        answer = threading.Event()

        async def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            worker.stop()
            return PASSED

        async def close_impatiently() -> None:
            loop = asyncio.get_running_loop()

            def by_way_of_the_loop(job: agwp.Job, outcome: agwp.Outcome) -> None:
                told.append(asyncio.run_coroutine_threadsafe(asyncio.sleep(0, outcome), loop).result(15))

            await worker.run()
            await asyncio.to_thread(eventually, lambda: proxy.calls("/complete"))
            with self.assertRaises(asyncio.TimeoutError), patch.object(self.heard, "unknown", by_way_of_the_loop):
                await asyncio.wait_for(worker.close(), 0.01)
            self.assertEqual([PASSED], told)

        with Proxy() as proxy, agwp.Client(proxy.url) as client:
            proxy.delay_call("/complete", answer)
            worker = agwp.AsyncWorker(client, "w1", [self.queue], handler, listener=self.heard)
            with patch("agwp._worker.asynchronous._HAND_BACK_SECONDS", 0.0):
                asyncio.run(close_impatiently())
            answer.set()

            self.heard.await_word("reported")

    def test_the_end_of_the_program_waits_for_a_listener_that_is_slow_but_not_for_ever(self) -> None:
        program = """if True:
            import threading, time
            from agwp._worker import last_words
            last_words.TELL_WITHIN_SECONDS, last_words._AT_EXIT_SECONDS = 0, 3
            def listener():
                time.sleep(0.5)
                print("told", flush=True)
                threading.Event().wait()
            last_words.tell_apart(listener)
            for _ in range(30):
                last_words.tell_apart(threading.Event().wait)"""
        self.assertEqual(b"told", subprocess.run([sys.executable, "-Ic", program], capture_output=True, timeout=60).stdout.strip())

    def test_a_next_job_that_comes_after_the_grace_time_is_handed_back_and_not_run(self) -> None:
        jobs = [a_job(self.client, self.queue) for _ in range(2)]
        handled: List[str] = []

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            handled.append(job.id)
            return PASSED

        with patch.object(self.heard, "reported", lambda job, outcome: end_grace(worker)):
            with patch.object(self.heard, "released", lambda job: worker.stop()):
                with agwp.Worker(self.client, "w1", [self.queue], handler, listener=self.heard) as worker:
                    worker.run()

        self.assertEqual(jobs[:1], handled)
        self.assertEqual("queued", self.client.get_job(jobs[1]).state)

    def test_a_job_that_comes_when_the_loop_is_closed_is_handed_back(self) -> None:
        self.a_loop_that_has_stopped().close()

        self.assert_handed_back(a_job(self.client, self.queue))

    def test_a_job_that_comes_when_the_loop_runs_no_more_is_handed_back_once_that_is_closed(self) -> None:
        loop = self.a_loop_that_has_stopped()
        with patch.object(loop, "call_soon_threadsafe") as handed_over:
            job_id = a_job(self.client, self.queue)
            eventually(lambda: handed_over.called)

        loop.close()

        self.assert_handed_back(job_id)

    def a_loop_that_has_stopped(self) -> asyncio.AbstractEventLoop:
        async def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            return PASSED

        worker = agwp.AsyncWorker(self.client, "w1", [self.queue], handler, listener=self.heard)
        self.addCleanup(worker.stop)
        loop = asyncio.new_event_loop()
        loop.set_exception_handler(lambda loop, of_pending_tasks: None)
        # Kept, and run up to its first wait.
        self.running = loop.create_task(worker.run())
        loop.run_until_complete(asyncio.sleep(0))
        return loop

    def assert_handed_back(self, job_id: str) -> None:
        self.heard.await_word("released")
        job = self.client.get_job(job_id)
        self.assertEqual(("queued", None), (job.state, job.last_error))

    def test_a_call_that_is_broken_off_after_its_answer_leaves_its_connection_to_the_next(self) -> None:
        breaker = Breaker()
        with urllib3.PoolManager() as pools:
            make_endable(pools)
            with call_within(15, Alarms(), breaker):
                pools.request("GET", f"{SERVER}/healthz")

                breaker.break_off()

            # The pool closes one that was shut.
            connection = pools.connection_from_url(SERVER)._get_conn()
            self.assertIsNotNone(connection.sock)
            connection.close()
