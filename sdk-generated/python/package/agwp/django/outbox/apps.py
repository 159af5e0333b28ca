from django.apps import AppConfig


class OutboxConfig(AppConfig):
    name = "agwp.django.outbox"
    label = "agwp_outbox"
    verbose_name = "AGWP outbox"
