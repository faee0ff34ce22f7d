"""A restore: the disaster, faults during the restore, the operator's reaction, and the rollout that follows."""

import random
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

from mesosc_rollout.restore import restore_steps
from mesosc_rollout.restore.start_failures import DATA, HEAP

from .campaign import Campaign, victims_in
from .compiler import CompileError
from .faults import FAULTS, INTERRUPTION, is_reinstalled, repair
from .invariants import records_in
from .invocation import Flags, Invocation
from .moments import START
from .operators import LOCK_LEASE
from .restore_invariants import RestoredEnsemble
from .scenario import MAX_RUNS, Change, Fault, Scenario, Simulation

OF_ONE_HOST = (
    *("dies", "reboots", "loses-ssh", "drops-connection", "hangs", "loses-data", "is-reinstalled", "loses-mount"),
    *("fills-disk", "crashes", "lacks-software"),
)
WITHOUT_VICTIM = (
    "controller-is-killed",
    "power-fails",
    "command-is-slow",
    "command-is-stuck",
    "rival-runs",
    "probes-are-rejected",
    INTERRUPTION,
)
FLAWS = {"backup-is-corrupt": DATA, "heap-is-too-small": HEAP}
"""No server starts with the backup, until the operator has chosen another archive or a larger heap."""
STARTS = ("plan", "no-state", "one-fork", "check", "unconfirmed", "limit")
REACTIONS = ("repeat", "rollout", "wait")
"""Before anything is repaired, the operator repeats the command, runs an ordinary rollout, or does nothing."""


