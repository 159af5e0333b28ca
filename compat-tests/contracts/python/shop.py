"""Enqueues, runs or reads charges with the generated types. Usage: shop.py enqueue [NOTE] | misspell | work | read JOB_ID"""

from __future__ import annotations

import json
import os
import sys
from datetime import datetime, timedelta
from decimal import Decimal

import agwp
from orders import Charge, Currency, Payment

CHARGE = agwp.JobType("orders", Charge, type_name="charge").with_result(Payment)
router = agwp.Router()


@router.handler(CHARGE)
def pay(charge: Charge, job: agwp.ClaimedJob) -> Payment:
    return Payment(
        amount=charge.amount,
        currency=charge.currency,
        expires_at=charge.placed_at + timedelta(days=1),
        held_for=charge.hold_for,
        receipt=charge.signature[::-1],
        note=charge.note,
    )


def a_charge(note: str | None = None) -> Charge:
    return Charge(
        order_id="o-1042",
        amount=Decimal("0.000000123456789012345678900"),
        currency=Currency.eur,
        placed_at=datetime.fromisoformat("2027-03-27T09:00:00.123+05:30"),
        hold_for=timedelta(days=400, milliseconds=500),
        signature=bytes.fromhex("fbff00fe"),
        note=note,
    )


def describe(payment: Payment) -> list[str]:
    expires_ms = round(payment.expires_at.timestamp() * 1000)
    held_for = f"PT{payment.held_for.total_seconds()}S"
    return [f"{payment.amount:f}", payment.currency.value, str(expires_ms), held_for, payment.receipt.hex(), payment.note or "absent"]


with agwp.Client(os.environ["AGWP_SERVER"]) as client:
    command, *arguments = sys.argv[1:]
    if command == "enqueue":
        print(client.enqueue(CHARGE, a_charge(*arguments)).job_id)
    elif command == "misspell":
        try:
            client.enqueue(CHARGE, Charge.model_validate({**dict(a_charge()), "ntoe": "gift"}))
        except agwp.AgwpError as rejection:
            print(rejection.status, rejection.reason, *(error.field for error in rejection.field_errors))
    elif command == "work":
        agwp.Worker(client, "python", router.queues, router).run()
    else:
        print(json.dumps(describe(client.await_result(CHARGE, arguments[0], timeout=30))))
