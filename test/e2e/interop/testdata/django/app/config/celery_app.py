from celery import Celery

app = Celery("orders", include=["orders.tasks"])
app.config_from_object("django.conf:settings", namespace="CELERY")
