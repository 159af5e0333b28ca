"""A plain AGWP handler in a Django project."""

from dataclasses import dataclass

import agwp
from django.db import transaction

from testapp.models import Invoice


@dataclass
class Order:
    id: int


# tag::step
def bill(order: Order, job: agwp.ClaimedJob) -> int:
    def create_invoice() -> int:
        with transaction.atomic():
            return Invoice.objects.get_or_create(order_id=order.id)[0].pk

    return job.step("invoice", create_invoice, int)


# end::step
