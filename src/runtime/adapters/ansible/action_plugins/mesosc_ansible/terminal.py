"""Shows progress while the task runs, and turns signals into an orderly stop."""

import os
import signal
import time
from collections.abc import Callable
from contextlib import suppress

from ansible.utils.display import Display

STANDARD_ERROR = os.dup(2)
"""Ansible's workers have no output of their own, and Ansible discards their messages after Ctrl-C."""
REPEATED_SIGNAL_SECONDS = 1
"""One Ctrl-C can arrive from the terminal, and again from Ansible."""


class Terminal:
    def __init__(self, abort: Callable[[], None]) -> None:
        """`abort` is called after a second Ctrl-C, just before the process exits."""
        self._parent, self._abort = os.getppid(), abort
        self._interrupted_at: float | None = None
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, self._on_signal)

    def is_interrupted(self) -> bool:
        """If ansible-playbook is killed, this process survives, and must not continue the rollout."""
        return self._interrupted_at is not None or os.getppid() != self._parent

    def show(self, line: str) -> None:
        """Uses standard error, because a callback plugin may print JSON on standard output."""
        # A host's text could contain a terminal's control codes.
        line = "".join(each if each.isprintable() else " " for each in line)
        if not self.is_interrupted():
            Display().display(line, stderr=True)
            return
        with suppress(OSError):
            os.write(STANDARD_ERROR, f"{line}\n".encode())

    def _on_signal(self, number: int, _frame: object) -> None:
        if self._interrupted_at is None:
            self._interrupted_at = time.monotonic()
            self.show("Finishing the current action, and releasing the lock.")
        elif number == signal.SIGINT and time.monotonic() - self._interrupted_at > REPEATED_SIGNAL_SECONDS:
            self._abort()
            os._exit(1)
