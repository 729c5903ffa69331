from os import environ

from django.http import HttpResponse
from django.urls import path

from orders.models import Order
from orders.tasks import store


def home(request):
    orders = Order.objects.values("number").distinct().count()
    return HttpResponse(f"version {environ['VERSION']}, {orders} orders")


def enqueue(request, count):
    for number in range(count):
        store.delay(number)
    return HttpResponse()


def session(request):
    """Stores or returns a name. Django signs the session with SECRET_KEY."""
    if request.method == "POST":
        request.session["name"] = request.body.decode()
    return HttpResponse(request.session.get("name", ""))


urlpatterns = [path("", home), path("enqueue/<int:count>", enqueue), path("session", session)]
