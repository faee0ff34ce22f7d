"""Serves the requests of driver.ts, which arrive as lines of JSON."""

import gc
import json
import os
import shlex
import sys
import threading
import traceback
from dataclasses import asdict, fields
from functools import cache, lru_cache
from math import inf
from pathlib import Path
from types import SimpleNamespace
from typing import Any

sys.path.append(str(Path(__file__).parents[2] / "src/runtime/executor"))

from mesosc_rollout.facts import findings
from mesosc_rollout.inputs.records import Record
from mesosc_rollout.stages import read_host

from .campaign import Campaign
from .compiler import ask_parent
from .contract.booted import BootedHost
from .contract.cases import NODES, gaps, sections
from .contract.modeled import ContractWorld, ModeledHost
from .contract.player import Player
from .maintenance import MAINTENANCE_RULES, MaintenanceCampaign
from .mutations import MUTATIONS, WITNESSES, detect
from .restore_mutations import RULES
from .restore_scenario import RestoreCampaign, RestoreSimulation
from .reverted_fixes import FIXES, violations_without
from .scenario import Change, Scenario
from .sequence_player import run_sequences
from .state_search import Search
from .table import Case, read_state_file

type Request = dict[str, Any]


def _campaign(request: Request) -> Campaign:
    names = [each.name for each in fields(Change)]
    changes = [Change(**{name: each[name] for name in names if name in each}) for each in request["changes"]]
    campaign = (
        RestoreCampaign if request.get("restores") else MaintenanceCampaign if request.get("maintains") else Campaign
    )
    return campaign(Path(request["folder"]), changes, request.get("seed", ""))


def run(request: Request) -> object:
    campaign = _campaign(request)
    for change in campaign.changes.values() if "singles" in request else ():
        campaign.run(change, request["singles"], request["pairs"])
    for change in campaign.changes.values() if request.get("abandons") else ():
        campaign.abandon(change, **request["abandons"])
    for change in campaign.changes.values() if request.get("damages") else ():
        campaign.damage(change, request["damages"])
    for scenario in request.get("scenarios", ()):
        campaign.record(Scenario.parse(scenario), is_written=True)
    return {"counts": campaign.counts, "failures": campaign.failures, "tolerated": campaign.tolerated}


def trace(request: Request) -> object:
    simulation = _campaign(request).simulate(Scenario.parse(request["scenario"]), is_traced=True)
    return [*simulation.world.trace, *(f"VIOLATION: missed fault: {each}" for each in simulation.missed_faults())]


def events(request: Request) -> object:
    """What the executor reports in the first run of a scenario."""
    return _campaign(request).simulate(Scenario.parse(request["scenario"])).runs[0].events


def summaries(request: Request) -> object:
    """The summary of the first run in each scenario of a restore."""
    campaign, outputs = _campaign(request), []
    for scenario in map(Scenario.parse, request["scenarios"]):
        simulation = RestoreSimulation(campaign.folder, campaign.changes[scenario.change], scenario)
        outputs.append(simulation.begin().output)
        simulation.require_all_faults()
    return outputs


def mutate(request: Request) -> object:
    campaign = _campaign(request)
    rules = RULES if request.get("restores") else {name: (MUTATIONS[name], WITNESSES[name]) for name in MUTATIONS}
    rules = MAINTENANCE_RULES if request.get("maintains") else rules
    return {name: detect(campaign, name, *rules[name]) for name in request.get("rules", rules)}


def revert(request: Request) -> object:
    """For each pair of a fix and a scenario, the invariants that fail without the fix."""
    campaign = _campaign(request)
    return [violations_without(fix, campaign, Scenario.parse(scenario)) for fix, scenario in request["cases"]]


def search(request: Request) -> object:
    campaign = _campaign(request)
    (change,) = campaign.changes.values()
    instance = Search(campaign.folder, change, checks_copies=request.get("checksCopies", False))
    return asdict(instance.run(request.get("seconds", inf), request.get("states", inf)))


def fixes(_: Request) -> object:
    return sorted(FIXES)


def record(request: Request) -> object:
    """The first run of a scenario, for the real Ansible to repeat."""
    simulation = _campaign(request).simulate(Scenario.parse(request["scenario"]))
    simulation.require_all_faults()
    first = simulation.runs[0]
    replies: dict[str, list[object]] = {}
    for _, session in first.sessions:
        reply = asdict(session.reply) if session.reply else {"lines": None}
        replies.setdefault(session.host.address, []).append({"command": session.name, **reply})
    flags = {name: value for name, value in asdict(first.flags).items() if name != "variables"}
    return {
        "status": first.status,
        "summary": first.output,
        "replies": replies,
        "state": first.project.compiled.state,
        "flags": flags,
    }


def run_cases(request: Request) -> object:
    folder = Path(request["folder"])
    return [
        Case(folder / str(number), request["nodes"]).play_all(events) for number, events in enumerate(request["cases"])
    ]


def read(request: Request) -> object:
    return [read_state_file(path) for path in request["paths"]]


def contract(request: Request) -> object:
    """The transcripts of a section of cases.txt: on booted hosts, and on modeled ones."""
    world, cases = ContractWorld(), sections()[request["section"]]
    sides = [{name: BootedHost(name) for name in NODES}, {name: ModeledHost(world.host(name)) for name in NODES}]
    return [list(Player(Path(request["folder"]), hosts).play(cases)) for hosts in sides]


def contract_gaps(_: Request) -> object:
    return sorted(gaps())


def abort(failure: threading.ExceptHookArgs) -> None:
    """Exits the process, because the other threads would wait forever."""
    traceback.print_exception(failure.exc_type, failure.exc_value, failure.exc_traceback)
    os._exit(1)


threading.excepthook = abort
# These are pure functions, and would take most of the time.
Record.parse = staticmethod(lru_cache(maxsize=5000)(Record.parse))
read_host.shlex = SimpleNamespace(split=cache(shlex.split))
findings.json = SimpleNamespace(loads=lru_cache(maxsize=500)(json.loads))
# Frequent collections would traverse the cached projects again and again.
gc.set_threshold(50_000)

received = ask_parent({"ready": True})
scenario_functions = (run, trace, events, summaries, mutate, revert, search, fixes, record, run_sequences)
functions = {each.__name__: each for each in (*scenario_functions, run_cases, read, contract, contract_gaps)}
ask_parent({"result": functions[received["do"]](received)})
