"""The Django application that provides the command ``agwp_worker``."""

from django.apps import AppConfig


class AgwpConfig(AppConfig):
    name = "agwp.django"
    label = "agwp"
    verbose_name = "AGWP"
