"""Runs `mesosc restart`, `stop` and `start` with faults. `Change.start` has the command, and `Change.after` a pending edit."""

import random
from dataclasses import replace
from unittest.mock import patch

from mesosc_rollout.base.advice import maintenance_terms
from mesosc_rollout.hosts.adapter import Event
from mesosc_rollout.inputs.plan import Plan
from mesosc_rollout.inputs.types_generated import Maintenance
from mesosc_rollout.maintenance import restart
from mesosc_rollout.work import stopped

from .apply import Apply
from .campaign import Campaign, faults_at
from .faults import repair
from .host import Service
from .invariants import Watch
from .invocation import Flags
from .mutations import MUTATIONS, Disable, Witness
from .operators import Operator, holder_for
from .quorum import Quorum
from .reviews import READING
from .scenario import Change, Fault, Scenario, Simulation
from .session import Session

ACTIONS = {
    "run_command": ("run", "reboot"),
    "reboot_host": ("reboot",),
    "retire_agent": ("run", "reboot"),
    "restart_service": ("run", "restart"),
    "start_service": ("reboot", "start"),
    "stop_service": ("stop",),
}
REACTIONS = ("repeat", "stale-checkout")
NEED_ROLLOUT = {"loses-data", "corrupts-data", "is-reinstalled", "has-foreign-data", "serves-foreign-data"}
NEED_ROLLOUT |= {"is-started-by-hand"}
"""After these faults, a maintenance has to be safe, but needn't finish."""

_REBOOT = "maintain zookeeper: restart --run --reboot"
MAINTENANCE_RULES: dict[str, tuple[Disable, Witness]] = {
    "quorum": (MUTATIONS["quorum_remains"], Witness(_REBOOT, ("z3 is-stopped before the cycle of zookeeper on z2",))),
    "resume": (
        lambda: patch.object(restart, "RESUME_SECONDS", 0),
        Witness(_REBOOT, ("controller-is-killed before the cycle of zookeeper on z3",)),
    ),
    "skip": (lambda: patch.object(stopped, "members", lambda *_: []), Witness("maintain zookeeper: stop z1", ())),
}


def request_for(line: str, plan: Plan) -> Maintenance:
    """`line` is like the command line, but `--run` has no value."""
    command, *words = line.split()
    groups = [each for each in plan.groups if each.service in words] or plan.groups
    return Maintenance(
        command=command,
        groups=[each.name for each in groups],
        nodes=[each for each in plan.nodes if each in words] or list(plan.nodes),
        selection=[word for word in words if not word.startswith("--")],
        run="patch" if "--run" in words else "",
        reboots="--reboot" in words,
        isFresh="--fresh" in words,
        reason="new disk",
    )


class MaintenanceWatch(Watch):
    def stop(self, session: Session, service: Service) -> None:
        world, model = self.world, self.world.model(service)
        had_quorum = isinstance(model, Quorum) and model.has_quorum()
        if model is world.agents and session.name == "reboot_host" and service.pid and not world.has_other_faults:
            world.violate("undrained", f"{session.title}, while its agent runs")
        service.stop()
        if had_quorum and not model.has_quorum() and not self.run.review["consents"]:
            world.violate("no consent", f"{session.title} took away the quorum of {service.name}", self.action())

    def ended(self) -> None:
        self.mesos.check_tasks()
        for host in self.world.hosts.values() if self.run.status is not None else ():
            if host.lock == str(self.run.holder) and host not in self.unreached:
                self.world.violate("lock", f"the run has ended, and kept its lock on {host.name}")


class Maintain(Apply):
    def _execute(self) -> None:
        self.watch, self.terms = MaintenanceWatch(self), maintenance_terms(self.flags.maintenance["command"])
        super()._execute()
        self.output = "\n".join([*self.events[-1]["summary"], self.events[-1]["next"]]).strip()

    def emit(self, event: Event) -> None:
        super().emit(event)
        for step in event["steps"] if event.get("consents") else ():
            self.world.agents.condemned.update(step["hosts"] if "end all tasks" in step["text"] else ())

    def _check_commands(self) -> None:
        """No command that deploys files is in ACTIONS."""
        approved = next((each for each in self.events if each["type"] == "review"), None)
        for host, session in self.sessions:
            if session.name not in (*READING, "drain", "note_displaced", "note_progress", "release", "note_release"):
                actions = [step["action"] for step in approved["steps"] if host in step["hosts"]]
                if set(actions).isdisjoint(ACTIONS.get(session.name, ())):
                    self.world.violate("unreviewed change", session.title)


