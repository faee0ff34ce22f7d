"""Adapts a membership change of the Mesos masters to the replicated logs that they have.

Both functions take the remaining steps of a rollout, and return as many. A step's `hosts` still have to take it, and
`needs_count` of the hosts in `needs_of` must be healthy before it. In the examples, m1 stays, and m4 and m5 replace m2 and m3:

    stop m2, start m4, stop m3, start m5
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..facts.probe_result import NOT_RUNNING, ProbeResult
from ..inputs.plan import Group, Step
from ..inputs.quorum import majority


def counting_leavers(steps: Sequence[Step], group: Group) -> list[Step]:
    """Makes the start of a new master also require the masters that a later step removes, if too few masters stay.

    A new master copies its log from a quorum, so it depends on those masters too. In the plan, "start m4" only needs m1. It then
    needs m1 and m3, which are a quorum of m1, m3 and m4.
    """
    result = list(steps)
    for index, step in enumerate(steps):
        stops = [each for each in steps[index:] if each.group == group.name and each.kind.shrinks]
        sources = (*step.needs_of, *(host for each in stops for host in (*each.hosts, *each.unreachable)))
        quorum = majority(len(sources) + 1)
        if step.group == group.name and step.joins and 0 < step.needs_count < quorum <= len(sources):
            result[index] = replace(step, needs_of=sources, needs_count=quorum)
    return result


def restarted_together(steps: Sequence[Step], group: Group, probe_results: Mapping[str, ProbeResult]) -> list[Step]:
    """Replaces a membership change with a full restart if all masters are stopped. New masters keep their logs in that restart.

    Masters have no list of their peers, so only their logs decide who votes. The gate requires a log on each of them.
    `probe_results` has an entry for each host that was reached.

    The example becomes "restart m1, m4 and m5, stop m2, stop m3". The steps are unchanged in a first rollout, and if a step can
    copy the log from a reachable `source`.
    """
    places = [index for index, step in enumerate(steps) if step.group == group.name]
    own = [steps[index] for index in places]
    starts = [step for step in own if step.kind.starts]
    stops = [step for step in own if step.kind.shrinks and not step.kind.starts]
    is_first_rollout = not stops and all(step.kind.grows for step in starts)
    is_pending = any(step.changes_membership and step.hosts for step in own)
    is_down = all(each.status in NOT_RUNNING for each in probe_results.values()) and set(group.members) <= set(
        probe_results
    )
    if is_first_rollout or not (starts and is_pending and is_down) or any(step.source in probe_results for step in own):
        return list(steps)
    restart = Step(
        "restart",
        service=group.service,
        group=group.name,
        hosts=group.members,
        may_install=any(step.may_install for step in starts),
        moves_data=any(step.moves_data for step in starts),
    )
    # Each step ends with a check for a leader, so the former masters are removed after the restart.
    skipped = [replace(step, hosts=(), unreachable=()) for step in own if step not in stops]
    replacements = dict(zip(places, [restart, *stops, *skipped], strict=False))
    return [replacements.get(index, step) for index, step in enumerate(steps)]
