"""The faults that can occur during a run. Each affects one host, and lasts until `repair` unless noted otherwise."""

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from mesosc_rollout.inputs.records import Record

from .host import Data, Host, Service
from .mesos_faults import MESOS_FAULTS
from .quorum import Quorum
from .zookeeper import EPOCH

if TYPE_CHECKING:
    from .scenario import Simulation
    from .world import World

type Inject = Callable[["Simulation", Host], None]


def _service(simulation: Simulation, host: Host) -> Service:
    return host.service(simulation.change.service)


def _has_peers(service: Service) -> bool:
    """Whether the service is one of several members with data. A single member's data is always authoritative."""
    holders = [
        each for each in service.host.world.services() if each.name == service.name and each.data and each.deployed
    ]
    return service in holders and sum(bool(each.pid) for each in holders if each is not service) >= 2


def _destroy_data(host: Host) -> None:
    for service in host.services.values():
        model = host.world.model(service)
        if isinstance(model, Quorum):
            model.destroy(service)
        # The file `myid` is in the data directory.
        service.has_drift = service.name == "zookeeper"


def dies(_: Simulation, host: Host) -> None:
    host.power_off()


def reboots(_: Simulation, host: Host) -> None:
    host.power_off()
    host.world.clock.after(20, host.power_on)


def loses_ssh(_: Simulation, host: Host) -> None:
    host.has_ssh = False
    host.drop_sessions()


def drops_connection(_: Simulation, host: Host) -> None:
    host.drop_sessions()


def hangs(_: Simulation, host: Host) -> None:
    """The host hangs for 100 s, and then its commands continue."""
    host.freeze()
    host.world.clock.after(100, host.thaw)


def loses_data(simulation: Simulation, host: Host) -> None:
    reboots(simulation, host)
    _destroy_data(host)


def corrupts_data(simulation: Simulation, host: Host) -> None:
    service = _service(simulation, host)
    host.world.model(service).corrupt(service)


def log_writes_fail(simulation: Simulation, _: Host | None) -> None:
    """All disks were full for a moment, under servers that don't exit at the error."""
    for service in simulation.world.ensemble.members():
        service.process.logged_writes = service.data.writes


def is_reinstalled(simulation: Simulation, host: Host) -> None:
    loses_data(simulation, host)
    host.history, host.progress, host.displaced = [], {}, ""
    host.services, host.machines, host.intended, host.lock = {}, {}, {}, ""
    host.open_backups, host.installed = [], []


def loses_mount(simulation: Simulation, host: Host) -> None:
    reboots(simulation, host)
    host.is_mounted = False


def fills_disk(_: Simulation, host: Host) -> None:
    host.is_writable = False


def fills_backup_disk(_: Simulation, host: Host) -> None:
    host.rejects_backups = True


def lacks_software(simulation: Simulation, host: Host) -> None:
    host.lacks_software = [simulation.change.service]


def crashes(simulation: Simulation, host: Host) -> None:
    service = _service(simulation, host)
    service.crash(service.process)


def is_stopped(simulation: Simulation, host: Host) -> None:
    _service(simulation, host).stop()


def is_overloaded(simulation: Simulation, host: Host) -> None:
    _service(simulation, host).process.is_overloaded = True


def rejects_probes(_: Simulation, host: Host) -> None:
    host.rejects_probes = True


def is_started_by_hand(simulation: Simulation, host: Host) -> None:
    service = _service(simulation, host)
    files = service.process.files
    service.kill()
    service.launch(files, is_manual=True)


def respawns(simulation: Simulation, host: Host) -> None:
    _service(simulation, host).predecessor.respawns = True


def shares_unit(simulation: Simulation, host: Host) -> None:
    _service(simulation, host).predecessor.is_shared = True


def has_foreign_data(simulation: Simulation, host: Host) -> None:
    """An operator stops the service, and restores the backup of a different cluster."""
    service = _service(simulation, host)
    service.kill()
    host.world.model(service).destroy(service)
    service.data = Data(writes=0, position=9 * EPOCH, is_initialized=True, id="other", is_foreign=True)


def serves_foreign_data(simulation: Simulation, host: Host) -> None:
    """A ZooKeeper server runs standalone with unrelated data, which has no ID."""
    service = _service(simulation, host)
    record = service.process.files.record
    options = {name: value for name, value in record.service["options"].items() if not name.startswith("server.")}
    files = replace(service.placed, line=Record(record.fields, {**record.service, "options": options}).line)
    has_foreign_data(simulation, host)
    service.data.id, service.placed, service.has_drift = "", files, True
    service.start()


def all_are_overloaded(simulation: Simulation, _: Host) -> None:
    for host in simulation.world.hosts.values():
        if _service(simulation, host).process:
            is_overloaded(simulation, host)


def power_fails(simulation: Simulation, _: Host) -> None:
    for host in simulation.world.hosts.values():
        reboots(simulation, host)


def certificates_expire(simulation: Simulation, _: Host) -> None:
    """The files have been renewed, but the running servers keep the certificates that they have loaded."""
    for service in simulation.world.services():
        if service.process and service.process.files.has_peer_tls:
            service.process.has_expired_certificate = True


