"""What a run reports about the declared clients, and the history that `mesosc plan` needs to protect clients.

A client is an application that uses the cluster, such as Solr. mesosc can't reconfigure it, so the plan lists the changes
that the operator has to make. Each `PlannedClientChange` has these fields, in which steps count from 1, and 0 means none:

    blocks    the step that cuts the client off unless it has changed
    stop      the step after which the run pauses for the change
    confirm   when the operator must confirm the change: at the "start", "later" (after some steps), or never ("")
    reminder  the text to print when the steps are complete

For a change with `confirm="start"` and `blocks=1`, `blocker` returns this request until the operator adds the flag:

    Client solr must change before step 1, or it is cut off. Authenticate as solr.
    When that is done, add --set clients_updated=solr

A step without `hosts` is already complete. `step.clients` is set if the run pauses after the step, and `step.presumes_clients`
if the clients must have changed before it. Both say what clients can do then: "clients can connect with and without TLS".
"""

from collections.abc import Iterable, Sequence
from hashlib import sha256

from ..base.advice import suggested_flag
from ..base.options import Options
from ..base.wording import by_key
from ..cluster.cluster import Cluster
from ..inputs.plan import Plan
from ..inputs.records import Record, differences
from ..inputs.state_file import State
from ..inputs.types_generated import PlannedClientChange
from .progress import Progress
from .survey import CheckoutState
from .work import Work


def blocker(cluster: Cluster, work: Work) -> str:
    """The request to confirm the changes to clients that have to precede the rollout; empty if all are confirmed."""
    changes = [each for each in cluster.plan.client_changes if each["confirm"] == "start"]
    return _request(cluster, work, [each for each in changes if work.steps[each["blocks"] - 1].hosts])


def awaited(cluster: Cluster, work: Work, index: int | None = None) -> str:
    """The request to confirm the changes to clients that have to precede a step, or the closing of ports if there is no `index`."""
    changes = [each for each in cluster.plan.client_changes if each["confirm"] == "later"]
    if index is None:
        return _request(cluster, work, changes)
    return _request(cluster, work, [each for each in changes if each["blocks"] == index + 1]) or _missed_stop(
        cluster, work, index
    )


def has_reached_stop(progress: Progress) -> bool:
    """Whether the summary of this run asks the operator to update the clients."""
    is_due = any(step.clients and step.hosts and not progress.remaining(i) for i, step in enumerate(progress.steps))
    return is_due and not progress.failures and not progress.is_interrupted


def were_awaited(checkout: CheckoutState) -> bool:
    """Whether an earlier run with the same configuration has paused for the clients.

    Its summary said that running again confirms their update.
    """
    earlier = checkout.resumed
    return earlier is not None and (earlier.awaited_clients or earlier.outcome == "finished")


def confirmed(cluster: Cluster, work: Work) -> str:
    """Digests of the confirmed changes to clients, separated by spaces, for the hosts' history.

    A confirmation doesn't count if it precedes the pause for that change, because the client can't have been changed yet.
    """
    changes = cluster.plan.client_changes if work.operation == "rollout" else ()
    possible = [each for each in changes if not (each["stop"] and work.steps[each["stop"] - 1].hosts)]
    keys = {_key(each) for each in possible if each["confirm"] and _is_confirmed(cluster.options, work.checkout, each)}
    return " ".join(sorted({*keys, *_recorded(work.checkout)}))


def _is_confirmed(options: Options, checkout: CheckoutState, change: PlannedClientChange) -> bool:
    """Whether the operator has confirmed the change, in this run or an earlier one.

    No host shows whether a client has changed.
    """
    given = options.names("clients_updated")
    return change["client"] in given or "all" in given or _key(change) in _recorded(checkout)


def _recorded(checkout: CheckoutState) -> list[str]:
    earlier = checkout.resumed
    return earlier.confirmed.split() if earlier else []


def _key(change: PlannedClientChange) -> str:
    return sha256(f"{change['client']} {change['action']}".encode()).hexdigest()[:16]


def _missed_stop(cluster: Cluster, work: Work, index: int) -> str:
    """The request to update the clients before a step, if no run has paused for them.

    For example, an earlier run completed the step before the pause, but was killed before it printed the request.
    """
    step, group = work.steps[index], cluster.plan.group(work.steps[index].group)
    earlier = [each for each in work.steps[:index] if each.group == step.group]
    client_options = [each.presumes_clients for each in (*earlier, step)]
    client_options += [each.clients for each in earlier if not each.hosts]
    has_own_request = any(each["confirm"] and each["blocks"] == index + 1 for each in cluster.plan.client_changes)
    if not any(client_options) or not step.hosts or has_own_request or were_awaited(work.checkout):
        return ""
    record = cluster.compiled.record(group.members[0], step.service) if group.members else None
    declared = record.service.get("clients") if record else None
    names = [each["name"] for each in declared] if isinstance(declared, list) and declared else ["all"]
    given = cluster.options.names("clients_updated")
    if "all" in given or set(names) <= set(given):
        return ""
    return (
        f"Now {next(filter(None, client_options))}, but the next step ends that. Give the clients the settings that "
        f"`mesosc client-config` prints. When that is done, add {suggested_flag('clients_updated', *names)}"
    )


