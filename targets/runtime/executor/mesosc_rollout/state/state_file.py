"""Reads and writes the state file, `out.deployed`. src/compiler/record has the other reader, with the same test cases."""

from __future__ import annotations

import codecs
import os
import re
from collections.abc import Iterator
from pathlib import Path

from ..errors import RolloutError
from .records import Record


class State:
    """The records, in the order of their lines."""

    def __init__(self) -> None:
        self._records: dict[tuple[str, str], dict[str, Record]] = {}

    def __iter__(self) -> Iterator[Record]:
        return iter([record for instances in self._records.values() for record in instances.values()])

    def find(self, address: str, service: str) -> list[Record]:
        return list(self._records.get((address, service), {}).values())

    def put(self, record: Record) -> None:
        self._records.setdefault((record.address, record.name), {})[record.instance] = record

    def remove(self, record: Record) -> None:
        del self._records[record.address, record.name][record.instance]


def path_for(project: Path) -> Path:
    return project.with_name(f"{project.name}.deployed")


def read(file: Path) -> State:
    try:
        content = file.read_bytes()
    except FileNotFoundError:
        return State()
    except OSError as error:
        raise RolloutError(f"The state file {file} can't be read: {error.strerror}.") from error
    state = State()
    for number, line in enumerate(re.split(r"\r\n?|\n", _decode(content)), 1):
        try:
            _add(state, line.lstrip("\ufeff").strip(" \t"))
        except ValueError as error:
            raise RolloutError(
                f"{file}:{number}: the state file is damaged: {error}. "
                "Restore it from version control, or correct that line. Then compile again."
            ) from error
    return state


def write(file: Path, state: State) -> None:
    """Replaces the file atomically. Raises OSError."""
    content = "".join(f"{record.line}\n" for record in state).encode()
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


def _decode(content: bytes) -> str:
    is_utf16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return content.decode("utf-16" if is_utf16 else "utf-8-sig", errors="replace")


def _add(state: State, line: str) -> None:
    if not line:
        return
    record = Record.parse(line)
    if any(each.instance == record.instance and each != record for each in state.find(record.address, record.name)):
        raise ValueError(f"an earlier line has a different record for {record.name} at {record.address}")
    state.put(record)
