"""Limits on a worker's concurrent heartbeats and reports, without a server."""

from __future__ import annotations

import queue
import threading
import unittest
from unittest import mock

import agwp
from agwp._errors import NoAnswer
from agwp._worker.heartbeats import Heartbeats
from agwp._worker.report_queue import ReportQueue
from agwp._worker.threads import Threads
from support import eventually


class HeartbeatsTest(unittest.TestCase):
    def test_at_most_100_single_heartbeats_follow_transient_failures(self) -> None:
        respond = threading.Event()
        self.addCleanup(respond.set)
        client = mock.Mock(**{"heartbeat_jobs.side_effect": NoAnswer("timeout")})
        claim = mock.Mock(**{"may_take.return_value": 1, "beat.side_effect": respond.wait})
        claim.job.job_id = "j1"
        claim.begin_beat.return_value = agwp.HeartbeatJobRequest(worker="w1")
        heartbeats = Heartbeats(client, 60, mock.Mock())

        heartbeats._send([claim] * 80)
        heartbeats._send([claim] * 80)

        self.assertEqual(60, claim.told.call_count)
        eventually(lambda: len(claim.beat.call_args_list) == 100)


class ReportQueueTest(unittest.TestCase):
    @mock.patch("agwp._worker.report_queue._WAIT_SECONDS", 600)
    def test_a_last_attempt_does_not_wait_behind_ordinary_requests(self) -> None:
        respond = threading.Event()
        self.addCleanup(respond.set)
        sent: queue.Queue[list[object]] = queue.Queue()

        def try_batch(submissions: list[object]) -> list[object]:
            sent.put(submissions)
            respond.wait()
            return []

        reports = ReportQueue(mock.Mock(try_batch=try_batch), mock.Mock(), Threads(lambda: None))
        # A large report starts its own request.
        for size, is_last_attempt in ((100_000, False), (100_000, False), (1, True), (1, True)):
            submission = mock.Mock(request=None, size=size, claim_next=None, claim=mock.Mock(is_last_attempt=is_last_attempt))
            reports.add(submission)
            self.assertEqual([submission], sent.get(timeout=20))
