"""A handler that waits for a payment and then sleeps, and the function that sends the payment."""

from dataclasses import dataclass
from datetime import timedelta

import agwp

router = agwp.Router()


# tag::signals
@dataclass
class Order:
    id: int


@dataclass
class Payment:
    cents: int


ORDER = agwp.JobType("orders", Order, type_name="order").with_result(str)


@router.handler(ORDER)
def fulfil(order: Order, job: agwp.ClaimedJob) -> str:
    try:
        payment = job.wait_for_signal("payment", timedelta(days=3), Payment)
    except agwp.SignalTimeout:
        return "unpaid"
    job.sleep("cooling-off", timedelta(hours=1))
    return f"paid {payment.cents}"


def on_payment(client: agwp.Client, order_id: int, cents: int) -> None:
    client.send_signal("payment", Payment(cents), queue=ORDER.queue, unique_key=f"order-{order_id}")


# end::signals
