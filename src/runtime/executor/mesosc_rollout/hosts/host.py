"""The commands that the executor runs on a host. Each method calls one of the compiled shell scripts, and parses its output.

For example, `probe("zookeeper")` on z1 runs `z1/.services/zookeeper.sh probe zookeeper`, and turns the output
`report zookeeper status leading` into a `ProbeResult` with the status "leading".

The lock keeps other runs off the host. A command that disrupts a service also needs a permit, which the safety check in gate/
issues for a limited time. A bundle is a set of node-level files, such as a firewall.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property

from ..base.clock import Clock
from ..base.errors import RolloutError, UnreachableError
from ..base.options import Options
from ..facts.facts import Facts, parse_facts
from ..facts.findings import Results, parse_requirements, parse_results
from ..facts.marathon import APPS_PAGE, PODS_PAGE, Apps, NoApps, parse_apps
from ..facts.master_state import MasterState, NoMasterState, parse_master_state
from ..facts.probe_result import ProbeResult, parse_probe_result, words_after
from ..gate import Permit
from ..inputs.compiled_output import CompiledOutput
from ..inputs.plan import Plan
from ..inputs.scripts import ANY_SERVICE, node_file
from .adapter import Adapter
from .connection import Command, Connection, Label, Reply
from .events import Events

PREFLIGHT = "tasks/preflight.sh"
"""The part of the preflight script that all nodes share."""

COMMAND_SECONDS = 90
"""The deadline for a command that doesn't wait for anything."""
INSTALL_SECONDS = 1800
MAX_ENDPOINTS = 100
"""The most endpoints that one command tests, because each test starts a few processes on the host."""
PREFLIGHT_SECONDS = 60
"""The deadline for preflight's tests. On a busy host, a shorter one would turn an error into an unknown result."""


