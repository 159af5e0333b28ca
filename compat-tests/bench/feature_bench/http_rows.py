"""The features of the HTTP API, from one client."""

from __future__ import annotations

import threading
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

from . import data
from .data import HISTORY, HOLDER, LOG_KIB, MIB
from .site import TIMEOUT_SECONDS, Json, Row, Site, require, wait_until

Measure = Callable[[Site, int], None]


def timed(action: Callable[[Site, int], object]) -> Measure:
    def measure(site: Site, size: int) -> None:
        with site.timed():
            action(site, size)

    return measure


def work(fields: Callable[[int], Json], **settings: object) -> Measure:
    """Times enqueueing, claiming and completing the jobs of a queue with these settings."""

    def measure(site: Site, count: int) -> None:
        queue = site.name()
        if settings:
            site.api.patch(f"/v1/queues/{queue}", **settings)
        with site.timed():
            data.enqueue(site, data.requests(queue, count, fields))
            data.drain(site, queue, count)

    return measure


def fan_in(site: Site, count: int) -> None:
    queue = site.name()
    data.enqueue(site, [{"queue": queue, "after": data.enqueue(site, data.requests(queue, count))}])
    data.drain(site, queue, count + 1)


def fan_out(site: Site, count: int) -> None:
    root = data.running_job(site)
    queue = data.backlog(site, count, lambda _: {"after": [root]})
    data.finish(site, root)
    data.drain(site, queue, count)


def failed_chain(site: Site, count: int) -> None:
    queue = data.backlog(site, count, link)
    with site.timed():
        data.drain(site, queue, 1, lambda _: {"outcome": "failed"})
        wait_until(lambda: site.api.get(f"/v1/queues/{queue}")["depth"]["cancelled"] == count - 1, "the dependents are not cancelled")


def link(number: int) -> Json:
    return {"name": f"j{number}", "after": [f"j{number - 1}"] if number else []}


def retries(site: Site, count: int) -> None:
    queue = site.name()
    site.api.patch(f"/v1/queues/{queue}", max_attempts=2, dead_letter_queue=f"{queue}-dead")
    data.enqueue(site, data.requests(queue, count))
    data.drain(site, queue, 2 * count, lambda _: {"reason": "crashed", "retry_delay_seconds": 0}, "fail")


def steps(site: Site, count: int) -> None:
    job = data.running_job(site)
    data.save_steps(site, job, count)
    for number in range(count):
        require("step" in site.api.post(f"/v1/jobs/{job}/steps/find", **HOLDER, name=f"step-{number}"), "a step is missing")


def children(site: Site, count: int) -> None:
    parents, queue = data.backlog(site, 1), site.name()
    path = f"/v1/jobs/{data.claim(site, parents)[0]['job_id']}/steps"
    site.api.post(path, **HOLDER, name="parts", wait=True, jobs=data.requests(queue, count))
    data.drain(site, queue, count)
    data.claim(site, parents)
    require(site.api.post(f"{path}/find", worker="bench", fencing_token=2, name="parts")["children"], "the children are missing")


def run_schedules(site: Site, count: int) -> None:
    for name in [data.add_schedule(site) for _ in range(count)]:
        site.api.post(f"/v1/schedules/{name}/run")
        site.api.post(f"/v1/schedules/{name}/remove")


def download(site: Site, files: int, size: int) -> None:
    path = f"/v1/jobs/{data.job_with_artifacts(site, files, size)}/artifacts"
    with site.timed():
        for artifact in site.api.pages(path, "artifacts", page_size=1000):
            for offset in range(0, size, MIB):
                site.api.get(f"{path}/content", name=artifact["name"], offset=offset)


def append_log(chunk: int) -> Measure:
    def measure(site: Site, kib: int) -> None:
        job, text = data.running_job(site), data.log_text(kib)
        with site.timed():
            data.append_log(site, job, text, chunk)

    return measure


