"""Steps of plain AGWP handlers, and Django's transactions."""

import threading
import unittest

import agwp.testing
from django import test
from django.db import connections, transaction
from support import client
from testapp import handlers
from testapp.models import Invoice


def run(queue, handler):
    """Runs one attempt on a worker's thread, and returns the finished job."""

    def handle(order, job):
        try:
            return handler(order, job)
        finally:
            connections.close_all()

    job_type = agwp.JobType(queue, handlers.Order, type_name="bill")
    router = agwp.Router()
    router.handler(job_type)(handle)
    job_id = client.enqueue_job(job_type.request(handlers.Order(7), max_attempts=1)).job_id
    worker = agwp.Worker(client, "steps", [queue], router)
    thread = threading.Thread(target=worker.run)
    thread.start()
    try:
        return client.await_job(job_id, 120)
    finally:
        worker.close()
        thread.join()


class StepTest(unittest.TestCase):
    def test_transaction_inside_a_step_is_committed(self):
        job = run(self._testMethodName, handlers.bill)
        self.assertEqual({"value": Invoice.objects.get(order_id=7).pk}, job.result)

    def test_step_or_children_inside_a_transaction_is_an_error(self):
        def without_autocommit(order, job):
            transaction.set_autocommit(False)
            job.step("invoice", lambda: 1)

        for name, handler in {
            "step": transaction.atomic(handlers.bill),
            "second database": transaction.atomic("sqlite")(handlers.bill),
            "children": transaction.atomic(lambda order, job: job.children("invoice", [])),
            "autocommit": without_autocommit,
        }.items():
            with self.subTest(name):
                job = run(self._testMethodName, handler)
                self.assertEqual(("dead", []), (job.state, list(client.list_job_steps(job.job_id))))
                self.assertRegex(job.last_error.message, r"step 'invoice' cannot run inside a transaction .* transaction.atomic\(\) inside")


class InsideTestCaseTest(test.TestCase):
    def test_only_the_transaction_of_the_test_case_is_allowed(self):
        job = agwp.testing.claimed_job("billing", {})
        self.assertEqual(Invoice.objects.create(order_id=8).pk, handlers.bill(handlers.Order(8), job))
        with transaction.atomic():
            self.assertRaisesRegex(RuntimeError, "inside a transaction", job.step, "other", lambda: 1)
