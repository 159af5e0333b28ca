import uuid

from django.db import models
from django.db.models.functions import Now, Substr


class OutboxRow(models.Model):
    """A job that the relay has not sent yet. The relay deletes the row, or stores in ``error`` why the server rejected the job."""

    position = models.BigAutoField(primary_key=True)
    id = models.UUIDField(unique=True, default=uuid.uuid4)
    request = models.TextField()
    created_at = models.DateTimeField(db_default=Now())
    error = models.TextField(null=True)

    class Meta:
        db_table = "agwp_outbox"
        indexes = (
            models.Index(name="agwp_outbox_unsent", fields=["position"], condition=models.Q(error__isnull=True)),
            # The relay finds the rows of a halted sequence by the start of their error.
            models.Index(Substr("error", 1, 24), name="agwp_outbox_halts", condition=models.Q(error__isnull=False)),
        )
