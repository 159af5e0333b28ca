"""Models as datamodel-code-generator writes them with the types of agwp.codegen."""

from __future__ import annotations

import datetime
import decimal
import unittest
from typing import Any, Optional

import agwp
from agwp.codegen import Base64Str, ContractModel, Decimal, timedelta
from agwp.testing import claimed_job, run_handler


class Line(ContractModel):
    price: Decimal
    wait: Optional[timedelta] = None
    blob: Optional[Base64Str] = None


class Order(ContractModel):
    lines: list[Line]
    coupon: Optional[str]
    channel: Optional[str] = "web"
    grace: timedelta = "PT5S"


LINE = agwp.JobType("lines", Line).with_result(Line)
ORDER = agwp.JobType("orders", Order)


class CodegenTest(unittest.TestCase):
    def assert_written(self, expected: dict[str, Any], line: Line) -> None:
        router = agwp.Router()
        router.handler(LINE)(lambda received, job: line)
        self.assertEqual(expected, LINE.request(line).payload)
        self.assertEqual(expected, run_handler(router, claimed_job(LINE, line)).outcome.result)

    def test_a_decimal_is_written_without_an_exponent(self) -> None:
        for given, written in (("1.0E-8", "0.000000010"), ("1E+2", "100"), ("-9.90", "-9.90"), ("1" * 40, "1" * 40)):
            with self.subTest(given):
                self.assert_written({"price": written}, Line(price=decimal.Decimal(given)))

    def test_a_decimal_with_a_huge_exponent_is_rejected(self) -> None:
        with self.assertRaisesRegex(ValueError, "the exponent of a decimal must be -9999 to 9999"):
            LINE.request(Line(price=decimal.Decimal("1E+999999999")))

    def test_durations_and_bytes_are_portable(self) -> None:
        line = Line(price=1, wait=datetime.timedelta(days=400), blob=b"\xfb\xff")
        self.assert_written({"price": "1", "wait": "PT34560000S", "blob": "+/8="}, line)

    def test_none_is_absent_only_in_a_field_that_defaults_to_none(self) -> None:
        self.assert_written({"price": "1"}, Line(price=1, wait=None))
        order = Order(lines=[Line(price=1, blob=None)], coupon=None, channel=None)
        self.assertEqual({"lines": [{"price": "1"}], "coupon": None, "channel": None, "grace": "PT5S"}, ORDER.request(order).payload)

    def test_an_unknown_field_is_sent(self) -> None:
        self.assert_written({"price": "1", "wiat": "PT5S"}, Line(price=1, wiat="PT5S"))


if __name__ == "__main__":
    unittest.main()
