"""Runs a sequence of operations. The operator follows the printed advice, and repairs a host only if nothing else helps."""

import copy
import re
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import nullcontext
from dataclasses import replace
from itertools import count, islice
from pathlib import Path
from typing import Any
from unittest.mock import patch

from mesosc_rollout.decisions.returning_data import ReturningData

from . import procedures, traces
from .compiler import CompileError
from .host import Host
from .invocation import Flags, Invocation
from .maintenance import Maintain, request_for
from .mutations import Disable
from .operators import Operator, holder_for
from .restore_invariants import RestoredEnsemble
from .scenario import MAX_RUNS, Change, deployed_world
from .sequences import CLUSTERS, HOSTS, Sequence, sequences
from .unobservable import judge

SETTLING_SECONDS = 40
"""Enough for a restart by the init system, and an election."""
ANSWERS = ("mesosc_down", "mesosc_gone", "mesosc_restore_again")
"""The variables that confirm something."""
FIXES: dict[str, Disable] = {"compare_data": lambda: patch.object(ReturningData, "_require_own_data", lambda _: None)}
"""Each entry reverts a fix, which the sequences have to detect."""


class CarefulOperator(Operator):
    def _restore_best_copy(self) -> dict[str, object]:
        """No fault destroys data here, so advice to restore must lead to a copy with every write."""
        ensemble, best = self.world.ensemble, procedures.recommended_copy(self)
        if not ensemble.leaders() and (best is None or ensemble.acknowledged & ~best.writes):
            self.world.violate("lost write", "the advised restore recommends no copy with all acknowledged writes")
        return super()._restore_best_copy()


