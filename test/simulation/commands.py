"""The host commands of src/runtime/host/rollout. The methods are named after the shell functions.

A command is a generator that yields the seconds for which it waits. Exchanging files and moving data are single steps here:
test/integration interrupts the real scripts inside them. contract/cases.txt compares the model with the scripts.
"""

import json
import re
from base64 import b64encode
from collections.abc import Callable, Generator, Iterator
from dataclasses import asdict, replace

from mesosc_rollout.facts.findings import parse_requirements
from mesosc_rollout.hosts.connection import Command
from mesosc_rollout.inputs.records import BUNDLE
from mesosc_rollout.inputs.types_generated import RequirementJson

from .compiler import BundleFiles, Files
from .host import HEALTHY, Archive, Attempt, Bundle, Data, Host, Restore, Service

type Waiting[Value] = Generator[float, None, Value]

PROBE_SECONDS = 10
DISRUPTIVE = ("change", "revert", "pause", "hand_over", "take_over", "stop", "add_voter")


def is_uninstalled(requirement: RequirementJson, host: Host) -> bool:
    """With `install = true`, a host has no tarballs and no named packages until a rollout installs them."""
    if requirement["test"] == "package":
        return requirement["claim"].split(" ")[2] not in host.installed
    tarball = requirement["failures"].get("missing", {}).get("installs", {}).get("tarball")
    return tarball is not None and tarball["prefix"] not in host.installed


class Stage(float):
    """A short wait between two effects of a command. Faults are injected there too, so it is named after the first."""

    name: str

    def __new__(cls, name: str) -> Stage:
        stage = super().__new__(cls, 0.11)
        stage.name = name
        return stage


class ExitError(Exception):
    def __init__(self, status: int, message: str) -> None:
        self.status, self.message = status, message


