"""Is never run: mypy and pyright read it. An ignored error that is none any more is an error, too."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Callable, List, Optional

import agwp


def keywords_and_messages(client: agwp.Client) -> List[agwp.Job]:
    return [
        client.enqueue_job(queue="q", payload={"a": [1, None]}, priority=3),
        client.enqueue_job(agwp.EnqueueJobRequest(queue="q", payload={"a": 1}), timeout=3, tries_max=1),
        client.complete_job("j1", worker="w1", outcome="passed", attestation=agwp.Attestation(media_type="a/b", body=b"c")),
        client.enqueue_job(queue="q", prioritty=3),  # type: ignore[call-overload]
        client.enqueue_job(queue=3),  # type: ignore[call-overload]
        client.enqueue_job(payload={}),  # type: ignore[call-overload]
    ]


def a_mistyped_name() -> None:
    agwp.Clinet  # type: ignore[attr-defined]


def pages(client: agwp.Client) -> Optional[str]:
    states: List[str] = [job.state for job in client.list_jobs(queue="q")]
    events: List[agwp.AuditEvent] = list(client.list_audit_events(after=3))
    page: agwp.ListJobsResponse = client.list_jobs(state=agwp.JobState.QUEUED)
    jobs: List[agwp.Job] = page.jobs
    return page.next_page_token if states or events or jobs else None


async def calls_of_asyncio(client: agwp.AsyncClient) -> agwp.Job:
    page: agwp.ListQueuesResponse = await client.list_queues()
    names: List[str] = [queue.queue async for queue in client.list_queues()]
    attestation: bytes = await client.get_attestation("j1")
    return await client.enqueue_job(queue=names[0], payload={"of": page.queues[0].queue, "size": len(attestation)})


@dataclass
class Sum:
    a: int


def typed_jobs(client: agwp.Client, router: agwp.Router) -> None:
    def add(payload: Sum, job: agwp.ClaimedJob) -> int:
        return payload.a

    def of_another_type(payload: str, job: agwp.ClaimedJob) -> None:
        pass

    sums = agwp.JobType("sums", Sum, priority=1)
    router.handler(sums)(add)
    router.handler(sums)(of_another_type)  # type: ignore[arg-type]
    client.enqueue(sums, Sum(1), max_attempts=2)
    client.enqueue(sums, "one")  # type: ignore[misc]
    client.enqueue(sums, Sum(1), prioritty=2)  # type: ignore[call-arg]


async def typed_results(client: agwp.Client, async_client: agwp.AsyncClient, router: agwp.Router, async_router: agwp.AsyncRouter) -> int:
    def add(payload: Sum, job: agwp.ClaimedJob) -> int:
        return payload.a

    def add_or_fail(payload: Sum, job: agwp.ClaimedJob) -> int | agwp.Outcome:
        return payload.a or agwp.Outcome.failed()

    async def async_add(payload: Sum, job: agwp.ClaimedJob) -> int:
        return payload.a

    sums: agwp.JobType[Sum] = agwp.JobType("sums", Sum, type_name="sum")
    counted, described = sums.with_result(int), sums.with_result(str)
    optional: agwp.JobTypeWithResult[Sum, Optional[int]] = sums.with_result(Optional[int])
    handler: Callable[[Sum, agwp.ClaimedJob], int] = router.handler(sums)(add)
    router.handler(optional)(handler)
    router.handler(counted)(add_or_fail)
    router.handler(described)(add)  # type: ignore[arg-type]
    async_router.handler(counted)(async_add)
    async_router.handler(described)(async_add)  # type: ignore[arg-type]
    client.enqueue(counted, Sum(1), type="other")  # type: ignore[call-arg]
    client.await_result(sums, "j1", 1)  # type: ignore[arg-type]
    client.await_result(counted, "j1", 1).upper()  # type: ignore[attr-defined]
    return client.await_result(counted, "j1", 1) + await async_client.await_result(counted, "j1", 1)


async def steps(job: agwp.ClaimedJob) -> int:
    async def count() -> int:
        return 1

    job.step("a", lambda: 1).upper()  # type: ignore[attr-defined]
    children: List[agwp.Job] = await job.async_children("b", [])
    return job.step("c", lambda: Sum(1), Sum).a + await job.async_step("d", count) + await job.async_step("e", lambda: len(children))
