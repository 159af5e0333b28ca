"""Calls to a server that is older than 1.10.0."""

from __future__ import annotations

import asyncio
import unittest
from typing import Any, Callable

import agwp
from support import JOB, LOST, Stub, answer, problem

OLD = {"X_Request_Id": "r1"}
OLD_JOB = answer(200, JOB, **OLD)
NO_ROOT = problem(404, "not_found", **OLD)
APPLIED = " The server applied the request, and ignored any field that it does not know."


def root(version: str) -> Any:
    return answer(200, {"version": version}, **OLD)


def message(operation: str, version: str) -> str:
    return f"{operation} needs AGWP server 1.10.0 or later, but the server is {version}. Upgrade the server."


def paths(stub: Stub) -> list[str]:
    return [request["path"] for request in stub.requests]


class ServerVersionTest(unittest.TestCase):
    def too_old(self, call: Callable[[], object]) -> str:
        with self.assertRaises(agwp.AgwpError) as caught:
            call()
        error = caught.exception
        self.assertEqual((agwp.AgwpError, 501, "unimplemented", "server_too_old"), (type(error), error.status, error.code, error.reason))
        return str(error)

    def test_an_old_server_is_rejected_until_it_is_upgraded(self) -> None:
        with Stub(OLD_JOB, root("1.9.0"), root("1.9.0"), OLD_JOB, root("1.10.0"), OLD_JOB) as stub, agwp.Client(stub.url) as client:
            self.assertEqual(message("enqueueJob", "1.9.0") + APPLIED, self.too_old(lambda: client.enqueue_job(queue="q")))
            self.assertEqual(message("enqueueJob", "1.9.0"), self.too_old(lambda: client.enqueue_job(queue="q")))
            client.get_job("j1")
            client.enqueue_job(queue="q")
            client.enqueue_job(queue="q")
        self.assertEqual(["/v1/jobs", "/", "/", "/v1/jobs/j1", "/", "/v1/jobs", "/v1/jobs"], paths(stub))
        self.assertEqual(("GET", "application/json"), (stub.requests[1]["method"], stub.requests[1]["headers"]["Accept"]))

    def test_the_async_client_rejects_an_old_server(self) -> None:
        async def wait(url: str) -> None:
            async with agwp.AsyncClient(url) as client:
                await client.await_job("j1", 5)

        with Stub(OLD_JOB, NO_ROOT) as stub:
            self.assertEqual(message("getJob", "older than 1.6.0"), self.too_old(lambda: asyncio.run(wait(stub.url))))
        self.assertEqual(["/v1/jobs/j1?wait_seconds=5", "/"], paths(stub))

    def test_core_calls_send_no_probe(self) -> None:
        with Stub(OLD_JOB) as stub, agwp.Client(stub.url) as client:
            client.heartbeat_job("j1", worker="w1")
            client.complete_job("j1", worker="w1", outcome="passed")
            client.release_job("j1", worker="w1", delay_seconds=0)
            client.get_job("j1", wait_seconds=0)
        self.assertNotIn("/", paths(stub))

    def test_a_delayed_release_needs_a_current_server(self) -> None:
        with Stub(OLD_JOB, NO_ROOT) as stub, agwp.Client(stub.url) as client:
            detail = self.too_old(lambda: client.release_job("j1", worker="w1", delay_seconds=1))
        self.assertEqual(message("releaseJob", "older than 1.6.0") + APPLIED, detail)

    def test_an_invalid_core_call_includes_the_detail_of_the_old_server(self) -> None:
        with Stub(problem(400, "invalid_argument", **OLD), root("1.7.0")) as stub, agwp.Client(stub.url) as client:
            detail = self.too_old(lambda: client.claim_job(queues=["q"], worker="w1", max_jobs=101))
        self.assertEqual(message("claimJob", "1.7.0") + " refused: invalid_argument", detail)

    def test_a_missing_operation_is_not_a_lost_claim(self) -> None:
        with Stub(NO_ROOT) as stub, agwp.Client(stub.url) as client:
            detail = self.too_old(lambda: client.find_step("j1", worker="w1", fencing_token=1, name="a"))
        self.assertEqual(message("findStep", "older than 1.6.0"), detail)

    def test_other_responses_cause_no_probe(self) -> None:
        current = problem(400, "invalid_argument", Agwp_Version="2.0.0", **OLD)
        for response in (current, problem(404, "not_found"), *(problem(status, "other", **OLD) for status in (401, 403, 429, 500))):
            with self.subTest(response[0]), Stub(response) as stub, agwp.Client(stub.url, tries_max=1) as client:
                self.assertRaises(agwp.AgwpError, client.enqueue_job, queue="q")
                self.assertEqual(["/v1/jobs"], paths(stub))

    def test_a_supported_server_is_probed_once(self) -> None:
        for response in (root("1.10.0"), root("2.0.0-SNAPSHOT"), answer(404, {}), problem(403, "permission_denied")):
            with self.subTest(response), Stub(OLD_JOB, response, OLD_JOB) as stub, agwp.Client(stub.url) as client:
                client.enqueue_job(queue="q")
                client.enqueue_job(queue="q")
                self.assertEqual(["/v1/jobs", "/", "/v1/jobs"], paths(stub))

    def test_a_failed_probe_keeps_the_result_and_is_not_remembered(self) -> None:
        for response in (LOST, problem(429, "resource_exhausted"), problem(503, "unavailable")):
            with self.subTest(response), Stub(OLD_JOB, response, OLD_JOB, root("1.9.0")) as stub, agwp.Client(stub.url) as client:
                self.assertEqual("j1", client.enqueue_job(queue="q").job_id)
                self.too_old(lambda: client.enqueue_job(queue="q"))
                self.assertEqual(["/v1/jobs", "/", "/v1/jobs", "/"], paths(stub))


if __name__ == "__main__":
    unittest.main()
