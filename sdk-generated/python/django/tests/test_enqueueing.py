"""Transactions, the outbox, results and settings, without a worker."""

import os
import subprocess
import sys
import unittest
from datetime import datetime, timezone
from unittest import mock

from agwp.django import TaskAborted
from django import test
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.db import connections, transaction
from django.tasks import default_task_backend, task
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.test import override_settings
from settings import backend
from support import client, jobs_of
from testapp import tasks

SOURCES = {"default": "postgres://{PGUSER}@{PGHOST}:{PGPORT}/{PGDATABASE}".format(**os.environ), "sqlite": "jdbc:sqlite:application.db"}
# No worker of another test can run it.
echo = tasks.echo.using(run_after=datetime(2999, 1, 1, tzinfo=timezone.utc))


class EnqueueingTest(unittest.TestCase):
    def setUp(self):
        self.enqueued = []
        task_enqueued.connect(self.record)
        self.addCleanup(task_enqueued.disconnect, self.record)

    def record(self, task_result, **kwargs):
        self.enqueued.append(task_result.id)

    def test_job_is_sent_after_the_commit(self):
        with transaction.atomic():
            result = echo.enqueue()
            self.assertEqual(([], []), (jobs_of(result), self.enqueued))
        self.assertEqual((1, [result.id]), (len(jobs_of(result)), self.enqueued))

    def test_job_is_not_sent_if_any_open_transaction_rolls_back(self):
        for rolled_back in SOURCES:
            with transaction.atomic("default"), transaction.atomic("sqlite"):
                result = echo.enqueue()
                transaction.set_rollback(True, rolled_back)
            self.assertEqual(([], []), (jobs_of(result), self.enqueued))

    def test_outbox_rejects_a_task_in_the_transaction_of_another_database(self):
        task = echo.using(backend="outbox-default")
        with transaction.atomic("sqlite"):
            self.assertRaisesRegex(transaction.TransactionManagementError, "on_commit.*using='sqlite'", task.enqueue)
            with transaction.atomic("default"):
                self.assertRaises(transaction.TransactionManagementError, task.enqueue)
        self.assertEqual([], self.enqueued)

        with transaction.atomic("default"):
            with transaction.atomic("sqlite"):
                transaction.on_commit(task.enqueue, using="sqlite")
            self.assertEqual("READY", task.get_result(self.enqueued[0]).status)
            transaction.set_rollback(True)

    def test_manual_transaction_is_an_error(self):
        transaction.set_autocommit(False)
        self.addCleanup(transaction.set_autocommit, True)
        self.assertRaises(transaction.TransactionManagementError, echo.enqueue)

    def test_result_is_readable_before_and_after_the_relay(self):
        from agwp.django.outbox.models import OutboxRow

        for database, source in SOURCES.items():
            with self.subTest(database):
                rows = OutboxRow.objects.using(database)
                task = echo.using(backend=f"outbox-{database}", priority=3, queue_name="other")
                with transaction.atomic(database):
                    rolled_back = task.enqueue()
                    transaction.set_rollback(True, database)
                with transaction.atomic(database):
                    committed, rejected = task.enqueue([1.5]), task.enqueue()
                rows.filter(id=rejected.id).update(request=rows.get(id=rejected.id).request.replace("{", '{"after": ["missing"], ', 1))
                before = task.get_result(committed.id)
                self.assertEqual([], jobs_of(committed))
                self.assertIn(committed.id, self.enqueued)

                relay = subprocess.run(["agwp-server", "relay", "--once", "--source", source], capture_output=True, text=True, check=False)

                self.assertIn("Rows enqueued: 1. Rows set aside: 1.", relay.stdout, relay.stderr)
                self.assertEqual((1, False), (len(jobs_of(committed)), rows.filter(id=committed.id).exists()))
                for result in (before, task.get_result(committed.id)):
                    self.assertEqual((committed.id, "READY", task, [[1.5]]), (result.id, result.status, result.task, result.args))
                self.assertRaises(TaskResultDoesNotExist, rolled_back.refresh)
                rejected.refresh()
                self.assertEqual(("FAILED", TaskAborted), (rejected.status, rejected.errors[0].exception_class))

    def test_arguments_that_the_server_would_reject_raise_before_the_commit(self):
        for alias in ("default", "outbox-default"):
            for value in ("x" * 300_000, "\0", float("nan")):
                with transaction.atomic():
                    self.assertRaises(ValueError, echo.using(backend=alias).enqueue, value)

    def test_task_that_a_worker_cannot_find_is_rejected(self):
        self.assertRaisesRegex(InvalidTask, "cannot find the task testapp.tasks.not_a_task", task(tasks.not_a_task).enqueue)

    def test_cancelled_task_has_failed(self):
        result = echo.enqueue()
        client.cancel_job(jobs_of(result)[0].job_id)
        result.refresh()
        self.assertEqual(("FAILED", 0, ["cancelled"]), (result.status, result.attempts, [error.traceback for error in result.errors]))

    def test_unknown_result_does_not_exist(self):
        foreign = client.enqueue_job(queue="foreign", type="testapp.tasks.echo").job_id
        no_task = client.enqueue_job(queue="default", type="os.getpid", delay_seconds=86400).job_id
        for result_id in ("0" * 32, "", "a/b?", "x" * 500, foreign, no_task):
            with self.subTest(result_id):
                self.assertRaises(TaskResultDoesNotExist, default_task_backend.get_result, result_id)

    @override_settings(USE_TZ=False)
    def test_naive_times_are_in_the_default_time_zone(self):
        tokyo = datetime.fromisoformat("2999-01-01T09:00")
        result = echo.get_result(echo.using(run_after=tokyo).enqueue().id)
        self.assertEqual((echo.run_after, tokyo, None), (jobs_of(result)[0].run_at, result.task.run_after, result.enqueued_at.tzinfo))