class MaintenanceSimulation(Simulation):
    def run(self) -> None:
        world, line = self.world, self.change.start
        self.schedule_faults()
        is_done = self._maintain(self.operator, line)
        self.has_reacted, world.moments.title = not is_done, "reaction"
        if not is_done and not self.injected:
            world.violate("no end", self.runs[-1].output)
        if not is_done and self.scenario.reaction == "stale-checkout":
            self.operator = self.checkout("bob", self.change.before, self.committed_state)
        is_done = is_done or self._maintain(self.operator, line)
        repair(world)
        world.clock.sleep(700)
        is_done = is_done or self._maintain(self.operator, line)
        if world.injected.isdisjoint(NEED_ROLLOUT):
            for each in () if is_done else ("start", line):
                self._require(each)
            if not world.is_over:
                self._check_result(line)
            self.check_recovery()
        for host in world.hosts.values():
            if host.requested_reboots > 1 and "is-reinstalled" not in world.injected:
                world.violate("second reboot", host.name)

    def _maintain(self, operator: Operator, line: str) -> bool:
        flags = Flags(maintenance=request_for(line, operator.project.plan), is_reviewed=self.scenario.start == "review")
        run = Maintain(operator.name, self.world, operator.project, holder_for(operator.name, self.world), flags)
        operator.runs.append(run)
        run.run()
        self.world.clock.sleep(1)
        # A run can be killed, or lose its connections, after its last health check.
        is_closed = any(" closed " in each for host in self.world.hosts.values() for each in host.progress.values())
        return (is_closed and line != "start") or (run.status == 0 and run.events[-1]["outcome"] == "finished")

    def _require(self, line: str) -> None:
        if not self._maintain(self.operator, line):
            self.operator.give_up()

    def _check_result(self, line: str) -> None:
        world, request = self.world, request_for(line, self.operator.project.plan)
        hosts = list(map(world.host, request["nodes"]))
        services = [each for host in hosts for each in host.services.values() if each.deployed]
        for host in hosts:
            if host.commands_run != bool(request["run"]) or (request["reboots"] and host.boot == 1):
                world.violate("false success", f"{host.name}: {host.commands_run} commands, boot {host.boot}")
        if request["command"] == "stop":
            for host in hosts:
                host.power_off()
                host.power_on()
            rollout = self.checkout("carol", self.change.after, self.committed_state).run(Flags(needs_playbook=True))
            is_changed = any(each.is_disruptive and each.host in hosts for _, each in rollout.sessions)
            if (
                is_changed
                or any(each.pid for each in services)
                or not (self.injected or " was stopped by " in rollout.output)
            ):
                world.violate("stopped service", rollout.output)
        elif any(0 < each.pid < world.first_pid for each in services):
            world.violate("false success", "a service wasn't restarted")
        if self.injected or request["command"] == "stop":
            self._require("start")
        if not world.is_over and not all(
            each.is_healthy and each.identity not in world.agents.drains for each in services
        ):
            world.violate("false success", "a service is unhealthy, or accepts no tasks")


class MaintenanceCampaign(Campaign):
    simulation = MaintenanceSimulation

    def run(self, change: Change, singles: int | None, pairs: int) -> None:
        chance = random.Random(f"{self.seed} {change.name}")
        base = Scenario(change.name, favorite=chance.randrange(14))
        self.record(replace(base, start="review"))
        plain = self.record(base)
        faults = _faults_after(plain, plain)
        for fault in faults if singles is None else chance.sample(faults, singles):
            self.record_with(plain, fault, reaction=chance.choice(REACTIONS))
        for _ in range(pairs):
            kill = chance.choice([each for each in faults if each.kind == "controller-is-killed"])
            # A run that is killed has few moments left, so the kill comes second half of the time.
            is_killed_first = chance.random() < 0.5
            first = self.record_with(
                plain, kill if is_killed_first else chance.choice(faults), reaction=chance.choice(REACTIONS)
            )
            later = [each for each in _faults_after(first, plain) if is_killed_first or each.kind == kill.kind]
            if later:
                self.record_with(first, chance.choice(later))


def _faults_after(earlier: Simulation, plain: Simulation) -> list[Fault]:
    return [each for each in faults_at(earlier.later_moments, plain) if not each.kind.startswith(("rival", "files-"))]
