from django.db import models


class Order(models.Model):
    item = models.TextField()
    receipts_sent = models.IntegerField(default=0)
