"""Creates inputs through the API. Cached inputs are shared by rows that only read them."""

from __future__ import annotations

import base64
import hashlib
import json
import random
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import TypeVar

from .site import Json, Site, require, wait_until

BATCH = 1000
MIB = 1 << 20
HISTORY = (100, 10_000)
LOG_KIB = (10, 10_000)
HOLDER: Json = {"worker": "bench", "fencing_token": 1}
T = TypeVar("T")


def batches(items: list[T], size: int = BATCH) -> Iterator[list[T]]:
    return (items[start : start + size] for start in range(0, len(items), size))


def encode(data: bytes) -> str:
    return base64.b64encode(data).decode()


def sha256(data: bytes) -> str:
    return "sha256:" + hashlib.sha256(data).hexdigest()


def requests(queue: str, count: int, fields: Callable[[int], Json] = lambda _: {}) -> list[Json]:
    return [{"queue": queue, "payload": {"order": i, "note": "n" * 80}, **fields(i)} for i in range(count)]


def enqueue(site: Site, jobs: list[Json]) -> list[str]:
    return [job["job_id"] for batch in batches(jobs) for job in site.api.post("/v1/jobs/batch", jobs=batch)["jobs"]]


def backlog(site: Site, count: int, fields: Callable[[int], Json] = lambda _: {}) -> str:
    """Returns a new queue with that many jobs."""
    queue = site.name()
    enqueue(site, requests(queue, count, fields))
    return queue


def claim(site: Site, queue: str, count: int = 1, worker: str = "bench") -> list[Json]:
    jobs: list[Json] = site.api.post("/v1/jobs/claim", queues=[queue], worker=worker, max_jobs=count, wait_seconds=60, lease_seconds=3600)["jobs"]
    require(jobs, f"no job of {queue} became claimable")
    return jobs


def running_job(site: Site) -> str:
    return str(claim(site, backlog(site, 1))[0]["job_id"])


def report(site: Site, action: str, jobs: list[Json], fields: Callable[[Json], Json] = lambda _: {"outcome": "passed"}) -> None:
    """Completes or fails claimed jobs."""
    entry = {"complete": "completion", "fail": "failure"}[action]
    entries = [{"job_id": job["job_id"], entry: {"worker": "bench", "fencing_token": job["attempts"], **fields(job)}} for job in jobs]
    errors = [result["error"] for result in site.api.post(f"/v1/jobs/{action}", **{f"{entry}s": entries})["results"] if "error" in result]
    require(not errors, f"{action} was rejected: {errors[:1]}")


def drain(site: Site, queue: str, count: int, fields: Callable[[Json], Json] = lambda _: {"outcome": "passed"}, action: str = "complete") -> None:
    """Claims and finishes that many jobs, up to 100 per request."""
    while count > 0:
        jobs = claim(site, queue, min(count, 100))
        report(site, action, jobs, fields)
        count -= len(jobs)


def sealed_events(site: Site) -> int:
    """Waits until all events are readable, and returns their number."""
    wait_until(lambda: "unsealed_age_seconds" not in site.api.get("/v1/audit/head"), "the audit log is not sealed")
    return int(site.api.get("/v1/audit/head")["seq"])


@cache
def history(site: Site, count: int) -> str:
    """Returns a queue of finished jobs. One in 20 has failed, and each has one of 50 customers as a label."""

    def result(job: Json) -> Json:
        order = job["payload"]["order"]
        return {"outcome": "passed" if order % 20 else "failed", "summary": f"Order {order} {'shipped' if order % 20 else 'timed out'}"}

    queue = backlog(site, count, lambda i: {"labels": [f"customer={i % 50}", "shop"], "name": f"order-{i}"})
    drain(site, queue, count, result)
    sealed_events(site)
    return queue


def events(site: Site, count: int) -> int:
    """Adds a history of that many jobs, and returns the number of all events."""
    history(site, count)
    return sealed_events(site)


def log_text(kib: int) -> bytes:
    """Returns coloured lines of 64 bytes."""
    return b"".join((b"\x1b[32mPASS\x1b[0m tests/test_cart.py::test_total_%d " % i).ljust(63, b".") + b"\n" for i in range(kib * 16))


def append_log(site: Site, job: str, text: bytes, chunk: int = MIB) -> None:
    for offset in range(0, len(text), chunk):
        site.api.post(f"/v1/jobs/{job}/log", **HOLDER, offset=offset, data=encode(text[offset : offset + chunk]))


def finish(site: Site, job: str, **fields: object) -> str:
    site.api.post(f"/v1/jobs/{job}/complete", **HOLDER, outcome="passed", **fields)
    return job


@cache
def job_with_log(site: Site, kib: int) -> str:
    job = running_job(site)
    append_log(site, job, log_text(kib))
    return finish(site, job)


def upload(site: Site, job: str, files: int, size: int) -> None:
    content = random.Random(size).randbytes(size)
    for number in range(files):
        for offset in range(0, size, MIB):
            last = {"digest": sha256(content)} if offset + MIB >= size else {}
            chunk = encode(content[offset : offset + MIB])
            site.api.post(f"/v1/jobs/{job}/artifacts", **HOLDER, name=f"dist/{number % 20}/{number}.bin", offset=offset, data=chunk, **last)


@cache
def job_with_artifacts(site: Site, files: int, size: int) -> str:
    job = running_job(site)
    upload(site, job, files, size)
    return finish(site, job)


def save_steps(site: Site, job: str, count: int) -> None:
    for number in range(count):
        site.api.post(f"/v1/jobs/{job}/steps", **HOLDER, name=f"step-{number}", value={"rows": number})


@cache
def job_with_steps(site: Site, count: int) -> str:
    """Returns a job with that many steps, and as many children."""
    job = running_job(site)
    save_steps(site, job, count - 1)
    site.api.post(f"/v1/jobs/{job}/steps", **HOLDER, name="children", jobs=requests(site.name(), count))
    return finish(site, job)


def gate(site: Site, checks: int) -> str:
    """Returns the commit of a new, finished gate. Its checks form two layers, and one in 25 fails."""
    queue, gate_id, commit = "checks-of-api", hashlib.md5(site.name().encode()).hexdigest(), hashlib.sha1(site.name().encode()).hexdigest()
    half = checks // 2
    definitions: list[Json] = [
        {"name": f"check-{i}", "queue": queue, **({"after": [f"check-{i - half}"]} if half <= i < 2 * half else {})} for i in range(checks)
    ]
    site.api.post("/v1/gates", gate_id=gate_id, commit=commit, repository="acme/shop", branch="main", subject_line="Change", checks=definitions)
    enqueue(site, [{**check, "subject": f"gitCommit:{commit}", "labels": [f"gate={gate_id}"]} for check in definitions])
    failing = {check["name"] for check in definitions[:half:-25]}
    drain(site, queue, checks, lambda job: {"outcome": "failed" if job["name"] in failing else "passed"})
    return commit


wide_gate = cache(gate)


@cache
def gates(site: Site, count: int) -> int:
    for _ in range(count):
        gate(site, 20)
    return len(site.api.pages("/v1/gates", "gates", page_size=100))


@cache
def queues(site: Site, count: int) -> int:
    """Adds queues with a dead job and a busy worker each. Returns the number of all queues."""
    names = [site.name() for _ in range(count)]
    enqueue(site, [job for name in names for job in requests(name, 2)])
    for name in names:
        site.api.post(f"/v1/jobs/{claim(site, name, 2, name)[0]['job_id']}/fail", worker=name, fencing_token=1, reason="crashed", terminal=True)
    return len(site.api.pages("/v1/queues", "queues", page_size=1000))


def workers(site: Site, count: int) -> int:
    queues(site, count)
    return len(site.api.pages("/v1/workers", "workers", page_size=1000))


def add_schedule(site: Site) -> str:
    name = site.name("s")
    site.api.patch(f"/v1/schedules/{name}", cron="30 2 1 1 *", time_zone="Europe/Berlin", job={"queue": "yearly"})
    return name


@cache
def schedules(site: Site, count: int) -> int:
    for _ in range(count):
        add_schedule(site)
    return len(site.api.pages("/v1/schedules", "schedules", page_size=1000))


def add_webhook(site: Site) -> str:
    """Adds a paused webhook for a queue that has no events."""
    name = site.name("w")
    site.api.patch(f"/v1/webhooks/{name}", url=f"{site.url}/hook", secret="whsec_" + encode(bytes(range(32))), queue="unused", paused=True)
    return name


@cache
def webhooks(site: Site, count: int) -> int:
    for _ in range(count):
        add_webhook(site)
    return len(site.api.pages("/v1/webhooks", "webhooks", page_size=1000))


def acquire(site: Site, repo: str, paths: list[str]) -> Json:
    return site.api.post("/v1/leases", repo=repo, holder="bench", paths=paths, ttl_seconds=3600)


def leases(site: Site, count: int) -> str:
    """Returns a repository with that many held leases."""
    repo = site.name("acme/r")
    for number in range(count):
        acquire(site, repo, [f"docs/{number}/", f"src/{number}.c"])
    return repo


shared_leases = cache(leases)


@cache
def key(site: Site) -> Path:
    """Returns a registered private key. The public key has the suffix .pub."""
    private = site.directory / "worker.pem"
    site.run("openssl", "genpkey", "-algorithm", "ed25519", "-out", str(private))
    site.run("openssl", "pkey", "-in", str(private), "-pubout", "-out", "worker.pub")
    site.run("agwp-server", "key", "add", f"--db=jdbc:sqlite:{site.database}", "--principal=local", "--public-key=worker.pub")
    site.run("sleep", "1")  # A new key works after one second.
    return private


def sign(site: Site, statement: bytes) -> bytes:
    """Returns a DSSE envelope."""
    kind = "application/vnd.in-toto+json"
    (site.directory / "message").write_bytes(b"DSSEv1 %d %s %d %s" % (len(kind), kind.encode(), len(statement), statement))
    signature = site.run("openssl", "pkeyutl", "-sign", "-rawin", "-in", "message", "-inkey", str(key(site)))
    return json.dumps({"payloadType": kind, "payload": encode(statement), "signatures": [{"sig": encode(signature)}]}).encode()


def attestation(site: Site, subject: str) -> Json:
    statement = {
        "_type": "https://in-toto.io/Statement/v1",
        "subject": [{"digest": {"sha256": subject.removeprefix("sha256:")}}],
        "predicateType": "https://example.com/review/v1",
        "predicate": {"result": "PASSED"},
    }
    return {"media_type": "application/vnd.dsse.envelope.v1+json", "body": encode(sign(site, json.dumps(statement).encode()))}