class InsideTestCaseTest(test.TestCase):
    databases = "__all__"

    def test_outbox_ignores_the_transactions_of_the_test_case(self):
        result = echo.using(backend="outbox-default").enqueue(1)
        self.assertEqual([1], result.task.get_result(result.id).args)


class SettingsTest(unittest.TestCase):
    def test_outbox_must_be_named_or_declined(self):
        with override_settings(TASKS={"default": {**backend(), "OPTIONS": {}}}):
            self.assertRaisesRegex(ImproperlyConfigured, "OUTBOX_DATABASE is required.*None", checks.run_checks)
            self.assertRaises(ImproperlyConfigured, echo.enqueue)

    def test_unsupported_option_is_an_error(self):
        for options in ({"OUTBOX": True}, {"JOB_DEFAULTS": {"unique_key": "a"}}):
            with override_settings(TASKS={"default": backend(**options)}):
                self.assertRaisesRegex(ImproperlyConfigured, "'(OUTBOX|unique_key)' is not supported", checks.run_checks)

    def test_system_check_reports_invalid_values(self):
        self.assertEqual([], checks.run_checks())
        for options in ({"SERVER": "nowhere"}, {"CLIENT": {"tokn": "a"}}, {"JOB_DEFAULTS": {"max_attempts": 0}}, {"OUTBOX_DATABASE": "missing"}):
            with self.subTest(options), override_settings(TASKS={"default": backend(**options)}):
                self.assertEqual(["agwp.E001"], [message.id for message in checks.run_checks()])

    def test_sqlite_outbox_requires_immediate_transactions(self):
        settings = connections["sqlite"].settings_dict
        for options in ({}, {"transaction_mode": None}, {"transaction_mode": "DEFERRED"}):
            with self.subTest(options), mock.patch.dict(settings, OPTIONS=options):
                messages = checks.run_checks()
                self.assertEqual(["agwp.E001"], [message.id for message in messages])
                self.assertIn("DATABASES['sqlite']['OPTIONS']['transaction_mode'] = 'IMMEDIATE'", messages[0].msg)
                with override_settings(TASKS={"default": backend(OUTBOX_DATABASE="default")}):
                    self.assertEqual([], checks.run_checks())
        for mode in ("immediate", "EXCLUSIVE"):
            with self.subTest(mode), mock.patch.dict(settings, OPTIONS={"transaction_mode": mode}):
                self.assertEqual([], checks.run_checks())

    def test_token_and_ca_file_default_to_the_environment(self):
        # System checks build the client, but send no request.
        for variable, argument, problem in (("AGWP_TOKEN", "token", "use https"), ("AGWP_CA_FILE", "ca_file", "missing.pem")):
            server = "http://agwp.invalid" if argument == "token" else "https://agwp.invalid"
            with self.subTest(variable), mock.patch.dict(os.environ, {variable: "missing.pem"}):
                with override_settings(TASKS={"default": backend(SERVER=server)}):
                    self.assertIn(problem, checks.run_checks()[0].msg)
                with override_settings(TASKS={"default": backend(SERVER=server, CLIENT={argument: None})}):
                    self.assertEqual([], checks.run_checks())

    def test_migration_matches_the_model(self):
        call_command("makemigrations", "agwp_outbox", check=True, dry_run=True, verbosity=0)

    def test_sdk_does_not_import_django(self):
        subprocess.run([sys.executable, "-c", "import sys; from agwp import *; assert 'django' not in sys.modules"], check=True)
