"""Reads restore.json, which src/operations/backup/restore/project.ts writes, and the archive that it names."""

import json
import tarfile
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from ..base.errors import RolloutError
from ..inputs.quorum import Quorum
from ..inputs.scripts import Read
from ..inputs.types_generated import RestoreClient, RestoreFile, RestoreStep

RUN_AGAIN = "Run `mesosc restore` again."


@dataclass(frozen=True)
class Archive:
    digest: str
    """The digest of the file SHA256SUMS in the archive. The hosts verify the data against it."""
    snapshot_bytes: int
    log_bytes: int


@dataclass(frozen=True)
class RestorePlan:
    ensemble: str
    backup_source: tuple[str, str]
    """The cluster and the ensemble that the backup is from."""
    node: str
    """The server that the backup is from."""
    time: str
    """When the backup was taken."""
    epoch: int
    """The epoch of the backup's last transaction."""
    path: str
    sha256: str
    services: dict[str, str]
    """The name of the service on each server."""
    voters: tuple[str, ...]
    quorum: Quorum
    steps: tuple[RestoreStep, ...]
    clients: tuple[RestoreClient, ...]
    other_clients: str
    declared_clients: tuple[str, ...] = ()

    def read_archive(self) -> Archive:
        """Verifies the archive again, because the file may have been replaced since `mesosc restore` verified it."""
        try:
            if _sha256(Path(self.path)) != self.sha256:
                raise RolloutError(f"The archive {self.path} has changed since it was verified. {RUN_AGAIN}")
            with tarfile.open(self.path, "r:") as archive:
                sizes = {member.name: member.size for member in archive}
                sums = archive.extractfile("SHA256SUMS")
                digest = sha256(sums.read() if sums else b"").hexdigest()
        except (OSError, KeyError, tarfile.TarError) as error:
            raise RolloutError(f"The archive {self.path} can't be read ({error}). {RUN_AGAIN}") from error
        snapshots, logs = (sum(sizes[name] for name in sizes if name.startswith(part)) for part in ("data/", "log/"))
        return Archive(digest, snapshots, logs)


def read_restore_plan(read: Read, directory: Path) -> RestorePlan:
    try:
        plan: RestoreFile = json.loads(read("restore.json"))
        voters = tuple(server["node"] for server in plan["servers"] if server["isVoter"])
        return RestorePlan(
            ensemble=plan["ensemble"],
            backup_source=(plan["backup"]["cluster"], plan["backup"]["ensemble"]),
            node=plan["backup"]["node"],
            time=plan["backup"]["time"],
            epoch=int(plan["backup"].get("zxid", "0"), 16) >> 32,
            path=plan["archive"]["path"],
            sha256=plan["archive"]["sha256"],
            services={server["node"]: server["service"] for server in plan["servers"]},
            voters=voters,
            quorum=Quorum.of(voters, plan.get("weights", ())),
            steps=tuple(plan["steps"]),
            clients=tuple(plan["clients"]),
            other_clients=plan["otherClients"],
            declared_clients=tuple(f"{each['name']}: {each['action']}" for each in plan.get("declaredClients", ())),
        )
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise RolloutError(f"{directory}/restore.json is damaged ({error}). {RUN_AGAIN}") from error


def _sha256(path: Path) -> str:
    digest = sha256()
    with path.open("rb") as file:
        while block := file.read(1 << 20):
            digest.update(block)
    return digest.hexdigest()
