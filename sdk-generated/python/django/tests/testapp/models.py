from django.db import models


class Invoice(models.Model):
    order_id = models.IntegerField()
