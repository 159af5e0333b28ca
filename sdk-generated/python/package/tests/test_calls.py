"""How a call is made: field by field or as one message, page after page, with a time of its own, and in asyncio."""

from __future__ import annotations

import asyncio
import threading
import time
import unittest
import weakref
from datetime import datetime
from typing import Any, Dict, List

import agwp
from agwp._connection import Alarm, Alarms
from support import CHECKS_ELAPSED_TIME, JOB, LOST, SERVER, Stub, a_queue, answer, problem

TAKEN = answer(200, JOB)


def a_page(*job_ids: str, **more: Any) -> Any:
    return answer(200, {"jobs": [{**JOB, "job_id": job_id} for job_id in job_ids], **more})


THREE_PAGES = (a_page("j1", "j2", next_page_token="a"), a_page(next_page_token="b/c"), a_page("j3"))


class ArgumentsTest(unittest.TestCase):
    def test_fields_are_given_one_by_one_or_as_one_message(self) -> None:
        completion: Dict[str, Any] = {"worker": "w1", "outcome": "passed", "fencing_token": 3, "result": {"a": None}}
        with Stub(TAKEN) as stub, agwp.Client(stub.url) as client:
            client.complete_job("j1", **completion)
            client.complete_job("j1", agwp.CompleteJobRequest(**completion))
            client.complete_job("j1", request=agwp.CompleteJobRequest(**completion))
            client.complete_job(job_id="j1", **completion)
        self.assertEqual([completion] * 4, [request["body"] for request in stub.requests])

    def test_what_is_within_a_message_is_given_as_a_message_or_as_its_fields(self) -> None:
        heartbeat = {"worker": "w1", "fencing_token": 1}
        with Stub(answer(200, {"results": []})) as stub, agwp.Client(stub.url) as client:
            client.heartbeat_jobs(heartbeats=[agwp.JobHeartbeat(job_id="j1", heartbeat=agwp.HeartbeatJobRequest(**heartbeat))])
            client.heartbeat_jobs(heartbeats=[{"job_id": "j1", "heartbeat": heartbeat}])
        self.assertEqual([{"heartbeats": [{"job_id": "j1", "heartbeat": heartbeat}]}] * 2, [request["body"] for request in stub.requests])

    def test_a_wrong_argument_is_an_error_and_is_never_sent(self) -> None:
        with Stub(TAKEN) as stub, agwp.Client(stub.url) as client:
            for wrong, call in (
                ("prioritty", lambda: client.enqueue_job(queue="q", prioritty=1)),
                ("queue", lambda: client.enqueue_job(payload={})),
                ("queue", lambda: client.enqueue_job()),
                ("not both: priority", lambda: client.enqueue_job(agwp.EnqueueJobRequest(queue="q"), priority=1)),
                ("job_id", lambda: client.get_job("a/b")),
                ("page_size", lambda: client.list_jobs(page_size=0)),
                ("timeout", lambda: client.get_job("j1", timeout=0)),
                ("tries_max", lambda: client.get_job("j1", tries_max=0)),
            ):
                with self.subTest(wrong), self.assertRaisesRegex((ValueError, TypeError), wrong):
                    call()
            self.assertEqual([], stub.requests)

    @unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
    def test_a_query_takes_times_and_its_wait_is_beside_the_time_limit(self) -> None:
        long_ago = datetime.fromisoformat("2020-01-01T00:00:00+02:00")
        with agwp.Client(SERVER) as client:
            job = client.enqueue_job(queue=a_queue())
            self.assertEqual([job], list(client.list_jobs(queue=job.queue, created_after=long_ago)))
            self.assertEqual([], list(client.list_jobs(queue=job.queue, created_before=long_ago)))
            self.assertEqual(job, client.get_job(job.job_id, wait_seconds=3, timeout=2.5, tries_max=1))


