"""The size of the adaptive window, on a simulated clock."""

from __future__ import annotations

import unittest

from agwp._worker.window import Window


class WindowTest(unittest.TestCase):
    def setUp(self) -> None:
        self.now = 0.0
        self.window = Window(2, lambda: self.now)

    def record(self, runs: int, seconds: float) -> int:
        for _ in range(runs):
            self.window.record(seconds)
        return self.window.size()

    def test_opens_after_eight_runs(self) -> None:
        self.assertEqual([0, 8], [self.record(7, 0.001), self.record(1, 0.001)])

    def test_holds_a_tenth_of_a_second_of_work_for_each_slot(self) -> None:
        self.assertEqual(6, self.record(100, 0.03))

    def test_stays_closed_for_slow_handlers(self) -> None:
        self.assertEqual(0, self.record(100, 0.1))

    def test_is_at_most_1000(self) -> None:
        self.assertEqual(1000, self.record(2000, 0.0))

    def test_latest_run_has_a_sixteenth_of_the_weight(self) -> None:
        self.record(100, 0.0)
        self.assertEqual([3, 0], [self.record(1, 1.0), self.record(1, 1.0)])

    def test_shrinks_while_no_handler_runs(self) -> None:
        self.record(100, 0.0)
        self.now += 0.5
        self.assertEqual(36, self.window.size())

    def test_starts_again_after_a_close(self) -> None:
        self.record(100, 0.0)
        self.window.close()
        self.assertEqual([0, 8], [self.record(7, 0.0), self.record(1, 0.0)])
