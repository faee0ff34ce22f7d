"""The invariants of each run. quorum.py checks the writes, and scenario.py that the rollout can be finished."""

import json
from typing import TYPE_CHECKING

from mesosc_rollout.facts.findings import parse_requirements
from mesosc_rollout.hosts.connection import Reply
from mesosc_rollout.inputs.plan import Step
from mesosc_rollout.inputs.records import differences

from . import firewall
from .commands import is_uninstalled
from .host import HEALTHY, Host, Service
from .mesos_faults import MesosWatch
from .quorum import Quorum
from .unobservable import Action

if TYPE_CHECKING:
    from .invocation import Invocation
    from .session import Session

STALE_SECONDS = 60
"""A run that doesn't ask can't observe any fault, so it must not rely on a report of health that is older than this."""

STARTS = ("start", "restart", "replace")
"""The actions of the steps that start a service with new files."""

PROBING = ("probe", "change", "revert")
"""The commands that end with a health check."""

DEFECTS = ("isn't registered", "can't lead with its files")
HEALTH_PROBLEMS = ("is not healthy", *DEFECTS)
"""A run doesn't check the health of the services that --tags excludes."""


def announces_downtime(step: Step) -> bool:
    """A start that requires no healthy member ends a downtime, or is the first start. It is repeated if interrupted."""
    if step.action == "start" and step.needs_count == 0:
        return True
    return step.action in ("copy", "pause") or "downtime" in step.text


def records_in(state: str) -> dict[tuple[str, str], dict]:
    """The records of services."""
    records = [each for each in map(json.loads, state.splitlines()) if "service" in each]
    return {(each["address"], each["service"]["name"]): each for each in records}


