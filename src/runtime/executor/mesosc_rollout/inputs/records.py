"""Records: the configuration of one service or bundle on one host, as a line of JSON. docs/internals/records.md describes the format."""

import hmac
import json
import math
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import cast

from ..base.passwords import mask_passwords
from . import readers_generated as readers
from .fields import MISSING
from .quorum import Quorum

BUNDLE = "bundle@"
"""The prefix of a bundle's name wherever bundles and services are listed together."""
SECRET = re.compile(r'\{"secret": "([^":]*):?([^"]*)"\}')
"""The digest of a secret, in two parts: the fingerprint of the key, and the digest itself."""

NOT_SETTINGS = frozenset(
    {"role", "files", "clients", "access", "ensembles", "aliasedServers", "consents", "references", "joined"}
)
"""The fields of a service's record that don't configure the service."""


class NewerFormatError(ValueError):
    pass


@dataclass(frozen=True)
class Record:
    fields: Mapping[str, object]
    service: Mapping[str, object]
    """The fields of the service, or of the bundle."""
    kind: str = "service"
    key: bytes = field(default=b"", compare=False, repr=False)
    """The digest key of the output directory that the record comes from. It makes digests comparable with plain text."""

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
    def identity(self) -> tuple[object, ...]:
        """Lines with the same identity must be identical."""
        return self.fields["node"], self.fields.get("address"), self.name, self.service.get("instance")

    @property
    def options(self) -> Mapping[str, object]:
        return cast("Mapping[str, object]", self.service.get("options", {}))

    @property
    def settings(self) -> Mapping[str, object]:
        """The settings of a bundle."""
        return cast("Mapping[str, object]", self.service.get("settings", {}))

    @cached_property
    def voters(self) -> dict[str, object]:
        """The voters that a ZooKeeper server lists, by `server.N`."""
        servers = {name: each for name, each in self.options.items() if name.startswith("server.")}
        return {name: each for name, each in servers.items() if ":observer" not in str(each)}

    @cached_property
    def quorum(self) -> Quorum:
        """The quorum of a ZooKeeper server, by `server.N`."""
        return Quorum.in_options(self.voters, self.options)

    @property
    def voter_addresses(self) -> dict[str, str]:
        return {key: self.server_address(key) for key in self.voters}

    @property
    def server_key(self) -> str:
        """The option with a ZooKeeper server's own address."""
        return f"server.{self.service.get('id')}"

    def server_address(self, key: str) -> str:
        entry = self.options.get(key)
        return str(entry.get("host") if isinstance(entry, dict) else entry)

    @property
    def line(self) -> str:
        return json.dumps({**self.fields, self.kind: self.service}, separators=(",", ":"), ensure_ascii=False)

    def with_fields(self, **fields: str) -> Record:
        return replace(self, fields={**self.fields, **fields})

    def with_service(self, **fields: object) -> Record:
        """Returns a copy with these fields of the service. The value None removes a field."""
        service = {name: value for name, value in {**self.service, **fields}.items() if value is not None}
        return replace(self, service=service)

    def with_hosts(self, hosts: Mapping[str, str]) -> Record:
        """Renames the hosts in the options, and sorts lists of servers, like `withHosts` in src/readers/records/compare-values.ts."""

        def renamed(value: object) -> object:
            if isinstance(value, dict) and "host" in value:
                return {**value, "host": hosts.get(value["host"], value["host"])}
            if isinstance(value, dict) and "servers" in value:
                places = (each.rpartition(":") for each in value["servers"])
                return {**value, "servers": sorted(f"{hosts.get(host, host)}:{port}" for host, _, port in places)}
            return value

        return self.with_service(options={name: renamed(value) for name, value in self.options.items()})

    def with_drift(self) -> Record:
        """Makes `mesosc plan` report the restart that corrects the files."""
        return self.with_service(files="drifted")

    def with_temporary_rules(self) -> Record:
        """Makes `mesosc plan` report the step that closes a firewall's ports."""
        marked: dict[str, object] = {**self.settings, "temporary rules": "loaded"}
        return self.with_service(settings=marked)

    @staticmethod
    def parse(line: str) -> Record:
        """Raises ValueError with the reason."""
        fields = _parse_object(line)
        kind = "bundle" if "bundle" in fields else "service"
        readers.read_line_format(fields, "")
        if cast(int, fields.get("format", 0)) > readers.FORMATS[kind]:
            raise NewerFormatError("the line was written by a newer mesosc")
        readers.read_line_fields(fields, "")
        body = fields.pop(kind, MISSING)
        if kind == "bundle":
            readers.read_bundle_record(body, kind)
        elif "ended" in fields:
            readers.read_ended_service(body, kind)
        else:
            readers.read_service_record(body, kind)
        return Record(fields, cast("Mapping[str, object]", body), kind)


