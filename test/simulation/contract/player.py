"""Plays a section of cases.txt, and writes a transcript in which booted and modeled hosts can be compared."""

import re
import shlex
from base64 import b64decode
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from string import Template
from typing import NamedTuple, Protocol

from mesosc_rollout.facts.master_state import MasterState, parse_master_state
from mesosc_rollout.facts.probe_result import words_after
from mesosc_rollout.hosts.connection import Command, Reply
from mesosc_rollout.hosts.host import PREFLIGHT
from mesosc_rollout.inputs.firewall_rules import parse_rules, temporary_file
from mesosc_rollout.inputs.scripts import ANY_SERVICE, backup_script

from ..commands import DISRUPTIVE
from ..compiler import Compiled, compile_in
from ..firewall import NAME as FIREWALL
from .cases import CLUSTERS, Case

SERVICES = {"zookeeper": "zookeeper", "master": "mesos-master", "agent": "mesos-slave", "firewall": FIREWALL}
WITH_PERMIT = (*DISRUPTIVE, "drain", "restore_stage", "restore_stop", "restore_swap", "restore_start", "restore_finish")
WITH_PERMIT += ("restore_withdraw", "restore_revert", "restore_restart")
WITH_PERMIT += ("restart_service", "stop_service", "retire_agent", "run_command", "reboot_host")
DEFAULTS = """holder=alice replaces= unchecked= imported= patience=0 probed=sole tries=300 expects=works data_id=first
    preflight_seconds=300 backup_reason=upgrade backup_origin=origin allows_stale="""

_IMPORTED = ("user zookeeper", "port 2181", "entry_point org.apache.zookeeper.server.quorum.QuorumPeerMain")
VALUES = {
    "OWNER": "c 00000001",
    "OTHER_OWNER": "d 00000002",
    "OTHER_BACKUP": "f" * 64,
    "OTHER_BOOT": "other 9999999999",
    "SERVICE": "".join(f"zookeeper {fact}\n" for fact in (*_IMPORTED, "kind service", "name old", "title Old")),
    "PROCESS": "".join(f"zookeeper {fact}\n" for fact in (*_IMPORTED, "kind process", "title Old")),
}

FACT = re.compile(r"(?!failure |replaced |aside |zookeeper |mesos-|c-firewall )[a-z-]+( |$)")
"""Any other line is a message for the operator, which the model doesn't reproduce."""
MASKS = (
    (r"^(problem|obstacle \S+|silent|leaderless|here|drift|clock|data|preflight \w+ [a-z]+|drain \S+ \d+) .*", r"\1"),
    (r"^(report \S+ (clock|position|data \w+)|preflight (begin|end)) .*", r"\1"),
    (r"^(progress .*) \S+$", r"\1"),
    (r"^(kept \S+|newest) /.*", r"\1"),
    (r"^locked \S+ (\S+) \d+$", r"locked \1"),
    (r"(backup .*) /backup/.*", r"\1"),
)
"""Removes times, paths and prose."""
ARBITRARY = re.compile(r"(?:(?<=pid )|(?<=PID )|(?<=identity )|(?<=^drain ))\S+|\b[0-9a-f]{64}(?= \d+ [a-z]+$)")
"""PIDs, and the IDs of agents and backups. They are numbered as they appear, so a restart still shows."""


class Output(NamedTuple):
    name: str
    directory: Path
    compiled: Compiled


class Side(Protocol):
    """A booted or a modeled host."""

    def run(self, output: Output, command: Command) -> Reply: ...

    def start(self, output: Output, command: Command) -> None:
        """Returns when the command has started ZooKeeper."""

    def inject(self, output: Output, event: str) -> None: ...

    def state(self) -> list[str]: ...

    def tarball_checksum(self) -> str: ...

    def boot_id(self) -> str: ...

    def backup_digest(self, path: str) -> str: ...


@cache
def _compile(folder: Path, name: str) -> Output:
    (folder / name).mkdir(exist_ok=True)
    (folder / name / "password").write_text(f"the-{name}-password")
    return Output(name, folder / name / "out", compile_in(folder / name, CLUSTERS[name], ""))


