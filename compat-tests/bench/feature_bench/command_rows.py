"""The commands that need no git repository. Each time includes the start of the JVM."""

from __future__ import annotations

import json
import sqlite3
import subprocess
from collections.abc import Callable
from contextlib import closing
from functools import cache

from . import data
from .data import HISTORY, LOG_KIB, MIB
from .site import Json, Row, Site, wait_until


def command(line: str, argument: Callable[[Site, int], object] = lambda _site, _size: "") -> Callable[[Site, int], int | None]:
    """Times a command line, in which {} stands for the argument and {new} for a new name. An integer argument is the input's actual size."""

    def measure(site: Site, size: int) -> int | None:
        value = argument(site, size)
        site.time(*line.format(value, new=site.name("new"), url=site.url, db=f"--db=jdbc:sqlite:{site.database}").split())
        return value if isinstance(value, int) else None

    return measure


def dead_jobs(site: Site, count: int, **fields: object) -> str:
    queue = data.backlog(site, count, lambda _: fields)
    data.drain(site, queue, count, lambda _: {"terminal": True}, "fail")
    return queue


def halting_job(site: Site, _: int) -> str:
    return str(site.api.get("/v1/jobs", queue=dead_jobs(site, 1, sequence_key="k"))["jobs"][0]["job_id"])


def claimed_jobs(site: Site, count: int) -> str:
    queue = data.backlog(site, count)
    data.claim(site, queue, count)
    return queue


def short_id(site: Site, count: int) -> str:
    return str(site.api.get("/v1/jobs", queue=data.history(site, count), labels="customer=0")["jobs"][-1]["job_id"][-8:])


@cache
def attested_job(site: Site, _: int) -> str:
    return data.finish(site, data.running_job(site), attestation=data.attestation(site, data.sha256(b"artifact")))


def attestation_file(site: Site, size: int) -> str:
    (site.directory / "envelope.json").write_text(json.dumps(site.api.get(f"/v1/jobs/{attested_job(site, size)}/attestation")))
    return "envelope.json"


def jobs(site: Site, count: int) -> int:
    data.history(site, count)
    return sum(group["jobs"] for group in site.api.pages("/v1/job-counts", "groups", group_by="state"))


def offline(line: str) -> Callable[[Site, int], int]:
    """Times a command that changes the database, on a copy."""

    def measure(site: Site, count: int) -> int:
        size, copy = jobs(site, count), site.directory / site.name("copy")
        with closing(sqlite3.connect(site.database)) as source, closing(sqlite3.connect(copy)) as target:
            source.backup(target)
        site.time(*line.split(), f"--db=jdbc:sqlite:{copy}")
        copy.unlink()
        return size

    return measure


def tail(site: Site, count: int) -> None:
    """Times the enqueueing of jobs until the command has printed the last one."""
    log = site.directory / site.name("tail")
    with log.open("w") as output, subprocess.Popen(["agwp", "jobs", "tail"], env=site.environment, stdout=output) as process:
        try:
            # The command does not report when it has started to listen.
            wait_until(lambda: data.backlog(site, 1) and log.read_text(), "the command printed nothing")
            with site.timed():
                last = data.enqueue(site, data.requests(site.name(), count))[-1]
                wait_until(lambda: last in log.read_text(), "the last job was not printed")
        finally:
            process.terminate()


def relay(fields: Callable[[int], Json]) -> Callable[[Site, int], None]:
    def measure(site: Site, count: int) -> None:
        source = site.directory / site.name("outbox")
        manual = (site.checkout / "server/docs/outbox.md").read_text()
        with closing(sqlite3.connect(source)) as database, database:
            database.executescript(manual[manual.index("create table agwp_outbox") : manual.index("create table orders")])
            rows = [(json.dumps(job),) for job in data.requests(source.name, count, fields)]
            database.executemany("insert into agwp_outbox (request) values (?)", rows)
        site.time("agwp-server", "relay", f"--source=jdbc:sqlite:{source}", "--once", prints=f"Rows enqueued: {count}.")

    return measure


def worker_log(site: Site, kib: int) -> None:
    (site.directory / "output.txt").write_bytes(data.log_text(kib))
    site.time("ag-worker", f"--queue={data.backlog(site, 1)}", "--once", "--", "cat", str(site.directory / "output.txt"))


def lease(site: Site, count: int) -> None:
    site.time("ag-lease", f"--repo={site.name('acme/r')}", *(f"--path=src/{number}.c" for number in range(count)), "--", "true")


