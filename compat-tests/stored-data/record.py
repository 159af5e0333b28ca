#!/usr/bin/env python3
"""Freezes the data that a server writes, in a directory named after its newest migration. See README.md."""

from __future__ import annotations

import argparse
import base64
import getpass
import gzip
import hashlib
import json
import os
import re
import shutil
import signal
import socket
import sqlite3
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
import zipfile
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# Whatever must be claimable or expired is written in the past, and whatever must not expire is written in the future.
PAST = datetime(2020, 1, 1, tzinfo=timezone.utc)
FUTURE = datetime(2200, 1, 1, tzinfo=timezone.utc)

# The first frozen schema version that has each group of features.
FENCING = 2
AUDIT = 5  # Also tokens and signing keys.
FILE_LEASES = 6
DEPENDENCIES = 27  # Also limits, schedules, webhooks, bulk operations, compression and the archive.
LOGS = 39  # Also timeouts, reruns and gate statements.
STEPS = 49  # Also sequences, artifacts, fair queues, gates in the API and git notes.

PRINCIPAL = "builder"
WORKER = "w"
SUBJECT = "ab" * 32
PAYLOAD = {"text": "snow ☃ 'quoted' \\ \U0001f600", "items": [1.5, None, 9007199254740993], "nested": {"b": 1, "a": {}}}
BINARY = bytes(range(256))
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
TIMEOUT_SECONDS = 120


def encode(data: bytes) -> str:
    return base64.b64encode(data).decode()


