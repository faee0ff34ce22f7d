"""Chooses scenarios, runs them, and counts the results."""

import random
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain, product
from math import ceil
from pathlib import Path

from . import traces
from .faults import FROM_THE_START, INTERRUPTION, OF_ONE_HOST, WITHOUT_VICTIM
from .mesos_faults import kinds_at
from .moments import START
from .scenario import REACTIONS, STARTS, Change, Fault, Scenario, Simulation, deployed_world
from .unobservable import judge

MAX_DRAWS = 3


class Campaign:
    simulation = Simulation

    def __init__(self, folder: Path, changes: Sequence[Change], seed: str) -> None:
        self.folder, self.seed = folder, seed
        self.changes = {change.name: change for change in changes}
        self.counts: Counter[str] = Counter()
        self.failures: list[dict[str, str]] = []
        self.tolerated: list[tuple[str, str]] = []
        """The dead ends and the excused actions, each with its scenario."""

    def simulate(self, scenario: Scenario, *, is_traced: bool = False) -> Simulation:
        def play(omitted: tuple[Fault, ...] = ()) -> Simulation:
            change = self.changes[scenario.change]
            simulation = self.simulation(self.folder, change, scenario, is_traced=is_traced and not omitted)
            simulation.omitted = omitted
            simulation.run()
            return simulation

        simulation = play()
        # A fault that had nothing to act on must not take the place of an omitted one in the replay.
        missed = tuple(each for each in scenario.faults if each not in simulation.happened)
        # An interruption is a signal to the run itself, which can always observe it.
        suspects = [each for each in simulation.happened if each.kind != INTERRUPTION]
        judge(simulation, suspects, lambda omitted: play((*omitted, *missed)))
        return simulation

    def deploy(self, scenario: Scenario) -> None:
        """Deploys the cluster that a scenario begins with, which is then cached. A patch that follows can't affect it."""
        deployed_world(self.folder, self.changes[scenario.change], scenario.favorite)

    def record(self, scenario: Scenario, *, is_written: bool = False) -> Simulation:
        """A written scenario fails at any dead end, and if one of its faults doesn't happen. A sampled one omits that fault."""
        simulation = self.simulate(scenario)
        traces.write(str(scenario), simulation.runs, self.folder)
        self.counts.update(scenarios=1, runs=len(simulation.runs), faults=simulation.injected)
        problems = list((simulation.world.problems if is_written else simulation.world.violations).items())
        if is_written:
            problems += [("missed fault", each) for each in simulation.missed_faults()]
        else:
            self.counts["missed faults"] += len(simulation.missed_faults())
            scenario = replace(scenario, faults=tuple(simulation.happened))
        self.tolerated += [(each, str(scenario)) for each in simulation.world.tolerated()]
        for invariant, message in problems[:1]:
            self.failures.append({"scenario": str(scenario), "invariant": invariant, "message": message})
        return simulation

    def record_with(self, earlier: Simulation, fault: Fault, **changes: str) -> Simulation:
        """Adds a fault at one of `earlier.later_moments`. That moment comes again, because runs are repeatable."""
        return self.record(replace(earlier.scenario, faults=(*earlier.happened, fault), **changes))

    def run(self, change: Change, singles: int | None, pairs: int) -> None:
        """Runs without faults, with all single faults or a sample of them, and with a sample of pairs."""
        self.counts["changes"] += 1
        chance = random.Random(f"{self.seed} {change.name}")
        is_apply = self.draws_apply(chance)
        self._run_sample(_Sample(self, change, chance, is_apply), singles, pairs)
        if singles is None:
            self._run_sample(_Sample(self, change, chance, not is_apply), singles, pairs)

    def abandon(self, change: Change, faults: Sequence[str], reactions: Sequence[str], again: int = 0) -> None:
        """Ends the run after each host's turn, with each fault and each reaction. The planner then starts from mixed settings.

        The reaction is ended too, after `again` of its turns.
        """
        self.counts["changes"] += 1
        chance = random.Random(f"{self.seed} {change.name}")
        plain = self.record(Scenario(change.name, change.start, chance.randrange(14), is_apply=True))
        for moment, fault, reaction in product(_ends_of_turns(plain), faults, reactions):
            first = self.record_with(plain, Fault(fault, moment), reaction=reaction)
            later = [each for each in _ends_of_turns(first) if each.endswith("reaction")]
            for second in chance.sample(later, min(again, len(later))):
                self.record_with(first, Fault(fault, second))

    def damage(self, change: Change, kinds: Sequence[str]) -> None:
        """Each of these faults hits each host after each turn. Most other moments leave the same settings behind."""
        self.counts["changes"] += 1
        chance = random.Random(f"{self.seed} {change.name}")
        plain = self.record(
            Scenario(change.name, change.start, chance.randrange(14), is_apply=self.draws_apply(chance))
        )
        for fault in faults_at(_ends_of_turns(plain), plain):
            if fault.kind in kinds:
                self.record_with(plain, fault, reaction=chance.choice(REACTIONS))

    def draws_apply(self, chance: random.Random) -> bool:
        """Whether the sample of a change uses `mesosc apply`."""
        return chance.random() < 0.5

    def _run_sample(self, sample: _Sample, singles: int | None, pairs: int) -> None:
        if singles is None:
            sample.run_all_single_faults()
        # The first fault of a pair is one of the single faults.
        for number in range(max(singles or 0, pairs)):
            single = sample.add_any_fault(sample.without_faults())
            if number < pairs:
                sample.add_any_fault(single)
        # Preflight stops most runs with an unready host at once, so a third as many scenarios are enough.
        for _ in range(pairs // 3):
            # A service that is down from the start makes the run a repair.
            sample.add_any_fault(sample.with_unready_host(), [START])
        for _ in range(ceil(pairs / 3) if sample.leaving else 0):
            sample.add_any_fault(sample.with_destroyed_host())


class _Sample:
    """Builds the scenarios of one change fault by fault, each from the moments of the scenario before it."""

    def __init__(self, campaign: Campaign, change: Change, chance: random.Random, is_apply: bool) -> None:
        self.campaign, self.chance = campaign, chance
        self.base = Scenario(change.name, change.start, favorite=chance.randrange(14), is_apply=is_apply)
        self.plain = campaign.record(self.base)
        self.leaving = list(self.plain.runs[0].project.plan.left)
        self._faults_at = cache(lambda moment: list(faults_at([moment], self.plain)))

    def run_all_single_faults(self) -> None:
        for start in STARTS[1:]:
            self.campaign.record(replace(self.base, start=start))
        for fault in faults_at(self.plain.later_moments, self.plain):
            self._add(self.plain, fault)

    def without_faults(self) -> Simulation:
        start = self.chance.choice(STARTS) if self.chance.random() < 0.3 else self.base.start
        if start == self.base.start and not self.plain.has_reacted:
            return self.plain
        return self.campaign.record(replace(self.base, start=start, reaction=self.chance.choice(REACTIONS)))

    def with_unready_host(self) -> Simulation:
        unready = Fault("lacks-software", START, self.chance.choice(victims_in(self.plain)))
        start, reaction = self.chance.choice(STARTS), self.chance.choice(REACTIONS)
        return self.campaign.record(replace(self.base, start=start, faults=(unready,), reaction=reaction))

    def with_destroyed_host(self) -> Simulation:
        """The usual reason to remove a host. The operator declares it down, and it never returns with its data."""
        victim, reaction = self.chance.choice(self.leaving), self.chance.choice(REACTIONS)
        faults = (Fault("is-reinstalled", START, victim), Fault("dies", START, victim))
        return self.campaign.record(replace(self.base, start="down", faults=faults, reaction=reaction))

    def add_any_fault(self, earlier: Simulation, moments: Sequence[str] = ()) -> Simulation:
        """Each kind is equally likely. A fault that has nothing to act on is drawn again."""
        by_kind: dict[str, list[Fault]] = {}
        for fault in chain.from_iterable(map(self._faults_at, moments or earlier.later_moments)):
            by_kind.setdefault(fault.kind, []).append(fault)
        for _ in range(MAX_DRAWS):
            simulation = self._add(earlier, self.chance.choice(by_kind[self.chance.choice(list(by_kind))]))
            if simulation.injected > earlier.injected:
                break
        return simulation

    def _add(self, earlier: Simulation, fault: Fault) -> Simulation:
        """If there was a reaction, it has to stay, because the moment may be in it."""
        reaction = earlier.scenario.reaction if earlier.has_reacted else self.chance.choice(REACTIONS)
        return self.campaign.record_with(earlier, fault, reaction=reaction)


def _ends_of_turns(simulation: Simulation) -> list[str]:
    return [each for each in simulation.later_moments if each.startswith(("after the change on", "after the stop on"))]


def faults_at(moments: Sequence[str], plain: Simulation) -> Iterator[Fault]:
    """Each fault of each host at each of the moments. `plain` is the same change without faults."""
    files = plain.operator.project.compiled.final_files().values()
    victims = victims_in(plain)
    is_irrelevant = {
        **dict.fromkeys(("respawns", "shares-unit"), not plain.change.imported),
        "fills-backup-disk": not plain.change.has_backup,
        "certificates-expire": not any(each.has_peer_tls for each in files),
        "serves-foreign-data": plain.change.service != "zookeeper",
        **dict.fromkeys(("has-foreign-data", "corrupts-data"), plain.change.service == "mesos-slave"),
    }
    for moment in moments:
        if moment == START:
            yield from map(Fault, FROM_THE_START)
        for kind in [kind for kind in OF_ONE_HOST if not is_irrelevant.get(kind)]:
            yield from (Fault(kind, moment, victim) for victim in victims)
        yield from (Fault(kind, moment) for kind in kinds_at(moment, plain))
        for kind in [kind for kind in WITHOUT_VICTIM if not is_irrelevant.get(kind)]:
            if moment != START or kind not in ("controller-is-killed", INTERRUPTION):
                yield Fault(kind, moment)


def victims_in(plain: Simulation) -> list[str]:
    services = [host.service(plain.change.service) for host in plain.world.hosts.values()]
    return [service.host.name for service in services if service.deployed is not None or service.is_ended]
