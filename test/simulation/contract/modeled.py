"""The modeled side of the contract. booted.sh is the counterpart."""

from collections.abc import Iterator
from dataclasses import replace
from types import SimpleNamespace

from mesosc_rollout.hosts.connection import Command, Reply

from ..faults import FAULTS
from ..firewall import NAME as FIREWALL
from ..host import Data, Host, Predecessor, Service
from ..maintenance_commands import MaintenanceShell
from ..quorum import size
from ..world import World
from ..zookeeper import Ensemble
from .cases import NODES
from .player import Output

DEFECTS = {"crashing": "start", "hanging": "hang"}
SETTLE_SECONDS = 30


class IdleEnsemble(Ensemble):
    """Its client writes only in the event `client-writes`."""

    backup = 0

    def write(self, leader: Service, followers: list[Service]) -> None:
        pass

    def swapped(self, _epoch: int) -> None:
        pass


class ContractWorld(World):
    def __init__(self) -> None:
        super().__init__(NODES)
        # ZooKeeper prefers the highest ID.
        self.ensemble, self.favorite = IdleEnsemble(self), self.host("z2").index
        self.defects: dict[str, str] = {}
        """By the digest of the files."""

    def defect_of(self, service: Service) -> str:
        return self.defects.get(service.process.files.digest, "") if service.process else ""


class ModeledHost:
    def __init__(self, host: Host) -> None:
        self.host, self.world, self.server = host, host.world, host.service("zookeeper")
        self.reply: Reply | None = None
        host.restart_delay = 3600

    def run(self, output: Output, command: Command) -> Reply:
        self.start(output, command)
        while self.reply is None:
            self.world.clock.sleep(SETTLE_SECONDS)
        return self.reply

    def start(self, output: Output, command: Command) -> None:
        def stop(service: Service) -> None:
            if shell.predecessor_pid(service) and service.predecessor.is_disabled:
                service.kill()
            service.stop()

        def resume() -> None:
            try:
                self.host.after(next(progress), resume)
            except StopIteration as end:
                self.reply = Reply(end.value, tuple(shell.lines))

        # The simulation sends only the node's part of the preflight script.
        requirements = output.compiled.files[f"{self.host.name}/.services/preflight"]
        if command.input.endswith(requirements):
            command = replace(command, input=requirements)
        shell = MaintenanceShell(self.host, command, output.compiled.scripts.get(command.script), stop)
        shell.bundle = output.compiled.bundle_scripts.get(command.script)
        if shell.files:
            self.world.defects[shell.files.digest] = DEFECTS.get(output.name, "")
        progress, self.reply = shell.run(), None
        resume()
        self.world.clock.sleep(SETTLE_SECONDS)

    def inject(self, output: Output, event: str) -> None:
        host, server = self.host, self.server
        if event == "client-writes":
            server.data.writes = server.data.writes << 1 | 1
        elif event in ("runs-imported-service", "runs-imported-loop"):
            files, is_loop = output.compiled.final_files()[host.address, server.name], event.endswith("loop")
            server.data, server.predecessor = Data(), Predecessor(files, is_service=not is_loop, respawns=is_loop)
            server.start_predecessor()
        elif event == "ignores-reboots":
            host.ignores_reboots = True
        elif event == "loop-ends":
            server.predecessor.respawns = False
        elif event == "firewall-is-flushed":
            host.drifted_bundles = [FIREWALL]
        elif event in ("drops-probes", "accepts-probes"):
            host.rejects_probes = event == "drops-probes"
        elif event == "rejects-bundles":
            host.rejects_bundles = True
        elif event not in ("loses-quorum", "gets-tarball"):
            FAULTS[event](SimpleNamespace(change=SimpleNamespace(service=server.name)), host)
        self.world.clock.sleep(SETTLE_SECONDS)

    def tarball_checksum(self) -> str:
        return "checksum"

    def boot_id(self) -> str:
        return str(self.host.boot)

    def backup_digest(self, path: str) -> str:
        self.world.ensemble.backup = next(each.writes for each in self.host.archives if each.path == path)
        return "a" * 64

    def state(self) -> list[str]:
        return [name if value is True else f"{name} {value}" for name, value in self._state() if value]

    def _state(self) -> Iterator[tuple[str, object]]:
        host = self.host
        yield "lock", host.lock
        yield "installing", host.is_installing
        yield from (("unpacked", path) for path in host.installed)
        yield from (("history", line) for line in host.history)
        yield from (("released", holder) for holder in host.released)
        yield from (("archive", each.id) for each in host.archives)
        yield from ((f"{each.service} backup", each.line.split(" ", 2)[2]) for each in host.open_backups)
        for kind, lists in (("machines", host.machines), ("intended", host.intended)):
            for owner, words in lists.items():
                for name, address in zip(words[::2], words[1::2], strict=False):
                    yield f"{kind}-{owner.replace(' ', '-')}", f"{owner} {name} {address}"
        for name, bundle in host.bundles.items():
            archive, facts = bundle.files.digests
            state = {"owner": bundle.owner, "deployed": archive, "facts": facts}
            state["placed"] = not bundle.is_interrupted and archive
            state |= {"interrupted": bundle.is_interrupted, "temporary-rules": bool(bundle.temporary_rules)}
            yield from ((f"{name} {key}", value) for key, value in state.items())
        for name, service in host.services.items():
            yield from ((f"{name} {key}", value) for key, value in _service_state(service).items())


def _service_state(service: Service) -> dict[str, object]:
    process, restore, predecessor = service.process, service.restore, service.predecessor
    data = service.host.is_mounted and service.data
    is_readable = service.name == "zookeeper" and service.is_healthy and not process.is_overloaded
    return {
        "owner": service.owner,
        "deployed": service.deployed and service.deployed.digest,
        "facts": service.deployed and service.deployed.facts_digest,
        "placed": service.placed and not service.has_drift and service.placed.digest,
        "interrupted": service.attempt and service.attempt.is_saved,
        "undo": bool(service.undo),
        "paused": service.is_paused,
        "stopped-by": service.stopped_by,
        "held-by": restore.is_held and "restore",
        "ended": service.is_ended,
        "marker": service.has_marker,
        "pid": service.pid,
        "manual pid": process and process.is_manual and process.pid,
        "restarting": bool(service.restart_token),
        "has-data": bool(data),
        "data-id": data and data.id,
        "writes": is_readable and size(data.writes),
        "identity": service.identity,
        "restore": restore.phase and f"{restore.backup} {restore.epoch} {restore.phase}",
        "staged": bool(restore.staged),
        "predecessor-saved": predecessor and predecessor.is_saved,
        "predecessor-enabled": predecessor and predecessor.starts_at_boot,
    }