class SequencePlayer:
    def __init__(self, folder: Path, sequence: Sequence, omitted: tuple[str, ...], *, is_traced: bool = False) -> None:
        """The hosts in `omitted` return after an operation, instead of at its first stop."""
        self.sequence = sequence
        size, self.settings = CLUSTERS[sequence.cluster]
        self.ids = {host: number for number, host in enumerate(list(HOSTS)[:size], 1)}
        self.unused_ids, self.changes, self.is_removed = count(size + 1), 0, False
        source = self.deployed_source = self._source()
        """The last cluster file with the ensemble that was rolled out."""
        world, state = deployed_world(folder, Change(sequence.cluster, "zookeeper", source, source), sequence.favorite)
        self.world = world = copy.deepcopy(world)
        world.add_hosts(HOSTS)
        world.trace = [] if is_traced else None
        self.backup = world.ensemble.acknowledged
        self.ensemble = world.ensemble = RestoredEnsemble(world, self.backup)
        self.ensemble.may_rewind = False
        self.operator = CarefulOperator("alice", world, folder, source, state)
        self.returning: list[Host] = []
        """The hosts that boot at the next stop of a server."""
        world.on_stop.append(lambda _: self._boot([each for each in self.returning if each.name not in omitted]))
        world.moments.close()
        self.counts: Counter[str] = Counter()

    @property
    def runs(self) -> list[Invocation]:
        return self.operator.runs

    def play(self) -> None:
        for event in self.sequence.events:
            self._play(event)
        self._boot(self.world.hosts.values())
        self.world.clock.sleep(SETTLING_SECONDS)
        self._play("declare")
        self._play("start")
        self._play("declare")
        self._check_end()

    def _play(self, event: str) -> None:
        world = self.world
        if world.is_over:
            return
        world.log(f"EVENT: {event}")
        if fault := re.fullmatch(r"(\w+) (dies|returns|returns at a stop)", event):
            self._inject(world.host(fault[1]), fault[2])
        else:
            self._operate(*event.split())
            self.counts.update(operations=1, missed=bool(self._down()))
            self._boot(self.returning)
        # The client writes.
        world.clock.sleep(SETTLING_SECONDS)
        self.ensemble.update()

    def _inject(self, host: Host, kind: str) -> None:
        if kind == "dies":
            self.world.faults += 1
            self._note_fault()
            host.power_off()
        elif kind == "returns":
            self._boot([host])
        else:
            self.returning.append(host)

    def _operate(self, name: str, *words: str) -> None:
        if name == "back":
            self.backup = self.ensemble.acknowledged
            return
        if name == "replace":
            old, _, new, *new_id = words
            number = self.ids.pop(old)
            self.ids[new] = next(self.unused_ids) if new_id else number
        self.changes += name == "change"
        self.is_removed = name == "remove"
        self.operator.source = self._source()
        if name in ("stop", "start"):
            self._finish(lambda flags: self._maintain(" ".join([name, "zookeeper", *words]), flags))
        elif name == "restore":
            self._finish(self._restore)
        elif name in ("remove", "declare", "replace", "change"):
            self._finish(self._roll_out)
        else:
            raise ValueError(f"{name} is no operation")
        self.deployed_source = self.deployed_source if self.is_removed else self.operator.source

    def _source(self) -> str:
        nodes = "".join(f"node {host} at {HOSTS[host]}\n" for host in self.ids)
        ids = ", ".join(f"{host}: {number}" for host, number in self.ids.items())
        settings = f"packaging = tarball  ids = {{ {ids} }}  maxClientCnxns = {70 + self.changes}  {self.settings}"
        ensemble = "" if self.is_removed else f"ensemble main on {', '.join(self.ids)} {{ {settings} }}\n"
        return f"cluster c {{ versions {{ zookeeper = 3.8.4 }} }}\n{nodes}{ensemble}"

    def _roll_out(self, flags: Flags) -> Invocation:
        self.operator.compile()
        return self.operator.run(flags)

    def _restore(self, flags: Flags) -> Invocation:
        self.ensemble.backup, self.ensemble.may_rewind = self.backup, True
        return self.operator.restore(flags)

    def _maintain(self, line: str, flags: Flags) -> Invocation:
        operator = self.operator
        operator.compile()
        self.world.log(f"{operator.name} runs {line} with {flags.variables}")
        flags = replace(flags, maintenance=request_for(line, operator.project.plan), is_reviewed=False)
        run = Maintain(operator.name, self.world, operator.project, holder_for(operator.name, self.world), flags)
        operator.runs.append(run)
        run.run()
        return run

    def _finish(self, command: Callable[[Flags], Invocation], flags: Flags | None = None) -> None:
        """Repeating the command has to complete the operation, if the operator follows the advice."""
        operator, world, flags = self.operator, self.world, flags or Flags()
        seen: list[object] = []
        for _ in range(MAX_RUNS):
            try:
                run = command(flags)
            except CompileError as error:
                self._keep_ids(str(error))
                continue
            if world.is_over:
                return
            if run.status == 0 and "Still to do" not in run.output and not run.advised("restore_again"):
                if not operator.postponed:
                    return
                flags, operator.source, operator.postponed = Flags(), operator.postponed, ""
                continue
            flags = self._follow_advice(run, is_repeated=run.advice in seen)
            seen.append(run.advice)
        operator.give_up()

    def _keep_ids(self, error: str) -> None:
        """A former server that returns to the cluster file before any run has removed it still has its ID."""
        self.world.log(error)
        if advice := re.search(r"to keep the IDs, set `ids = {(.*)}`", error):
            self.ids = {host: int(number) for host, number in re.findall(r"(\w+): (\d+)", advice[1])}
            self.operator.source = self._source()

    def _follow_advice(self, run: Invocation, *, is_repeated: bool) -> Flags:
        """Returns the flags for the next run."""
        given = dict(run.flags.variables)
        kept = {name: given[name] for name in ANSWERS if name in given}
        if heirs := [host for each in run.advice if each.term == "new_id" for host in each.value.split(",")]:
            self.ids.update({host: next(self.unused_ids) for host in heirs})
            self.operator.source = self._source()
            return Flags(given)
        for name in ANSWERS:
            answer = run.advised(name.removeprefix("mesosc_"))
            if answer.items() - kept.items() and self._is_true(name, answer[name].split(",")):
                return Flags({**given, **answer})
        needs_rollout = run.advised("resync") or any(each.term in ("rollout", "recompile") for each in run.advice)
        if run.flags.maintenance and needs_rollout:
            self._finish(self._roll_out, Flags(run.advised("resync")))
            return Flags(kept)
        if start := re.search(r"`mesosc (start zookeeper[\w ]*)`", run.output):
            started = self._maintain(start[1], Flags())
            if "the previous cluster file" in started.output and not self.operator.postponed:
                self.operator.postponed, self.operator.source = self.operator.source, self.deployed_source
                self._maintain("start", Flags())
                return Flags()
        # `mesosc restore` advises to repair the hosts that it can't read.
        if self._down() and (is_repeated or any(each.term == "restore" for each in run.advice)):
            self._boot(self._down())
            self.world.clock.sleep(SETTLING_SECONDS)
            return Flags()
        if re.search("for one more rollout|the previous cluster file", run.output) and not self.operator.postponed:
            self.operator.postponed, self.operator.source = self.operator.source, self.deployed_source
            return Flags()
        flags = self.operator.follow_advice(run, [self._source(), self.deployed_source])
        return Flags({**flags.variables, **kept}, forks=flags.forks)

    def _is_true(self, variable: str, names: list[str]) -> bool:
        """No host is gone for good, but the operator can confirm that no server is left outside the cluster file."""
        if variable == "mesosc_down":
            return set(names) <= {name for host in self._down() for name in (host.name, host.address)}
        if variable == "mesosc_gone":
            servers = [each for each in self.world.services() if each.deployed]
            return names == ["unknown"] and all(each.host.name in self.ids for each in servers)
        return True

    def _down(self) -> list[Host]:
        return [host for host in self.world.hosts.values() if not host.is_on]

    def _boot(self, hosts: Iterable[Host]) -> None:
        for host in [host for host in hosts if not host.is_on]:
            self.world.log(f"{host.name} boots")
            self._note_fault()
            host.power_on()
        self.returning = [host for host in self.returning if not host.is_on]

    def _note_fault(self) -> None:
        self.world.last_fault, self.world.has_other_faults = self.world.clock.now, True

    def _check_end(self) -> None:
        """The last run has checked the health. Only the operator's own restores have discarded writes."""
        if self.world.is_over:
            return
        ensemble = self.ensemble
        ensemble.ever_acknowledged = ensemble.acknowledged
        ensemble.check_recovery()
        ids = {each.data.id for each in ensemble.members()}
        if len(ids) != 1:
            self.world.violate("old data", f"at the end, the servers have the data of {sorted(ids)}")


