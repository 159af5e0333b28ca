import os

# The driver reads PGHOST, PGPORT, PGUSER and PGPASSWORD.
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}}

# tag::settings
INSTALLED_APPS = ["agwp.django", "agwp.django.outbox", "shop"]

TASKS = {
    "default": {
        "BACKEND": "agwp.django.backend.AgwpBackend",
        "OPTIONS": {"OUTBOX_DATABASE": "default"},
    }
}
# end::settings