def read_log(site: Site, kib: int) -> None:
    request = Request(f"{site.url}/v1/jobs/{data.job_with_log(site, kib)}/log", headers={"Accept": "text/plain"})
    with site.timed(), urlopen(request, timeout=TIMEOUT_SECONDS) as response:
        require(len(response.read()) == kib * 1024, "the log is incomplete")


def search(path: str, field: str, **query: object) -> Measure:
    def measure(site: Site, count: int) -> None:
        queue = data.history(site, count)
        with site.timed():
            require(site.api.pages(path, field, queue=queue, **query), "nothing was found")

    return measure


def bulk(site: Site, count: int) -> None:
    queue = data.backlog(site, count)
    with site.timed():
        for change in ("cancel", "retry"):
            change_jobs(site, count, change=change, queue=queue)


def change_jobs(site: Site, count: int, **request: object) -> None:
    path = f"/v1/job-changes/{site.api.post('/v1/job-changes', **request)['job_change_id']}"
    wait_until(lambda: site.api.get(path)["state"] != "running", "the bulk operation has not finished")
    require(site.api.get(path)["changed"] == count, "the bulk operation missed jobs")


def read_events(path: str, **query: object) -> Measure:
    def measure(site: Site, count: int) -> None:
        data.history(site, count // 3)  # A job has three events.
        seq = 0
        with site.timed():
            while seq < count:
                page = site.api.get(path, after=seq, **query)
                seq = page.get("last_seq") or page["events"][-1]["seq"]

    return measure


def stream_events(site: Site, count: int) -> None:
    data.history(site, count // 3)
    request = Request(f"{site.url}/v1/events?after=0", headers={"Accept": "text/event-stream"})
    with site.timed(), urlopen(request, timeout=TIMEOUT_SECONDS) as response:
        require(any(line.startswith(b"id:") and int(line[3:]) >= count for line in response), "the stream ended early")


def webhook(site: Site, count: int) -> None:
    received: list[bytes] = []

    class Receiver(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def handle(self) -> None:
            with suppress(ConnectionResetError):
                super().handle()

        def do_POST(self) -> None:
            received.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response_only(204)
            self.end_headers()

    name, start = data.add_webhook(site), data.sealed_events(site)
    queue = data.backlog(site, count)
    data.sealed_events(site)
    with ThreadingHTTPServer(("127.0.0.1", 0), Receiver) as receiver:
        threading.Thread(target=receiver.serve_forever, args=(0.05,), daemon=True).start()
        try:
            with site.timed():
                site.api.patch(f"/v1/webhooks/{name}", url=f"http://127.0.0.1:{receiver.server_port}/", queue=queue, after=start, paused=False)
                wait_until(lambda: len(received) >= count, "events were not delivered")
        finally:
            site.api.post(f"/v1/webhooks/{name}/remove")
            receiver.shutdown()


def integrate(site: Site, count: int) -> None:
    repo, paths = site.name("acme/r"), [f"src/{number % 30}/{number}.c" for number in range(count)]
    token = data.acquire(site, repo, paths)["fencing_token"]
    site.api.post("/v1/integrations", repo=repo, holder="bench", paths=paths, fencing_tokens=[token], change_digest=data.sha256(b"change"))


def attest(site: Site, count: int) -> None:
    subject = data.sha256(b"artifact")
    completion, queue = {"outcome": "passed", "attestation": data.attestation(site, subject)}, site.name()
    site.api.patch(f"/v1/queues/{queue}", attestation="signed")
    with site.timed():
        data.enqueue(site, data.requests(queue, count, lambda _: {"subject": subject}))
        data.drain(site, queue, count, lambda _: completion)


def read_gate(site: Site, checks: int) -> None:
    commit = data.wide_gate(site, checks)
    with site.timed():
        require(len(site.api.get("/v1/gates", commit=commit, include_checks="true")["gates"][0]["checks"]) == checks, "checks are missing")


ROWS = [
    Row(feature, "HTTP", measure, unit, sizes)
    for feature, unit, sizes, measure in [
        ("Enqueue, one job per request", "job", (10, 500), timed(lambda s, n: [s.api.post("/v1/jobs", **job) for job in data.requests(s.name(), n)])),
        ("Enqueue in batches", "job", (100, 5000), timed(data.backlog)),
        (
            "Enqueue with unique keys and request IDs",
            "job",
            (100, 5000),
            timed(lambda s, n: data.backlog(s, n, lambda i: {"unique_key": f"k{i}", "request_id": s.name("request-id-of-job-")})),
        ),
        ("Run jobs (baseline)", "job", (100, 5000), work(lambda _: {})),
        ("Run jobs that fail twice and become dead letters", "job", (100, 2000), timed(retries)),
        ("Run a chain of dependencies", "job", (10, 200), work(link)),
        ("Run the dependencies of one job", "job", (100, 5000), timed(fan_in)),
        ("Run the dependents of one job", "job", (100, 5000), timed(fan_out)),
        ("Cancel the chain after a failed job", "job", (10, 1000), failed_chain),
        ("Save and find steps", "step", (10, 300), timed(steps)),
        ("Run children and wait for them", "job", (10, 1000), timed(children)),
        ("Run one sequence", "job", (10, 200), work(lambda _: {"sequence_key": "one"})),
        ("Run 200 sequences", "job", (200, 5000), work(lambda i: {"sequence_key": f"k{i % 200}"})),
        (
            "Replace jobs of 200 sequences",
            "job",
            (200, 5000),
            timed(lambda s, n: data.backlog(s, n, lambda i: {"sequence_key": f"k{i % 200}", "sequence_mode": "replace"})),
        ),
        ("Run with a concurrency and a rate limit", "job", (100, 5000), work(lambda _: {}, concurrency_limit=100, rate_limit=10_000)),
        ("Run with a limit for each of 50 keys", "job", (100, 5000), work(lambda i: {"concurrency_key": f"k{i % 50}"}, concurrency_limit_per_key=2)),
        ("Run a fair queue with 50 keys", "job", (100, 5000), work(lambda i: {"concurrency_key": f"k{i % 50}"}, fair=True)),
        ("Run with signed attestations", "job", (10, 1000), attest),
        ("Add, run and remove schedules", "schedule", (5, 100), timed(run_schedules)),
        ("Upload one artifact", "MiB", (1, 32), timed(lambda s, n: data.upload(s, data.running_job(s), 1, n * MIB))),
        ("Upload artifacts of 2 KB", "file", (10, 500), timed(lambda s, n: data.upload(s, data.running_job(s), n, 2000))),
        ("Download one artifact", "MiB", (1, 32), lambda s, n: download(s, 1, n * MIB)),
        ("Download artifacts of 2 KB", "file", (10, 500), lambda s, n: download(s, n, 2000)),
        ("Write a log, 1 KiB per request", "KiB", (10, 500), append_log(1024)),
        ("Write a log", "KiB", LOG_KIB, append_log(MIB)),
        ("Read a log", "KiB", LOG_KIB, read_log),
        ("List jobs", "job", HISTORY, search("/v1/jobs", "jobs", page_size=1000)),
        ("Search by label", "job", HISTORY, search("/v1/jobs", "jobs", labels="shop,customer=7")),
        ("Search by text", "job", HISTORY, search("/v1/jobs", "jobs", text="timed out")),
        ("Count by label", "job", HISTORY, search("/v1/job-counts", "groups", group_by="label")),
        ("Cancel and retry in bulk", "job", (100, 5000), bulk),
        ("Poll events", "event", (300, 30_000), read_events("/v1/events")),
        ("Stream events", "event", (300, 30_000), stream_events),
        ("List audit events", "event", (300, 30_000), read_events("/v1/audit/events", limit=1000)),
        ("Deliver to a webhook", "event", (10, 500), webhook),
        ("Acquire file leases in one repository", "lease", (10, 500), timed(data.leases)),
        ("Lease and integrate a change", "path", (10, 1000), timed(integrate)),
        ("Read a gate", "check", (10, 1000), read_gate),
    ]
]
