"""Tasks that agwp_worker runs."""

import asyncio
import base64
import os
import threading
import time
import unittest
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from agwp.django import TaskAborted
from django.core.management import CommandError, call_command
from django.tasks import default_task_backend, task_backends
from support import client, finished, jobs_of, signals_of, start_worker, until
from testapp import sizes, tasks


def enqueue_elsewhere(task, *args, queue="default", **fields):
    """Enqueues the task as a schedule or another SDK would, and returns its result."""
    job = client.enqueue_job(queue=queue, type=task.module_path, payload={"args": args, "kwargs": {}}, **fields)
    return task_backends["any-queue"].get_result(job.job_id)


class RejectingServer(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(401)
        self.send_header("Content-Type", "application/problem+json")
        self.end_headers()
        self.wfile.write(b'{"title": "Unauthorized", "status": 401, "code": "unauthenticated"}')


class TaskTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        start_worker(cls.addClassCleanup)

    def test_arguments_and_return_values_arrive_unchanged(self):
        for value in (None, 0, 1.0, 2**70, "é", [1, None], {}, {"value": 1}):
            with self.subTest(value):
                self.assertEqual(repr(value), repr(finished(tasks.echo.enqueue(value)).return_value))

    def test_result_describes_the_run(self):
        run_after = datetime(2020, 1, 1, tzinfo=timezone.utc)
        task = tasks.echo.using(queue_name="other", priority=-7, run_after=run_after)
        result = tasks.echo.get_result(finished(task.enqueue(value="a")).id)
        self.assertEqual((task, [], {"value": "a"}), (result.task, result.args, result.kwargs))
        self.assertEqual(("SUCCESSFUL", 1, []), (result.status, result.attempts, result.errors))
        self.assertTrue(result.enqueued_at <= result.started_at == result.last_attempted_at <= result.finished_at)
        self.assertEqual([job.claimed_by for job in jobs_of(result)], result.worker_ids)
        self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend SUCCESSFUL 1"], signals_of(result))

    def test_async_task_receives_its_context(self):
        result = finished(asyncio.run(tasks.describe.aenqueue("!")))
        self.assertEqual([result.id + "!", 1, 42], asyncio.run(tasks.describe.aget_result(result.id)).return_value)

    def test_failed_task_is_not_retried_by_default(self):
        result = finished(tasks.fail.enqueue("x" * 5000 + "\N{PILE OF POO} end"))
        self.assertEqual(("FAILED", 1, [ValueError]), (result.status, result.attempts, [error.exception_class for error in result.errors]))
        self.assertTrue(result.errors[0].traceback.endswith("x\N{PILE OF POO} end\n"))
        self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend FAILED 1"], signals_of(result))

    def test_job_defaults_enable_retries(self):
        result = finished(tasks.fail_first.enqueue(permanently=False))
        self.assertEqual((2, 2, [OSError]), (result.return_value, result.attempts, [error.exception_class for error in result.errors]))
        self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend RUNNING 2", "AgwpBackend SUCCESSFUL 2"], signals_of(result))
        self.assertIn("shop", jobs_of(result)[0].labels)

    def test_non_retryable_exception_finishes_the_task(self):
        result = finished(tasks.fail_first.enqueue(permanently=True))
        self.assertEqual(("FAILED", KeyError), (result.status, result.errors[0].exception_class))
        self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend FAILED 1"], signals_of(result))

    def test_exit_fails_the_task(self):
        self.assertIs(SystemExit, finished(tasks.exit_process.enqueue()).errors[0].exception_class)

    def test_result_that_cannot_be_stored_is_not_retried(self):
        for kind in ("object", "bytes", "nan", "large", "nul"):
            with self.subTest(kind):
                result = finished(tasks.return_invalid.enqueue(kind))
                (job,) = jobs_of(result)
                self.assertEqual(("dead", "invalid_result", 1, 2), (job.state, job.last_error.reason, job.attempts, job.max_attempts))
                self.assertNotIn("secret", job.last_error.message)
                self.assertIs(TaskAborted, result.errors[0].exception_class)
                self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend FAILED 1"], signals_of(result))

    def test_path_with_forbidden_characters_is_escaped(self):
        result = finished(sizes.größe.enqueue())
        self.assertEqual(("XL", "testapp.sizes.gr:f6::df:e"), (result.return_value, jobs_of(result)[0].type))

    def test_job_of_another_producer_runs_and_has_a_result(self):
        self.assertEqual(5, finished(enqueue_elsewhere(tasks.echo, 5, priority=1000)).return_value)

    def test_scheduled_task_runs_once_and_once_more_for_each_manual_retry(self):
        job = {"queue": "default", "type": "testapp.tasks.fail", "payload": {"args": ["x" * 5000], "kwargs": {}}}
        client.update_schedule("failing", cron="@yearly", job=job)
        result = default_task_backend.get_result(client.run_schedule("failing").job_id)
        for attempt in (1, 2, 3):
            if attempt > 1:
                client.retry_job(result.id)
            self.assertEqual(("FAILED", attempt, ValueError), (finished(result).status, result.attempts, result.errors[0].exception_class))
            self.assertEqual([f"AgwpBackend RUNNING {attempt}", f"AgwpBackend FAILED {attempt}"], signals_of(result)[-2:])

    def test_job_of_another_producer_has_the_attempts_of_its_tasks_backend_or_its_own(self):
        by_backend, by_job = enqueue_elsewhere(tasks.fail_first, False), enqueue_elsewhere(tasks.fail, "", max_attempts=2)
        self.assertEqual([("SUCCESSFUL", 2), ("FAILED", 2)], [(finished(result).status, result.attempts) for result in (by_backend, by_job)])

    def test_job_in_a_sequence_has_the_attempts_of_its_tasks_backend(self):
        result = finished(enqueue_elsewhere(tasks.fail, "", sequence_key="order"))
        self.assertEqual(("FAILED", 1), (result.status, result.attempts))

    def test_job_without_a_type_or_with_another_payload_is_dead(self):
        for path, job_type, payload in (
            ("no type", None, None),
            ("args", "testapp.tasks.echo", None),
            ("args", "testapp.tasks.echo", {"kwargs": {}}),
            ("args", "testapp.tasks.echo", {"args": "secret", "kwargs": {}}),
            ("kwargs", "testapp.tasks.echo", {"args": [], "value": "secret"}),
            ("kwargs", "testapp.tasks.echo", {"args": [], "kwargs": None}),
            ("kwargs", "testapp.tasks.echo", {"args": [], "kwargs": [["value", "secret"]]}),
        ):
            with self.subTest(payload):
                job = client.await_job(client.enqueue_job(queue="default", type=job_type, payload=payload).job_id, 120)
                self.assertEqual(("dead", 1), (job.state, job.attempts))
                self.assertEqual("invalid_payload", job.last_error.reason)
                self.assertRegex(job.last_error.message, rf"\b{path}\b")
                self.assertNotIn("secret", job.last_error.message)
        self.assertEqual("FAILED", default_task_backend.get_result(job.job_id).status)

    def test_type_that_is_not_an_imported_task_is_postponed(self):
        for job_type in ("testapp.tasks.not_a_task", "testapp.unlisted.hidden", "testapp.tasks.echo.func", "os.getpid", "nothing"):
            with self.subTest(job_type):
                job_id = client.enqueue_job(queue="default", type=job_type, max_attempts=1).job_id
                job = until(lambda job_id=job_id: (job := client.get_job(job_id)).attempts and job.state != "claimed" and job)
                self.assertEqual(("queued", 0), (job.state, job.attempts_used))
                client.cancel_job(job_id)
        self.assertFalse(Path("function-was-called").exists() or Path("unlisted-was-imported").exists())


class WorkerTest(unittest.TestCase):
    def setUp(self):
        self.queue = self._testMethodName

    def enqueue(self, task, *args, **using):
        return task.using(backend="any-queue", queue_name=self.queue, **using).enqueue(*args)

    def start_worker(self, *options, **process):
        return start_worker(self.addCleanup, "--backend", "any-queue", "--queue", self.queue, *options, **process)

    def start_logged_worker(self, *options, **variables):
        log = Path(f"{self.queue}.log")
        with log.open("w") as file:
            return self.start_worker(*options, stderr=file, env={**os.environ, **variables}), log

    def running(self, *args):
        result = self.enqueue(tasks.wait_for_file, *args)
        until(lambda: result.refresh() or result.status == "RUNNING")
        until(Path(f"signals-{result.id}").exists)
        return result

    def test_broken_connection_fails_at_most_one_task(self):
        # These are enqueued first, so that one thread runs them all.
        broken = self.enqueue(tasks.break_connection)
        waiting = self.enqueue(tasks.wait_for_file, "terminated")
        later = [self.enqueue(tasks.backend_pid) for _ in range(3)]
        self.start_worker()

        # The second task does not notice that the connection of its task_started receiver is killed.
        until(Path(f"signals-{waiting.id}").exists)
        others = "from pg_stat_activity where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()"
        self.assertGreater(tasks.query(f"select count(pg_terminate_backend(pid, 60000)) {others}"), 0)
        Path("terminated").touch()

        self.assertEqual(["SUCCESSFUL"] * 4, [finished(result).status for result in [waiting, *later]])
        self.assertEqual("django.db.utils.OperationalError", finished(broken).errors[0].exception_class_path)
        self.assertEqual(["AgwpBackend RUNNING 1", "AgwpBackend FAILED 1"], signals_of(broken))

    def test_priority_and_run_after_decide_what_runs(self):
        low, high = self.enqueue(tasks.backend_pid, priority=-1), self.enqueue(tasks.backend_pid, priority=1)
        deferred = self.enqueue(tasks.echo, priority=100, run_after=datetime(2999, 1, 1, tzinfo=timezone.utc))
        self.assertEqual(0, self.start_worker("--exit-when-empty").wait())
        self.assertLessEqual(finished(high).finished_at, finished(low).started_at)
        deferred.refresh()
        self.assertEqual(("READY", 0, None), (deferred.status, deferred.attempts, deferred.started_at))

    def test_sigterm_lets_the_running_task_finish(self):
        worker = self.start_worker("--grace", "120")
        result = self.running("drained")
        worker.terminate()
        Path("drained").touch()
        self.assertEqual(0, worker.wait())
        result.refresh()
        self.assertEqual(("SUCCESSFUL", 1), (result.status, result.attempts))

    def test_worker_renews_the_lease_of_a_task_that_outlasts_the_grace_period(self):
        worker, log = self.start_logged_worker("--grace", "0", "--lease", "3")
        result = self.running("outlasted")
        worker.terminate()
        until(lambda: "waiting" in log.read_text())
        worker.terminate()
        expiry = jobs_of(result)[0].lease_expires_at
        until(lambda: jobs_of(result)[0].lease_expires_at > expiry)
        Path("outlasted").touch()
        self.assertEqual(0, worker.wait())
        self.assertEqual(("SUCCESSFUL", 1), (finished(result).status, result.attempts))

    def test_rejected_token_fails_the_command(self):
        server = self.enterContext(HTTPServer(("127.0.0.1", 0), RejectingServer))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        worker, log = self.start_logged_worker("--label", "w1", AGWP_SERVER=f"http://127.0.0.1:{server.server_port}")
        self.assertEqual(4, worker.wait())
        self.assertRegex(log.read_text(), "ERROR agwp: worker w1 stopped: .*(401|unauthenticated)")

    def test_tracebacks_are_masked(self):
        # The long password would lose its URL if the traceback were truncated first.
        text = f"postgres://shop:{'hunter2' * 1000}@db/shop with the-workers-token"
        results = [self.enqueue(tasks.fail, text), enqueue_elsewhere(tasks.fail, text, queue=self.queue, max_attempts=2)]
        worker, log = self.start_logged_worker(AGWP_TOKEN="the-workers-token")
        messages = [finished(result).errors[0].traceback for result in results]
        worker.terminate()
        worker.wait()
        for written in (*messages, base64.b64decode(client.get_job_log(results[1].id).data).decode(), log.read_text()):
            self.assertIn("postgres://shop:***@db/shop with ***", written)
            self.assertNotRegex(written, "hunter2|the-workers-token")

    def test_task_that_fails_after_the_grace_period_does_not_run_again(self):
        worker = self.start_worker("--grace", "0")
        result = self.running("late", True)
        worker.terminate()
        # Lets the shutdown begin. The expected result is the same if it has not.
        time.sleep(1)
        Path("late").touch()
        self.assertEqual(0, worker.wait())
        result.refresh()
        self.assertEqual(("FAILED", 1), (result.status, result.attempts))

    def test_killed_worker_fails_the_task(self):
        worker = self.start_worker("--lease", "2")
        result = self.running("never")
        worker.kill()
        self.start_worker()
        error = finished(result).errors[0]
        self.assertEqual(("FAILED", 1, TaskAborted), (result.status, result.attempts, error.exception_class))
        self.assertRegex(error.traceback, "^lease_expired")

    def test_job_of_another_producer_runs_again_after_a_crash_only_if_it_is_retried(self):
        result = enqueue_elsewhere(tasks.echo, 5, queue=self.queue)

        def crash():
            client.claim_job(queues=[self.queue], worker="crashing", lease_seconds=1)
            worker = self.start_worker()
            self.assertEqual("FAILED", finished(result).status)
            self.assertRegex(result.errors[0].traceback, "^attempts_exhausted")
            self.assertFalse(Path(f"signals-{result.id}").exists())
            worker.terminate()
            worker.wait()

        for _ in range(2):
            crash()
            client.retry_job(result.id)
        self.start_worker()
        self.assertEqual(5, finished(result).return_value)

    def test_invalid_options_are_command_errors(self):
        for options, message in {
            "--backend=missing": "select another alias with --backend",
            "--backend=any-queue": "--queue is required",
            "--queue=missing": "no handler for the queue 'missing'",
        }.items():
            with self.assertRaisesRegex(CommandError, message):
                call_command("agwp_worker", options)