class PagesTest(unittest.TestCase):
    def test_iterating_gives_every_item_page_after_page(self) -> None:
        with Stub(*THREE_PAGES) as stub, agwp.Client(stub.url) as client:
            self.assertEqual(["j1", "j2", "j3"], [job.job_id for job in client.list_jobs(queue="q", page_size=2)])
        first = "/v1/jobs?queue=q&page_size=2"
        self.assertEqual([first, f"{first}&page_token=a", f"{first}&page_token=b%2Fc"], [request["path"] for request in stub.requests])

    def test_a_page_is_what_it_was_and_no_other_is_asked_for_before_it_is_needed(self) -> None:
        with Stub(*THREE_PAGES) as stub, agwp.Client(stub.url) as client:
            page = client.list_jobs(queue="q", page_size=2)
            self.assertEqual((["j1", "j2"], "a"), ([job.job_id for job in page.jobs], page.next_page_token))
            self.assertEqual("j1", next(iter(page)).job_id)
            self.assertEqual(1, len(stub.requests))
            self.assertEqual(page, agwp.ListJobsResponse.from_json(page.to_json()))

    def test_dict_of_a_page_gives_its_fields_without_another_request(self) -> None:
        with Stub(*THREE_PAGES) as stub, agwp.Client(stub.url) as client:
            page = client.list_jobs(queue="q", page_size=2)
            fields = dict(page)
        self.assertEqual((page.jobs, "a"), (fields["jobs"], fields["next_page_token"]))
        self.assertEqual(1, len(stub.requests))

    def test_the_audit_log_goes_on_after_the_last_event(self) -> None:
        def events(*seqs: int) -> Any:
            hashes = {"preimage": "AA==", "leaf_hash": "sha256:00", "chain_hash": "sha256:00"}
            return answer(200, {"events": [{"seq": seq, **hashes} for seq in seqs]})

        with Stub(events(4, 5), events(6), events()) as stub, agwp.Client(stub.url) as client:
            self.assertEqual([4, 5, 6], [event.seq for event in client.list_audit_events(after=3, limit=2)])
        self.assertEqual(["after=3&limit=2", "after=5&limit=2", "after=6&limit=2"], [each["path"].split("?")[1] for each in stub.requests])

    def test_a_page_that_comes_again_ends_a_list_and_no_item_comes_twice(self) -> None:
        with Stub(THREE_PAGES[0], THREE_PAGES[0]) as cache, agwp.Client(cache.url) as client:
            jobs = iter(client.list_jobs())
            self.assertEqual(["j1", "j2"], [next(jobs).job_id, next(jobs).job_id])
            with self.assertRaisesRegex(agwp.NoAnswer, "the same page came again"):
                next(jobs)

    def test_an_empty_token_names_no_page(self) -> None:
        with Stub(a_page("j1", next_page_token=""), a_page("j1")) as stub, agwp.Client(stub.url) as client:
            self.assertEqual(["j1"], [job.job_id for job in client.list_jobs()])

    def test_a_refusal_on_the_way_is_raised_there(self) -> None:
        with Stub(THREE_PAGES[0], problem(403, "permission_denied")) as stub, agwp.Client(stub.url) as client:
            seen: List[str] = []
            with self.assertRaises(agwp.AccessRefused):
                seen.extend(job.job_id for job in client.list_jobs())
        self.assertEqual(2, len(stub.requests))


class OptionsTest(unittest.TestCase):
    def test_a_call_has_a_time_of_its_own(self) -> None:
        ended = threading.Event()
        self.addCleanup(ended.set)
        with Stub(lambda _: ended.wait(10)) as stub, agwp.Client(stub.url) as client:
            began = time.monotonic()
            with self.assertRaisesRegex(agwp.NoAnswer, "timed out"):
                client.get_job("j1", timeout=0.1, tries_max=1)
            if CHECKS_ELAPSED_TIME:
                self.assertLess(time.monotonic() - began, 5)

    def test_a_time_without_end_is_taken(self) -> None:
        with Stub(TAKEN) as stub, agwp.Client(stub.url, connect_timeout=float("inf")) as client:
            self.assertEqual(JOB["job_id"], client.get_job("j1", timeout=float("inf")).job_id)

    def test_a_name_that_would_reach_another_resource_is_refused(self) -> None:
        with Stub(TAKEN) as stub, agwp.Client(stub.url) as client:
            for name in (".", ".."):
                with self.subTest(name), self.assertRaises(ValueError):
                    client.get_queue(name)
        self.assertEqual([], stub.requests)

    def test_a_call_has_tries_of_its_own(self) -> None:
        with Stub(LOST) as stub, agwp.Client(stub.url) as client:
            with self.assertRaises(agwp.NoAnswer):
                client.get_job("j1", tries_max=2)
        self.assertEqual(2, len(stub.requests))


