"""A worker while the system gives it no thread. A file of its own, and so a process: the size of stacks holds for all threads."""

from __future__ import annotations

import threading
import unittest

import agwp
from support import SERVER, a_job, a_queue, eventually

MORE_THAN_ANY_MACHINE_HAS = 1 << 60


class NoThreadsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.client, self.queue = agwp.Client(SERVER), a_queue()
        self.begun, self.stopped = threading.Event(), threading.Event()
        self.addCleanup(self.client.close)
        self.worker = agwp.Worker(self.client, "w1", [self.queue], self.until_stopped, lease_seconds=3, concurrency=2, grace=0)
        self.addCleanup(self.worker.close)
        self.running = threading.Thread(target=self.worker.run, daemon=True)
        self.running.start()

    def until_stopped(self, job: agwp.ClaimedJob) -> agwp.Outcome:
        self.begun.set()
        job.stopped.wait()
        self.stopped.set()
        return agwp.Outcome.passed()

    def take_all_threads(self) -> None:
        self.assertTrue(self.begun.wait(20))
        self.addCleanup(threading.stack_size, threading.stack_size(MORE_THAN_ANY_MACHINE_HAS))

    def test_a_handler_is_stopped_when_its_lease_runs_out_for_lack_of_a_thread(self) -> None:
        a_job(self.client, self.queue)

        self.take_all_threads()

        self.assertTrue(self.stopped.wait(20))

    def test_a_job_for_which_there_is_no_thread_is_handed_back_and_the_worker_goes_on(self) -> None:
        a_job(self.client, self.queue)
        self.take_all_threads()

        second = a_job(self.client, self.queue)

        eventually(lambda: self.client.get_job(second).attempts > 1)
        self.assertIsNone(self.client.get_job(second).last_error)

    def test_it_can_be_stopped(self) -> None:
        a_job(self.client, self.queue)
        self.take_all_threads()

        self.worker.stop()

        eventually(lambda: not self.running.is_alive())
