"""The migration of version 2. It fails while two orders have the same number."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("orders", "0001_initial")]
    operations = [migrations.AddConstraint("Order", models.UniqueConstraint(fields=["number"], name="unique_number"))]
