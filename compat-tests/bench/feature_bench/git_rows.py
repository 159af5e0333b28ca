"""The commands that work on a git repository. The script `gate` measures `agwp gate` itself."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from functools import cache
from pathlib import Path

from . import data
from .site import Json, Row, Site, Timing, require

FILES = 5000
PACKAGES = 10
TRUST = ("--key=../worker.pub", "--allow-unsandboxed")
IDENTITY = "Bench <bench@example.com>"


def block(content: str) -> str:
    return f"data {len(content.encode())}\n{content}\n"


def commit(branch: str, files: dict[str, str], parent: str = "") -> str:
    """Returns a commit in the format of git fast-import."""
    changes = "".join(f"M 644 inline {name}\n{block(content)}" for name, content in files.items())
    return f"commit refs/heads/{branch}\ncommitter {IDENTITY} now\n{block('Change')}" + (f"from {parent}\n" if parent else "") + changes


def load(site: Site, repository: Path, script: str) -> None:
    site.run("git", "fast-import", "--quiet", "--date-format=now", cwd=repository, stdin=script.encode())


def repository(site: Site, checks: Json, files: int) -> Path:
    """Returns a bare repository with one commit. The checks use a queue that has the repository's name."""
    path = site.directory / site.name("repository")
    site.run("git", "init", "--quiet", "--bare", "--initial-branch=main", str(path))
    sources = {f"packages/p{i % PACKAGES}/src/{i % 23}/{i}.txt": f"{i}\n" for i in range(files)}
    load(site, path, commit("main", {**sources, "checks.yaml": json.dumps({"defaults": {"queue": path.name}, "checks": checks})}))
    return path


def clone(site: Site, remote: Path) -> Path:
    path = site.directory / site.name("clone")
    site.run("git", "clone", "--quiet", "-c", "user.name=Bench", "-c", "user.email=bench@example.com", str(remote), str(path))
    return path


@contextmanager
def worker(site: Site, remote: Path) -> Iterator[None]:
    options = [f"--queue={remote.name}", "--sandbox=none", f"--key={data.key(site)}", f"--checkout={remote}", "--run-checks"]
    with site.started("waits for jobs", "ag-worker", *options):
        yield


@cache
def gated(site: Site) -> Path:
    """Returns a repository whose commit has a note: of one check for the whole commit, and of one check for each of three packages."""
    checks: Json = {"lint": {"run": "exit 0"}, **{f"p{i}": {"run": "exit 0", "inputs": [f"packages/p{i}"]} for i in range(3)}}
    remote = repository(site, checks, FILES)
    with worker(site, remote):
        site.run("agwp", "gate", "--notes", "--attestations=../proof", "--timeout=2m", cwd=remote)
    return remote


def verify_history(site: Site, count: int) -> None:
    """Each commit changes a file of another package. Its note has a new statement for `lint`, and reuses the others."""
    remote, branch = gated(site), site.name("branch")
    first = site.run("git", "rev-parse", "main", cwd=remote).strip()
    lines = site.run("git", "notes", "--ref=agwp", "show", "main", cwd=remote).splitlines()
    statements = {line: base64.b64decode(json.loads(line)["payload"]) for line in lines}
    lint = next(line for line in lines if json.loads(statements[line])["predicate"]["check"] == "lint")
    load(site, remote, "".join(commit(branch, {f"packages/p9/{branch}.txt": f"{i}\n"}, "" if i else "main") for i in range(count)))
    notes = f"commit refs/notes/agwp\ncommitter {IDENTITY} now\n{block('Notes')}from refs/notes/agwp^0\n"
    for revision in site.run("git", "rev-list", f"main..{branch}", cwd=remote).split():
        note = [data.sign(site, statements[line].replace(first, revision)) if line == lint else line for line in lines]
        notes += f"N inline {revision.decode()}\n" + block("".join(f"{line.decode()}\n" for line in note))
    load(site, remote, notes)
    site.time("agwp", "verify", f"--notes=main..{branch}", *TRUST, cwd=remote, prints=f"Verified: {count} commits")


def land(site: Site, count: int) -> None:
    """Rebases a series onto a branch that has moved, and runs one check."""
    remote = repository(site, {"unit": {"run": "exit 0"}}, 100)
    load(site, remote, "".join(commit("change", {f"new/{i}.txt": "new\n"}, "" if i else "main") for i in range(count)))
    load(site, remote, commit("main", {"other.txt": "other\n"}, "refs/heads/main^0"))
    local = clone(site, remote)
    with worker(site, remote):
        site.time("agwp", "land", "origin/change", "--onto=main", "--rebase", "--timeout=2m", *TRUST, cwd=local, prints="Landed on main")


def init(site: Site, files: int) -> None:
    remote = repository(site, {}, files)
    load(site, remote, commit("main", {"Makefile": "test:\n\t./run-tests\n"}, "refs/heads/main^0") + "D checks.yaml\n")
    site.time("agwp", "init", cwd=clone(site, remote))


def checks(definitions: Callable[[int], Json]) -> Callable[[Site, int], None]:
    """Times the checks on a new worker, from the first claim to the last completion."""

    def measure(site: Site, size: int) -> None:
        remote = repository(site, definitions(size), 10)
        with worker(site, remote), site.timed():
            site.run("agwp", "gate", "--timeout=2m", cwd=remote)
        jobs = site.api.get("/v1/jobs", queue=remote.name)["jobs"]
        require(all(job["outcome"] == "passed" for job in jobs), "a check has failed")
        seconds = max(timestamp(job["finished_at"]) for job in jobs) - min(timestamp(job["claimed_at"]) for job in jobs)
        assert site.timing is not None
        site.timing = Timing(seconds, site.timing.client_cpu, site.timing.server_cpu)

    return measure


def timestamp(text: str) -> float:
    return datetime.strptime(text if "." in text else text.replace("Z", ".0Z"), "%Y-%m-%dT%H:%M:%S.%f%z").timestamp()


def artifacts(files: int, size: int) -> Json:
    return {
        "build": {"run": f"mkdir dist && head -c {files * size} /dev/urandom | split -a 4 -b {size} - dist/", "artifacts": ["dist"]},
        "test": {"run": "test -s dist/aaaa", "after": ["build"]},
    }


def test_report(tests: int) -> Json:
    cases = f'seq -f \'<testcase classname="shop.CartTest" name="total_%g" time="0.1"/>\' {tests}'
    return {"unit": {"run": f"{{ echo '<testsuite>'; {cases}; echo '</testsuite>'; }} > junit.xml", "junit": "junit.xml"}}


ROWS = [
    Row("agwp init", "Command", init, "file", (10, FILES)),
    Row("agwp verify", "Command", lambda s, _: s.time("agwp", "verify", "../proof", *TRUST, cwd=gated(s), prints="Verified")),
    Row("agwp verify --notes", "Command", verify_history, "commit", (5, 300)),
    Row("agwp land --rebase", "Command", land, "commit", (1, 50)),
    Row("ag-worker, passing on one artifact", "Command", checks(lambda n: artifacts(1, n * data.MIB)), "MiB", (1, 32)),
    Row("ag-worker, passing on artifacts of 2 KB", "Command", checks(lambda n: artifacts(n, 2000)), "file", (10, 500)),
    Row("ag-worker, reading a test report", "Command", checks(test_report), "test", (10, 50_000)),
]
