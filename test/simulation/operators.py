"""A simulated operator with a checkout, who compiles, rolls out, and follows its advice."""

import json
import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from mesosc_rollout.base.advice import Advice
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.stages.member_table import MANUAL

from . import procedures
from .apply import Deployment
from .compiler import LoadedProject, compile_cached
from .host import Service
from .invocation import Flags, Invocation
from .playbook import Playbook
from .restore_invariants import RestoreWatch
from .world import DEAD_END, World

LOCK_LEASE = 11 * 60
REPAIRS = ("resync", "restart", "full_restart", "skip_backup", "clients_updated")
"""The variables that an operator sets on advice. The others override a safety check."""
LASTING = ("mesosc_resync", "mesosc_skip_backup", "mesosc_unsafe", "mesosc_clients_updated")
"""The advice is to add a variable, so these stay in the command."""
CONSENTS = {"mesosc_revert": True, "mesosc_allow_downtime": True, "mesosc_confirm": "main,masters"}
"""Operators agree to every plan. Colleagues revert each other on purpose, which must be as safe as any other change."""
PROCEDURES = ("start", "former_hosts", "voters", "restore", "restore_log")


def holder_for(name: str, world: World) -> Holder:
    """All runs of one operator have the same PID, so the earlier ones count as exited."""
    return Holder(name, 1, name, f"{world.next_number():08}")


class Operator:
    def __init__(self, name: str, world: World, folder: Path, source: str, state: str) -> None:
        self.name, self.world, self.folder, self.source = name, world, folder, source
        self.runs: list[Invocation] = []
        self.uses_apply = False
        self.postponed = ""
        """The cluster file to return to, if advice has led to a temporary edit."""
        self.suspects: set[str] = set()
        """The hosts whose data a summary has advised replacing."""
        self._tried: dict[object, list[Advice]] = {}
        self.project = self._project(state)
        self.project.state_file.write_text(state)

    def _project(self, state: str) -> LoadedProject:
        return LoadedProject(self.folder / self.name, compile_cached(self.folder / "compiler", self.source, state))

    def compile(self, source: str | None = None) -> None:
        self.source = source or self.source
        self.world.log(f"{self.name} compiles")
        self.project = self._project(self.project.state)

    def prepare(self, flags: Flags) -> Invocation:
        self.world.log(f"{self.name} rolls out with {flags}")
        flags = replace(flags, variables={**flags.variables, **CONSENTS})
        arguments = (self.name, self.world, self.project, holder_for(self.name, self.world), flags)
        uses_apply = self.uses_apply and not (flags.check or flags.tags or flags.needs_playbook)
        self.runs.append(Deployment(self._plan_again, *arguments) if uses_apply else Playbook(*arguments))
        return self.runs[-1]

    def _plan_again(self) -> LoadedProject:
        playbook = "restore" if "restore.json" in self.project.compiled.files else "rollout"
        compiled = compile_cached(self.folder / "compiler", self.source, self.project.state, playbook)
        self.project = LoadedProject(self.project.directory, compiled)
        return self.project

    def run(self, flags: Flags | None = None) -> Invocation:
        run = self.prepare(flags or Flags())
        run.run()
        return run

    def restore(self, flags: Flags, *, is_confirmed: bool = True) -> Invocation:
        """Runs `mesosc restore`. `RestoredEnsemble.backup` stands for the archive."""
        compiled = compile_cached(self.folder / "compiler", self.source, self.project.state, "restore")
        self.project = LoadedProject(self.project.directory, compiled)
        digest = json.loads(compiled.files["restore.json"])["archive"]["sha256"]
        variables = {**flags.variables, **({"mesosc_confirm_restore": digest[:12]} if is_confirmed else {})}
        run = self.prepare(replace(flags, variables=variables, needs_playbook=bool(flags.limit) or not is_confirmed))
        run.watch = RestoreWatch(run)
        run.run()
        return run

    def give_up(self) -> None:
        """The advice hasn't led to the end. After several faults, a safe stop is enough."""
        last = next((each for each in reversed(self.runs[-2:]) if each.status), self.runs[-1])
        self.world.violate(DEAD_END, last.output)
        if not self.world.violations and not (last.status and MANUAL in last.output):
            self.world.violate("no safe stop", f"exit status {last.status}, without the general message: {last.output}")

    def follow_advice(self, run: Invocation, history: Sequence[str]) -> Flags:
        """Follows the advice in the summary, but never overrides a safety check. Returns the flags for the next run.

        `history` has the committed versions of the cluster file, newest first.
        """
        text = re.sub("Current state of .*", "", run.output)
        term, argument, value = self._choose(run)
        variables = {name: each for name, each in run.flags.variables.items() if name in LASTING}
        for each in [each for each in run.advice if each.argument == "resync"]:
            self.suspects.update(name.partition(":")[0] for name in each.value.split(","))
        if term in ("restore", "restore_log", "voters") or "but in this cluster it applies to" in text:
            variables.pop("mesosc_resync", None)
        if term == "restore" and self.source != history[0] and procedures.misses_the_ensemble(self):
            self.world.log(f"`mesosc restore` finds no copy, so {self.name} updates the checkout")
            self.source, self.postponed = history[0], ""
        elif term == "restore":
            variables.update(self._restore_best_copy())
        elif term == "restore_log":
            procedures.restore_logs(self)
            variables["mesosc_full_restart"] = self.world.masters.name
        elif term == "start":
            for name in value.split(","):
                self._start(self.world.host(name).service(argument))
        elif term == "former_hosts" and self.source != history[-1]:
            self.postponed = self.postponed or self.source
            self.compile(history[-1])
        elif term == "voters":
            self._postpone(run, history, argument, value.split(","))
            variables.update(run.advised(*REPAIRS))
        elif term == "set":
            variables[f"mesosc_{argument}"] = value
        variables.update(self._overrides(run, term))
        self._stop_processes(text)
        if term == "voters" or any(each.term in ("recompile", "replan", "restore") for each in run.advice):
            self.compile()
        self.world.clock.sleep(LOCK_LEASE if "its lock expires" in text else 30)
        forks = next((int(each.argument) for each in run.advice if each.term == "forks"), run.flags.forks)
        return replace(run.flags, variables=_without_finished_resyncs(variables, text), forks=forks)

    def _overrides(self, run: Invocation, term: str) -> dict[str, str]:
        """These checks protect a running cluster. Without any master, the agents have nothing left to lose."""
        has_tried = "mesosc_full_restart" in run.flags.variables and term == "restore_log"
        is_stuck = has_tried or "masters only accept" in run.output
        return run.advised("unsafe", "unchecked") if is_stuck and not self.world.masters.members() else {}

    def _postpone(self, run: Invocation, history: Sequence[str], service: str, voters: list[str]) -> None:
        observers = next((each.value.split(",") for each in run.advice if each.term == "observers"), [])
        hosts, self.postponed = list(self.world.hosts.values()), self.postponed or self.source
        self.source = procedures.with_members([self.source, *history], service, voters, observers, hosts)
        for code in _allowed_codes(run):
            self.source = procedures.with_allowed(self.source, code)

    def _choose(self, run: Invocation) -> Advice:
        """The first remedy. If the same advice returns, the next one."""
        remedies = [
            each for each in run.advice if each.term in PROCEDURES or (each.term == "set" and each.argument in REPAIRS)
        ]
        remedies += _remedies_for_blockers(run)
        tried = self._tried.setdefault(tuple(each[:2] for each in remedies), [])
        choice = min(remedies, key=tried.count, default=Advice("", "", ""))
        tried.append(choice)
        return choice

    def _start(self, service: Service) -> None:
        if service.placed:
            service.start()
        elif service.predecessor:
            service.start_predecessor()

    def _stop_processes(self, text: str) -> None:
        """The hosts' scripts and the probes describe these in prose."""
        for service in [each for each in self.world.services() if each.process]:
            is_named = f"{service.host.name}: " in text and f"stop {service.name} on this host" in text
            if is_named or f"is held by PID {service.process.pid} " in text:
                service.kill()

    def _restore_best_copy(self) -> dict[str, object]:
        """Returns the variables for the rollout that follows."""
        world, copy = self.world, procedures.recommended_copy(self)
        if any(not leader.data.is_foreign for leader in world.ensemble.leaders()):
            world.log("`mesosc restore` recommends no copy, because the ensemble is serving")
            return {}
        if copy is None:
            world.log(f"{self.name} finds no copy")
            procedures.start_empty(self)
            return {"mesosc_full_restart": world.ensemble.name, "mesosc_start_empty": "main"}
        world.log(f"{self.name} restores {copy}")
        world.ensemble.backup, world.ensemble.may_rewind = copy.writes, True
        variables: dict[str, object] = {}
        for _ in range(4):
            run = self.restore(Flags(variables))
            if run.status == 0 and not run.advised("restore_again"):
                return dict(run.advised("restart"))
            variables = {**variables, **run.advised("restore_again")}
            # No record lists the servers of a removed ensemble, but the operator has removed them.
            if run.advised("gone") == {"mesosc_gone": "unknown"}:
                variables["mesosc_gone"] = "unknown"
            self._stop_processes(run.output)
        self.give_up()
        return {}


