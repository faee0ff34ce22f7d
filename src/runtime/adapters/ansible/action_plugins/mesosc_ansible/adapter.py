"""Runs the executor over the connections that the action has collected."""

import os
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TypedDict

from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.base.options import Options
from mesosc_rollout.hosts.adapter import Adapter, Difference, Event
from mesosc_rollout.hosts.connection import Connection
from mesosc_rollout.inputs.compiled_output import CompiledOutput
from mesosc_rollout.playbook.report import Report
from mesosc_rollout.playbook.request import Flags, run

from .connection import AnsibleConnection
from .inventory import FormerHost, former_hosts
from .pool import Pool, PooledConnection
from .terminal import Terminal


@dataclass(frozen=True)
class AnsibleHost:
    connection: AnsibleConnection
    variables: Mapping[str, object]


class Outcome(TypedDict):
    """The result of the task. The later tasks present it."""

    former_hosts: list[FormerHost]
    """Unless this is empty, the run has changed nothing, and has to be repeated with connections to these hosts."""
    differences: Mapping[str, list[Difference]]
    changed_hosts: list[str]
    summary: list[str]
    has_failed: bool


class AnsibleAdapter(Adapter):
    def __init__(self, compiled: CompiledOutput, hosts: Mapping[str, AnsibleHost], flags: Flags) -> None:
        super().__init__(compiled)
        self._hosts, self._first = hosts, hosts[flags.limit[0]]
        self.pool = Pool({name: each.connection for name, each in hosts.items()}, min(flags.forks, len(hosts)))
        self.terminal = Terminal(self.pool.kill)
        self.report = Report(Options(self.variable), self.terminal.show, is_check=flags.is_check)
        self.unknown_hosts: set[str] = set()

    def connect(self, host: str) -> Connection:
        # Only the survey discovers hosts, so this ends the run before its first change.
        if host and host not in self._hosts:
            self.unknown_hosts.add(host)
            raise RolloutError(f"Ansible has no connection to {host} yet. [[Again]].")
        return PooledConnection(self.pool, host)

    def variables(self, host: str) -> Mapping[str, object]:
        return self._hosts.get(host, self._first).variables

    def read(self, path: str) -> bytes:
        return self._first.connection.read(path)

    def is_interrupted(self) -> bool:
        return self.terminal.is_interrupted()

    def emit(self, event: Event) -> None:
        self.report.add(event)


def execute(compiled: CompiledOutput, hosts: Mapping[str, AnsibleHost], flags: Flags) -> Outcome:
    """After an interruption, this prints the summary and exits the process, because Ansible no longer reads any result."""
    adapter = AnsibleAdapter(compiled, hosts, flags)
    try:
        run(adapter, flags)
    finally:
        adapter.pool.close()
    report = adapter.report
    if adapter.is_interrupted():
        for line in report.summary:
            adapter.terminal.show(line)
        os._exit(1)
    return Outcome(
        former_hosts=former_hosts(compiled, adapter.unknown_hosts) if adapter.unknown_hosts else [],
        differences=report.differences,
        changed_hosts=sorted(report.changed_hosts),
        summary=report.summary,
        has_failed=report.has_failed,
    )
