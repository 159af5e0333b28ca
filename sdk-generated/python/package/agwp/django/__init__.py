"""A backend for Django's Tasks API: ``agwp.django.backend.AgwpBackend``. It requires the extra ``agwp[django]``."""

__all__ = ["TaskAborted"]


class TaskAborted(Exception):
    """The ``exception_class`` of a task error that the task did not raise, such as a timeout, an expired lease or a cancellation."""
