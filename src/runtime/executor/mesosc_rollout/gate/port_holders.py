"""The advice for a process that has a service's port, such as a server that was started by hand.

src/operations/status/hosts/unmanaged-daemons.ts advises the same sequence.
"""

from collections.abc import Mapping

from ..base.advice import start_command
from ..facts.probe_result import ProbeResult
from ..inputs.plan import Group


def advice_to_stop(group: Group, voters: Mapping[str, ProbeResult], host: str, then: str) -> str:
    """The advice to stop the process on `host`, unless the quorum needs its vote. `voters` has those that have joined."""
    advice = f"Stop that process, on this host only, and {then}."
    if host not in voters or voters[host].is_serving is False:
        return advice
    quorum = group.quorum.among(voters)
    others = [each for each, probe in voters.items() if each != host and probe.is_serving]
    may_vote = voters[host].is_serving or quorum.is_met_by([*others, host])
    if quorum.is_met_by(others) or not may_vote:
        return advice
    if not quorum.is_met_without([host]):
        return f"{advice} That causes downtime."
    unhealthy = {each: probe for each, probe in voters.items() if each != host and each not in others}
    states = "; ".join(probe.describe(each) for each, probe in unhealthy.items())
    stopped = [each for each, probe in unhealthy.items() if probe.status == "stopped"]
    repair = f"Run {start_command(group.service, stopped)}" if stopped else "Repair the other members"
    return f"Keep that process running, because the quorum needs it: {states}. {repair}, and [[again]]."
