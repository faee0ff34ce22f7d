"""Prints the executor's verdict on a checkout for `mesosc status --ssh`. src/operations/rollout/staleness.ts sends the request.

A checkout is the operator's copy of the cluster file. It is stale if it lacks the latest deployment that the hosts have recorded.
The request is a JSON object on standard input:

    mesosc, cluster   the version of mesosc, and the cluster's name
    nodes             the addresses by node name: {"z1": "192.0.2.1"}
    records           the configuration of each service in the cluster file, as lines of JSON
    facts             the lines that each node has printed: {"z1": ["record zookeeper prod 1a2b", "history …"]}
    state             the path of the state file; "" if there is no usable one
    project           a directory with the list of the checkout's source files

The output is `{"stale": "This checkout is stale: it lacks the last change (…). …", "warnings": []}`. `stale` is "" otherwise.
"""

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
    # The hosts that only the state file has. `Plan.left` has their addresses by name, but only the addresses matter here.
    left = {record.address: record.address for record in state if record.address not in request["nodes"].values()}
    plan = Plan(mesosc=request["mesosc"], cluster=request["cluster"], nodes=request["nodes"], left=left)
    # The lines are an excerpt, so they lack the "end" that marks complete facts. They have no probe results, so the time is 0.
    facts = {host: parse_facts(host, [*lines, "end"], 0) for host, lines in request["facts"].items()}
    # The operator is USER@HOST, as a lock would record it. That name doesn't depend on the two arguments.
    checkout, operator = Checkout(Path(request["project"])), Holder.of_process(0, "").name
    verdict = Staleness(plan, facts, checkout, state, operator, tuple(map(Record.parse, request["records"]))).verdict
    # A problem is an unreadable record on a host. One is enough to warn that the verdict may be wrong.
    problems = [each.problem for each in facts.values() if each.problem]
    print(json.dumps({"stale": verdict.stale, "warnings": [*verdict.warnings, *problems[:1]]}))


main()
