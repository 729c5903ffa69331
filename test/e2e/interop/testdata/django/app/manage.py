"""A small project with the module names and variables of cookiecutter-django."""

from django.core.management import execute_from_command_line

execute_from_command_line()