def command_is_slow(simulation: Simulation, _: Host) -> None:
    simulation.world.latency = 80


def command_is_stuck(simulation: Simulation, _: Host) -> None:
    simulation.world.holds_next_command = True


def controller_is_killed(simulation: Simulation, _: Host) -> None:
    simulation.operator.runs[-1].kill()


def operator_interrupts(simulation: Simulation, _: Host) -> None:
    simulation.operator.runs[-1].has_interruption = True


def is_edited(simulation: Simulation, host: Host) -> None:
    _service(simulation, host).has_drift = True


def _defect(kind: str) -> Inject:
    def inject(simulation: Simulation, _: Host) -> None:
        world = simulation.world
        world.defect, world.proven = kind, {each.deployed.digest for each in world.services() if each.deployed}

    return inject


def _rival(*, reverts: bool = False, unlocks: bool = False, misses_victim: bool = False) -> Inject:
    return lambda simulation, host: simulation.start_rival(reverts, unlocks, (host.name,) if misses_victim else ())


INTERRUPTION = "operator-interrupts"
OF_ONE_HOST: dict[str, Inject] = {
    "dies": dies,
    "reboots": reboots,
    "loses-ssh": loses_ssh,
    "drops-connection": drops_connection,
    "hangs": hangs,
    "loses-data": loses_data,
    "corrupts-data": corrupts_data,
    "is-reinstalled": is_reinstalled,
    "loses-mount": loses_mount,
    "fills-disk": fills_disk,
    "fills-backup-disk": fills_backup_disk,
    "crashes": crashes,
    "is-stopped": is_stopped,
    "is-overloaded": is_overloaded,
    "rejects-probes": rejects_probes,
    "is-started-by-hand": is_started_by_hand,
    "respawns": respawns,
    "shares-unit": shares_unit,
    "has-foreign-data": has_foreign_data,
    "serves-foreign-data": serves_foreign_data,
    "rival-unlocks-all-but": _rival(unlocks=True, misses_victim=True),
}
WITHOUT_VICTIM: dict[str, Inject] = {
    "all-are-overloaded": all_are_overloaded,
    "power-fails": power_fails,
    "certificates-expire": certificates_expire,
    "command-is-slow": command_is_slow,
    "command-is-stuck": command_is_stuck,
    "controller-is-killed": controller_is_killed,
    INTERRUPTION: operator_interrupts,
    "rival-runs": _rival(),
    "rival-unlocks": _rival(unlocks=True),
    "rival-unlocks-and-reverts": _rival(unlocks=True, reverts=True),
}
FROM_THE_START: dict[str, Inject] = {
    "files-do-not-start": _defect("start"),
    "files-fail-in-leader": _defect("lead"),
    "files-hang": _defect("hang"),
    "files-prevent-registration": _defect("register"),
}
FAULTS = {**OF_ONE_HOST, **WITHOUT_VICTIM, **FROM_THE_START, "lacks-software": lacks_software, "is-edited": is_edited}
# No campaign has this fault, because any later crash of a majority loses writes, whatever the executor does.
FAULTS["log-writes-fail"] = log_writes_fail
FAULTS.update(MESOS_FAULTS)


def can_happen(kind: str, simulation: Simulation, host: Host | None) -> bool:
    """Whether the fault has something to act on now."""
    world = simulation.world
    if kind.startswith("rival"):
        return not world.has_rival
    if kind == "certificates-expire":
        return any(each.process and each.process.files.has_peer_tls for each in world.services())
    if kind in ("controller-is-killed", INTERRUPTION):
        return any(run.status is None and not run.is_killed for run in simulation.operator.runs[-1:])
    if host is None:
        return True
    service = host.services.get(simulation.change.service) or Service(host, simulation.change.service)
    is_replaceable = _has_peers(service) and not host.is_busy
    conditions = {
        "corrupts-data": service.data,
        "crashes": service.process,
        "is-stopped": service.process or service.restart_token,
        "is-overloaded": service.process,
        "is-started-by-hand": service.process and not host.is_busy,
        "respawns": service.predecessor,
        "shares-unit": service.predecessor,
        "has-foreign-data": is_replaceable,
        "serves-foreign-data": is_replaceable and service.process and service.name == "zookeeper",
        "drops-connection": host.sessions,
    }
    return bool(conditions.get(kind, True))


def repair(world: World) -> None:
    """Repairs what the playbook can't. Lost data stays lost, and stopped services stay stopped."""
    world.moments.close()
    world.defect, world.latency, world.holds_next_command = "", 0, False
    world.agents.repair()
    for host in world.hosts.values():
        host.has_ssh, host.is_writable, host.rejects_probes, host.lacks_software = True, True, False, []
        host.rejects_backups = False
        if not host.is_mounted:
            host.power_off()
            host.is_mounted = True
        host.power_on()
    for service in world.services():
        if service.predecessor:
            service.predecessor.respawns = service.predecessor.is_shared = False
        if service.process:
            service.process.is_overloaded = False
            if not service.process.is_listening:
                service.crash(service.process)
