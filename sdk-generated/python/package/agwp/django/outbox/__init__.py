"""The Django application that provides the table ``agwp_outbox``, which ``agwp-server relay`` reads."""
