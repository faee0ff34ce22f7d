"""Records: the configuration of one service or bundle on one host, as a line of JSON. docs/records.md describes the format."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass

Test = Callable[[object], bool]

FORMATS = {"service": 2, "bundle": 3}
BUNDLE = "bundle@"
"""The prefix of a bundle's name wherever bundles and services are listed together."""
SECRET = re.compile(r'\{"secret": "([^":]*):?([^"]*)"\}')
"""The digest of a secret, in two parts: the fingerprint of the key, and the digest itself."""


@dataclass(frozen=True)
class Record:
    fields: Mapping[str, object]
    service: Mapping[str, object]
    """The fields of the service, or of the bundle."""
    kind: str = "service"

    @property
    def name(self) -> str:
        return f"{BUNDLE if self.kind == 'bundle' else ''}{self.service['name']}"

    @property
    def address(self) -> str:
        return str(self.fields.get("address", self.fields["node"]))

    @property
    def instance(self) -> str:
        """Imported containers of one daemon can have the same service name."""
        return str(self.service.get("instance", ""))

    @property
    def line(self) -> str:
        return json.dumps({**self.fields, self.kind: self.service}, separators=(",", ":"), ensure_ascii=False)

    def with_fields(self, **fields: str) -> Record:
        return Record({**self.fields, **fields}, self.service, self.kind)

    def with_service(self, **fields: object) -> Record:
        """None removes a field."""
        service = {name: value for name, value in {**self.service, **fields}.items() if value is not None}
        return Record(self.fields, service, self.kind)

    def with_drift(self) -> Record:
        """Makes `mesosc plan` report the restart that corrects the files."""
        return Record(self.fields, {**self.service, "files": "drifted"}, self.kind)

    def with_temporary_rules(self) -> Record:
        """Makes `mesosc plan` report the step that closes a firewall's ports."""
        settings = self.service.get("settings")
        marked = {**(settings if isinstance(settings, dict) else {}), "temporary rules": "loaded"}
        return Record(self.fields, {**self.service, "settings": marked}, self.kind)

    @staticmethod
    def parse(line: str) -> Record:
        """Raises ValueError with the reason."""
        try:
            fields = json.loads(line)
        except (ValueError, RecursionError):
            is_conflict = line.startswith(("<<<<<<<", "|||||||", "=======", ">>>>>>>"))
            raise ValueError("unresolved merge conflict" if is_conflict else "not a complete line of JSON") from None
        if "\ufffd" in line:
            raise ValueError("not text in UTF-8, or in UTF-16 with a byte-order mark")
        kind = _validate(fields)
        return Record({name: value for name, value in fields.items() if name != kind}, fields[kind], kind)


def _validate(fields: object) -> str:
    """Returns the kind of the record. Ignores unknown fields."""
    if not isinstance(fields, dict):
        raise ValueError("not a JSON object")
    kind = "bundle" if "bundle" in fields else "service"
    version, body = fields.get("format"), fields.get(kind)
    if isinstance(version, int) and version > FORMATS[kind]:
        raise ValueError("written by a newer version of mesosc")
    if not isinstance(body, dict) or "node" not in fields or "name" not in body:
        raise ValueError(f"the node or the {kind} is missing")
    if kind == "service" and "program" not in body:
        raise ValueError("the daemon of the service is missing")
    for values, types in ((fields, LINE_FIELDS), (body, BUNDLE_FIELDS if kind == "bundle" else SERVICE_FIELDS)):
        for name in [name for name in types if name in values and not types[name](values[name])]:
            raise ValueError(f"`{name}` has a wrong value")
    return kind


def _is_string(value: object) -> bool:
    return isinstance(value, str)


def _is_integer(value: object) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def _is_date(value: object) -> bool:
    return isinstance(value, str) and re.fullmatch(r"\d{4}-\d\d-\d\d", value) is not None


def _is_text(value: object) -> bool:
    return isinstance(value, str) or (isinstance(value, dict) and isinstance(value.get("secret"), str))


def _is_list(value: object, is_item: Test = _is_text) -> bool:
    return isinstance(value, list) and all(map(is_item, value))


def _is_map(value: object, is_item: Test = _is_string) -> bool:
    return isinstance(value, dict) and all(map(is_item, value.values()))


def _is_option(value: object) -> bool:
    if not isinstance(value, dict) or "secret" in value:
        return _is_text(value) or _is_list(value)
    is_address = _is_string(value.get("host")) and _is_string(value.get("ports"))
    return is_address or _is_map(value.get("parts")) or _is_list(value.get("servers"), _is_string)


LINE_FIELDS: dict[str, Test] = {
    **dict.fromkeys(("node", "address", "os", "cluster"), _is_string),
    **dict.fromkeys(("unreached", "ended"), _is_date),
    "format": _is_integer,
}
SERVICE_FIELDS: dict[str, Test] = {
    **dict.fromkeys(
        ("name", "program", "role", "instance", "release", "packaging", "init", "user", "files"), _is_string
    ),
    "ca": _is_string,
    "id": _is_integer,
    "joined": _is_integer,
    "clients": lambda value: _is_list(value, lambda each: isinstance(each, dict)),
    "access": lambda value: _is_map(value, lambda parts: _is_map(parts, _is_text)),
    "limits": _is_map,
    "options": lambda value: _is_map(value, _is_option),
    "environment": lambda value: _is_map(value, _is_text),
    "jvm": _is_list,
    "predecessor": lambda value: isinstance(value, dict) and _is_string(value.get("kind")),
}
BUNDLE_FIELDS: dict[str, Test] = {
    **dict.fromkeys(("name", "service", "files"), _is_string),
    "settings": lambda value: _is_map(value, _is_text),
}


def differences(left: Record, right: Record) -> list[str]:
    """The names of the settings that are known to differ. `incomparable_secrets` has those that may differ."""
    return [name for name, old, new in _pairs(left, right) if _compare(old, new) is False]


def incomparable_secrets(left: Record, right: Record) -> list[str]:
    """The names of the settings whose secrets have digests with different keys."""
    return [name for name, old, new in _pairs(left, right) if _compare(old, new) is None]


def _pairs(left: Record, right: Record) -> list[tuple[str, object, object]]:
    """Leaves out the fields that only one version of mesosc writes, and those that aren't settings."""
    pairs: list[tuple[str, object, object]] = []
    for field in sorted(
        (left.service.keys() & right.service.keys()) - {"role", "files", "clients", "access", "joined"}
    ):
        old, new = left.service[field], right.service[field]
        if isinstance(old, dict) and isinstance(new, dict):
            pairs += [(name, old.get(name), new.get(name)) for name in sorted({*old, *new})]
        else:
            pairs.append((field, old, new))
    return pairs


def _compare(left: object, right: object) -> bool | None:
    """Whether two values are equal; None if that is unknown."""
    if left == right:
        return True
    old, new = json.dumps(left, sort_keys=True), json.dumps(right, sort_keys=True)
    if SECRET.sub("{}", old) != SECRET.sub("{}", new):
        return False
    secrets = zip(SECRET.findall(old), SECRET.findall(new))
    return False if any(one[0] == other[0] and one[1] != other[1] for one, other in secrets) else None
