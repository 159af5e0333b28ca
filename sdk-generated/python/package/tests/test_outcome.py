"""Outcomes and claimed jobs as the tests and the processes of their users meet them."""

from __future__ import annotations

import pickle
import unittest

import agwp
from agwp import Outcome
from support import SERVER, a_job, a_queue, eventually
from test_worker import Running


def outcomes() -> list[Outcome]:
    verdicts = [Outcome.passed("a"), Outcome.failed("a"), Outcome.passed("b"), Outcome.passed("a", result={"n": 1})]
    return [*verdicts, Outcome.retry("a"), Outcome.dead("a")]


class OutcomeTest(unittest.TestCase):
    def test_outcomes_are_equal_where_they_report_the_same(self) -> None:
        self.assertEqual(outcomes(), outcomes())
        self.assertEqual(len(outcomes()), len({*outcomes(), *outcomes()}))
        self.assertEqual("[Outcome(retry, 'a', None), Outcome(dead, 'a', None)]", repr(outcomes()[-2:]))

    def test_a_job_that_is_to_go_to_another_process_says_what_can(self) -> None:
        queue = a_queue()
        with agwp.Client(SERVER) as client, self.assertLogs("agwp"), Running(client, queue, lambda job: Outcome.passed(str(pickle.dumps(job)))):
            job_id = a_job(client, queue, max_attempts=1)
            eventually(lambda: client.get_job(job_id).state == "dead")
            self.assertIn("pass job.payload", str(client.get_job(job_id).last_error))