def _request(cluster: Cluster, work: Work, due: Sequence[PlannedClientChange]) -> str:
    """The request to make and confirm these changes to clients; empty if all are confirmed."""
    lines = _lines(
        (each["client"], _text(cluster.plan, work, each))
        for each in due
        if not _is_confirmed(cluster.options, work.checkout, each)
    )
    names = [each["client"] for each in due]
    return " ".join([*lines, f"When that is done, add {suggested_flag('clients_updated', *names)}"]) if lines else ""


def planned_lines(plan: Plan, work: Work) -> list[str]:
    """The changes to clients, for the review. The lines don't refer to steps that an earlier run has completed."""

    def text(change: PlannedClientChange) -> str:
        if change["blocks"]:
            is_ahead = bool(work.steps[change["blocks"] - 1].hosts)
        else:
            is_ahead = bool(work.bundles) or any(step.hosts for step in work.steps[: len(plan.steps)])
        return _text(plan, work, change) if is_ahead else change["reminder"]

    return _lines((each["client"], text(each)) for each in plan.client_changes)


def _is_optional(change: PlannedClientChange) -> bool:
    """Whether no step waits for the change or cuts the client off, so that one mention of it is enough."""
    return bool(change["reminder"]) and not (change["stop"] or change["confirm"] or change["blocks"])


def pause_lines(cluster: Cluster, work: Work, completed: int) -> list[str]:
    """The changes to clients for which this run has paused after `completed` steps."""
    changes = [each for each in cluster.plan.client_changes if 0 < each["stop"] <= completed]
    due = [each for each in changes if work.steps[each["stop"] - 1].hosts]
    optional = _lines((each["client"], _text(cluster.plan, work, each)) for each in due if not each["confirm"])
    request = _request(cluster, work, [each for each in due if each["confirm"]])
    return [*optional, request] if request else optional


def final_lines(plan: Plan) -> list[str]:
    """The changes to clients that the rollout didn't wait for."""
    return _lines((each["client"], each["reminder"]) for each in plan.client_changes if not each["stop"])


def optional_lines(plan: Plan) -> list[str]:
    """The final lines about optional changes."""
    return _lines((each["client"], each["reminder"]) for each in plan.client_changes if _is_optional(each))


def citations(plan: Plan, work: Work, omitted: str = "") -> list[str]:
    """How messages refer to each step of `mesosc plan`.

    A review numbers the remaining steps itself. `omitted` is the wording for
    a step that the review doesn't list. If the plan has the steps A and B, and only B remains, the result
    is `['the step "A"', "step 1"]`.
    """
    outline = plan.outline
    shown = work.planned_numbers

    def cite(number: int, text: str) -> str:
        if shown.count(number) == 1:
            return f"step {shown.index(number) + 1}"
        return omitted if omitted and number not in shown else f'the step "{text}"'

    return [cite(number, step["text"]) for number, step in enumerate(outline, 1)]


def _text(plan: Plan, work: Work, change: PlannedClientChange) -> str:
    return f"{change['timing'].format(*citations(plan, work))}. {change['action'][:1].upper()}{change['action'][1:]}"


def _lines(changes: Iterable[tuple[str, str]]) -> list[str]:
    """A change that several clients need is listed once."""
    clients = by_key((text, client) for client, text in changes)
    return [f"{_subject(names)} {text}." for text, names in clients.items() if text]


def _subject(names: Sequence[str]) -> str:
    *others, last = names
    return f"Each of the clients {', '.join(others)} and {last}" if others else f"Client {last}"


def with_history(record: Record, state: State) -> Record:
    """Copies the fields that no step changes from the service's earlier record to its new one.

    A server keeps its position in the order of joining. Until the rollout is complete, the clients keep their old settings, and
    the `allow` comments still accept its change.
    """
    for earlier in state.find(record.address, record.name):
        if earlier.instance == record.instance and "ended" not in earlier.fields:
            return record.with_service(
                **{name: earlier.service.get(name) for name in ("clients", "consents", "joined")}
            )
    return record


def mark_joined(state: State, address: str, service: str) -> None:
    """Gives a new ZooKeeper server the next number in the order of joining.

    The plan uses these numbers to detect when the last server of an earlier list leaves.
    """
    for record in state.find(address, service):
        if "id" in record.service and "joined" not in record.service:
            numbers = [each.service.get("joined") for each in state]
            latest = max((each for each in numbers if isinstance(each, int)), default=0)
            state.put(record.with_service(joined=latest + 1))


def mark_updated(state: State, cluster: Cluster) -> None:
    """Records the declared clients, the `allow` comments and the names of the secrets after a complete rollout.

    Changing those restarts no service, so no step records them.
    """
    hosts = {address: name for name, address in cluster.plan.nodes.items()}
    for record in state:
        planned = cluster.compiled.record(hosts[record.address], record.name) if record.address in hosts else None
        if planned is None:
            continue
        # An unreachable host may still have other passwords and certificates.
        source = planned if hosts[record.address] in cluster.reached else record
        # If it has missed a change, the comments must still accept that once the host is back.
        consents = (source if differences(record, planned) else planned).service.get("consents")
        deployed = {name: source.service.get(name) for name in ("access", "references")}
        state.put(record.with_service(clients=planned.service.get("clients"), consents=consents, **deployed))