class Player:
    def __init__(self, folder: Path, hosts: dict[str, Side]) -> None:
        self.folder, self.hosts, self.node, self.cluster = folder, hosts, "z1", "plain"
        self.values, self.archive, self.data = dict(VALUES), "", b""
        self.numbers: dict[tuple[str, str], int] = {}

    @property
    def host(self) -> Side:
        return self.hosts[self.node]

    @property
    def output(self) -> Output:
        return _compile(self.folder, self.cluster)

    def play(self, cases: Sequence[Case]) -> Iterator[dict[str, object]]:
        for case in cases:
            kind, name, *words = case.words
            if kind == "use":
                self.cluster = name
            elif kind == "on":
                self.node = name
            elif kind == "event":
                self.host.inject(self.output, name)
                if name == "gets-tarball":
                    self.values["CHECKSUM"] = self.host.tarball_checksum()
            elif kind == "&":
                self.host.start(self.output, self._command(name, words))
            else:
                yield {"title": str(case), "expected": int(kind), **self._run(self._command(name, words))}

    def _command(self, script: str, given: list[str]) -> Command:
        boot, service = self.host.boot_id(), SERVICES.get(script)
        permit = [f"permit={boot} 9999999999"] if given[0] in WITH_PERMIT else []
        if given[0] == "add_voter":
            record = self.output.compiled.records[self.node, "zookeeper", ""]
            options = {**record.service["options"], "server.4": {"host": "10.83.0.4", "ports": "2888:3888"}}
            self.values["RECORD"] = record.with_service(options=options).line
        given = [Template(word).substitute(self.values, EXPIRED=f"{boot} -1") for word in given]
        variables = dict(word.split("=", 1) for word in [*DEFAULTS.split(), *permit, *given] if "=" in word)
        words = [word for word in given if "=" not in word]
        if words[0] == "gather":
            words += shlex.split(self._read(f"{self.node}/.services/gather").decode())
        return Command(
            ANY_SERVICE if script == "host" else f"{self.node}/.services/{service}.sh",
            tuple(words),
            variables,
            input=self._input(words[0], service, variables),
            upload={"restore_stage": self.archive, "install_tarball": "/tarball"}.get(words[0], ""),
        )

    def _input(self, name: str, service: str | None, variables: dict[str, str]) -> bytes:
        if name == "preflight" or "with_preflight" in variables:
            return self._read(PREFLIGHT) + b"\n" + self._read(f"{self.node}/.services/preflight")
        if "backup_id" in variables:
            return backup_script(self._read, self.node, str(service))
        if name == "run_command":
            return variables["input"].encode()
        if name == "note_displaced":
            return b"1 []\n"
        if name == "open_ports":
            return temporary_file("c-firewall", parse_rules({"main clients": "2181/tcp from 10.83.0.9"})).encode()
        return self.data if name == "take_over" else b""

    def _read(self, path: str) -> bytes:
        return (self.output.directory / path).read_bytes()

    def _run(self, command: Command) -> dict[str, object]:
        reply, racy = self.host.run(self.output, command), command.variables.get("racy")
        self._remember(reply.lines)
        facts, state = self._normalize(_facts(command, reply), racy), self._normalize(self.host.state(), racy)
        messages = "\n".join(line for line in reply.lines if not FACT.match(line))
        return {"result": {"status": reply.status, "facts": facts, "state": state}, "messages": messages}

    def _remember(self, lines: Sequence[str]) -> None:
        """Keeps the results that the executor would pass to later commands."""
        self.data = b64decode("".join(words_after("data", lines))) or self.data
        for identity in words_after("report mesos-slave identity", lines):
            self.values["AGENT"] = identity
        for backup in [] if self.archive else words_after("backup zookeeper", lines):
            self.archive = backup.split()[-1]
            self.values["BACKUP"] = self.host.backup_digest(self.archive)

    def _normalize(self, lines: Sequence[str], racy: str | None) -> list[str]:
        def number(match: re.Match[str]) -> str:
            # A host reuses PIDs after a reboot.
            scope = f"{self.node} {self.host.boot_id()}" if match[0].isdecimal() else ""
            return f"#{self.numbers.setdefault((scope, match[0]), len(self.numbers) + 1)}"

        for pattern, replacement in MASKS:
            lines = [re.sub(pattern, replacement, line.rstrip()) for line in lines]
        return sorted({ARBITRARY.sub(number, line) for line in sorted(lines) if racy not in line.split()})


def _facts(command: Command, reply: Reply) -> list[str]:
    """The model has no sockets, no contents of files, no logs, and not the masters' complete pages."""
    lines = [line for line in reply.lines if FACT.match(line) and not re.match(r"connect\S+ [0-9A-F]", line)]
    lines = [line for line in lines if not re.match(r"dynamic-ports |bridge |logged |report \S+ log ", line)]
    # The model's servers always report their counters, whereas real ones may reject `mntr`.
    lines = [line for line in lines if not line.endswith((" mismatches 0", " log-writes unknown"))]
    if command.words[0] in ("restore_start", "restore_restart"):
        return [line for line in lines if not line.startswith("cause ")]
    if command.words[0] in ("lines", "removed_lines"):
        return ["no difference" if words_after("old", lines) == words_after("new", lines) else "a difference"]
    if command.words[0] == "roster" and isinstance(master_state := parse_master_state(lines, 0), MasterState):
        lines = [line for line in lines if not line.startswith("page ")]
        lines.append(
            f"active {master_state.active_agents}, frameworks {master_state.frameworks} {master_state.hidden_frameworks}"
        )
        for identity, agent in master_state.agents.items():
            lines.append(f"identity {identity} {agent.hostname} {agent.is_present} {agent.can_be_drained}")
    return lines
