from django.db import migrations, models
from django.db.models.functions import Substr


class Migration(migrations.Migration):
    dependencies = (("agwp_outbox", "0001_initial"),)

    operations = (
        migrations.AddIndex(
            model_name="OutboxRow",
            index=models.Index(Substr("error", 1, 24), name="agwp_outbox_halts", condition=models.Q(error__isnull=False)),
        ),
    )
