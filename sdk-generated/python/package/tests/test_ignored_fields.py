"""Calls to an older server, which ignores the fields that it does not know."""

from __future__ import annotations

import asyncio
import pickle
import threading
import unittest
from pathlib import Path
from typing import Any

import agwp
from support import JOB, Heard, Stub, answer

NOW = JOB["created_at"]
STEP = {"name": "s", "revision": 1, "wait": False, "attempts": 1, "holder": "w1", "saved_at": NOW}
LEASE = {"lease_id": "l1", "repo": "r", "paths": ["a"], "holder": "h", "fencing_token": 1, "acquired_at": NOW, "expires_at": NOW, "state": "held"}


def ignoring(body: dict[str, Any], fields: str = "shelf") -> Any:
    return answer(200, body, Agwp_Ignored_Fields=fields)


def paths(stub: Stub) -> list[str]:
    return [request["path"] for request in stub.requests if request["path"] != "/v1/jobs/claim"]


class IgnoredFieldsTest(unittest.TestCase):
    def test_request_declares_the_contract_version(self) -> None:
        with Stub(answer(200, JOB)) as stub, agwp.Client(stub.url) as client:
            client.get_job("j1")
        proto = Path(agwp.__file__).with_name("agwp.proto").read_text("utf-8")
        self.assertIn(f"release {stub.requests[0]['headers']['Agwp-Contract']}. ", proto)

    def test_error_has_the_fields_and_the_result_and_is_not_retried(self) -> None:
        stub = Stub(ignoring(JOB, "priority, request_id"))
        with stub, agwp.Client(stub.url, idempotent_enqueue=False) as client, self.assertRaises(agwp.AgwpError) as caught:
            client.enqueue_job(queue="q", priority=1, request_id="mine")
        error = pickle.loads(pickle.dumps(caught.exception))
        self.assertIsInstance(error, agwp.IgnoredFieldsError)
        self.assertEqual((("priority", "request_id"), "j1", "ignored_fields"), (error.fields, error.result.job_id, error.reason))
        self.assertEqual(
            "enqueueJob was applied, but the server ignored fields that it does not know: priority, request_id. Upgrade the server.", str(error)
        )
        self.assertEqual(["/v1/jobs"], paths(stub))

    def test_async_client_raises(self) -> None:
        async def enqueue(url: str) -> None:
            async with agwp.AsyncClient(url) as client:
                await client.enqueue_job(queue="q")

        with Stub(ignoring(JOB)) as stub, self.assertRaises(agwp.IgnoredFieldsError):
            asyncio.run(enqueue(stub.url))

    def test_generated_request_id_causes_no_error(self) -> None:
        with Stub(ignoring({"jobs": [JOB]}, "jobs[0].request_id")) as stub, agwp.Client(stub.url, idempotent_enqueue=True) as client:
            self.assertEqual("j1", client.enqueue_jobs(jobs=[agwp.EnqueueJobRequest(queue="q")]).jobs[0].job_id)

    def run_children(self, waiting: bool, event: str) -> tuple[list[str], list[str]]:
        """Runs a handler that survives the error of ``children``. Returns the worker's events and requests."""
        heard, errors = Heard(), []

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            try:
                job.children("s", [agwp.EnqueueJobRequest(queue="q")])
            except agwp.IgnoredFieldsError as error:
                errors.append(error.fields)
            return agwp.Outcome.passed()

        responses = ignoring({"jobs": [JOB]}), ignoring({"step": STEP, "waiting": waiting}), ignoring({**JOB, "jobs": []})
        with Stub(*responses) as stub, agwp.Client(stub.url) as client, self.assertLogs("agwp", "WARNING") as logs:
            with agwp.Worker(client, "w1", ["q"], handler, listener=heard) as worker:
                threading.Thread(target=worker.run, daemon=True).start()
                heard.await_word(event)
            with self.assertRaises(agwp.IgnoredFieldsError):
                client.get_job("j1")
        self.assertEqual([("shelf",)], errors)
        self.assertEqual(1, sum("was applied" in line for line in logs.output))
        return heard.words(), paths(stub)[:-1]

    def test_worker_counts_its_own_requests_as_applied_and_warns_once(self) -> None:
        self.assertEqual((["claimed", "reported"], ["/v1/jobs/j1/steps", "/v1/jobs/j1/complete"]), self.run_children(False, "reported"))

    def test_worker_reports_nothing_after_children_released_the_claim(self) -> None:
        self.assertEqual((["claimed", "released"], ["/v1/jobs/j1/steps"]), self.run_children(True, "released"))

    def test_file_lease_counts_its_requests_as_applied(self) -> None:
        with Stub(ignoring(LEASE)) as stub, agwp.Client(stub.url) as client, agwp.FileLease(client, "r", "h", ["a"]) as lease:
            self.assertEqual(1, lease.fencing_token)
        self.assertEqual(["/v1/leases", "/v1/leases/l1/release"], paths(stub))


if __name__ == "__main__":
    unittest.main()