def contract_diff(site: Site, count: int) -> None:
    """Each operation has a schema that refers to two others. One schema in 10 changes."""

    def reference(number: int) -> Json:
        return {"$ref": f"#/components/schemas/S{number % count}"}

    for name, limit in (("before", 500), ("after", 100)):
        schemas = {
            f"S{i}": {
                "type": "object",
                "properties": {
                    **{f"field{j}": {"type": "string", "maxLength": limit if (i % 10, j) == (0, 0) else 50} for j in range(10)},
                    "owner": reference(i // 2),
                    "items": {"type": "array", "items": reference(i * 7 + 1)},
                },
            }
            for i in range(count)
        }
        bodies = [{"description": "An item.", "content": {"application/json": {"schema": reference(i)}}} for i in range(count)]
        paths = {f"/items{i}": {"post": {"operationId": f"add{i}", "requestBody": body, "responses": {"200": body}}} for i, body in enumerate(bodies)}
        document = {"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": paths, "components": {"schemas": schemas}}
        (site.directory / f"{name}.json").write_text(json.dumps(document, indent=1))
    site.time("contract-diff", "before.json", "after.json", statuses=(1,), prints="request-limit-tightened")


def doctor(site: Site, count: int) -> int:
    size = data.queues(site, count)
    site.time("agwp", "doctor", statuses=(0, 1), prints="audit log")
    return size


SIZED = [
    ("agwp jobs list", "job", HISTORY, command("agwp jobs list --queue {}", data.history)),
    ("agwp jobs list --json", "job", HISTORY, command("agwp jobs list --json --queue {}", data.history)),
    ("agwp jobs count --by label", "job", HISTORY, command("agwp jobs count --by label --queue {}", data.history)),
    ("agwp jobs show, by a short ID", "job", HISTORY, command("agwp jobs show {}", short_id)),
    ("agwp jobs show, with steps and children", "step", (10, 500), command("agwp jobs show {}", data.job_with_steps)),
    ("agwp jobs log", "KiB", LOG_KIB, command("agwp jobs log {}", data.job_with_log)),
    (
        "agwp jobs artifacts, one file",
        "MiB",
        (1, 32),
        command("agwp jobs artifacts {} -o {new}", lambda s, n: data.job_with_artifacts(s, 1, n * MIB)),
    ),
    (
        "agwp jobs artifacts, files of 2 KB",
        "file",
        (10, 500),
        command("agwp jobs artifacts {} -o {new}", lambda s, n: data.job_with_artifacts(s, n, 2000)),
    ),
    ("agwp jobs cancel", "job", (10, 5000), command("agwp jobs cancel --yes --queue {}", data.backlog)),
    ("agwp jobs cancel, by IDs", "job", (1, 500), command("agwp jobs cancel {}", lambda s, n: " ".join(data.enqueue(s, data.requests(s.name(), n))))),
    ("agwp jobs retry", "job", (10, 5000), command("agwp jobs retry --yes --queue {}", dead_jobs)),
    ("agwp jobs move", "job", (10, 5000), command("agwp jobs move --yes --priority 5 --queue {}", data.backlog)),
    ("agwp jobs release --delay", "job", (10, 500), command("agwp jobs release --yes --delay 1h --queue {}", claimed_jobs)),
    ("agwp jobs tail", "event", (10, 5000), tail),
    ("agwp gates list", "gate", (5, 100), command("agwp gates list --json", data.gates)),
    ("agwp gates show", "check", (10, 1000), command("agwp gates show {}", data.wide_gate)),
    ("agwp queues list", "queue", (5, 200), command("agwp queues list", data.queues)),
    ("agwp workers", "queue", (5, 200), command("agwp workers", data.queues)),
    ("agwp doctor", "queue", (5, 200), doctor),
    ("agwp schedules", "schedule", (5, 200), command("agwp schedules", data.schedules)),
    ("agwp webhooks", "webhook", (2, 100), command("agwp webhooks", data.webhooks)),
    ("agwp leases", "lease", (10, 500), command("agwp leases {}", data.shared_leases)),
    ("agwp audit list --json", "event", HISTORY, command("agwp audit list --json", data.events)),
    ("agwp-server audit verify", "event", HISTORY, command("agwp-server audit verify {db}", data.events)),
    ("agwp-server archive", "job", HISTORY, command("agwp-server archive {new} {db}", jobs)),
    ("agwp-server index", "job", HISTORY, offline("agwp-server index")),
    ("agwp-server restored", "job", HISTORY, offline("agwp-server restored")),
    ("agwp-server relay", "row", (10, 5000), relay(lambda _: {})),
    ("agwp-server relay, named jobs", "row", (10, 1000), relay(lambda i: {"name": f"invoice-{i}"})),
    ("agwp-server relay, 200 sequences", "row", (10, 5000), relay(lambda i: {"sequence_key": f"k{i % 200}"})),
    ("ag-worker, output of one job", "KiB", LOG_KIB, worker_log),
    ("ag-lease", "path", (1, 1000), lease),
    ("contract-diff", "operation", (10, 1000), contract_diff),
]

# The work of these commands does not depend on a size.
CONSTANT = [
    ("agwp --version (baseline)", command("agwp --version")),
    ("agwp completion", command("agwp completion bash")),
    ("agwp jobs enqueue", command("agwp jobs enqueue {new}")),
    ("agwp jobs rerun", command("agwp jobs rerun {}", attested_job)),
    ("agwp jobs wait", command("agwp jobs wait {}", attested_job)),
    ("agwp jobs attestation", command("agwp jobs attestation {}", attested_job)),
    ("agwp jobs skip", command("agwp jobs skip {}", halting_job)),
    ("agwp queues show", command("agwp queues show {}", data.backlog)),
    ("agwp queues set", command("agwp queues set {new} --fair --rate-limit-per-key 5")),
    ("agwp queues pause", command("agwp queues pause {}", data.backlog)),
    ("agwp schedules set", command("agwp schedules set {new} @yearly --queue yearly")),
    ("agwp schedules run", command("agwp schedules run {}", lambda s, _: data.add_schedule(s))),
    ("agwp webhooks set", command("agwp webhooks set {} {url}/hook", lambda s, _: data.add_webhook(s))),
    ("agwp-server token create, a new database", command("agwp-server token create --principal ci --scope read --db=jdbc:sqlite:admin.db")),
    ("agwp-server migrate, up to date", command("agwp-server migrate {db}")),
    ("agwp-server key list", command("agwp-server key list {db}")),
    ("agwp-server audit checkpoint", command("agwp-server audit checkpoint --audit-key {} {db}", lambda s, _: data.key(s))),
    ("agwp-server attestation verify", command("agwp-server attestation verify {} --key worker.pub", attestation_file)),
]

ROWS = [
    *(Row(feature, "Command", measure) for feature, measure in CONSTANT),
    *(Row(feature, "Command", measure, unit, sizes) for feature, unit, sizes, measure in SIZED),
]
