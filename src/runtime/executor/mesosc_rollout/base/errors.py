"""The errors that end an action early."""

from collections.abc import Sequence


class RolloutError(Exception):
    """Stops the rollout. The message is for the operator.

    `unhealthy` lists the hosts whose service is known to be unhealthy after a change, which triggers a rollback.
    `next_step` is what the operator has to do if repeating the command can't succeed.
    """

    def __init__(self, message: str, unhealthy: Sequence[str] = (), *, next_step: str = "") -> None:
        super().__init__(message)
        self.unhealthy, self.next_step = tuple(unhealthy), next_step


class UnreachableError(Exception):
    """The connection failed or the deadline passed. The command may have run, or may still be running."""

    def __init__(self, message: str, host: str = "") -> None:
        """A connection leaves `host` to its caller."""
        super().__init__(message)
        self.host = host
