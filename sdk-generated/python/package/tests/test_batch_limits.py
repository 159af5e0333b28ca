"""Limits on a worker's concurrent heartbeats and reports, without a server."""

from __future__ import annotations

import threading
import unittest
from unittest import mock

import agwp
from agwp._errors import NoAnswer
from agwp._worker.heartbeats import Heartbeats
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
