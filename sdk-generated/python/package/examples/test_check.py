"""Tests the handler of worker.py on a temporary server: ``AGWP_SERVER_JAR=agwp-server.jar python -m unittest test_check``."""

import threading
import unittest
from pathlib import Path

import agwp
import agwp.testing
from worker import CHECK, Check, router


class CheckTest(unittest.TestCase):
    def test_a_file_with_lines_passes(self) -> None:
        with agwp.testing.TestServer() as server, agwp.Worker(server.client, "test", router.queues, router) as worker:
            threading.Thread(target=worker.run).start()
            job = server.client.enqueue(CHECK, Check(path=Path(__file__)), max_attempts=1)
            job = server.client.await_job(job.job_id, timeout=30)
        self.assertEqual("passed", job.outcome, job.last_error)