@dataclass(frozen=True)
class Host:
    name: str
    label: Label
    connection: Connection
    adapter: Adapter
    events: Events
    holder: str
    """The run's identity in the lock; empty in a review, which takes no lock."""
    deployment: str
    """The run's line for the host's history; empty until its steps are approved."""
    is_rollout: bool

    @property
    def clock(self) -> Clock:
        return self.adapter

    @property
    def compiled(self) -> CompiledOutput:
        return self.adapter.compiled

    @property
    def plan(self) -> Plan:
        return self.compiled.plan

    @cached_property
    def options(self) -> Options:
        """With Ansible, a host can have its own variables."""
        return self.adapter.options(self.name)

    def read(self, path: str) -> bytes:
        """A file of the compiled output, which may be encrypted with ansible-vault."""
        return self.adapter.read(path)

    def read_facts(self) -> Facts:
        """Gathers the facts of a host that takes no part in the run, without taking its lock."""
        variables = {"holder": "", "replaces": "", "unchecked": ""}
        try:
            reply = self._send(Command(ANY_SERVICE, ("gather",), variables, COMMAND_SECONDS))
        except UnreachableError as error:
            return Facts(unreachable=str(error))
        return parse_facts(self.name, reply.lines, self.clock.now())

    def preflight(self) -> Results:
        return self.run_with_preflight(Command(ANY_SERVICE, ("preflight",), seconds=COMMAND_SECONDS))[1]

    def probe(self, service: str, patience: float = 0, phase: str = "", **variables: object) -> ProbeResult:
        """Waits up to `patience` seconds until the service is healthy. host/rollout/probe.sh lists the variables."""
        texts = {"patience": str(round(patience)), **{name: str(value) for name, value in variables.items()}}
        if service in self.retained:
            texts["retained"] = "True"
        command = Command(self.script(service, phase), ("probe", service), texts, COMMAND_SECONDS + patience)
        try:
            reply = self.run_locked(command)
        except UnreachableError as error:
            return ProbeResult("unreachable", self.clock.now(), str(error))
        now = self.clock.now()
        unreadable = f"its probe printed no report: {' '.join(reply.lines)[-200:]}"
        return parse_probe_result(service, reply.lines, now) or ProbeResult("unreachable", now, unreadable)

    def master_state(self, *lists: str) -> MasterState | NoMasterState:
        """Fetches the leading Mesos master's lists of `agents`, `frameworks` or `tasks`, through this host's master."""
        command = Command(self.script(self.plan.masters.service), ("roster", *lists), seconds=COMMAND_SECONDS)
        try:
            # The labels and the container settings of a task may have secrets.
            reply = self.run_locked(replace(command, has_secret_output="tasks" in lists))
        except UnreachableError as error:
            return NoMasterState("unreachable", f"The master on {self.name} can't be reached: {error}.")
        return parse_master_state(reply.lines, self.clock.now())

    def apps(self, service: str) -> Apps | NoApps:
        """Fetches the apps and pods of the Marathon on this host. Their environments may have secrets."""

        def fetch(page: str) -> Sequence[str]:
            command = Command(
                self.script(service), ("fetch_page", page), seconds=COMMAND_SECONDS, has_secret_output=True
            )
            return self.run_locked(command).lines

        try:
            return parse_apps(fetch(APPS_PAGE), fetch(PODS_PAGE))
        except UnreachableError as error:
            return NoApps(f"{self.name} can't be reached: {error}")

    def unanswered(self, endpoints: Sequence[str]) -> list[str]:
        """The endpoints that are known to neither accept nor refuse a connection from this host, which must have a master."""
        if not endpoints:
            return []
        try:
            reply = self.call(self.plan.masters.service, "unanswered", *endpoints[:MAX_ENDPOINTS])
        except UnreachableError:
            return []
        return words_after("unanswered", reply.lines)

    def test_connections(self, addresses: Sequence[str]) -> dict[str, str]:
        """Whether this host can connect to each `ADDRESS:PORT`: "yes", "no" or "unknown". An address can lack a result."""
        if not addresses:
            return {}
        reply = self.call("", "test_connections", *addresses)
        results = (line.partition(" ") for line in words_after("connects", reply.lines))
        return {address: outcome for address, _, outcome in results}

    def disrupt(self, permit: Permit, command: Command) -> Reply:
        """The only way to stop a service or to touch its data. The host refuses if the permit has expired."""
        boot, deadline = permit.expires
        return self.run_locked(command.with_variables(permit=f"{boot} {deadline}"))

    def run_locked(self, command: Command) -> Reply:
        """Runs a command that needs no permit. Unlike `call`, this accepts a command with its own input or deadline."""
        return self._send(replace(command, variables={**self._common(), **command.variables}))

    def install(self, _permit: Permit, line: str) -> None:
        """Runs the operator's install command. That requires a permit, because some packages restart their service."""
        with self._naming_host():
            reply = self.connection.shell(line, INSTALL_SECONDS, self.label)
        self.checked(reply, "The installation failed")

    def call(self, service: str, *words: str, wait: float = 0, variables: Mapping[str, str] | None = None) -> Reply:
        """Runs a command that leaves services alone."""
        return self.run_locked(Command(self.script(service), words, variables or {}, COMMAND_SECONDS + wait))

    def checked(self, reply: Reply, failure: str) -> Sequence[str]:
        """The output of a command. Raises RolloutError, with `failure` as its title, if the command has failed."""
        if reply.status != 0:
            title = f"{failure} on {self.name} (exit status {reply.status}):"
            raise RolloutError("\n".join([title, *reply.lines[-20:]]))
        return reply.lines

    def script(self, service: str, phase: str = "") -> str:
        """The path of the script for a service or a bundle. `phase` selects an interim configuration, such as `round1/`.

        No script is compiled for one that leaves the host. The shared script then uses the variables that are stored on the host.
        """
        is_member = any(group.service == service and self.name in group.members for group in self.plan.groups)
        if is_member or service in self.compiled.bundles(self.name):
            return f"{self.name}/.services/{phase}{service}.sh"
        return ANY_SERVICE

    def _send(self, command: Command) -> Reply:
        with self._naming_host():
            return self.connection.run(command, self.label)

    @contextmanager
    def _naming_host(self) -> Iterator[None]:
        try:
            yield
        except UnreachableError as error:
            raise UnreachableError(str(error), self.name) from error

    @property
    def retained(self) -> list[str]:
        """The services that this rollout removes from the host, but whose votes it may need until then."""
        groups = self.plan.groups if self.is_rollout else ()
        return [group.service for group in groups if self.name in self.plan.voting_leavers(group)]

    def run_with_preflight(self, command: Command) -> tuple[Reply, Results]:
        """The script is sent as input, because a requirement can contain the password of a key store."""
        own = node_file(self.read, f"{self.name}/.services/preflight")
        requirements, sent = parse_requirements(own), self.clock.now()
        command = command.with_variables(preflight_seconds=str(PREFLIGHT_SECONDS))
        reply = self.run_locked(replace(command, shared_input=PREFLIGHT, input=b"\n" + own))
        return reply, parse_results(requirements, reply.lines, sent, self.clock.now())

    def _common(self) -> dict[str, str]:
        return {
            "deployment": self.deployment,
            "imported": self.plan.imported.get(self.plan.node(self.name), ""),
            "holder": self.holder,
            "unchecked": " ".join(self.options.names("unchecked")),
        }
