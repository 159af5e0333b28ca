import time
from typing import Any

from django.core.management.base import BaseCommand, CommandParser
from django.db import transaction
from shop.models import Order
from shop.tasks import send_receipt


class Command(BaseCommand):
    help = "Places an order and waits for its receipt."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("item")
        parser.add_argument("--roll-back", action="store_true")

    def handle(self, *args: Any, item: str, roll_back: bool, **options: Any) -> None:
        with transaction.atomic():
            # tag::enqueue
            order = Order.objects.create(item=item)
            result = send_receipt.enqueue(order.pk)
            # end::enqueue
            if roll_back:
                transaction.set_rollback(True)
                self.stdout.write(f"Rolled back the order for {item}")
                return

        while not result.is_finished:
            time.sleep(0.1)
            result.refresh()
        order.refresh_from_db()
        self.stdout.write(f"{result.return_value} (receipts: {order.receipts_sent})")
