from os import environ

SECRET_KEY = environ["DJANGO_SECRET_KEY"]
ALLOWED_HOSTS = environ["DJANGO_ALLOWED_HOSTS"].split(",")
INSTALLED_APPS = ["django.contrib.sessions", "django.contrib.staticfiles", "orders"]
MIDDLEWARE = [
    "django.middleware.common.CommonMiddleware",  # enforces ALLOWED_HOSTS
    "django.contrib.sessions.middleware.SessionMiddleware",
]
ROOT_URLCONF = "orders.views"
STATIC_URL = "/static/"
STATIC_ROOT = "/tmp/static"
TIME_ZONE = "UTC"
USE_I18N = False

# libpq reads PGHOST, PGPORT, PGUSER and PGPASSWORD.
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": environ["PGDATABASE"]}}

CELERY_BROKER_URL = environ["REDIS_URL"]
CELERY_BEAT_SCHEDULE_FILENAME = "/tmp/schedule"
