"""One command `mesosc restart`, `stop` or `start`, and what the hosts have recorded about its earlier runs."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from .restart import Restart

USE_REBOOT = "remove the reboot from the command, and add --reboot, which waits until each host has returned."


@dataclass(frozen=True)
class Job:
    command: str
    line: str
    """The shell command of --run; empty without one."""
    reboots: bool
    reason: str
    """Why the services are stopped."""
    restart: Restart
    parts: Mapping[tuple[str, str], str]
    """For a stop while the servers disagree: `Divergence.part_of` before the first step, by host and service."""

    @property
    def is_for_whole_hosts(self) -> bool:
        """Whether all services of a host share one turn."""
        return bool(self.line) or self.reboots


def may_reboot(line: str) -> bool:
    return bool(re.search(r"\b(reboot|shutdown|kexec|init 6)(?![\w-])", line))
