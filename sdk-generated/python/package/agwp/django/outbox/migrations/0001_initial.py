import uuid

from django.db import migrations, models
from django.db.models.functions import Now


class Migration(migrations.Migration):
    initial = True

    operations = (
        migrations.CreateModel(
            name="OutboxRow",
            fields=[
                ("position", models.BigAutoField(primary_key=True, serialize=False)),
                ("id", models.UUIDField(unique=True, default=uuid.uuid4)),
                ("request", models.TextField()),
                ("created_at", models.DateTimeField(db_default=Now())),
                ("error", models.TextField(null=True)),
            ],
            options={
                "db_table": "agwp_outbox",
                "indexes": [models.Index(name="agwp_outbox_unsent", fields=["position"], condition=models.Q(error__isnull=True))],
            },
        ),
    )
