"""The errors that end a task early."""

from __future__ import annotations

from collections.abc import Sequence


class RolloutError(Exception):
    """Stops the rollout. The message is for the operator.

    `unhealthy` has the hosts whose service is known to be unhealthy after a change, which is the reason for a rollback.
    """

    def __init__(self, message: str, unhealthy: Sequence[str] = ()) -> None:
        super().__init__(message)
        self.unhealthy = tuple(unhealthy)


class UnreachableError(Exception):
    """The connection failed or the deadline passed. The command may have run, or may still be running."""