def _number(text: str) -> float | None:
    """As in JavaScript, 1.0 is an integer, and a number that overflows is serialized as null."""
    number = float(text)
    if number.is_integer():
        return int(number)
    return number if math.isfinite(number) else None


def _reject_constant(name: str) -> None:
    raise ValueError(f"{name} is not JSON")


_DECODER = json.JSONDecoder(parse_int=_number, parse_float=_number, parse_constant=_reject_constant)


def _parse_object(line: str) -> dict[str, object]:
    if line.startswith(("<<<<<<<", "|||||||", "=======", ">>>>>>>")):
        raise ValueError("unresolved merge conflict")
    if "\0" in line or "\ufffd" in line:
        raise ValueError("the line is not text in UTF-8, or in UTF-16 with a byte-order mark")
    try:
        fields = _DECODER.decode(line)
    except ValueError, RecursionError:
        raise ValueError("the line is truncated or is not JSON") from None
    if not isinstance(fields, dict):
        raise ValueError("the line is not a JSON object")
    return fields


def differences(left: Record, right: Record) -> list[str]:
    """The names of the settings that are known to differ. `incomparable_secrets` has those that may differ."""
    return [name for name, old, new in _pairs(left, right) if _compare(old, new) is False]


def incomparable_secrets(left: Record, right: Record) -> list[str]:
    """The names of the settings whose secrets have digests with different keys."""
    # The peers' credentials are left out. They are part of the JAAS file, not a setting that a host could compare.
    pairs = _pairs(left.with_service(peerCredentials=None), right)
    return [name for name, old, new in pairs if _compare(old, new) is None]


def _pairs(left: Record, right: Record) -> list[tuple[str, object, object]]:
    """The name and both values of each setting.

    Omits the fields that aren't settings, and those that only one version of mesosc writes.
    """
    pairs: list[tuple[str, object, object]] = []
    shared = left.service.keys() & right.service.keys()
    for section in sorted(shared - NOT_SETTINGS):
        old, new = left.service[section], right.service[section]
        if not (isinstance(old, dict) and isinstance(new, dict)):
            pairs.append((section, old, new))
            continue
        if section == "limits" and old != new:
            old, new = ({name: mask_passwords(text) for name, text in each.items()} for each in (old, new))
        pairs += [(name, old.get(name), new.get(name)) for name in sorted({*old, *new})]
    key = left.key or right.key
    return [(name, digest_like(old, new, key), digest_like(new, old, key)) for name, old, new in pairs]


def stored_secret(text: str, key: bytes) -> dict[str, str]:
    """A secret as a record has it, like `secretDigests` in src/compiler/emit/digest.ts. Without a key, it is unknown."""
    fingerprint, digest = (hmac.new(key, each.encode(errors="replace"), "sha256").hexdigest() for each in ("", text))
    return {"secret": f"{fingerprint[:8]}:{digest[:32]}" if key else "unknown"}


def digest_like(value: object, model: object, key: bytes) -> object:
    """Replaces each string in a value with its digest, if `model` has a digest with the same key in that place."""
    if isinstance(value, list) and isinstance(model, list) and len(value) == len(model):
        return [digest_like(item, other, key) for item, other in zip(value, model, strict=False)]
    if not isinstance(value, str) or not isinstance(model, dict) or "secret" not in model:
        return value
    secret = stored_secret(value, key)
    return secret if secret["secret"].split(":")[0] == model["secret"].split(":")[0] else value


def _compare(left: object, right: object) -> bool | None:
    """Whether two values are equal; None if that is unknown."""
    if left == right:
        return True
    old, new = json.dumps(left, sort_keys=True), json.dumps(right, sort_keys=True)
    if SECRET.sub("{}", old) != SECRET.sub("{}", new):
        return False
    secrets = zip(SECRET.findall(old), SECRET.findall(new), strict=False)
    return False if any(one[0] == other[0] and one[1] != other[1] for one, other in secrets) else None