class AsyncClientTest(unittest.IsolatedAsyncioTestCase):
    async def test_it_does_what_the_other_client_does(self) -> None:
        with Stub(TAKEN, TAKEN, *THREE_PAGES, *THREE_PAGES, problem(409, "failed_precondition")) as stub:
            async with agwp.AsyncClient(stub.url) as client:
                self.assertEqual("j1", (await client.enqueue_job(queue="q", payload={"a": 1})).job_id)
                self.assertEqual("j1", (await client.enqueue_job(agwp.EnqueueJobRequest(queue="q"), tries_max=1)).job_id)
                self.assertEqual(["j1", "j2", "j3"], [job.job_id async for job in client.list_jobs(page_size=2)])
                page = await client.list_jobs(page_size=2)
                self.assertEqual((2, "a"), (len(page.jobs), page.next_page_token))
                self.assertEqual(["/v1/jobs?page_size=2"] * 2, [each["path"] for each in (stub.requests[2], stub.requests[5])])
                while len(stub.requests) < 8:
                    await client.list_jobs()
                with self.assertRaises(agwp.LostClaim):
                    await client.heartbeat_job("j1", worker="w1")

    async def test_many_calls_run_at_once(self) -> None:
        all_there = threading.Barrier(20)

        def together(handler: Any) -> None:
            all_there.wait(10)
            handler.close_connection = True

        with Stub(together) as stub:
            async with agwp.AsyncClient(stub.url, tries_max=1) as client:
                calls = [client.get_job("j1") for _ in range(20)]
                self.assertEqual({agwp.NoAnswer}, {type(each) for each in await asyncio.gather(*calls, return_exceptions=True)})
        self.assertFalse(all_there.broken)

    async def test_a_call_that_is_cancelled_is_broken_off(self) -> None:
        await self.assert_broken_off(lambda client: client.get_job("j1"))

    async def test_so_is_that_for_a_later_page(self) -> None:
        async def every_job(client: agwp.AsyncClient) -> List[agwp.Job]:
            return [job async for job in client.list_jobs()]

        await self.assert_broken_off(every_job, THREE_PAGES[0])

    async def assert_broken_off(self, calling: Any, *answers_before: Any) -> None:
        came, gone = asyncio.Event(), asyncio.Event()
        loop = asyncio.get_running_loop()

        def wait_for_the_end(handler: Any) -> None:
            loop.call_soon_threadsafe(came.set)
            handler.rfile.read(1)
            loop.call_soon_threadsafe(gone.set)
            handler.close_connection = True

        with Stub(*answers_before, wait_for_the_end) as stub:
            async with agwp.AsyncClient(stub.url) as client:
                call = asyncio.ensure_future(calling(client))
                await asyncio.wait_for(came.wait(), 10)
                call.cancel()
                with self.assertRaises(asyncio.CancelledError):
                    await call
                await asyncio.wait_for(gone.wait(), 10)
        self.assertEqual(len(answers_before) + 1, len(stub.requests))


class AlarmsTest(unittest.TestCase):
    def test_those_of_ended_jobs_are_not_kept_while_a_claim_waits(self) -> None:
        alarms = Alarms()
        rung = threading.Event()
        of_claim = alarms.at(time.monotonic() + 3600, rung.set)
        self.addCleanup(of_claim.cancel)

        of_jobs: weakref.WeakSet[Alarm] = weakref.WeakSet()
        for _ in range(10_000):
            heartbeat = alarms.at(time.monotonic() + 7200, rung.set)
            of_jobs.add(heartbeat)
            heartbeat.cancel()

        self.assertLess(len(of_jobs), 2_000)
        alarms.at(time.monotonic(), rung.set)
        self.assertTrue(rung.wait(10), "a new one still rings")


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class ServerTest(unittest.TestCase):
    def test_every_job_of_a_queue_comes_though_a_page_holds_two(self) -> None:
        queue = a_queue()
        with agwp.Client(SERVER) as client:
            stored = [client.enqueue_job(queue=queue, payload={"number": number}).job_id for number in range(5)]
            self.assertEqual(stored[::-1], [job.job_id for job in client.list_jobs(queue=queue, page_size=2)])


if __name__ == "__main__":
    unittest.main()