class Shell:
    """One call of a script. `stop_service` reports to the invariants."""

    def __init__(
        self, host: Host, command: Command, files: Files | None, stop_service: Callable[[Service], None]
    ) -> None:
        self.host, self.world, self.clock = host, host.world, host.world.clock
        self.command, self.variables, self.files, self.stop_service = command, command.variables, files, stop_service
        self.holder = self.variables["holder"]
        self.lines: list[str] = []
        self.has_flock = False
        self.bundle: BundleFiles | None = None
        """Set if the script is that of a bundle."""

    def run(self) -> Waiting[int]:
        name, *words = self.command.words
        try:
            yield from getattr(self, f"do_{name}")(*words) or ()
            status = 0
        except ExitError as error:
            self.lines.append(error.message)
            status = error.status
        if self.has_flock:
            self.host.is_busy = False
        return status

    @property
    def service(self) -> Service:
        return self.host.service(self.files.service)

    def _is_set(self, variable: str) -> bool:
        return self.variables.get(variable) == "True"

    def _poll(self, seconds: float) -> Iterator[float]:
        """Polls with growing intervals, because polling is most of the cost of a timeout."""
        deadline, wait = self.clock.now + seconds, 0.5
        while self.clock.now < deadline:
            yield min(wait, deadline - self.clock.now + 0.001)
            wait *= 1.3

    # lock.sh

    def can_take_lock(self) -> bool:
        host = self.host
        if host.lock not in ("", self.holder) and self.variables["replaces"] not in (host.lock, "any"):
            self.lines.append(f"locked earlier {host.lock} {round(self.clock.now - host.lock_renewed)}")
            return False
        return True

    def take_lock(self) -> bool:
        host = self.host
        if not self.can_take_lock():
            return False
        if not host.is_writable:
            self.lines.append("problem the lock in /var/lib/mesosc can't be written: No space left on device")
            self.lines.append("unwritable")
            return False
        host.lock, host.lock_renewed = self.holder, self.clock.now
        return True

    def holds_lock(self) -> bool:
        if not self.holder or self.host.lock != self.holder:
            return False
        self.host.lock_renewed = self.clock.now
        return True

    def is_busy(self, seconds: float) -> Waiting[bool]:
        for wait in self._poll(seconds):
            if not self.host.is_busy:
                break
            yield wait
        return self.host.is_busy

    def open_records(self) -> Waiting[None]:
        if (yield from self.is_busy(60)):
            raise ExitError(2, "Another process is changing a service on this host. Nothing was changed here.")
        self.host.is_busy = self.has_flock = True
        self.check_permit()
        self.record_deployment()

    def record_deployment(self) -> None:
        line, host = self.variables.get("deployment"), self.host
        if line and self.holds_lock() and host.is_writable:
            others = [each for each in host.history if each.split(" ", 3)[:3] != line.split(" ", 3)[:3]]
            if line.split(" ", 4)[3] != "undone" or others != host.history:
                host.history = [*others, line]

    def require_space(self, status: int) -> None:
        if not self.host.is_writable:
            raise ExitError(status, "No space left on device")

    def check_permit(self) -> None:
        if self.variables.get("permit"):
            boot, deadline = self.variables["permit"].split(" ")
            if not self.holds_lock():
                raise ExitError(2, "This run has lost its lock: another run has taken over. Nothing was changed here.")
            if boot != str(self.host.boot) or int(self.clock.now) > int(deadline):
                raise ExitError(2, "The command arrived too long after the health checks. Nothing was changed here.")

    def do_note_release(self) -> None:
        self.require_space(1)
        self.host.released.append(self.holder)

    def do_pull_image(self) -> None:
        """Images aren't modeled."""

    def do_intend(self, owner: str, *hosts: str) -> None:
        if not self.holds_lock():
            raise ExitError(2, "This run has lost its lock: another run has taken over.")
        self.require_space(1)
        self.host.intended[owner] = hosts

    def do_release(self, owner: str = "", *hosts: str) -> None:
        if self.host.lock != self.holder:
            return
        self.record_deployment()
        for service in self.host.services.values():
            service.undo = None
            if service.predecessor and service.deployed:
                service.predecessor.is_saved = False
        self.host.lock = ""
        if owner and self.host.machines.get(owner) != hosts:
            self.require_space(4)
            self.host.machines[owner] = hosts
        self.host.intended.pop(owner, None)

    def do_remember(self, owner: str) -> Waiting[None]:
        yield from self.open_records()
        self.require_space(4)
        self.service.deployed, self.service.owner = self.files, owner

    def do_enable_at_boot(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        self.host.disabled = [each for each in self.host.disabled if each != name]

    # install.sh

    def do_install_software(self) -> Waiting[None]:
        host, command = self.host, self.variables.get("daemon_command")
        packages = self.variables.get("daemon_packages", "").split()
        yield from self.open_under_lock()
        daemons, was_interrupted = self.variables.get("daemon_services", "").split(), host.is_installing
        if host.installing_daemons and not daemons:
            raise ExitError(2, f"The installation of {host.installing_daemons[0]} was interrupted.")
        if (
            (packages or command or daemons)
            and "permit" not in self.variables
            and any(s.pid for s in host.services.values())
        ):
            self.world.violate("ungated installation", f"{host.name} runs a service")
        host.is_installing, host.installing_daemons = True, [*host.installing_daemons, *daemons]
        yield Stage("installing")
        if command != "false" or not was_interrupted:
            host.is_installing, host.installing_daemons = False, []
        if command == "false":
            raise ExitError(4, "The command has failed.")
        self.require_space(4)
        host.installed += packages
        if packages or command:
            host.lacks_software = []

    def do_install_tarball(self, prefix: str, _checksum: str) -> Waiting[None]:
        yield from self.open_under_lock()
        if prefix in self.host.installed and not self.host.lacks_software:
            raise ExitError(2, f"{prefix} exists, but is not a complete installation. Move it aside.")
        yield Stage("unpacking")
        self.require_space(4)
        self.host.installed.append(prefix)
        self.host.lacks_software = []

    # predecessor.sh and handover.sh

    def has_predecessor(self, service: Service) -> bool:
        is_known = f"\n{service.name} kind " in f"\n{self.variables.get('imported')}"
        predecessor = service.predecessor
        return bool(predecessor and (is_known or predecessor.is_saved) and not (service.deployed or service.is_ended))

    def predecessor_pid(self, service: Service) -> int:
        process = service.process
        return process.pid if process and process.is_manual and self.has_predecessor(service) else 0

    def obstacle(self, service: Service) -> str:
        is_shared = self.predecessor_pid(service) and service.predecessor.is_shared
        return f"{service.name} can't be handed over: its service also runs other programs." if is_shared else ""

    def stop_predecessor(self, service: Service, failure: int = 4) -> Waiting[None]:
        predecessor = service.predecessor
        if not self.has_predecessor(service):
            return
        if self.obstacle(service):
            raise ExitError(failure, self.obstacle(service))
        self.require_space(failure)
        predecessor.is_saved = predecessor.is_disabled = True
        yield Stage("predecessor disabled")
        if self.predecessor_pid(service):
            self.stop_service(service)
            yield Stage("predecessor stopped")
            if predecessor.respawns:
                service.start_predecessor()
                raise ExitError(failure, "The imported daemon was stopped, but something has started it again.")

    def restore_predecessor(self, service: Service) -> None:
        if self.has_predecessor(service):
            service.predecessor.is_saved = service.predecessor.is_disabled = False

    def start_as_before(self, service: Service) -> bool:
        if not self.has_predecessor(service):
            return service.start()
        service.start_predecessor()
        return service.process is not None

    # gather.sh

    def do_gather(self, *words: str) -> Waiting[None]:
        host, say = self.host, self.lines.append
        waits = (self._is_set("is_review") and self.can_take_lock()) or (self.holder and self.take_lock())
        if waits and (yield from self.is_busy(60)):
            say("problem an earlier run is still changing a service. Wait until it has finished.")
        if self._is_set("with_preflight"):
            self.do_preflight()
        same, wanted, bundles = set(), set(), {}
        for name, digest, facts_digest in zip(words[::5], words[1::5], words[4::5], strict=False):
            if name.startswith(BUNDLE):
                bundles[name] = (digest, facts_digest)
                continue
            service = host.service(name)
            if digest == "off":
                say(f"off {name}")
            elif digest == "left" and (
                service.owner is not None or service.pid or service.restart_token or self.has_predecessor(service)
            ):
                say(f"left {name}")
            elif digest != "left":
                wanted.add(name)
                if self.compare_with_project(service, digest.partition(",")[0], facts_digest):
                    same.add(name)
        self.lines += [f"obstacle {each}" for each in map(self.obstacle, host.services.values()) if each]
        yield from self.list_services(same, wanted)
        self.list_bundles(bundles)
        self.lines += [f"displaced {host.displaced}"] if host.displaced else []
        self.lines += [each.line for each in host.open_backups]
        for keyword, lists in (("machine", host.machines), ("intended", host.intended)):
            for owner, hosts in lists.items():
                self.lines += [
                    f"{keyword} {owner} {name} {address}"
                    for name, address in zip(hosts[::2], hosts[1::2], strict=False)
                ]
        if any(line.startswith("ended ") for line in self.lines):
            found = [
                re.match(r'1 (\S+) .*"goal":"([0-9a-f.]+)".*"commit":"([0-9a-f]*)"', each) for each in host.history
            ]
            self.lines += sorted({f"earlier {' '.join(each.groups())}" for each in found if each})
        latest = {each.split(" ", 2)[1]: each for each in host.history if each.split(" ", 4)[3] != "undone"}
        self.lines += [f"history {each}" for each in latest.values()]
        self.lines += [f"released {holder}" for holder in host.released]
        self.lines += [f"storage {each}" for each in host.storage if self._is_set("with_storage")]
        self.lines += [f"connected {each}" for each in host.connected]
        self.lines += [f"dynamic-ports {host.dynamic_ports}", *(f"bridge {each}" for each in host.bridges)]
        self.lines += [f"here {host.index} {host.boot}", "end"]

    def do_preflight(self) -> None:
        now = round(1000 * (self.clock.now + self.host.clock_offset))
        self.lines += [f"preflight begin {now}", f"preflight end {now}"]
        for index, requirement in enumerate(parse_requirements(self.command.input.lstrip())):
            outcome = self.host.outcomes.get(requirement["test"], "systemd" if requirement["test"] == "init" else "ok")
            is_executable = requirement["claim"].split(" ")[1:3] == ["can", "run"]
            is_lacking = is_executable and requirement["service"] in self.host.lacks_software
            if is_lacking or is_uninstalled(requirement, self.host):
                outcome = "missing"
            elif requirement["test"] == "installation" and self.host.is_installing:
                outcome = (
                    "interrupted" if requirement.get("service") in (self.host.installing_daemons or [None]) else "ok"
                )
            self.lines.append(f"preflight {index} {outcome}")

    def do_drift(self) -> None:
        """The model has no contents, so all drift is a missing file."""
        if self.files and self.service.has_drift:
            self.lines.append(f"drift private - - = = /etc/{self.service.name}")
        self.lines.append("end")

    def compare_with_project(self, service: Service, digest: str, facts_digest: str) -> bool:
        deployed = service.deployed
        is_interrupted = (service.attempt and service.attempt.is_saved) or (service.is_paused and not service.pid)
        is_placed = service.placed is not None and service.placed.digest == digest
        if deployed is None:
            self.lines.append(f"new {service.name}")
        elif is_interrupted or deployed.digest != digest or service.has_drift or not is_placed:
            self.lines.append(f"changed {service.name}")
            if service.has_drift and not (service.attempt and service.attempt.is_saved):
                self.lines.append(f"drifted {service.name}")
        else:
            self.lines.append(f"same {service.name}")
            if service.name in self.host.disabled:
                self.lines.append(f"disabled {service.name}")
            if deployed.facts_digest == facts_digest:
                return True
            self.lines.append(f"outdated {service.name}")
        return False

    def list_services(self, same: set[str], wanted: set[str]) -> Waiting[None]:
        for name, service in list(self.host.services.items()):
            if service.is_ended:
                self.lines.append(f"ended {name} {service.last_quorum}")
            if service.owner is None:
                continue
            self.lines.append(f"record {name} {service.owner}")
            if name not in same:
                self.lines.append(f"deployed {service.deployed.line if service.deployed else ''}")
            if service.attempt and service.attempt.is_saved:
                self.lines.append(f"pending {service.attempt.pending.line}")
                self.list_placed_voters(service)
            if name in wanted and service.deployed:
                self.report(service, (yield from self.state(service)), service.deployed)

    def list_placed_voters(self, service: Service) -> None:
        for name, value in service.placed.options.items() if service.placed else ():
            if name == "quorum" or name.startswith("server."):
                text = value if name == "quorum" else f"{value['host']}:{value['ports']}"
                self.lines.append(f"placed {service.name} {name}={text}")

    # bundles.sh

    def list_bundles(self, planned: dict[str, tuple[str, str]]) -> None:
        for name, bundle in self.host.bundles.items():
            state = "same" if bundle.files.digests == planned.get(name) else "changed"
            if bundle.is_interrupted or name in self.host.drifted_bundles:
                state = "drifted"
            self.lines += [f"bundle {name} {state} {bundle.owner}", f"bundle-record {bundle.files.record.line}"]
            self.lines += [
                f"temporary-rules {name} {each}" for each in re.findall("# rules (.*)", bundle.temporary_rules)
            ]

    def open_under_lock(self) -> Waiting[None]:
        yield from self.open_records()
        if not self.holds_lock():
            raise ExitError(2, "This run has lost its lock: another run has taken over. Nothing was changed here.")

    def do_deliver(self, owner: str) -> Waiting[None]:
        yield from self.open_under_lock()
        yield from self.replace_bundle(owner)

    def replace_bundle(self, owner: str) -> Waiting[None]:
        host, name = self.host, self.bundle.record.name
        self.require_space(4)
        if host.rejects_bundles and name in host.bundles:
            host.bundles[name].is_interrupted = True
            raise ExitError(3, "Its previous files could not be restored either.")
        if host.rejects_bundles:
            raise ExitError(1, "Rolled back; no service was restarted.")
        host.bundles.setdefault(name, Bundle(owner, self.bundle)).is_interrupted = True
        yield Stage("replacing")
        host.bundles[name] = Bundle(owner, self.bundle, temporary_rules=host.bundles[name].temporary_rules)
        host.drifted_bundles = [each for each in host.drifted_bundles if each != name]

    def do_remove_bundle(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        if name in self.host.bundles:
            self.host.bundles[name].is_interrupted = True
            self.require_space(4)
            yield Stage("removing")
            del self.host.bundles[name]

    def do_removed_lines(self, name: str) -> None:
        if name in self.host.bundles:
            self.lines.append(f"old {self.host.bundles[name].files.digests[0]}")

    # firewall.sh

    def do_open_ports(self, name: str, owner: str) -> Waiting[None]:
        yield from self.open_under_lock()
        self.require_space(4)
        if self.host.rejects_bundles:
            raise ExitError(4, "Its new rules can't be loaded.")
        if owner:
            self.host.bundles.setdefault(name, Bundle(owner, self.bundle))
        self.host.bundles[name].temporary_rules = self.command.input.decode()
        if owner:
            yield from self.replace_bundle(owner)
        else:
            self.reload_rules(name)

    def do_close_ports(self, name: str) -> Waiting[None]:
        yield from self.open_under_lock()
        self.host.bundles[name].temporary_rules = ""
        self.reload_rules(name)

    def reload_rules(self, name: str) -> None:
        if self.host.rejects_bundles:
            raise ExitError(4, "The rules can't be loaded, so the table is unchanged.")
        self.host.drifted_bundles = [each for each in self.host.drifted_bundles if each != name]

    # backup.sh

    def do_back_up(self, name: str = "") -> Waiting[None]:
        yield from self.open_under_lock()
        service = self.host.service(name) if name else self.service
        is_current = service.is_healthy and not service.process.is_overloaded
        is_only_voter_down = not name and not self.files.peers and not service.is_up
        if not (is_current or is_only_voter_down or self.variables["allows_stale"] or self.find_archive(service)):
            raise ExitError(1, f"mesosc: {service.name} is not serving clients.")
        if is_current:
            self.world.model(service).probed(service)
        if not (yield from self.take_backup(service)):
            raise ExitError(1, "mesosc: can't write the archive.")

    def do_find_archives(self, _cluster: str, ensemble: str, *_: str) -> None:
        """The model has one backup directory, and one ensemble."""
        host, service = self.host, self.world.masters.name if ensemble == "masters" else "zookeeper"
        if host.lacks_backup_disk:
            self.lines.append("unreadable /backup is not mounted")
        else:
            self.lines += [f"newest {each.path}" for each in host.archives if each.service == service][-1:]
        self.lines.append("end")

    def has_last_backup(self, service: Service) -> bool:
        return service.name in self.variables.get("last_backups", "").split()

    def find_archive(self, service: Service) -> Archive | None:
        wanted = (service.name, self.variables["backup_id"])
        return next((each for each in self.host.archives if (each.service, each.id) == wanted), None)

    def take_backup(self, service: Service) -> Waiting[bool]:
        host, wanted = self.host, [self.variables[f"backup_{name}"] for name in ("id", "reason", "origin")]
        if self.has_last_backup(service) and host.is_mounted and not service.data:
            self.lines.append(f"report {service.name} no-data")
            return True
        archive = self.find_archive(service)
        has_script = (
            f"{BUNDLE}{service.name}-backup" in host.bundles if self.has_last_backup(service) else self.command.input
        )
        if archive is None:
            if host.rejects_backups or not (host.is_mounted and service.data and has_script):
                return False
            archive = Archive(service.name, *wanted, replace(service.data), self.clock.now)
            yield Stage("data read")
            host.archives.append(archive)
            yield Stage("archived")
        if archive not in host.open_backups:
            if not host.is_writable:
                return False
            host.open_backups.append(archive)
        self.lines.append(archive.line)
        return True

    def back_up_stopped(self, attempt: Attempt) -> Waiting[None]:
        service = self.service
        if "backup_id" not in self.variables:
            return
        self.stop_service(service)
        if not (yield from self.take_backup(service)):
            if attempt.before not in ("new", "stopped", "paused"):
                self.start_as_before(service)
            self.lines.append(f"report {service.name} backup-failed")
            raise ExitError(4, f"The backup of {service.name} has failed.")

    def do_close_backups(self, *services: str) -> None:
        if self.holds_lock():
            self.host.open_backups = [each for each in self.host.open_backups if each.service not in services]

    # health.sh and probe.sh

    def state(self, service: Service) -> Waiting[str]:
        process = service.process
        if process and service.name in self.variables["unchecked"].split():
            return "working" if service.pid or self.predecessor_pid(service) else "unknown"
        if process and process.is_overloaded:
            yield PROBE_SECONDS
            return "unknown"
        if process and process.is_listening and self.host.rejects_probes:
            return "refused"
        if process:
            return self.world.model(service).status(service) if process.is_listening else "unknown"
        if service.restart_token:
            return "restarting"
        return "paused" if service.is_paused else "stopped" if service.deployed else "new"

    def do_probe(self, name: str) -> Waiting[None]:
        service = self.host.service(name)
        if (yield from self.is_busy(5)):
            self.lines.append(f"report {name} status busy")
            self.report_host(service)
            return
        if self._is_set("retained"):
            self.files = service.deployed
        now = yield from self.state(service)
        for wait in self._poll(int(self.variables["patience"])):
            if not self.is_settling(service, now):
                break
            yield wait
            now = yield from self.state(service)
        self.report(service, now, self.files)

    def is_settling(self, service: Service, state: str) -> bool:
        if state == "working":
            return service.process.files.options.get("quorum") == "1"
        return state in ("starting", "restarting", "unknown")

    def report(self, service: Service, state: str, files: Files | None) -> None:
        """`files` has the facts in scope. The probe of a service that leaves the host has none.

        No fault stalls a transaction log. The script reports such a server as `unknown`, like an overloaded one.
        """
        is_checked = service.name not in self.variables["unchecked"].split()
        self.report_process(service, state)
        if state in HEALTHY and service.is_healthy and is_checked:
            position = self.world.model(service).probed(service)
            self.report_fact(
                service, f"position {position:#x}" if position else "", "empty" if self.is_empty(service) else ""
            )
            self.report_mismatches(service)
        has_damaged_log = service.process and service.process.logged_writes is not None
        self.report_fact(service, "log-writes failed" if has_damaged_log else "")
        self.report_fact(service, "corrupt" if service.logs_corruption else "")
        self.report_data(service, files)
        self.report_fact(service, f"identity {service.identity}" if service.identity else "")
        if service.name == self.world.masters.name and service.deployed and not service.attempt:
            self.report_fact(service, f"advertised {self.host.address}:5050")
        if self._is_set("rejoin") and is_checked:
            self.report_blockers(service)
        self.report_host(service)

    def report_mismatches(self, service: Service) -> None:
        """Only the probe's own transactions are counted."""
        process = service.process
        if service.name != self.world.ensemble.name or not (service.data and process.leader and process.leader.data):
            return
        if self.world.ensemble.is_idle:
            self.report_fact(service, f"mismatches {process.mismatches}")
            return
        growth = 2 * (service.data.is_diverged != process.leader.data.is_diverged)
        process.mismatches += growth
        self.report_fact(service, f"mismatches {process.mismatches}")
        self.report_fact(service, f"mismatch-growth {growth}" if process.mismatches else "")

    def report_fact(self, service: Service, *facts: str) -> None:
        self.lines += [f"report {service.name} {fact}" for fact in facts if fact]

    def report_process(self, service: Service, state: str) -> None:
        pid = service.pid or self.predecessor_pid(service)
        self.report_fact(service, f"status {state}", f"pid {pid}" if pid else "")
        for line in f"stopped {service.stopped_by}".splitlines() if service.stopped_by else ():
            self.report_fact(service, line)
        if service.process and not pid:
            self.report_fact(service, f"intruder port 2181 is held by PID {service.process.pid} (java)")

    def report_host(self, service: Service) -> None:
        self.report_fact(
            service, "lock held" if self.holds_lock() else "", f"clock {self.host.boot} {int(self.clock.now)}", "end"
        )

    def report_data(self, service: Service, files: Files | None) -> None:
        if files is None or not files.directories:
            self.report_fact(service, "data unused")
        elif not self.host.is_mounted:
            self.report_fact(service, "data unmounted /data")
        elif service.data is None:
            self.report_fact(service, f"data {'lost' if service.has_marker else 'none'} /data/{service.name}")
        else:
            self.report_fact(service, "data present", service.data.id and f"data-id {service.data.id}")

    def report_blockers(self, service: Service) -> None:
        has_tls = any(files and files.has_peer_tls for files in (self.files, service.deployed))
        for node, address, port in self.files.peers if self.files else ():
            peer = self.world.hosts[address].service(service.name)
            own = peer.is_up and peer.process.files.options.get(f"server.{peer.process.files.record.service.get('id')}")
            if not own or port not in own["ports"]:
                self.report_fact(service, f"peer {node} {address}:{port} doesn't accept connections")
            elif has_tls and peer.process.has_expired_certificate:
                self.report_fact(service, f"expired-peer {node}")
                self.report_fact(service, f"peer {node} the certificate at {address}:{port} has expired")

    def is_empty(self, service: Service) -> bool:
        """A master counts as empty if it isn't the leader, or has no agents."""
        if not service.is_up or service.process.is_overloaded or service.data is None:
            return False
        if service.name == "zookeeper":
            return service.is_healthy and not service.data.writes
        return service.process.leader is None or not self.world.agents.members()

    # compare.sh

    def do_lines(self) -> None:
        if self.bundle:
            self.do_removed_lines(self.bundle.record.name)
        elif self.service.placed and not self.service.has_drift:
            self.lines.append(f"old {self.service.placed.digest}")
        self.lines.append(f"new {self.bundle.digests[0] if self.bundle else self.files.digest}")

    def do_clashes(self, _owner: str) -> None:
        pass

    def do_compare_secrets(self) -> None:
        equal = set(self.files.secret_digests) & set(self.service.deployed.secret_digests)
        self.lines += [f"equal {line.rpartition(' ')[0]}" for line in sorted(equal)]

    # masters.sh and retire.sh

    def find_leader(self) -> Service:
        if not self.service.is_up:
            raise ExitError(0, "silent The master doesn't answer.")
        if not self.world.masters.leader or not self.world.masters.leader.is_up:
            raise ExitError(0, "leaderless The master reports no leader.")
        return self.world.masters.leader

    def do_roster(self, *lists: str) -> None:
        leader, agents = self.find_leader(), self.world.agents
        tasks = agents.tasks()
        listed = agents.listed(tasks)
        metrics = {
            "master/frameworks_active": 0,
            "master/slaves_active": sum(1 for each in listed if each["active"]),
            "master/tasks_running": sum(each["state"] == "TASK_RUNNING" for each in tasks),
        }
        pages = {"metrics": metrics, "agents": {"slaves": listed}, "frameworks": {"slaves": listed}}
        if "tasks" in lists:
            pages["tasks"] = {"frameworks": [{"name": "marathon", "tasks": tasks}]}
        self.lines += [f"leader {leader.host.address}:5050", f"clock {int(self.clock.now)}"]
        self.lines += [*(f"page {name} {json.dumps(page)}" for name, page in pages.items()), "end"]

    def do_unanswered(self, *endpoints: str) -> Waiting[None]:
        hosts = {each: self.world.hosts.get(each.rpartition(":")[0]) for each in endpoints}
        silent = [each for each, host in hosts.items() if host is None or not host.is_on or host.is_frozen]
        if silent:
            yield PROBE_SECONDS
        self.lines += [f"unanswered {each}" for each in silent]

    def do_test_connections(self, *addresses: str) -> None:
        for address in addresses:
            host = self.world.hosts.get(address.rpartition(":")[0])
            is_open = host is not None and not host.blocks_masters and host.service(self.world.masters.name).is_up
            self.lines.append(f"connects {address} {'yes' if is_open else 'no'}")

    def do_errors_since_change(self) -> None:
        """The model has no logs, except for the reason that a leader exits."""
        if self.service.undo and self.world.defect == "lead":
            self.lines.append("logged F0101 Recovery failed")

    def do_note_displaced(self, _service: str) -> None:
        if not self.holds_lock():
            raise ExitError(2, "This run has lost its lock: another run has taken over.")
        self.require_space(1)
        self.host.displaced = self.command.input.decode().strip()

    def do_drain(self, *identities: str) -> None:
        self.check_permit()
        self.find_leader()
        known = {each.identity: each for each in self.world.services()}
        for identity in identities:
            if identity in known:
                self.world.agents.drain(known[identity])
            self.lines.append(f"drain {identity} {'200' if identity in known else '400 Unknown agent'}")

    def retire(self, service: Service) -> Waiting[None]:
        if "drain_seconds" in self.variables and service.name == self.world.agents.name:
            self.world.agents.retire(service, self.variables.get("drained") == "True")
            self.stop_service(service)
            yield Stage("agent retired")
            service.identity = ""

    # change.sh, await.sh and rollback.sh

    def do_change(self, owner: str) -> Waiting[None]:
        service = self.service
        yield from self.open_records()
        self.refuse_replaced_data()
        service.undo = None
        self.require_space(4)
        if not (service.attempt and service.attempt.is_saved):
            service.attempt = Attempt(self.variables["probed"], service.identity, self._is_set("fresh"))
            service.attempt.keeps_data = self.variables.get("fresh") == "kept"
        attempt, is_resumed = service.attempt, service.attempt.is_saved
        if attempt.keeps_data and not self._is_set("resync"):
            self.variables = {**self.variables, "fresh": "kept"}
        yield from self.refuse_data_loss(attempt)
        attempt.pending = self.files
        if not attempt.is_saved:
            attempt.is_saved, attempt.former, attempt.had_drift = True, service.placed, service.has_drift
        service.owner = owner if service.owner is None else service.owner
        yield Stage("files saved")
        yield from self.retire(service)
        attempt.identity = "" if "drain_seconds" in self.variables else attempt.identity
        try:
            yield from self.stop_predecessor(service)
            yield from self.back_up_stopped(attempt)
        except ExitError:
            if not is_resumed:
                self.restore_predecessor(service)
                service.attempt, service.owner = None, service.owner if service.deployed else None
            raise
        yield from self.put_in_place(attempt)
        service.is_paused = False
        service.stopped_by = "" if self._is_set("resync") else service.stopped_by
        yield Stage("files placed")
        self.stop_service(service)
        yield Stage("stopped")
        identity = "" if self._is_set("fresh") else attempt.identity
        is_started, self.reached = self.restart_cleanly(service), ""
        reached = (yield from self.await_health(service, identity, is_urgent=True)) if is_started else None
        if reached is None:
            self.lines.append(f"{service.name} is not healthy with its new files.")
            is_unknown = self.may_serve(service, self.reached)
            is_added = self._is_set("fresh") or attempt.before in ("new", "stopped", "paused")
            if is_unknown and is_added and self.files.directories:
                raise ExitError(5, "It keeps running.")
            status = 1 if (yield from self.roll_back(service)) else 3
            is_in_doubt = is_unknown and status == 3 and attempt.before in HEALTHY and service.attempt is None
            if is_in_doubt and self.may_serve(service, (yield from self.state(service))):
                raise ExitError(5, "It may be healthy.")
            if service.logs_corruption and (status == 3 or attempt.before not in HEALTHY):
                raise ExitError(status, f"report {service.name} corrupt")
            raise ExitError(status, f"report {service.name} log journalctl -u {service.name} -n 200")
        yield Stage("started")
        self.finish(attempt, owner, reached)

    def may_serve(self, service: Service, state: str) -> bool:
        return state in ("refused", "unknown") and bool(service.pid) and service.process.is_listening

    def restart_cleanly(self, service: Service) -> bool:
        """Doesn't start the service while another process has its port."""
        return not (service.process and service.process.is_manual) and service.start()

    def refuse_replaced_data(self) -> None:
        service, probed_id = self.service, self.variables.get("probed_id")
        found = service.data.id if service.data and self.host.is_mounted else ""
        if probed_id and self.files.directories and found != probed_id:
            problem = f"The data of {service.name} was replaced or lost after the health checks."
            raise ExitError(2, f"{problem} Nothing was changed here.")

    def refuse_data_loss(self, attempt: Attempt) -> Waiting[None]:
        service = self.service
        if not self._is_set("fresh") or not self.files.directories:
            return
        if self._is_set("resync"):
            if (yield from self.state(service)) not in ("unknown", "refused", "working", "leading"):
                return
        elif (attempt.is_saved and attempt.joined) or not service.pid or self.is_empty(service):
            return
        service.attempt = attempt if attempt.is_saved else None
        raise ExitError(
            2,
            f"{service.name} already runs here, and would lose its data as a new member of this cluster. "
            f"If you don't need the data, stop {service.name} on this host, and [[again]].",
        )

    def put_in_place(self, attempt: Attempt) -> Waiting[None]:
        service = self.service
        if self._is_set("fresh") and (not attempt.is_emptied or self._is_set("resync")):
            self.stop_service(service)
            yield Stage("stopped for new data")
            if not attempt.is_emptied:
                attempt.is_emptied, attempt.backup = True, (service.data, service.has_marker, service.identity)
            service.replace_data(None)
            service.identity = ""
            if self._is_set("resync") and service.name == self.world.ensemble.name:
                self.world.ensemble.emptied(service)
            service.has_marker = False
        elif service.placed and service.placed.directories != self.files.directories:
            self.stop_service(service)
            yield Stage("stopped for the move")
        service.placed, service.has_drift = self.files, False

    def await_health(self, service: Service, identity: str, *, is_urgent: bool = False) -> Waiting[str | None]:
        process, began = service.process, self.clock.now
        for wait in self._poll(int(self.variables["tries"])):
            yield wait
            if service.process is not process:
                return None
            now = self.reached = yield from self.state(service)
            has_identity = (
                service.identity == identity if identity else service.identity or not self._is_set("identifies")
            )
            if now in HEALTHY and has_identity:
                return now
            if self.variables["expects"] == "runs" and self.clock.now - began >= 5:
                return now
            limit = int(self.variables.get("silent_deadline" if now == "unknown" else "deadline", 0))
            if is_urgent and 0 < limit <= self.clock.now - began:
                return None
        return None

    def finish(self, attempt: Attempt, owner: str, reached: str) -> None:
        service = self.service
        is_different = service.deployed is None or service.deployed.digest != self.files.digest
        if attempt.before in HEALTHY and not self._is_set("fresh") and is_different:
            self.report_fact(service, "revertible")
        if service.data:
            service.data.id = self.variables["data_id"]
        attempt.previous, service.deployed, service.owner = service.deployed, self.files, owner
        service.attempt, service.undo = None, attempt
        service.is_ended = False
        self.report_process(service, reached)
        self.report_fact(service, service.identity and f"identity {service.identity}")
        self.report_host(service)

    def roll_back(self, service: Service) -> Waiting[bool]:
        attempt, is_restored = service.attempt, True
        self.stop_service(service)
        yield Stage("stopped for the rollback")
        service.is_paused = attempt.before == "paused"
        if not self.host.is_writable:
            service.start()
            return False
        service.placed, service.has_drift = attempt.former, attempt.had_drift
        if self._is_set("fresh") and attempt.is_emptied:
            data, service.has_marker, service.identity = attempt.backup
            service.aside = [each for each in service.aside if each is not data]
            service.replace_data(data)
            attempt.is_emptied = False
        yield Stage("rolled back")
        if self.has_predecessor(service) and attempt.before != "paused":
            service.predecessor.is_disabled = False
        if attempt.before in (*HEALTHY, "unknown", "refused"):
            start = self.start_as_before if self.has_predecessor(service) else self.restart_cleanly
            is_restored = start(service) and (yield from self.await_health(service, attempt.identity)) is not None
            if not is_restored and attempt.before not in HEALTHY:
                is_restored = (yield from self.state(service)) == "refused"
        elif attempt.before not in ("new", "stopped", "paused"):
            self.start_as_before(service)
            is_restored = False
        if attempt.before != "paused":
            self.restore_predecessor(service)
        service.attempt = None
        service.owner = service.owner if service.deployed else None
        return is_restored

    def do_revert(self) -> Waiting[None]:
        service = self.service
        yield from self.open_records()
        if service.undo is None:
            raise ExitError(2, f"{service.name} can't be rolled back.")
        service.attempt, service.undo = service.undo, None
        if service.attempt.previous:
            self.require_space(4)
        service.deployed = service.attempt.previous
        yield Stage("record reverted")
        if not (yield from self.roll_back(service)):
            raise ExitError(3, "Rolled back, but the service is not healthy with its previous files either.")
        self.report(service, (yield from self.state(service)), self.files)

    # commands.sh

    def do_pause(self) -> Waiting[None]:
        yield from self.open_records()
        self.service.is_paused = True
        yield Stage("marked")
        yield from self.stop_predecessor(self.service, failure=1)
        self.stop_service(self.service)

    def do_hand_over(self) -> Waiting[None]:
        yield from self.do_pause()
        yield Stage("paused")
        if self.service.data is None or not self.host.is_mounted:
            self.lines.append("data AAAA")
            raise ExitError(2, "tar: Cannot open: No such file or directory")
        self.lines += [f"data {b64encode(json.dumps(asdict(self.service.data)).encode()).decode()}", "end"]

    def do_take_over(self) -> Waiting[None]:
        yield from self.open_records()
        yield from self.stop_predecessor(self.service, failure=1)
        self.stop_service(self.service)
        yield Stage("stopped")
        self.service.replace_data(Data(**json.loads(self.command.input)))
        self.service.has_marker = False
        self.world.masters.copied(self.service)

    def do_stop(self, owner: str, *names: str) -> Waiting[None]:
        yield from self.open_records()
        for service in map(self.host.service, names):
            if service.owner in (None, owner):
                yield from self.retire(service)
                yield from self.stop_predecessor(service)
                was_running = bool(service.pid)
                self.stop_service(service)
                yield Stage("stopped")
                if self.has_last_backup(service) and not (yield from self.take_backup(service)):
                    if was_running:
                        service.start()
                    self.lines.append(f"report {service.name} backup-failed")
                    raise ExitError(4, f"The backup of {service.name} has failed, so it was not removed:")
                if self.variables.get("probed") in (*HEALTHY, "unknown", "refused") and service.process:
                    raise ExitError(4, f"The stop command of {service.name} has failed to end its daemon.")
                if was_running and not self.host.is_writable:
                    service.start()
                self.require_space(4)
                restore = self.keep_retired(service)
                service.placed = None
                yield Stage("files removed")
                self.host.open_backups = [each for each in self.host.open_backups if each.service != service.name]
                if service.deployed and service.data and self.host.is_mounted:
                    self.lines.append(f"kept {service.name} /data/{service.name}")
                ended = Service(self.host, service.name, is_ended=True, data=service.data, process=service.process)
                ended.last_quorum = self.variables.get("last_quorum", "")
                ended = replace(ended, identity=service.identity, predecessor=service.predecessor, aside=service.aside)
                vars(service).update(vars(ended))
                service.restore = restore or service.restore

    def keep_retired(self, _service: Service) -> Restore | None:
        """Only a restore keeps anything."""
        return None