def wait_until(description: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(description)
        time.sleep(0.1)


def environment_at(moment: datetime) -> dict[str, str]:
    """Returns an environment whose processes share a clock that starts at the moment, and that has none of the user's settings."""
    library = subprocess.check_output(["faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"], text=True).strip()
    return {
        "PATH": os.environ["PATH"],
        "LANG": "C.UTF-8",
        "TZ": "UTC",
        "LD_PRELOAD": library,
        "FAKETIME": f"{round(moment.timestamp() - time.time()):+d}",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        # With this workaround of libfaketime, a JVM's timed waits return immediately.
        "FAKETIME_FORCE_MONOTONIC_FIX": "0",
    }


class Sqlite:
    name = "sqlite"
    file_name = "sqlite.db.gz"

    def __init__(self, directory: Path) -> None:
        self.file = directory / "agwp.db"
        self.url = f"jdbc:sqlite:{self.file}"

    def running(self, environment: dict[str, str]) -> AbstractContextManager[None]:
        return nullcontext()

    def query_integer(self, sql: str) -> int:
        with closing(sqlite3.connect(self.file)) as connection:
            return int(connection.execute(sql).fetchone()[0])

    def dump(self) -> bytes:
        self.query_integer("pragma wal_checkpoint(truncate)")
        return self.file.read_bytes()


class Postgresql:
    """A temporary cluster, because the server takes its time from the database's clock."""

    name = "postgresql"
    file_name = "postgresql.sql.gz"

    def __init__(self, directory: Path, programs: Path) -> None:
        self.programs = programs
        self.data = directory / "postgresql"
        self.data.mkdir()
        # PostgreSQL does not run as root.
        self.user = "nobody" if os.geteuid() == 0 else None
        if self.user:
            directory.chmod(0o711)
            shutil.chown(self.data, self.user)
        with socket.create_server(("127.0.0.1", 0)) as unused:
            self.port = unused.getsockname()[1]
        self.url = f"jdbc:postgresql://127.0.0.1:{self.port}/postgres?user=agwp"
        self.run("initdb", "--username=agwp", "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync", str(self.data))

    def run(self, program: str, *arguments: str, environment: dict[str, str] | None = None) -> bytes:
        return subprocess.check_output([str(self.programs / program), *arguments], user=self.user, cwd=self.data, env=environment)

    def client(self, program: str, *arguments: str) -> bytes:
        return self.run(program, f"--dbname=postgresql://agwp@127.0.0.1:{self.port}/postgres", *arguments)

    @contextmanager
    def running(self, environment: dict[str, str]) -> Iterator[None]:
        options = f"-p {self.port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off"
        self.run("pg_ctl", "start", "-D", ".", "-l", "log", "-o", options, environment=environment)
        try:
            yield
        finally:
            self.run("pg_ctl", "stop", "-D", ".", "-m", "fast")

    def query_integer(self, sql: str) -> int:
        return int(self.client("psql", "-XAtc", sql))

    def dump(self) -> bytes:
        # A server does not start on the dump of a database whose identity is recorded.
        if self.query_integer("select count(to_regclass('restore_guard'))"):
            self.client("psql", "-Xc", "update restore_guard set system_id = null, object_ids = null, timeline = null")
        # JDBC runs neither COPY data nor psql's meta-commands.
        dump = self.client("pg_dump", "--inserts", "--no-owner", "--no-privileges")
        return re.sub(rb"(?m)^\\(un)?restrict \w+\n", b"", dump)


class Recorder:
    """Runs one server on one database. StoredDataTest refers to the jobs, queues and values by the names used here."""

    def __init__(self, jar: Path, worker_jar: Path, schema: int, database: Sqlite | Postgresql, directory: Path) -> None:
        self.jar = jar
        self.worker_jar = worker_jar
        self.schema = schema
        self.database = database
        self.directory = directory
        self.environment: dict[str, str] = {}
        self.url = ""
        self.archive = f"{database.name}-archive"
        self.deleted_events = 0
        self.jobs: dict[str, str] = {}
        self.values: Json = {}
        self.paths: list[str] = []

    def record(self) -> dict[str, bytes]:
        """Returns the content of the database's files by name."""
        self.environment = environment_at(PAST)
        with self.database.running(self.environment):
            if self.schema >= AUDIT:
                self.create_credentials()
            with self.serve():
                self.write_past()
                past_events = self.wait_for_sealing("waiting")
            if self.schema >= AUDIT:
                self.values["checkpoint"] = self.command("audit", "checkpoint", "--audit-key", "key.pem")
            if self.schema >= DEPENDENCIES:
                self.command("archive", self.archive)

        self.environment = environment_at(FUTURE)
        options = []
        if self.schema >= DEPENDENCIES:
            options += ["--compress", "--webhook-host", "127.0.0.1", "--webhook-network", "127.0.0.1/32"]
            options += ["--retain-audit", "365d", "--audit-key", "key.pem", "--archive", self.archive]
        with self.database.running(self.environment):
            with self.serve(*options) as server:
                if self.schema >= DEPENDENCIES:
                    self.wait_for_truncation(past_events)
                self.write_future()
                sealed = self.wait_for_sealing("delayed")
                responses = self.read_all(sealed)
                if self.schema >= AUDIT:
                    self.crash_with_unsealed_event(server, sealed)
            dump = self.database.dump()
        recording = json.dumps({"jobs": self.jobs, "values": self.values, "responses": responses}, indent=1)
        return {self.database.file_name: dump, f"{self.database.name}.json.gz": recording.encode()}

    # Processes

    def run(self, *command: str, cwd: str = ".") -> str:
        return subprocess.check_output(command, cwd=self.directory / cwd, env=self.environment, text=True, timeout=TIMEOUT_SECONDS)

    def command(self, *arguments: str) -> str:
        return self.run(*JAVA, "-jar", str(self.jar), *arguments, "--db", self.database.url)

    @contextmanager
    def background(self, *command: str) -> Iterator[subprocess.Popen[str]]:
        with subprocess.Popen(command, cwd=self.directory, env=self.environment, stdout=subprocess.PIPE, text=True) as process:
            try:
                yield process
            except BaseException:
                process.kill()
                raise
            process.terminate()

    @contextmanager
    def serve(self, *options: str) -> Iterator[subprocess.Popen[str]]:
        command = [*JAVA, "-jar", str(self.jar), "serve", "--db", self.database.url, "--port", "0", "--log-level", "warn", *options]
        with self.background(*command) as server:
            address = next(filter(None, (re.search(r"http://\S+", line) for line in server.stdout or [])), None)
            if not address:
                raise RuntimeError("the server did not start")
            self.url = address.group()
            yield server

    # Requests

    def send(self, method: str, path: str, body: Json | None = None) -> Json:
        headers = {"Content-Type": "application/json"} if body is not None else {}
        if "token" in self.values:
            headers["Authorization"] = f"Bearer {self.values['token']}"
        request = urllib.request.Request(self.url + path, None if body is None else json.dumps(body).encode(), headers, method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=TIMEOUT_SECONDS) as response:
                return {"type": response.headers.get_content_type(), "body": response.read().decode()}
        except urllib.error.HTTPError as error:
            raise RuntimeError(f"{method} {path}: {error.read().decode()}") from error

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        response: Json = json.loads(self.send(method, path, body)["body"] or "{}")
        return response

    def update_queue(self, queue: str, **settings: object) -> None:
        self.call("PATCH", f"/v1/queues/{queue}", settings)

    def enqueue(self, name: str, /, **fields: object) -> None:
        """The job's queue is its name up to the first hyphen."""
        self.jobs[name] = self.call("POST", "/v1/jobs", {"queue": name.split("-")[0], "payload": PAYLOAD, **fields})["job_id"]

    def claim(self, name: str) -> None:
        request = {"queues": [name.split("-")[0]], "worker": WORKER, "lease_seconds": 3600, "wait_seconds": 30}
        claimed = [job["job_id"] for job in self.call("POST", "/v1/jobs/claim", request)["jobs"]]
        if claimed != [self.jobs[name]]:
            raise RuntimeError(f"expected to claim {name}, got {claimed}")

    def start(self, name: str, **fields: object) -> None:
        self.enqueue(name, **fields)
        self.claim(name)

    def as_holder(self, job: str, operation: str, token: int | None = 1, **fields: object) -> Json:
        fencing = {"fencing_token": token} if token and self.schema >= FENCING else {}
        return self.call("POST", f"/v1/jobs/{self.jobs[job]}/{operation}", {"worker": WORKER, **fencing, **fields})

    def remember(self, job: str, *suffixes: str) -> None:
        self.paths += [f"/v1/jobs/{self.jobs[job]}/{suffix}" for suffix in suffixes]

    # The past

    def create_credentials(self) -> None:
        self.run("openssl", "genpkey", "-algorithm", "ed25519", "-out", "key.pem")
        self.values["public_key"] = self.run("openssl", "pkey", "-in", "key.pem", "-pubout")
        (self.directory / "key.pub").write_text(self.values["public_key"])
        self.values["revoked_token"] = self.create_token("revoked", "--scope", "read")
        self.command("token", "revoke", self.command("token", "list").splitlines()[-1].split()[0])
        self.values["expired_token"] = self.create_token("expired", "--scope", "read", "--expires", "1d")
        self.values["restricted_token"] = self.create_token("reader", "--scope", "read", "--queue", "wait*")
        self.values["token"] = self.create_token(PRINCIPAL, "--scope", "enqueue,work,read,operate")
        self.command("key", "add", "--principal", PRINCIPAL, "--public-key", "key.pub")

    def create_token(self, principal: str, *options: str) -> str:
        return self.command("token", "create", "--principal", principal, *options).strip()

    def write_past(self) -> None:
        self.write_unfinished_jobs()
        self.write_finished_jobs()
        if self.schema >= AUDIT:
            self.update_queue("signed", attestation="signed")
            self.start("signed-passed", subject_digest=f"sha256:{SUBJECT}")
            self.as_holder("signed-passed", "complete", outcome="passed", attestation=self.sign("signed-passed"))
            self.remember("signed-passed", "attestation")
        if self.schema >= FILE_LEASES:
            self.write_integrations()
        if self.schema >= DEPENDENCIES:
            self.enqueue("blocked", after=[self.jobs["claimed"]])
            self.enqueue("doomed", after=[self.jobs["delayed"]], on_dependency_failure="cancel")
            self.enqueue("keyed-1", concurrency_key="k", priority=1)
            self.enqueue("keyed-2", concurrency_key="k")
        if self.schema >= LOGS:
            self.jobs["failed-rerun"] = self.call("POST", f"/v1/jobs/{self.jobs['failed']}/rerun")["job_id"]
            self.remember("claimed", "dependents")
            self.run_gate()
        if self.schema >= STEPS:
            self.write_sequences_and_children()

    def write_unfinished_jobs(self) -> None:
        options: Json = {"priority": 7, "unique_key": "key", "max_attempts": 9, "subject_digest": f"sha256:{SUBJECT}"}
        if self.schema >= DEPENDENCIES:
            options |= {"labels": ["nightly", "team=a"], "name": "first", "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"}
            options |= {"retry_delay_seconds": 3, "retry_delay_max_seconds": 30, "retry_jitter_percent": 10, "non_retryable_reasons": "bad_input"}
        if self.schema >= LOGS:
            options |= {"timeout_seconds": 600, "subject": f"gitCommit:{'cd' * 20}"}
        if self.schema >= STEPS:
            options |= {"type": "report", "start_by": "2300-01-01T00:00:00Z"}
        self.enqueue("waiting-low")
        self.enqueue("waiting-high", **options)
        self.enqueue("delayed", run_at="2300-01-01T00:00:00Z")
        self.enqueue("paused")
        self.update_queue("paused", paused=True)
        self.start("abandoned")
        self.start("claimed")
        self.as_holder("claimed", "fail", reason="flaky", message="first attempt", retry_delay_seconds=0)

    def write_finished_jobs(self) -> None:
        self.enqueue("cancelled")
        self.call("POST", f"/v1/jobs/{self.jobs['cancelled']}/cancel")
        if self.schema >= DEPENDENCIES:
            self.update_queue("dead", dead_letter_queue="letters")
        self.start("dead")
        self.as_holder("dead", "fail", reason="crashed", message="out of memory", terminal=True)
        for outcome in ("passed", "failed"):
            self.start(outcome)
            self.write_output(outcome, 1)
            self.complete_with_attestation(outcome, outcome)

    def complete_with_attestation(self, name: str, outcome: str) -> None:
        # The body is long and repetitive, so that --compress compresses it.
        attestation = {"media_type": "text/plain", "body": encode("ok ☃\n".encode() * 500)}
        result: Json = {"summary": f"3 tests {outcome}", "result": {"tests": 3}, "log_url": "https://ci.example/1"}
        self.as_holder(name, "complete", outcome=outcome, attestation=attestation, **result)
        self.remember(name, "attestation")

    def write_output(self, name: str, token: int) -> None:
        if self.schema >= LOGS:
            self.as_holder(name, "log", token, offset=0, data=encode(b"one\n"))
            self.as_holder(name, "log", token, offset=4, data=encode(b"two\n"))
            self.remember(name, f"log?attempt={token}")
        if self.schema >= STEPS:
            self.as_holder(name, "steps", token, name="charge", value={"receipt": 42})
            digest = f"sha256:{hashlib.sha256(BINARY).hexdigest()}"
            self.as_holder(name, "artifacts", token, name="dist/app", offset=0, data=encode(BINARY), executable=True, digest=digest)
            self.remember(name, "steps")
            if token == 1:
                self.remember(name, "artifacts", "artifacts/content?name=dist/app")

    def sign(self, name: str) -> Json:
        payload_type = "application/vnd.in-toto+json"
        statement = {
            "_type": "https://in-toto.io/Statement/v1",
            "subject": [{"name": "artifact", "digest": {"sha256": SUBJECT}}],
            "predicateType": "https://agwp.dev/attestation/job/v1",
            "predicate": {"job_id": self.jobs[name], "fencing_token": 1, "principal": PRINCIPAL, "result": "PASSED"},
        }
        payload = json.dumps(statement)
        (self.directory / "message").write_text(f"DSSEv1 {len(payload_type)} {payload_type} {len(payload)} {payload}")
        self.run("openssl", "pkeyutl", "-sign", "-rawin", "-inkey", "key.pem", "-in", "message", "-out", "signature")
        signatures = [{"sig": encode((self.directory / "signature").read_bytes())}]
        envelope = {"payloadType": payload_type, "payload": encode(payload.encode()), "signatures": signatures}
        return {"media_type": "application/vnd.dsse.envelope.v1+json", "body": encode(json.dumps(envelope).encode())}

    def acquire_lease(self, path: str) -> Json:
        return self.call("POST", "/v1/leases", {"repo": "shop", "holder": WORKER, "paths": [path], "ttl_seconds": 3600})

    def write_integrations(self) -> None:
        lease = self.acquire_lease("src/")
        change: Json = {"repo": "shop", "holder": WORKER, "paths": ["src/a"], "fencing_tokens": [lease["fencing_token"]]}
        first = self.call("POST", "/v1/integrations", {**change, "change_digest": f"sha256:{'01' * 32}"})
        change |= {"base": first["integration_id"], "validation": {"queue": "validation", "payload": PAYLOAD}}
        second = self.call("POST", "/v1/integrations", {**change, "change_digest": f"sha256:{'02' * 32}"})
        self.call("POST", f"/v1/leases/{lease['lease_id']}/release", {"holder": WORKER, "fencing_token": lease["fencing_token"]})
        self.jobs["validation"] = second["job_id"]
        self.values |= {"released_lease": lease, "integration": second}
        self.paths += ["/v1/leases?repo=shop", "/v1/integrations?repo=shop", f"/v1/integrations/{second['integration_id']}"]

    def write_sequences_and_children(self) -> None:
        # Priority alone would reverse the order.
        for number in (1, 2, 3):
            self.enqueue(f"sequence-{number}", sequence_key="order", sequence_version=number, priority=number)
        for name in ("debounced-old", "debounced-new"):
            self.enqueue(name, sequence_key="page", sequence_mode="replace")
        self.update_queue("fair", fair=True, rate_limit_per_key=100, rate_limit_per_key_period_seconds=2, concurrency_limit_per_key=5)
        for name in ("fair-a1", "fair-a2", "fair-b1"):
            self.enqueue(name, concurrency_key=name[-2])
        self.start("parent")
        step = self.as_holder("parent", "steps", name="parts", wait=True, jobs=[{"queue": "child", "priority": 1}, {"queue": "child"}])["step"]
        self.jobs["child-1"], self.jobs["child-2"] = step["children"]
        self.claim("child-1")
        self.as_holder("child-1", "complete", outcome="passed")
        self.remember("parent", "steps")
        self.remember("blocked", "dependencies")

    def run_gate(self) -> None:
        """Gates a commit with the real commands. Leaves the statements in proof/, and the commit and its notes in repository.bundle."""
        self.run("git", "init", "-q", "-b", "main", "shop")
        self.run("git", "config", "user.name", "Demo", cwd="shop")
        self.run("git", "config", "user.email", "demo@example.com", cwd="shop")
        if self.schema >= STEPS:
            checks = "  lint: {queue: checks, run: echo ok > report, artifacts: [report]}\n  unit: {queue: checks, after: [lint], run: echo ok}\n"
            worker_options, gate_options = ["--run-checks", "--sandbox", "none"], ["--notes"]
        else:
            checks = "  lint: {queue: checks, payload: {v: 1.20}}\n  unit: {queue: checks, after: [lint]}\n"
            worker_options, gate_options = ["--", "echo", "ok"], []
        (self.directory / "shop/checks.yaml").write_text(f"checks:\n{checks}")
        self.run("git", "add", ".", cwd="shop")
        self.run("git", "commit", "-qm", "Add checks", cwd="shop")
        (self.directory / "token").write_text(self.values["token"])
        connection = ["--server", self.url, "--token-file", str(self.directory / "token")]
        worker = [*JAVA, "-jar", str(self.worker_jar), *connection, "--queue", "checks", "--label", WORKER, "--key", "key.pem", "--checkout", "shop"]
        with self.background(*worker, *worker_options):
            gate = [*JAVA, "-cp", str(self.jar), "dev.agwp.cli.Agwp", "gate", "checks.yaml", *connection]
            self.run(*gate, "--attestations", "../proof", *gate_options, cwd="shop")
        self.run("git", "bundle", "create", "-q", "../repository.bundle", "--all", cwd="shop")
        self.values["commit"] = self.run("git", "rev-parse", "HEAD", cwd="shop").strip()
        for job in self.call("GET", "/v1/jobs?queue=checks")["jobs"]:
            self.jobs[f"checks-{job['name']}"] = job["job_id"]
            self.remember(f"checks-{job['name']}", "attestation", "log")
        if self.schema >= STEPS:
            self.paths += ["/v1/gates", f"/v1/gates/{self.call('GET', '/v1/gates')['gates'][0]['gate_id']}"]

    # The future

    def write_future(self) -> None:
        self.claim("claimed")
        self.as_holder("claimed", "heartbeat", None, lease_seconds=3600, progress=40, status_message="compiling")
        self.write_output("claimed", 2)
        self.start("retrying")
        self.as_holder("retrying", "fail", reason="flaky", retry_delay_seconds=3600)
        self.start("retained")
        self.complete_with_attestation("retained", "passed")
        if self.schema >= FENCING:
            self.update_queue("claimed", require_fencing=True)
        if self.schema >= AUDIT:
            self.start("signed-claimed", subject_digest=f"sha256:{SUBJECT}")
            self.values["signed_attestation"] = self.sign("signed-claimed")
        if self.schema >= FILE_LEASES:
            self.values["held_lease"] = self.acquire_lease("src/")
        if self.schema >= DEPENDENCIES:
            self.claim("keyed-1")
            self.write_settings()
        if self.schema >= LOGS:
            self.update_queue("retained", timeout_seconds=900, keep_key_after_cancel=True)
        if self.schema >= STEPS:
            self.claim("sequence-1")
            self.claim("child-2")
            self.enqueue("idempotent", request_id="once")
            self.values["idempotent_request"] = {"queue": "idempotent", "payload": PAYLOAD, "request_id": "once"}

    def write_settings(self) -> None:
        self.update_queue("retained", **{f"retain_{kind}_seconds": 86400 for kind in ("succeeded", "dead", "cancelled", "attestations")})
        self.update_queue("retained", concurrency_limit=3, concurrency_limit_per_key=2, rate_limit=50, rate_limit_period_seconds=10, max_attempts=7)
        self.update_queue("retained", retry_delay_seconds=2, retry_delay_max_seconds=20, retry_jitter_percent=5, non_retryable_reasons="a,b")
        job = {"queue": "scheduled", "payload": PAYLOAD, "priority": 3, "labels": ["nightly"]}
        self.call("PATCH", "/v1/schedules/nightly", {"cron": "30 2 * * *", "time_zone": "Europe/Berlin", "missed_runs": "skip", "job": job})
        if self.schema >= LOGS:
            self.call("PATCH", "/v1/schedules/monthly", {"cron": "0 0 L * *", "time_zone": "Asia/Tokyo", "job": job})
        # The webhook is paused, so no server calls the address.
        with socket.create_server(("127.0.0.1", 0)) as receiver:
            url = f"http://127.0.0.1:{receiver.getsockname()[1]}/hook"
            webhook = {"url": url, "secret": f"whsec_{encode(BINARY[:32])}", "queue": "passed", "kinds": "job_completed", "paused": True}
            self.call("PATCH", "/v1/webhooks/ci", webhook)
        change = self.call("POST", "/v1/job-changes", {"change": "move", "queue": "paused", "priority": 4})
        path = f"/v1/job-changes/{change['job_change_id']}"
        wait_until("the bulk operation", lambda: self.call("GET", path).get("finished_at"))
        self.paths += [path, "/v1/schedules", "/v1/webhooks", "/v1/jobs?labels=nightly", "/v1/jobs?text=memory", "/v1/jobs?outcome=failed"]

    def wait_for_truncation(self, past_events: int) -> None:
        """Retention replaces the events of the past with a checkpoint, so that only the archive has them."""
        wait_until("audit retention", lambda: self.database.query_integer("select coalesce(max(seq), 0) from audit_cut") >= past_events)
        self.deleted_events = self.values["deleted_events"] = self.database.query_integer("select max(seq) from audit_cut")

    def wait_for_sealing(self, marker_queue: str) -> int:
        """Returns the length of the audit log."""
        if self.schema < AUDIT:
            return 0
        # Events are sealed in order, so the log is complete when it ends with this one.
        self.update_queue(marker_queue, paused=False)

        def is_sealed() -> bool:
            last = self.call("GET", f"/v1/audit/events?after={self.deleted_events}&limit=1000")["events"][-1:]
            return [(event["kind"], event.get("queue")) for event in last] == [("queue_updated", marker_queue)]

        wait_until("sealing", is_sealed)
        return int(self.call("GET", "/v1/audit/head")["seq"])

    def read_all(self, sealed: int) -> Json:
        for job in self.call("GET", "/v1/jobs?page_size=100")["jobs"]:
            if job["job_id"] not in self.jobs.values():
                self.jobs[job["queue"]] = job["job_id"]
        queues = [queue["queue"] for queue in self.call("GET", "/v1/queues?page_size=100")["queues"]]
        paths = [f"/v1/jobs/{job_id}" for job_id in self.jobs.values()]
        paths += [path for queue in queues for path in (f"/v1/queues/{queue}", f"/v1/jobs?queue={queue}")]
        if sealed:
            paths.append(f"/v1/audit/events?after={self.deleted_events}&limit={sealed - self.deleted_events}")
        return {path: self.send("GET", path) for path in paths + self.paths}

    def crash_with_unsealed_event(self, server: subprocess.Popen[str], sealed: int) -> None:
        """Enqueues jobs until the server is stopped before it has sealed the event of the last one."""
        for count in range(1, 21):
            self.enqueue(f"unsealed-{count}")
            server.send_signal(signal.SIGSTOP)
            # A commit that the server has already sent finishes meanwhile.
            time.sleep(0.5)
            if self.database.query_integer("select seq from audit_head") < sealed + count:
                server.kill()
                server.wait()
                return
            server.send_signal(signal.SIGCONT)
        raise RuntimeError("the server sealed every event before it was stopped")


def newest_migration(jar: Path) -> int:
    with zipfile.ZipFile(jar) as archive:
        return max(int(match.group(1)) for name in archive.namelist() if (match := re.search(r"/sqlite/(\d{4})_\w+\.sql$", name)))


def reject_local_names(output: Path, temporary: Path) -> None:
    # Shorter names occur in Base64 by chance.
    names = "|".join(re.escape(name) for name in (temporary.name, socket.gethostname(), getpass.getuser()) if len(name) > 3)
    for file in filter(Path.is_file, output.rglob("*")):
        content = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
        if match := re.search(rf"\b({names})\b".encode(), content):
            raise RuntimeError(f"{file.name} contains {match.group().decode()}, which is a name from this machine")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server_jar", type=Path, help="server/app/target/agwp-server.jar of a checkout")
    parser.add_argument("--postgresql", type=Path, default=Path("/usr/lib/postgresql/15/bin"), help="PostgreSQL's programs (default: %(default)s)")
    arguments = parser.parse_args()
    jar = arguments.server_jar.resolve()
    worker_jar = jar.parents[3] / "sdk-java/worker/target/ag-worker.jar"
    schema = newest_migration(jar)
    target = Path(__file__).resolve().parent / f"{schema:04d}"
    if target.exists():
        parser.error(f"{target} exists, and frozen data must not change")

    with tempfile.TemporaryDirectory() as name:
        temporary = Path(name)
        temporary.chmod(0o711)
        output, sqlite, postgresql = temporary / "output", temporary / "sqlite", temporary / "postgresql"
        for directory in (output, sqlite, postgresql):
            directory.mkdir()
        databases: dict[Path, Sqlite | Postgresql] = {sqlite: Sqlite(sqlite), postgresql: Postgresql(postgresql, arguments.postgresql)}
        for directory, database in databases.items():
            recorder = Recorder(jar, worker_jar, schema, database, directory)
            for file_name, content in recorder.record().items():
                (output / file_name).write_bytes(gzip.compress(content, mtime=0))
            if schema >= DEPENDENCIES:
                shutil.move(directory / recorder.archive, output)
        # These formats do not depend on the database.
        for file_name in ("proof", "repository.bundle"):
            if (sqlite / file_name).exists():
                shutil.move(sqlite / file_name, output / file_name)
        reject_local_names(output, temporary)
        shutil.move(output, target)
    print(f"Wrote {target}")


if __name__ == "__main__":
    main()