class RestoreSimulation(Simulation):
    """`change.before` is deployed and backed up. The backup is restored with the cluster file `change.after`."""

    def __init__(self, folder: Path, change: Change, scenario: Scenario, *, is_traced: bool = False) -> None:
        super().__init__(folder, change, scenario, is_traced=is_traced)
        world = self.world
        self.ensemble = world.ensemble = RestoredEnsemble(world, backup=world.ensemble.acknowledged)
        # The rollout after a restore is no risky change, so it takes no backup.
        world.backups.change = ""
        self.variables: dict[str, str] = {}
        """What the operator has added to the command."""
        self.destroyed: list[str] = []
        self.before: object = None

    def begin(self) -> Invocation:
        """The disaster, and the first run."""
        world, start = self.world, self.scenario.start
        self._suffer_disaster()
        self.schedule_faults(pause=0)
        world.clock.sleep(1)
        self.before = self._servers()
        nodes = tuple(self.operator.project.plan.nodes)
        flags = {
            "one-fork": Flags(forks=1),
            "check": Flags(check=True),
            "limit": Flags(limit=nodes[:1]),
        }
        return self._restore(flags.get(start, Flags()), is_confirmed=start not in ("check", "unconfirmed"))

    def run(self) -> None:
        world, first = self.world, self.begin()
        # A run that asks for a flag has changed nothing, so the faults are still to come.
        for _ in range(2):
            first = self._restore(Flags(forks=first.flags.forks)) if self._add_advised_flag(first) else first
        world.moments.title = "reaction"
        self._await_rival()
        world.clock.sleep(5)
        self._check_undo(first)
        if self.scenario.reaction == "repeat":
            self._repeat(3)
        elif self.scenario.reaction == "rollout":
            self._try_rollout()
        self._repair()
        self._correct_flaw()
        if self._repeat(MAX_RUNS):
            self._roll_out()
        else:
            self.operator.give_up()

    def _servers(self) -> object:
        """What an undo has to bring back."""
        services = [host.service(self.ensemble.name) for host in self.world.hosts.values()]
        found = [(each.placed, each.deployed, each.has_marker, each.data and each.data.id) for each in services]
        return found, [each.is_paused for each in services], self.ensemble.has_quorum()

    def _check_undo(self, run: Invocation) -> None:
        """If only the backup is at fault, the first run leaves everything as it found it."""
        if not self.ensemble.flaw or self.injected > 1 or "not healthy with the restored data" not in run.output:
            return
        # After a failed upgrade, the stopped servers are started too.
        if self._servers() != self.before and not (self.change.disaster == "failed-upgrade" and self.world.undone):
            self.world.violate("not undone", run.output)
        recorded, committed = (
            {key: each["service"].get("options") for key, each in records_in(state).items() if "ended" not in each}
            for state in (self.operator.project.state, self.committed_state)
        )
        if recorded != committed and not self.change.disaster and self.scenario.start != "no-state":
            self.world.violate("state file", f"after the undo, it has {recorded}")

    def _correct_flaw(self) -> None:
        """The operator repeats the command only while the summary says so, and then follows its advice."""
        if not self.ensemble.flaw:
            return
        advice = "don't restore it again" if self.ensemble.flaw == DATA else "jvm { heap }"
        for _ in range(MAX_RUNS):
            run = self._restore(Flags())
            if advice in run.output or self.world.violations:
                break
            self._add_advised_flag(run)
            self.world.clock.sleep(LOCK_LEASE if "its lock expires" in run.output else 30)
        else:
            self.operator.give_up()
        if "same command" in run.output or "playbook again" in run.output:
            self.world.violate("advice", f"it is the same command for the same archive: {run.output}")
        restores = [host.service(self.ensemble.name).restore for host in self.world.hosts.values()]
        # Like this flag, another archive begins a new restore.
        self.variables["mesosc_restore_again"] = str(max(each.epoch for each in restores))
        self.ensemble.flaw = ""

    def _suffer_disaster(self) -> None:
        world, disaster = self.world, self.change.disaster
        servers = [each.host for each in self.ensemble.members()]
        # Writes and elections follow the backup.
        for _ in range(3):
            FAULTS["power-fails"](self, None)
            world.clock.sleep(40)
        if disaster == "failed-upgrade":
            self._fail_upgrade()
        for host in servers if disaster == "misplaced" else ():
            host.outcomes = {"misplaced": "found"}
        for host in servers[: {"filtered": 3, "one-filtered": 1}.get(disaster, 0)]:
            host.outcomes = {"connect": "unreachable timed out"}
        if disaster == "stale":
            colleague = self.checkout(
                "bob", self.change.before.replace("keep = 2", "keep = 48"), self.operator.project.state
            )
            colleague.run()
        if disaster == "removed":
            self.operator.compile(self.change.before.partition("ensemble ")[0])
            self.operator.run(Flags({"mesosc_confirm": "main"}))
            self.operator.source = self.change.after
        for host in {"wiped": servers, "destroyed": servers, "removed": servers[1:]}.get(disaster, ()):
            is_reinstalled(self, host)
            host.has_lost_data = False
        world.clock.sleep(70)
        for host in servers if disaster == "destroyed" else ():
            host.power_off()
            self.destroyed.append(host.address)

    def _fail_upgrade(self) -> None:
        """The new version stops working after the first server, and the run is killed on the second one."""
        world, operator = self.world, self.operator
        operator.compile(self.change.upgrade)
        stops: set[str] = set()

        def kill_at_second_stop(service: object) -> None:
            stops.add(service.host.name)
            if len(stops) == 2:
                operator.runs[-1].kill()
                world.clock.after(0, service.host.power_off)

        world.on_stop.append(kill_at_second_stop)
        operator.run()
        world.on_stop.remove(kill_at_second_stop)
        world.clock.sleep(5)
        for host in world.hosts.values():
            host.power_on()
            host.service(self.ensemble.name).stop()
        operator.source = self.change.after

    def _count_faults(self) -> int:
        """A flaw of the backup is part of the disaster, and a host's return is the end of its fault."""
        return sum(each.kind not in (*FLAWS, "returns") for each in self.happened)

    def _can_happen(self, fault: Fault) -> bool:
        if fault.victim and self.world.host(fault.victim).address in self.destroyed:
            return False
        # Before the restore has the lock, the colleague's rollout would be a scenario of its own.
        if fault.kind == "rival-runs" and not any(host.lock for host in self.world.hosts.values()):
            return False
        return super()._can_happen(fault)

    def _inject(self, fault: Fault) -> None:
        host = self.world.host(fault.victim) if fault.victim else None
        if fault.kind == "killed-at-first-stop":
            self.world.on_stop.append(lambda _: self.operator.runs[0].kill())
            return
        if fault.kind in FLAWS:
            self.ensemble.flaw = FLAWS[fault.kind]
            return
        if fault.kind == "probes-are-rejected":
            for each in self.world.hosts.values():
                each.rejects_probes = True
            return
        if fault.kind == "returns":
            host.power_on()
            return
        super()._inject(fault)
        # The unpacked backup and the previous data are on the data disk.
        if fault.kind == "loses-data":
            restore = host.service(self.ensemble.name).restore
            restore.staged, restore.has_lost_previous = None, True
        for address in self.destroyed:
            self.world.hosts[address].has_ssh = False

    def _restore(self, flags: Flags, *, is_confirmed: bool = True) -> Invocation:
        """The virtual time counts from 2020 here. The sequences leave it in 1970, like a controller with a wrong clock."""
        with patch.object(restore_steps, "YEAR_2020", 0):
            return self.operator.restore(replace(flags, variables=dict(self.variables)), is_confirmed=is_confirmed)

    def _add_advised_flag(self, run: Invocation) -> bool:
        """The operator declares any host down, even one that still serves, but only a destroyed one gone."""
        advice = run.advised("down", "gone", "restore_again")
        if not advice or run.status != 2 or "Nothing was changed" not in run.output:
            return False
        name, value = advice.popitem()
        if name == "mesosc_gone" and not all(map(self._is_gone, value.split(","))):
            if value == "unknown":
                self.operator.project.state_file.write_text(self.committed_state)
            return value == "unknown"
        self.variables[name] = value
        self.ensemble.may_rewind |= name == "mesosc_restore_again"
        return True

    def _is_gone(self, name: str) -> bool:
        if name == "unknown":
            return self.change.disaster in ("wiped", "destroyed")
        return name in self.destroyed

    def _repeat(self, times: int) -> bool:
        """Whether the restore has ended."""
        for _ in range(times):
            run = self._restore(Flags())
            if run.status == 0 or self.world.violations:
                return True
            self._add_advised_flag(run)
            self.world.clock.sleep(LOCK_LEASE if "its lock expires" in run.output else 30)
        return False

    def _try_rollout(self) -> None:
        """A rollout that precedes the first stop has nothing to do with the restore."""
        restores = [host.service(self.ensemble.name).restore for host in self.world.hosts.values() if host.is_reachable]
        if not any(each.phase in ("stopped", "swapping", "swapped") for each in restores):
            return
        try:
            self.operator.compile()
        except CompileError:
            return
        run = self.operator.run(Flags({"mesosc_unsafe": True, "mesosc_down": self.variables.get("mesosc_down", "")}))
        if run.status == 0 or any(session.is_disruptive for _, session in run.sessions):
            self.world.violate("rollout during restore", f"it wasn't refused: {run.output}")

    def _repair(self) -> None:
        repair(self.world)
        for address in self.destroyed:
            self.world.hosts[address].power_off()
        self.world.clock.sleep(150)

    def _roll_out(self) -> None:
        """After an undisturbed restore, nothing is left to do. Otherwise, the rollout brings in the late servers."""
        world, operator = self.world, self.operator
        if world.is_over:
            return
        operator.compile()
        steps = [step.text for step in operator.project.plan.steps if step.service == self.ensemble.name]
        if steps and not self.injected:
            world.violate("state file", f"after the restore, the plan has {steps}")
        self._finish(Flags({"mesosc_gone": self.variables.get("mesosc_gone", "")}))
        ids = {each.data.id for each in self.ensemble.members()}
        if not world.is_over and ids != {f"restore-{self.ensemble.generation}"}:
            world.violate("old data", f"after the rollout, the servers have the data of {sorted(ids)}")