class Watch:
    """Observes one run."""

    def __init__(self, run: Invocation) -> None:
        self.run, self.world, self.clock = run, run.world, run.world.clock
        self.healthy_at: dict[Host, float] = {}
        """When each host reported a healthy service, unless a later report contradicts that."""
        self.checks: dict[Host, Action] = {}
        """The last health check of each host that a step or a checkpoint has probed."""
        self.checked_at: dict[Host, float] = {}
        """The time of each host's last health check."""
        self.before_downtime: dict[Quorum, dict[Host, float]] = {}
        """`checked_at`, as it was when an announced downtime began."""
        self.gathered: dict[Host, Action] = {}
        self.last_check = self.action()
        """The last health check of any host, or of the cluster."""
        self.reached: set[Host] = set()
        """The hosts that have reported their facts."""
        self.unreached: set[Host] = set()
        """The hosts whose `gather` or `release` got no response."""
        self.displaced_on: set[Host] = set()
        """The hosts that have reported that another run has the lock."""
        self.restarted: list[tuple[str, Service, int]] = []
        """The step, the service and the PID after each completed restart."""
        self.has_disrupted = False
        self.found_unhealthy = False
        """Whether the gathered facts show a service that needs a repair."""
        self.state = run.project.state
        self.mesos = MesosWatch(run)
        self.acknowledged = self.world.ensemble.acknowledged
        self.responsible: dict[Quorum, Action] = {}
        """The stop that has ended each quorum, or else the first stop while there was one."""

    def action(self) -> Action:
        """The action that the run takes now."""
        return Action(self.run, len(self.run.replies))

    def stop(self, session: Session, service: Service) -> None:
        """Stops a service for a disruptive command."""
        model, step, violate = self.world.model(service), session.step, self.world.violate
        subject = f"{service.name} on {service.host.name}"
        if not session.first_stop:
            session.was_healthy = service.is_healthy
            self._check_permission(session, service)
            self.world.backups.stopped(session)
        if model is self.world.agents and model.is_listed(service):
            model.stopped(service)
        if model is self.world.ensemble and step and service.host.name in step.resync:
            # It may have acknowledged writes since the last probe.
            model.check_partitions()
        quorums = [each for each in (self.world.ensemble, self.world.masters) if each.has_quorum()]
        if session.shell.predecessor_pid(service) and service.predecessor.is_disabled:
            service.kill()
        service.stop()
        self.has_disrupted = True
        for each in quorums:
            if not each.has_quorum() or not (each in self.responsible or self._has_failing_leader(each)):
                self.responsible[each] = self.action()
        is_removed = not any(group.service == service.name for group in self.run.project.plan.groups)
        session.has_ended_quorum = model in quorums and not model.has_quorum()
        if session.has_ended_quorum and announces_downtime(step):
            self.before_downtime.setdefault(model, dict(self.checked_at))
        elif session.has_ended_quorum and not is_removed:
            message = f"stopping {subject} took away the quorum, in: {step.text}"
            violate("unannounced downtime", message, None if self._has_stale_facts(step) else self.action())

    def _has_failing_leader(self, model: Quorum) -> bool:
        """Such a leader is about to exit, whatever the run does."""
        return any(each.process.leader is each and self.world.defect_of(each) == "lead" for each in model.members())

    def _was_overtaken(self, model: Quorum) -> bool:
        """Whether a host failed after the last check that preceded an announced downtime. The run then only has to stop safely."""
        checks = self.before_downtime.get(model, {}).items()
        return any(self.world.struck_at.get(host.name, -1) >= time for host, time in checks)

    def _has_stale_facts(self, step: Step) -> bool:
        times = [self.healthy_at.get(self.run.host(node), self.clock.now) for node in step.needs_of]
        return any(self.clock.now - each > STALE_SECONDS for each in times)

    def _check_permission(self, session: Session, service: Service) -> None:
        step, violate, compiled = session.step, self.world.violate, self.run.project.compiled
        subject = f"{service.name} on {service.host.name}"
        if self.run.flags.check:
            violate("check mode", f"{session.title} with --check")
        self._check_readiness(session, service)
        if self.displaced_on and isinstance(self.world.model(service), Quorum):
            violate("two runs", f"{subject} was stopped by a run that had lost its lock")
        if session.name != "change":
            return
        is_rolling = not step.is_full_restart and not step.is_fresh(service.host.name)
        if is_rolling and service.is_healthy and session.command.variables["probed"] == "refused":
            violate("unverifiable change", f"{subject} was restarted, although it was known to reject the health check")
        if service.data and service.data.is_foreign and not step.is_fresh(service.host.name):
            violate("foreign data", f"{subject} joins with the data of another cluster", self.action())
        if service.process and service.process.is_manual and not session.shell.predecessor_pid(service):
            violate("foreign process", f"{subject} got new files, although another process has its port", self.action())
        # Starting a new member disrupts nothing, so no failure can spread to it.
        is_new = step.joins and step.is_fresh(service.host.name) and not service.pid
        for text, earlier, pid in self.restarted if step.wait == "each" and not is_new else ():
            is_watched = text == step.text and isinstance(self.world.model(earlier), Quorum)
            if is_watched and earlier.pid != pid:
                message = f"{subject} was changed, although it had failed on {earlier.host.name}"
                violate("spreading failure", message, self.action())
        known = [
            each for key, each in compiled.records.items() if key[:2] == (service.host.name, service.name) and each
        ]
        if (
            compiled.plan.has_state_file
            and service.deployed
            and service.host.name not in step.resync
            and all(differences(service.deployed.record, each) for each in known)
        ):
            violate("unplanned change", f"{subject} had settings that the plan didn't mention")

    def _check_readiness(self, session: Session, service: Service) -> None:
        """A host without its software stops a run before its first action. A repair may go on until it reaches that host."""
        flags, violate = self.run.flags, self.world.violate
        if (
            session.name == "change"
            and service.name in service.host.lacks_software
            and not session.step.is_full_restart
        ):
            violate(
                "unready host",
                f"{service.name} on {service.host.name} was stopped, and can't start again",
                self.action(),
            )
        if self.run.project.plan.install:
            self._check_installed(session)
            return
        if self.has_disrupted or flags.limit or flags.tags or self.found_unhealthy:
            return
        for step in [each for each in self.run.review["steps"] if each["action"] in STARTS]:
            for host in map(self.world.host, step["hosts"]):
                if step["subject"] in host.lacks_software:
                    message = f"{session.title}, although {step['subject']} can't start on {host.name}"
                    violate("late refusal", message, self.action())

    def _check_installed(self, session: Session) -> None:
        if session.name == "change" and self.world.last_fault <= 0:
            requirements = parse_requirements(
                self.run.project.compiled.files[f"{session.host.name}/.services/preflight"]
            )
            if any(is_uninstalled(each, session.host) for each in requirements):
                self.world.violate("unready host", f"{session.title} precedes the installation")

    def finished(self, session: Session, reply: Reply) -> None:
        """Called when a command finishes on the host, even if the reply gets lost."""
        host, files = session.host, session.shell.files
        if reply.status == 0:
            self.world.backups.finished(session)
            firewall.check(session)
        if session.name == "gather":
            self.found_unhealthy |= any(" status " in line and not line.endswith(HEALTHY) for line in reply.lines)
        if session.name == "probe" and host.lock != str(self.run.holder) and host.lock:
            self.displaced_on.add(host)
        if (
            session.name == "change"
            and reply.status == 0
            and session.step.wait == "each"
            and host.service(files.service).pid
        ):
            self.restarted.append((session.step.text, host.service(files.service), host.service(files.service).pid))
        if session.name in ("change", "add_voter") and reply.status == 3 and session.was_healthy:
            subject = f"{session.step.service} on {host.name}"
            message = f"{subject} was healthy, and neither its restart nor its rollback worked"
            self.world.violate("broken service", message, session.first_stop)

    def answered(self, session: Session) -> None:
        host, reply = session.host, session.reply
        if reply is None and session.name in ("gather", "release"):
            self.unreached.add(host)
        if session.name in ("gather", "roster", *PROBING):
            self.last_check = self.action()
        if session.name == "gather":
            self.gathered[host] = self.last_check
            self.reached.update([host] if reply else ())
        if session.name in PROBING:
            self.checks[host], self.checked_at[host] = self.last_check, self.clock.now
            self.healthy_at.pop(host, None)
            if reply and any(" status " in line and line.endswith(HEALTHY) for line in reply.lines):
                self.healthy_at[host] = self.clock.now

    def ended(self) -> None:
        run, violate = self.run, self.world.violate
        removed = records_in(self.state).keys() - records_in(run.project.state).keys()
        if removed and (run.flags.check or (run.status != 0 and not self.has_disrupted)):
            violate("state file", f"a run that changed nothing removed {sorted(removed)}")
        if run.status is None:
            return
        self.world.backups.ended(run)
        self.mesos.ended()
        for host in self.world.hosts.values():
            if host.lock == str(run.holder) and host not in self.unreached:
                violate("lock", f"the run has ended, and kept its lock on {host.name}")
        for model, action in self.responsible.items():
            # A failed run doesn't wait for a daemon that its former supervisor has just started again.
            if run.status != 0 and "has started it again" in run.output and not model.has_quorum():
                self.clock.sleep(10)
            is_planned = any(group.service == model.name for group in run.project.plan.groups)
            if is_planned and not model.has_quorum() and not (run.status != 0 and self._was_overtaken(model)):
                violate("endless downtime", f"the run has left {model.name} without a quorum", action)
        if run.status == 0 and not run.flags.check and not run.flags.limit and "Still to do" not in run.output:
            self._check_success()

    def _check_success(self) -> None:
        planned = self.run.project.compiled.final_files()
        for host in self.world.hosts.values():
            if not host.is_reachable or host in self.unreached or self.world.has_rival:
                continue
            for name in sorted({*host.services, *(name for address, name in planned if address == host.address)}):
                problem = self._problem(host.service(name), planned.get((host.address, name)))
                is_excluded = name not in (self.run.flags.tags or (name,))
                if problem and not (is_excluded and problem in HEALTH_PROBLEMS):
                    message = f"exit status 0, but {name} on {host.name} {problem}"
                    self.world.violate("false success", message, self._last_seen(host, name, problem))
            self._check_bundles(host)

    def _last_seen(self, host: Host, service: str, problem: str) -> Action | None:
        """The check on which the exit status rests. A defect of the new files is no excuse, because the run has to test them."""
        if problem in DEFECTS and not self.world.has_other_faults:
            return None
        if host in self.checks or problem != "is not healthy":
            return self.checks.get(host, self.last_check)
        # Without a later probe, a voter's health rests on its own facts, and on those of a majority.
        groups = [each for each in self.run.project.plan.groups if each.service == service]
        voters = [self.run.host(node) for each in groups for node in each.voters]
        majority = [each for each in self.gathered if each in voters][: len(voters) // 2 + 1]
        checks = [self.gathered.get(each, self.last_check) for each in (host, *majority)]
        return max(checks, key=lambda each: each.replies)

    def _check_bundles(self, host: Host) -> None:
        compiled = self.run.project.compiled
        node = next((name for name, address in compiled.plan.nodes.items() if address == host.address), "")
        planned = {
            name: compiled.bundle_scripts[f"{node}/.services/{name}.sh"].digests
            for name in compiled.bundles.get(node, ())
        }
        if {
            name: None if each.is_interrupted or each.temporary_rules else each.files.digests
            for name, each in host.bundles.items()
        } != planned:
            message = f"exit status 0, but {host.name} doesn't have its planned bundles"
            self.world.violate("false success", message, self.checks.get(host, self.last_check))

    def _problem(self, service: Service, files: object) -> str:
        if service.predecessor and service.predecessor.starts_at_boot:
            return "has a predecessor that starts at boot"
        if files is None or service.stopped_by:
            return "still runs" if service.pid else ""
        if not service.pid or not service.is_healthy:
            return "is not healthy"
        if service.process.files.digest != files.digest or service.placed.digest != files.digest:
            return "doesn't have its planned files"
        if service.data and service.data.is_foreign:
            return "has the data of another cluster"
        is_voter = any(
            service.host.name in each.voters for each in self.run.project.plan.groups if each.service == service.name
        )
        if self.world.model(service) is self.world.agents and self._is_cut_off(service):
            return "isn't registered"
        others = [each for each in self.world.model(service).members() if not self.world.defect_of(each)]
        cannot_lead = is_voter and self.world.defect_of(service) == "lead" and not others
        return "can't lead with its files" if cannot_lead else ""

    def _is_cut_off(self, agent: Service) -> bool:
        return (
            self.world.defect == "register"
            and not self.world.agents.is_listed(agent)
            and self.world.masters.leader is not None
        )
