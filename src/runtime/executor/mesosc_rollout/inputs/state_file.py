"""Reads and writes the state file, `out.deployed`. src/compiler/record/state-file.ts accepts the same files.

Each line is a record, the deployed configuration of one service on one host:

    {"node":"z1","address":"192.0.2.1","service":{"name":"zookeeper","program":"zookeeper","release":"3.8.4"}}

After `read`, `find("192.0.2.1", "zookeeper")` returns that record. A line of the kind "bundle" describes node-level files
instead. `[[recompile]]` in a message is a placeholder for the advice to compile and deploy again.
"""

import json
import os
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from collections.abc import Iterator
from pathlib import Path

from ..base.errors import RolloutError
from . import shared_settings
from .records import NewerFormatError, Record

MAX_BYTES = 500_000_000
"""The same as `maxOwnFileSize` in src/support/limits.ts."""


class State:
    """The records, in the order of their lines."""

    def __init__(self) -> None:
        # By address and service name, and then by `Record.identity`, which adds the node name and the instance. One host can have
        # several instances of a service if they are imported containers.
        self._records: dict[tuple[str, str], dict[tuple[object, ...], Record]] = {}
        self.seen = ""
        """A digest of the configuration of the latest deployment that the operator's files include. The first line stores it.

        staleness.py compares it with the hosts' history, to detect that a colleague has deployed since.
        """

    def __iter__(self) -> Iterator[Record]:
        return iter([record for instances in self._records.values() for record in instances.values()])

    def find(self, address: str, service: str) -> list[Record]:
        return list(self._records.get((address, service), {}).values())

    def put(self, record: Record) -> None:
        self._records.setdefault((record.address, record.name), {})[record.identity] = record

    def replace(self, record: Record) -> None:
        """Like `put`, but ignores the node name: a renamed node's record replaces its old one. Other instances stay."""
        known = self.find(record.address, record.name)
        records = [record if each.instance == record.instance else each for each in known]
        self._records[record.address, record.name] = {each.identity: each for each in [*records, record]}

    def remove(self, record: Record) -> None:
        del self._records[record.address, record.name][record.identity]


def read(file: Path, key: bytes = b"") -> State:
    try:
        if file.stat().st_size > MAX_BYTES:
            raise RolloutError(f"The state file {file} can't be read: it is larger than {MAX_BYTES // 10**6} MB.")
        content = file.read_bytes()
    except FileNotFoundError:
        if file.is_symlink():
            raise RolloutError(f"The state file {file} can't be read: it is a broken symbolic link.") from None
        return State()
    except OSError as error:
        raise RolloutError(f"The state file {file} can't be read: {error.strerror}.") from error
    state = State()
    seen: dict[tuple[object, ...], tuple[int, Record]] = {}
    lines = [(number, line, shared_settings.definition(line)) for number, line in _lines(content)]
    shared = dict(definition for _, _, definition in lines if definition)
    for number, line, definition in lines:
        if definition:
            continue
        try:
            record = shared_settings.decode(line, shared)
            first, earlier = seen.setdefault(record.identity, (number, record))
            if first != number and _canonical(earlier) != _canonical(record):
                raise ValueError(f"line {first} has a different record for {record.name} on {record.fields['node']}")
            fields = dict(record.fields)
            goal = str(fields.pop("seen", ""))
            state.seen = state.seen or goal
            state.put(Record(fields, record.service, record.kind, key))
        except NewerFormatError as error:
            raise RolloutError(f"{file}:{number}: {error}. Update mesosc. Then [[recompile]].") from error
        except ValueError as error:
            raise RolloutError(
                f"{file}:{number}: the state file is damaged: {error}. "
                "Restore it from version control, or correct that line. Then [[recompile]]."
            ) from error
    return state


def write(file: Path, state: State) -> None:
    """Replaces the file atomically. Raises OSError."""
    records = list(state)
    if records and state.seen:
        records[0] = records[0].with_fields(seen=state.seen)
    # JSON can contain an escaped surrogate without its pair, which UTF-8 can't encode.
    content = "".join(f"{line}\n" for line in shared_settings.encode(records)).encode(errors="backslashreplace")
    if file.is_file() and file.read_bytes() == content:
        return
    partial = file.with_name(f"{file.name}.{os.getpid()}")
    try:
        partial.write_bytes(content)
        partial.chmod(0o644)
        partial.replace(file)
    finally:
        if partial.exists():
            partial.unlink()


def _lines(content: bytes) -> Iterator[tuple[int, str]]:
    """Skips blank lines. Concatenated files can have a byte-order mark on any line."""
    text = content.decode("utf-16" if content.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else "utf-8", errors="replace")
    for number, raw in enumerate(text.replace("\r\n", "\n").replace("\r", "\n").split("\n"), 1):
        line = raw.lstrip("\ufeff")
        if line.strip(" \t"):
            yield number, line


def _canonical(record: Record) -> str:
    """The record as JSON, for comparisons. Comparing the records themselves would treat `true` as equal to 1."""
    return json.dumps({**record.fields, record.kind: record.service}, sort_keys=True)
