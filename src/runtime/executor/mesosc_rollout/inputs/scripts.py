"""Assembles the scripts that are sent to a host from the compiled files, which store shared code only once.

`[[Recompile]]` in a message is a placeholder for the advice to compile and run again (base/advice.py).
"""

import json
from collections.abc import Callable
from hashlib import sha256

from ..base.errors import RolloutError

type Read = Callable[[str], bytes]
"""Reads a file of the compiled output."""

ANY_SERVICE = "tasks/host.sh"
"""The shared part of all host scripts, without the variables and files of any service."""
END_OF_VARIABLES = b"\n# End of the facts\n"


def split_service_script(read: Read, path: str) -> tuple[bytes, bytes]:
    """Splits a service's script into its variables and its archive.

    The line between them sources the shared code. The caller sends ANY_SERVICE in place of that line.
    """
    if path == ANY_SERVICE:
        return b"", b""
    variables, end, rest = node_file(read, path).partition(END_OF_VARIABLES)
    if not end:
        raise RolloutError(f"{path} is damaged. [[Recompile]].")
    return variables + end, rest.partition(b"\n")[2]


def backup_script(read: Read, node: str, service: str) -> bytes:
    """The backup script of a service with its library inlined, because the host may not have the library yet."""
    values, _, _ = read(f"{node}/etc/mesosc/{service}-backup.sh").rpartition(b"\n# The library ")
    return values + b"\n" + read(f"{node}/etc/mesosc/lib/backup.sh")


def node_file(read: Read, path: str) -> bytes:
    """A file in NODE/.services, which may be stored as its differences from another one (src/operations/deploy/delta.ts)."""
    stored = read(path)
    if not stored.startswith(b'{"base":'):
        return stored
    try:
        delta = json.loads(stored)
        base = read(delta["base"])
        content = b"".join(
            piece.encode("latin-1") if isinstance(piece, str) else base[piece[0] : piece[0] + piece[1]]
            for piece in delta["pieces"]
        )
        if sha256(content).hexdigest() == delta["sha256"]:
            return content
    except (ValueError, LookupError, TypeError) as error:
        raise RolloutError(f"{path} is damaged. [[Recompile]].") from error
    raise RolloutError(f"{path} is based on {delta['base']}, and one of them was modified. [[Recompile]].")
