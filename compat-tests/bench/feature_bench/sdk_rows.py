"""The features of each SDK, through its conformance driver (../../drivers.md)."""

from __future__ import annotations

import json
import queue
import re
import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any

from . import data
from .site import TIMEOUT_SECONDS, Failed, Json, Row, Site, Skipped, require

INTERFACES = {
    "java": "Java SDK",
    "kotlin": "Kotlin SDK",
    "python": "Python SDK",
    "typescript": "TypeScript SDK",
    "go": "Go SDK",
    "rust": "Rust SDK (debug build)",
}
FAILURES = ("refused", "invalid", "missing", "step_error", "lost", "exited")


class Driver:
    def __init__(self, site: Site, command: list[str], directory: Path) -> None:
        self.site = site
        self.events: queue.Queue[Json] = queue.Queue()
        self.log = site.directory / site.name("driver")
        with self.log.open("w") as errors:
            self.process = subprocess.Popen(
                command, cwd=directory, env=site.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors
            )
        site.resources.callback(self.process.wait)
        site.resources.callback(self.process.kill)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self) -> None:
        for line in self.process.stdout or ():
            self.events.put(json.loads(line))
        self.events.put({"event": "exited", "errors": self.log.read_text()[-800:]})

    def send(self, do: str, **fields: object) -> None:
        assert self.process.stdin is not None
        self.process.stdin.write(json.dumps({"do": do, **fields}).encode() + b"\n")
        self.process.stdin.flush()

    def expect(self, name: str) -> Json:
        try:
            while (event := self.events.get(timeout=TIMEOUT_SECONDS))["event"] != name:
                require(event["event"] not in FAILURES, f"expected {name}: {event}")
        except queue.Empty:
            raise Failed(f"timeout: no event {name}") from None
        return event

    def call(self, operation: str, job: str | None = None, **fields: object) -> Any:
        path = {"job_id": job} if job else {}
        parameters = {"path": list(path.values()), "path_parameters": path, "query": {}, "query_parameters": []}
        self.send("call", id=1, server=self.site.url, operation=operation, **{**parameters, **fields})
        return self.expect("answer")["body"]

    @contextmanager
    def handler(self) -> Iterator[str]:
        """Starts a worker, and yields the ID of a job whose handler waits for commands. Times the block and the job's completion."""
        self.send("start", server=self.site.url, label="bench", queues=[data.backlog(self.site, 1)], wait_seconds=1, grace_seconds=0)
        try:
            job = self.expect("claimed")["job_id"]
            with self.site.timed():
                yield job
                self.send("finish", job_id=job, outcome="passed")
                self.expect("reported")
        finally:
            self.send("close")
            self.expect("closed")


@cache
def start(site: Site, language: str) -> Driver | None:
    """Returns the driver that the checkout's build has left, if it starts."""
    if language == "java":
        directory = site.checkout
        command = ["java", "-cp", "sdk-java/worker/target/ag-worker.jar:compat-tests/target/test-classes", "dev.agwp.compat.JavaDriver"]
    else:
        directory = site.checkout / "sdk-generated/target" / language
        properties = (site.checkout / "sdk-generated" / language / "sdk.properties").read_text()
        command = ["sh", "-c", re.findall("^conformance=(.*)", properties, re.MULTILINE)[0]]
    if not directory.is_dir():
        return None
    driver = Driver(site, command, directory)
    return driver if driver.events.get(timeout=TIMEOUT_SECONDS)["event"] == "ready" else None


def enqueue(site: Site, driver: Driver, count: int) -> None:
    jobs = data.requests(site.name(), count)
    with site.timed():
        for batch in data.batches(jobs):
            driver.call("enqueueJobs", request={"jobs": batch}, request_message="EnqueueJobsRequest")


def list_jobs(site: Site, driver: Driver, count: int) -> None:
    query: Json = {"queue": data.history(site, count), "page_size": 1000}
    with site.timed():
        while count > 0:
            page = driver.call("listJobs", query=query)
            count -= len(page["jobs"])
            query["page_token"] = page.get("next_page_token")


def write_log(site: Site, driver: Driver, kib: int) -> None:
    line = data.log_text(1).decode()
    with driver.handler() as job:
        for _ in range(kib):
            driver.send("log", job_id=job, text=line)
    require(site.api.get(f"/v1/jobs/{job}/log")["size"] == kib * 1024, "the log is incomplete")


def read_log(site: Site, driver: Driver, kib: int) -> None:
    job = data.job_with_log(site, kib)
    with site.timed():
        page: Json = {"next_offset": 0, "complete": False}
        while not page["complete"]:
            page = driver.call("getJobLog", job, query={"offset": page["next_offset"]})


def steps(_: Site, driver: Driver, count: int) -> None:
    with driver.handler() as job:
        for number in range(count):
            driver.send("step", job_id=job, name=f"step-{number}", value={"rows": number})
        for _number in range(count):
            driver.expect("stepped")


def children(site: Site, driver: Driver, count: int) -> None:
    name = site.name()
    with driver.handler() as job:
        driver.send("children", job_id=job, name="parts", jobs=data.requests(name, count))
        data.drain(site, name, count)
        driver.expect("claimed")
        driver.send("children", job_id=job, name="parts", jobs=data.requests(name, count))
        require(len(driver.expect("collected")["children"]) == count, "children are missing")


def through(language: str, measure: Callable[[Site, Driver, int], None]) -> Callable[[Site, int], None]:
    def with_driver(site: Site, size: int) -> None:
        driver = start(site, language)
        if driver is None:
            raise Skipped("the driver is not built")
        measure(site, driver, size)

    return with_driver


ROWS = [
    Row(feature, interface, through(language, measure), unit, sizes)
    for feature, unit, sizes, measure in [
        ("Enqueue in batches", "job", (100, 3000), enqueue),
        ("List jobs", "job", data.HISTORY, list_jobs),
        ("Write a log", "KiB", (10, 4000), write_log),
        ("Read a log", "KiB", data.LOG_KIB, read_log),
        ("Run steps", "step", (10, 200), steps),
        ("Run children and wait for them", "job", (10, 1000), children),
    ]
    for language, interface in INTERFACES.items()
]
