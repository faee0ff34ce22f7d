"""Writes what each run has sent and reported into the directory TRACES, so that compare-traces.ts can compare two commits."""

import json
import os
import re
from collections.abc import Iterable, Iterator
from hashlib import sha256
from pathlib import Path

from .invocation import Invocation
from .session import Session

RANDOM = re.compile(r"\b[0-9a-f]{16,}(?=\b|_)|(?<=commit )[0-9a-f]{7}\b|(?<=\"ca\":\")[\w+/ ,]{16,}")
"""Digests and commits, which depend on the keys, the directory and the time of each simulation."""
KEY_ID = re.compile(r"(?<=DIGEST\.)[0-9a-f]{8}(?=\.)|\b[0-9a-f]{8}(?=:DIGEST)")
TODAY = re.compile(r'(?<=":")\d{4}-\d\d-\d\d(?=")')


def write(name: str, runs: Iterable[Invocation], folder: Path) -> None:
    """Does nothing without TRACES. The file's name is a digest of `name`, which is too long, and is on the first line."""
    if directory := os.environ.get("TRACES"):
        text = "\n".join([name, *_lines(list(runs)), ""]).replace(str(folder), "FOLDER")
        file = Path(directory, f"{sha256(name.encode()).hexdigest()[:16]}.txt")
        file.write_text(TODAY.sub("DATE", KEY_ID.sub("KEY", RANDOM.sub("DIGEST", text))))


def _lines(runs: list[Invocation]) -> Iterator[str]:
    for run in runs:
        yield f"== {run.name}"
        for time, item in run.transcript:
            yield f"{time:.2f} {_describe(item) if isinstance(item, Session) else json.dumps(item, sort_keys=True)}"
        yield f"exit status {run.status}"
    for name, project in {run.name: run.project for run in runs}.items():
        yield f"== the state file of {name}"
        yield project.state


def _describe(session: Session) -> str:
    """Omits the script and the input of the command, because they are code."""
    command, status = session.command, session.reply.status if session.reply else "no reply"
    arguments = json.dumps([command.script, command.words[1:], command.variables], sort_keys=True)
    return f"{session.label}: {session.title}, within {command.seconds:.0f} s: {arguments}: {status}"
