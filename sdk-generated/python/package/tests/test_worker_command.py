"""``python -m agwp worker``."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import agwp
from support import SERVER, Proxy, Stub, a_job, a_queue, eventually, problem

APPLICATION = """
import os
from pathlib import Path
import agwp

QUEUE = os.environ["QUEUE"]
router, empty = agwp.Router(), agwp.Router()
router.handler(agwp.JobType(QUEUE + "-other", dict))(lambda payload, job: None)

@router.handler(agwp.JobType(QUEUE, dict, type_name="wait"))
def wait(payload, job):
    while not Path(payload["until"]).exists() and not job.stopped.wait(0.02):
        pass

def make_async():
    async def echo(payload, job):
        return payload
    router = agwp.AsyncRouter()
    router.handler(agwp.JobType(QUEUE, dict, type_name="echo"))(echo)
    return router
"""


@unittest.skipUnless(SERVER, "AGWP_SERVER names no server")
class WorkerCommandTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name).resolve()
        (self.directory / "app.py").write_text(APPLICATION)
        self.client = agwp.Client(SERVER)
        self.addCleanup(self.client.close)
        self.queue = a_queue()

    def start(self, *arguments: str, **variables: str) -> subprocess.Popen[str]:
        # With -I, Python itself does not make the current directory importable.
        command = [sys.executable, "-I", "-W", "error", "-m", "agwp", "worker", *arguments]
        environment = {**os.environ, "QUEUE": self.queue, **variables}
        process = subprocess.Popen(command, cwd=self.directory, env=environment, stderr=subprocess.PIPE, text=True)
        self.addCleanup(process.kill)
        return process

    def log_of(self, process: subprocess.Popen[str], status: int) -> list[str]:
        _, errors = process.communicate(timeout=60)
        self.assertEqual(status, process.returncode, errors)
        return errors.splitlines()

    def waiting_job(self, until: str) -> str:
        return a_job(self.client, self.queue, type="wait", payload={"until": until})

    def test_a_factory_runs_an_async_router_until_the_queue_is_empty(self) -> None:
        job_id = a_job(self.client, self.queue, type="echo", payload={"a": 1})
        log = self.log_of(self.start("app:make_async", "--exit-when-empty", "--log-format", "json", "--label", "w1"), 0)
        job = self.client.get_job(job_id)
        self.assertEqual(({"a": 1}, "local|w1"), (job.result, job.claimed_by))
        started, passed, stopped = map(json.loads, log)
        self.assertEqual([f"worker w1 claims from {self.queue} with concurrency 1", "worker w1 stopped"], [started["message"], stopped["message"]])
        self.assertRegex(passed.pop("@timestamp"), r"^\d{4}-.*\.\d{3}Z$")
        fields = {"job_id": job_id, "queue": self.queue, "type": "echo"}
        self.assertEqual({"level": "INFO", "logger_name": "agwp", "message": f"job {job_id} (echo) passed", **fields}, passed)

    def test_no_batching_claims_nothing_ahead(self) -> None:
        jobs = [a_job(self.client, self.queue, type="echo", payload={}) for _ in range(20)]
        with Proxy() as proxy:
            self.log_of(self.start("app:make_async", "--server", proxy.url, "--exit-when-empty", "--no-batching"), 0)
        self.assertEqual({"succeeded"}, {self.client.get_job(job).state for job in jobs})
        self.assertNotIn("max_jobs_ahead", str(proxy.seen))

    def test_the_queues_are_not_empty_while_a_job_runs(self) -> None:
        running = self.waiting_job("done")
        worker = self.start("app:router", "--exit-when-empty", "--concurrency", "2", "--log-level", "warn")
        eventually(lambda: self.client.get_job(running).state == "claimed", 60)
        delayed = a_job(self.client, self.queue + "-other", delay_seconds=3)
        self.assertEqual("passed", self.client.await_job(delayed, 30).outcome)
        (self.directory / "done").touch()
        self.assertEqual([], self.log_of(worker, 0))
        self.assertEqual("passed", self.client.get_job(running).outcome)

    def test_sigterm_drains_the_selected_queue(self) -> None:
        other = a_job(self.client, self.queue + "-other", priority=9)
        jobs = [self.waiting_job("done"), self.waiting_job("never")]
        worker = self.start("app:router", "--queue", self.queue, "--concurrency", "2", "--drain", "0.05m")
        eventually(lambda: all(self.client.get_job(job).state == "claimed" for job in jobs), 60)
        self.assertRegex(str(self.client.get_job(jobs[0]).claimed_by), rf"^local\|.*-{worker.pid}-[0-9a-f]{{6}}$")
        worker.send_signal(signal.SIGTERM)
        (self.directory / "done").touch()
        self.assertRegex(self.log_of(worker, 0)[-2], rf"^[\d :,-]+ INFO agwp: job {jobs[1]} \(wait\) was released$")
        self.assertEqual(["succeeded", "queued", "queued"], [self.client.get_job(job).state for job in (*jobs, other)])
        self.assertEqual(0, self.client.get_job(other).attempts)

    def test_a_rejected_token_exits_with_4(self) -> None:
        (self.directory / "token").write_text("from-file\n")
        for arguments, token in (((), "from-variable"), (("--token-file", "token"), "from-file")):
            with self.subTest(token), Stub(problem(401, "unauthenticated")) as stub:
                log = self.log_of(self.start("app:router", "--server", stub.url, "--lease", "7", *arguments, AGWP_TOKEN="from-variable"), 4)
                self.assertRegex(log[-1], r" ERROR agwp: worker \S+ stopped: refused: unauthenticated \(unauthenticated, HTTP 401\)$")
                self.assertEqual((f"Bearer {token}", 7), (stub.requests[0]["headers"]["Authorization"], stub.requests[0]["body"]["lease_seconds"]))

    def test_an_error_in_the_application_exits_with_2_and_a_traceback(self) -> None:
        (self.directory / "broken.py").write_text("import missing_dependency")
        (line,) = map(json.loads, self.log_of(self.start("broken:router", "--log-format", "json"), 2))
        self.assertEqual("cannot load broken:router", line["message"])
        self.assertRegex(line["stack_trace"], "(?s)broken.py.*No module named 'missing_dependency'$")

    def test_a_usage_error_exits_with_2(self) -> None:
        no_router = "must be a Router, an AsyncRouter or a synchronous function without arguments that returns one"
        for arguments, message in (
            ("app", "expected MODULE:ROUTER, such as app.jobs:router, got 'app'"),
            ("missing.jobs:router", f"there is no module 'missing.jobs' in {self.directory} or on the Python path"),
            ("app:missing", "the module 'app' has no attribute 'missing'"),
            ("app:QUEUE", f"app:QUEUE {no_router}"),
            ("app:wait", f"app:wait {no_router}"),
            ("app:empty", "app:empty has no handlers; import the modules that register them"),
            ("app:make_async --queue q", f"there is no handler for the queue 'q'; choose from {self.queue}"),
            ("app:router --concurrency 0", "concurrency must be 1..1000, got 0"),
            ("app:router --token-file missing", "cannot read the token file missing: No such file or directory"),
        ):
            with self.subTest(arguments):
                self.assertEqual(f"python -m agwp worker: error: {message}", self.log_of(self.start(*arguments.split()), 2)[-1])
