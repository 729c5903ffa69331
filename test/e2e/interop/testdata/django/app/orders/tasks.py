from config.celery_app import app
from orders.models import Order


@app.task
def store(number):
    Order.objects.create(number=number)
