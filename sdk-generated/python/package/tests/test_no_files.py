"""A worker that can import nothing more, as without file descriptors. A file of its own, and so a process in which little is imported."""

from __future__ import annotations

import errno
import os
import subprocess
import sys
import threading
import unittest
from importlib.abc import MetaPathFinder
from typing import List, NoReturn

import agwp
from support import SERVER, a_job, a_queue, eventually


class NoFiles(MetaPathFinder):
    def __init__(self) -> None:
        self.asked: List[str] = []

    def find_spec(self, fullname: str, path: object = None, target: object = None) -> NoReturn:
        self.asked.append(fullname)
        raise OSError(errno.EMFILE, "Too many open files")


class NoFilesTest(unittest.TestCase):
    def test_a_worker_that_has_begun_its_jobs_needs_no_file_to_keep_and_end_them(self) -> None:
        queue, files = a_queue(), NoFiles()
        client = agwp.Client(SERVER)
        self.addCleanup(client.close)
        job_ids = [a_job(client, queue, max_attempts=1, payload={"ends": ends}) for ends in 3 * ["passes", "raises"] + ["is stopped"]]
        begun, go = threading.Barrier(len(job_ids) + 1), threading.Event()

        def handler(job: agwp.ClaimedJob) -> agwp.Outcome:
            begun.wait()
            (job.stopped if job.payload["ends"] == "is stopped" else go).wait()
            if job.payload["ends"] == "raises":
                raise ValueError("no")
            return agwp.Outcome.passed("fine")

        with agwp.Worker(client, "w1", [queue], handler, lease_seconds=3, concurrency=len(job_ids), grace=0) as worker:
            threading.Thread(target=worker.run, daemon=True).start()
            begun.wait(20)
            sys.meta_path.insert(0, files)
            self.addCleanup(sys.meta_path.remove, files)
            first_ends = client.get_job(job_ids[0]).lease_expires_at
            eventually(lambda: files.asked or client.get_job(job_ids[0]).lease_expires_at > first_ends)
            go.set()
            eventually(lambda: files.asked or all(client.get_job(job_id).finished_at for job_id in job_ids[:-1]))

        self.assertEqual([], files.asked)
        self.assertEqual(3 * ["succeeded", "dead"] + ["queued"], [client.get_job(job_id).state for job_id in job_ids])

    @unittest.skipUnless(os.name == "posix", "only there a process has such a limit")
    def test_a_call_without_a_file_descriptor_says_so(self) -> None:
        program = f"""if True:
            import agwp, resource
            client = agwp.Client({SERVER!r}, tries_max=1)
            agwp.Client({SERVER!r}).list_queues()
            resource.setrlimit(resource.RLIMIT_NOFILE, (0, 0))
            try:
                client.list_queues()
            except agwp.NoAnswer as none:
                print(none)"""
        self.assertIn("no file descriptor left", subprocess.run([sys.executable, "-Ic", program], check=True, capture_output=True, text=True).stdout)
