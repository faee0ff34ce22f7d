"""The files that `mesosc compile` wrote."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from ..base.errors import RolloutError
from . import state_file
from .checkout import digest_aliases, digest_key
from .plan import Plan, parse_plan
from .records import Record
from .scripts import node_file

DIGEST = re.compile(r'(?<=\{"secret":")[^"]+')


class CompiledOutput:
    def __init__(self, directory: str) -> None:
        self.directory = Path(directory)
        self._records: dict[Path, dict[str, Record]] = {}

    @cached_property
    def plan(self) -> Plan:
        file = self.directory / "plan.json"
        try:
            return parse_plan(file.read_bytes())
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise RolloutError(f"{file} is damaged ({error}). [[Recompile]].") from error

    @cached_property
    def _aliases(self) -> dict[str, str]:
        return digest_aliases(self.directory)

    @cached_property
    def key(self) -> bytes:
        """Empty if the cluster has no secrets."""
        return digest_key(self.directory)

    def with_current_digests(self, lines: Sequence[str]) -> Sequence[str]:
        """Makes the records in a host's output comparable after the digest key was lost."""
        if not self._aliases:
            return lines
        return [DIGEST.sub(lambda match: self._aliases.get(match[0], match[0]), line) for line in lines]

    def record(self, host: str, service: str, phase: str = "") -> Record | None:
        """The record that goes with the files of a phase, such as `round1/`; by default, with the final files."""
        return self._records_in(host, f"{phase}records").get(service)

    def bundles(self, host: str) -> dict[str, Record]:
        return {name: each for name, each in self._records_in(host, "records").items() if each.kind == "bundle"}

    def former_record(self, host: str, service: str) -> Record | None:
        """The record that the plan starts from, if it differs from the final one."""
        return self._records_in(host, "former").get(service)

    @property
    def state_path(self) -> Path:
        return self.directory.with_name(f"{self.directory.name}.deployed")

    def read_state(self) -> state_file.State:
        return state_file.read(self.state_path, self.key)

    def _records_in(self, host: str, name: str) -> dict[str, Record]:
        path = f"{host}/.services/{name}"
        file = self.directory / path
        if file not in self._records:
            try:
                content = node_file(self._read, path) if file.exists() else b""
                records = [Record.parse(line.decode()) for line in content.splitlines()]
                self._records[file] = {each.name: replace(each, key=self.key) for each in records}
            except (OSError, ValueError) as error:
                raise RolloutError(f"{file} is damaged ({error}). [[Recompile]].") from error
        return self._records[file]

    def _read(self, path: str) -> bytes:
        return (self.directory / path).read_bytes()