class RestoreCampaign(Campaign):
    simulation = RestoreSimulation

    def run(self, change: Change, singles: int | None, pairs: int) -> None:
        """Runs without faults, with all single faults or a sample of them, and with a sample of pairs."""
        chance = random.Random(f"{self.seed} {change.name}")
        base = Scenario(change.name, favorite=chance.randrange(14), reaction="wait", is_apply=self.draws_apply(chance))
        self.counts["changes"] += 1
        self._sample(base, chance, singles, pairs)
        self._sample(replace(base, faults=(Fault(chance.choice(list(FLAWS))),)), chance, singles, pairs)

    def _sample(self, base: Scenario, chance: random.Random, singles: int | None, pairs: int) -> None:
        plain = self.record(base)
        victims = victims_in(plain)

        def vary() -> Simulation:
            start = chance.choice(STARTS) if chance.random() < 0.3 else "plan"
            return plain if start == "plan" else self.record(replace(base, start=start))

        def add(earlier: Simulation, **changes: str) -> Simulation:
            return self.record_with(earlier, chance.choice(list(_faults_at(earlier.later_moments, victims))), **changes)

        for fault in _faults_at(plain.later_moments, victims) if singles is None else ():
            self.record_with(plain, fault, reaction=chance.choice(REACTIONS))
        for _ in range(singles or 0):
            add(vary(), reaction=chance.choice(REACTIONS))
        for _ in range(pairs):
            earlier, reaction = vary(), chance.choice(REACTIONS)
            if chance.random() < 0.5:
                add(add(earlier, reaction=reaction))
                continue
            # A host that is down from the start, and may return at any moment, is a late server.
            absent = chance.choice(victims)
            earlier = self.record_with(earlier, Fault("dies", START, absent), reaction=reaction)
            if chance.random() < 0.5:
                add(self.record_with(earlier, Fault("returns", chance.choice(earlier.later_moments), absent)))
            else:
                earlier = add(earlier)
                self.record_with(earlier, Fault("returns", chance.choice(earlier.later_moments), absent))


def _faults_at(moments: Sequence[str], victims: Sequence[str]) -> Iterator[Fault]:
    for moment in moments:
        yield from (Fault(kind, moment, victim) for kind in OF_ONE_HOST for victim in victims)
        # Each of these is as likely as a fault of any host.
        yield from (Fault(kind, moment) for kind in WITHOUT_VICTIM for _ in victims if moment != START)
