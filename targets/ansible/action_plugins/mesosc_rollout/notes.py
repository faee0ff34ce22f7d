"""What a run of the playbook has found out so far."""

from __future__ import annotations

import fcntl
import json
import shutil
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import Any, Dict, Iterator


class Notes:
    """Values by name. Ansible runs each task in a process of its own, so they are files in a folder that goes with the run.

    said/HOST            what `look.sh` printed
    left-out/HOST        --limit leaves it out
    survey               what is left to do
    news/HOST            what the copy of what the machines have doesn't say yet
    step/N/plays         the step, and the hosts of its two plays
    step/N/state/HOST    how its service was before the step
    step/N/done/HOST     it has taken the step
    step/N/…             what one task of the step tells the next
    """

    def __init__(self, temporary: str, project: str) -> None:
        # One run can import the playbooks of several clusters.
        self.folder = Path(temporary, f"mesosc-{sha256(project.encode()).hexdigest()[:16]}")

    def read(self, name: str, default: Any = None) -> Any:
        file = self.folder / name
        return json.loads(file.read_text("utf-8")) if file.exists() else default

    def read_all(self, folder: str) -> Dict[str, Any]:
        return {file.name: json.loads(file.read_text("utf-8")) for file in sorted(self.folder.glob(f"{folder}/*"))}

    def write(self, name: str, value: Any) -> None:
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(json.dumps(value), "utf-8")

    def forget(self, name: str) -> None:
        path = self.folder / name
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)

    @contextmanager
    def alone(self) -> Iterator[None]:
        """Tasks of other hosts wait meanwhile."""
        with open(self.folder / "lock", "w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield
