"""Keys, steps, sleep and signals of tasks."""

import subprocess
import unittest
from datetime import datetime, timedelta, timezone

from agwp.django import TaskAborted
from agwp.django.shortcuts import job_request, with_keys
from agwp.django.testing import run_task
from django.db import transaction
from django.tasks import default_task_backend
from django.tasks.exceptions import TaskResultDoesNotExist
from django.test import override_settings
from support import client, finished, jobs_of, signals_of, start_worker, until
from testapp import orders, tasks
from testapp.models import Invoice

# No worker can run it.
echo = tasks.echo.using(run_after=datetime(2999, 1, 1, tzinfo=timezone.utc))


class KeysTest(unittest.TestCase):
    def test_keys_reach_the_job_with_and_without_the_outbox(self):
        for alias in ("default", "outbox-sqlite"):
            with self.subTest(alias):
                keyed = with_keys(with_keys(echo, unique_key=alias), sequence_key=alias, sequence_mode="replace", concurrency_key="c")
                with transaction.atomic("sqlite"):
                    first, duplicate = (keyed.using(backend=alias).enqueue(number) for number in (1, 2))
                if alias == "default":
                    self.assertEqual(first.id, duplicate.id)
                else:
                    relay = ["agwp-server", "relay", "--once", "--source", "jdbc:sqlite:application.db"]
                    subprocess.run(relay, capture_output=True, check=True)
                    self.assertRaises(TaskResultDoesNotExist, duplicate.refresh)
                [job] = jobs_of(first)
                found = (job.unique_key, job.sequence_key, job.sequence_mode, job.concurrency_key, job.payload["args"])
                self.assertEqual((alias, alias, "replace", "c", [1]), found)
        self.assertIsNone(jobs_of(echo.enqueue())[0].unique_key)

    def test_invalid_keys_are_rejected(self):
        for keys in ({"unique_key": ""}, {"priority": 1}, {"sequence_mode": "replace"}, {"sequence_key": "a", "sequence_mode": "x"}):
            with self.subTest(keys):
                self.assertRaises(ValueError, with_keys, echo, **keys)

    def test_task_can_be_scheduled(self):
        schedule = client.update_schedule("django", cron="@yearly", paused=True, job=job_request(tasks.echo, "a"))
        self.assertEqual(("testapp.tasks.echo", ["a"], 1), (schedule.job.type, schedule.job.payload["args"], schedule.job.max_attempts))


class WithoutServerTest(unittest.TestCase):
    def test_run_task_skips_sleeps_and_supplies_signals(self):
        run = run_task(orders.fulfil, [21], steps={"invoice": 3}, signals={"payment": orders.Payment(500)})
        self.assertEqual(({"value": {"invoice": 3, "cents": 500}}, {"settle": timedelta(seconds=1)}), (run.outcome.result, run.sleeps))
        self.assertTrue(run_task(orders.gather, kwargs={"values": [1]}).waiting)

    @override_settings(TASKS={"default": {"BACKEND": "django.tasks.backends.immediate.ImmediateBackend"}})
    def test_other_backend_ignores_keys_and_has_no_job(self):
        self.assertEqual(1, with_keys(tasks.echo, unique_key="a").enqueue(1).return_value)
        with self.assertLogs("django.tasks"):
            self.assertIn("use agwp.django.testing.run_task", orders.place(22).errors[0].traceback)


class WorkerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        worker = start_worker(cls.addClassCleanup)
        # The last poll of a killed worker could claim the task of a later test.
        cls.addClassCleanup(worker.wait)
        cls.addClassCleanup(worker.terminate)

    def assert_finished_once(self, result, status):
        self.assertEqual((status, 1), (finished(result).status, result.attempts), result.errors)
        self.assertEqual([f"AgwpBackend {status} 1"], [line for line in signals_of(result) if line != "AgwpBackend RUNNING 1"])

    def test_task_waits_for_a_signal_and_sleeps(self):
        result = orders.place(23)
        until(lambda: client.get_job(jobs_of(result)[0].job_id).waiting_for == "signal")
        result.refresh()
        self.assertEqual(("READY", [], ["AgwpBackend RUNNING 1"]), (result.status, result.errors, signals_of(result)))

        default_task_backend.send_signal(result.id, "payment", orders.Payment(500))

        self.assert_finished_once(result, "SUCCESSFUL")
        self.assertEqual(({"invoice": Invoice.objects.get(order_id=23).pk, "cents": 500}, []), (result.return_value, result.errors))
        self.assertRaises(TaskResultDoesNotExist, default_task_backend.send_signal, "0" * 32, "payment")

    def test_async_task_sleeps_and_runs_tasks_as_children(self):
        result = orders.gather.enqueue(["a", 2])
        self.assert_finished_once(result, "SUCCESSFUL")
        self.assertEqual(["a", 2], result.return_value)

    def test_task_that_swallows_the_wait_has_not_finished(self):
        result = orders.swallow_wait.enqueue()
        self.assert_finished_once(result, "SUCCESSFUL")
        self.assertEqual(2, jobs_of(result)[0].attempts)

    def test_timeout_and_invalid_step_fail_without_a_retry(self):
        for reason in ("signal_timeout", "invalid_step"):
            with self.subTest(reason):
                result = orders.fail_in_step.enqueue(reason)
                self.assert_finished_once(result, "FAILED")
                self.assertEqual((TaskAborted, reason), (result.errors[0].exception_class, jobs_of(result)[0].last_error.reason))

    def test_sleep_inside_a_transaction_is_an_error(self):
        result = finished(orders.sleep_in_transaction.enqueue())
        self.assertIn("step 'pause' cannot run inside a transaction", result.errors[0].traceback)
        self.assertEqual([], list(client.list_job_steps(jobs_of(result)[0].job_id)))