def _remedies_for_blockers(run: Invocation) -> list[Advice]:
    """The planner's blockers are prose. These ask for an intermediate set of voters."""
    patterns = (
        r"(\S+): a new member .* without (?P<later>.*) in the cluster file",
        r"(\S+): .* separate ensembles.* take (?P<later>.*) out of the ensemble",
        r"(\S+): only .* keep (?P<kept>.*) in the cluster file for one more rollout(?:, and add (?P<later>\S+))?",
    )
    for found in filter(None, (re.search(each, run.output) for each in patterns)):
        kept, later = (re.split(", | and ", found.groupdict().get(name) or "") for name in ("kept", "later"))
        planned = next(each.voters for each in run.project.plan.groups if each.service == found[1])
        voters = [each for each in (*kept, *planned) if each and each not in later]
        # For an even number of voters, the compiler's advice is to remove one.
        is_accepted = len(voters) % 2 or _allowed_codes(run)
        return [Advice("voters", found[1], ",".join(voters if is_accepted else voters[:-1]))]
    return []


def _allowed_codes(run: Invocation) -> list[str]:
    return re.findall(r"# mesosc: allow (\w+-even)", run.output)


def _without_finished_resyncs(variables: dict[str, object], text: str) -> dict[str, object]:
    done = " ".join(re.findall("^Resynced .* on (.*) from", text, re.MULTILINE))
    names = [each for each in str(variables.pop("mesosc_resync", "")).split(",") if each.partition(":")[0] not in done]
    return {**variables, "mesosc_resync": ",".join(names)} if names else variables