def _judged(folder: Path, sequence: Sequence, *, is_traced: bool) -> SequencePlayer:
    """Only a host that returns at a stop can surprise a run. All other events happen between the operations."""

    def play(omitted: tuple[str, ...] = ()) -> SequencePlayer:
        player = SequencePlayer(folder, sequence, omitted, is_traced=is_traced and not omitted)
        player.play()
        return player

    player = play()
    judge(player, [each.split()[0] for each in sequence.events if each.endswith("returns at a stop")], play)
    return player


def run_sequences(request: dict[str, Any]) -> object:
    """Runs `scenarios`, and then the first `count` sequences of `seed` that have all the events in `having`.

    `reverts` names one of FIXES. The first failure then ends the run.
    """
    having, reverted = set(request.get("having", ())), request.get("reverts")
    sample = (each for each in sequences(request.get("seed")) if having <= set(each.events))
    chosen = [*map(Sequence.parse, request.get("scenarios", ())), *islice(sample, request.get("count", 0))]
    counts: Counter[str] = Counter()
    failures, tolerated, trace = [], [], []
    for number, sequence in enumerate(chosen):
        with FIXES[reverted]() if reverted else nullcontext():
            player = _judged(Path(request["folder"]), sequence, is_traced=request.get("isTraced", False))
        traces.write(f"{sequence} without {reverted}", player.runs, Path(request["folder"]))
        counts.update(player.counts, sequences=1, runs=len(player.runs))
        tolerated += [(each, str(sequence)) for each in player.world.tolerated()]
        trace += player.world.trace or ()
        is_written = number < len(request.get("scenarios", ()))
        for invariant, message in list((player.world.problems if is_written else player.world.violations).items())[:1]:
            failures.append({"scenario": str(sequence), "invariant": invariant, "message": message})
        if failures and reverted:
            break
    return {"counts": counts, "failures": failures, "tolerated": tolerated, "trace": trace}
