"""Compiles projects with the real compiler, which runs in the parent process (driver.ts), and keeps them in memory."""

import json
import re
import shlex
import shutil
import sys
from base64 import b64decode
from dataclasses import dataclass
from functools import cache, cached_property, lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from mesosc_rollout.inputs.compiled_output import CompiledOutput
from mesosc_rollout.inputs.plan import Plan
from mesosc_rollout.inputs.records import Record
from mesosc_rollout.inputs.scripts import node_file


class CompileError(Exception):
    pass


@dataclass(frozen=True, eq=False)
class Files:
    """The files of a service and the facts about it, as in NODE/.services/SERVICE.sh."""

    service: str
    digest: str
    """The digest of the archive."""
    facts_digest: str
    line: str
    directories: str
    """Empty if the playbook doesn't manage the service's data."""
    peers: tuple[tuple[str, ...], ...]
    """The node, address and port of each other voter."""
    has_peer_tls: bool
    secret_digests: tuple[str, ...]
    issuer: bytes
    """With `tls = true`: the name of the CA that has signed the node's certificate."""
    trusted: frozenset[bytes]

    def __deepcopy__(self, _: object) -> Files:
        return self

    @cached_property
    def record(self) -> Record:
        return Record.parse(self.line)

    @cached_property
    def options(self) -> dict[str, Any]:
        return self.record.service["options"]


@cache
def _files(header: str, digest: str) -> Files:
    def fact(name: str) -> str:
        found = re.search(rf"^{name}=('[^']*'(?:\\''[^']*')*|.*)$", header, re.MULTILINE)[1]
        return found[1:-1].replace("'\\''", "'") if found.startswith("'") else "".join(shlex.split(found))

    # Only a CA's own certificate has its name twice.
    certificates = re.findall("BEGIN CERTIFICATE-----([^-]+)", fact("secrets"))
    names = [re.findall(rb"mesosc CA [0-9a-f]{8}", b64decode(each)) for each in certificates]
    return Files(
        service=fact("service"),
        digest=digest,
        facts_digest=fact("digest"),
        line=fact("record"),
        directories=fact("directories"),
        peers=tuple(tuple(line.split()) for line in fact("peers").splitlines()),
        has_peer_tls=bool(fact("peer_tls")),
        secret_digests=tuple(fact("secret_digests").splitlines()),
        issuer=next((each[0] for each in names if len(each) == 1), b""),
        trusted=frozenset(each[0] for each in names if len(each) > 1),
    )


@dataclass(frozen=True)
class BundleFiles:
    """As in NODE/.services/bundle@NAME.sh."""

    digests: tuple[str, str]
    """Those of the archive and of the facts."""
    record: Record


def _read(directory: Path, path: str) -> bytes:
    return node_file(lambda each: (directory / each).read_bytes(), path)


class Compiled:
    """A snapshot of an output directory, which later compiles reuse."""

    def __init__(self, directory: Path, state: str) -> None:
        self.state = state
        project = CompiledOutput(str(directory))
        self.plan = project.plan
        nodes = self.plan.nodes if self.plan.groups else ()
        paths = [f"{node}/.services/{name}" for node in nodes for name in ("gather", "preflight")]
        self.files = {"tasks/preflight.sh": b"", **{path: _read(directory, path) for path in paths}}
        """The files that the executor reads. commands.py models the scripts for preflight and backups."""
        for script in directory.glob("*/etc/mesosc/**/*backup.sh"):
            self.files[str(script.relative_to(directory))] = b"backup"
        if (directory / "restore.json").exists():
            self.files["restore.json"] = (directory / "restore.json").read_bytes()
        self.scripts: dict[str, Files] = {}
        self.records: dict[tuple[str, str, str], Record | None] = {}
        self.bundles = {host: project.bundles(host) for host in self.plan.nodes}
        self.bundle_scripts: dict[str, BundleFiles] = {}
        for host, bundles in self.bundles.items():
            words = shlex.split(self.files[f"{host}/.services/gather"].decode()) if bundles else []
            for name, record in bundles.items():
                digest, _, _, facts_digest = words[words.index(name) + 1 :][:4]
                self.records[host, name, ""] = record
                self.bundle_scripts[f"{host}/.services/{name}.sh"] = BundleFiles((digest, facts_digest), record)
        for group in self.plan.groups:
            for host in group.members:
                self.records[host, group.service, "former"] = project.former_record(host, group.service)
                for phase in group.phases:
                    self.records[host, group.service, phase] = project.record(host, group.service, phase)
                    self._load(directory, f"{host}/.services/{phase}{group.service}.sh")

    def _load(self, directory: Path, script: str) -> None:
        if (directory / script).exists():
            text, _, archive = _read(directory, script).partition(b"\n# The archive\n")
            self.scripts[script] = _files(
                text[: text.index(b"\n# End of the facts")].decode(), sha256(archive).hexdigest()
            )

    def final_files(self) -> dict[tuple[str, str], Files]:
        """Keyed by address and service."""
        return {
            (self.plan.address(host), group.service): self.scripts[f"{host}/.services/{group.service}.sh"]
            for group in self.plan.groups
            for host in group.members
        }


class LoadedProject(CompiledOutput):
    """A project in memory. Only the state file is on disk."""

    def __init__(self, directory: Path, compiled: Compiled) -> None:
        super().__init__(str(directory))
        self.compiled = compiled
        self.state_file = directory.with_name(f"{directory.name}.deployed")

    @property
    def state(self) -> str:
        return self.state_file.read_text() if self.state_file.is_file() else ""

    @property
    def plan(self) -> Plan:
        return self.compiled.plan

    def record(self, host: str, service: str, files: str = "") -> Record | None:
        return self.compiled.records.get((host, service, files))

    def bundles(self, host: str) -> dict[str, Record]:
        return self.compiled.bundles.get(host, {})

    def former_record(self, host: str, service: str) -> Record | None:
        return self.record(host, service, "former")


def ask_parent(message: dict[str, Any]) -> Any:
    print(json.dumps(message), flush=True)
    return json.loads(sys.stdin.readline())


def compile_in(folder: Path, source: str, state: str, playbook: str = "rollout") -> Compiled:
    """Writes `out` in the directory. Raises CompileError."""
    folder.mkdir(exist_ok=True)
    (folder / "cluster.mesos").write_text(source)
    (folder / "out.deployed").write_text(state)
    # Without a state file, the compiler would compare with the previous output.
    if not state:
        shutil.rmtree(folder / "out", ignore_errors=True)
    answer = ask_parent({"compile": str(folder), "playbook": playbook})
    if "error" in answer:
        raise CompileError(answer["error"])
    return Compiled(folder / "out", state)


_compile_once = lru_cache(maxsize=300)(compile_in)


def compile_cached(folder: Path, source: str, state: str, playbook: str = "rollout") -> Compiled:
    return _compile_once(folder, source, state, playbook)
