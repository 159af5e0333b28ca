from django.db.models import F
from django.tasks import task

from shop.models import Order


# tag::task
@task
def send_receipt(order_id: int) -> str:
    Order.objects.filter(id=order_id).update(receipts_sent=F("receipts_sent") + 1)
    return f"Sent the receipt for {Order.objects.get(id=order_id).item}"


# end::task
