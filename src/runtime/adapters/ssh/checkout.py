"""Prints the executor's verdict on a checkout for `mesosc status --ssh`. src/operations/rollout/staleness.ts sends the request."""

from __future__ import annotations

import json
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "executor"))

from mesosc_rollout.cluster.staleness import Staleness
from mesosc_rollout.facts.facts import parse_facts
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.inputs import state_file
from mesosc_rollout.inputs.checkout import Checkout
from mesosc_rollout.inputs.plan import Plan
from mesosc_rollout.inputs.records import Record


def main() -> None:
    request = json.load(sys.stdin.buffer)
    state = state_file.read(Path(request["state"])) if request["state"] else state_file.State()
    left = {record.address: record.address for record in state if record.address not in request["nodes"].values()}
    plan = Plan(mesosc=request["mesosc"], cluster=request["cluster"], nodes=request["nodes"], left=left)
    facts = {host: parse_facts(host, [*lines, "end"], 0) for host, lines in request["facts"].items()}
    checkout, operator = Checkout(Path(request["project"])), Holder.of_process(0, "").name
    verdict = Staleness(plan, facts, checkout, state, operator, tuple(map(Record.parse, request["records"]))).verdict
    problems = [each.problem for each in facts.values() if each.problem]
    print(json.dumps({"stale": verdict.stale, "warnings": [*verdict.warnings, *problems[:1]]}))


main()
