"""Tests the handler of worker.py on a server of its own: ``AGWP_SERVER_JAR=agwp-server.jar python -m unittest test_check``."""

# tag::test_check
import threading
import unittest

import agwp
import agwp.testing
from worker import check


class CheckTest(unittest.TestCase):
    def test_a_file_with_lines_passes(self) -> None:
        with agwp.testing.TestServer() as server, agwp.Worker(server.client, "test", ["validate"], check) as worker:
            threading.Thread(target=worker.run).start()
            job = server.client.enqueue_job(queue="validate", payload={"path": __file__}, max_attempts=1)
            job = server.client.get_job(job.job_id, wait_seconds=30)
        self.assertEqual("passed", job.outcome, job.last_error)


# end::test_check
