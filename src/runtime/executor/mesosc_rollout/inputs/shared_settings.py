"""Stores the long settings of a bundle once in the state file. Each agent's firewall lists all agents.

The bundle's line has a `settingsId` instead of its settings, and one more line has both:

    {"node":"a1","format":4,"bundle":{"name":"prod-firewall","settingsId":"5d41…"}}
    {"format":4,"settingsId":"5d41…","settings":{"agents tasks":"31000-32000/tcp from …"}}
"""

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from . import readers_generated as readers
from .records import Record

FORMAT = 4
"""The same as `sharingFormat` in src/compiler/record/stored.ts."""
SHORTEST = 1024
"""In characters. Shorter settings stay in every line, where they are easier to read."""


def encode(records: Iterable[Record]) -> Iterator[str]:
    """The lines of a state file."""
    ids: dict[str, str] = {}
    for record in records:
        text = json.dumps(record.settings, separators=(",", ":")) if record.kind == "bundle" else ""
        if len(text) < SHORTEST:
            yield record.line
            continue
        if text not in ids:
            ids[text] = hashlib.sha256(text.encode()).hexdigest()[:32]
        yield replace(
            record.with_service(settings=None, settingsId=ids[text]), fields={**record.fields, "format": FORMAT}
        ).line
    for text, settings_id in ids.items():
        yield f'{{"format":{FORMAT},"settingsId":"{settings_id}","settings":{text}}}'


def definition(line: str) -> tuple[str, object] | None:
    """The ID and the settings. None for any other line."""
    match _fields(line):
        case {"settingsId": str(settings_id), **others}:
            return settings_id, others.get("settings")
    return None


def decode(line: str, shared: Mapping[str, object]) -> Record:
    """Like `Record.parse`."""
    match _fields(line):
        case {"bundle": {"settingsId": str(settings_id), **bundle}, **others}:
            if settings_id not in shared:
                raise ValueError("no line has the settings of `bundle.settingsId`")
            record = Record.parse(json.dumps({**others, "format": readers.FORMATS["bundle"], "bundle": bundle}))
            whole = replace(record, service={**record.service, "settings": shared[settings_id]})
            readers.read_bundle_record(whole.service, "bundle")
            return whole
    return Record.parse(line)


def _fields(line: str) -> dict[str, object]:
    """Empty unless the line has this format."""
    try:
        fields = json.loads(line) if '"settingsId"' in line else None
    except ValueError, RecursionError:
        return {}
    return fields if isinstance(fields, dict) and fields.get("format") == FORMAT else {}
