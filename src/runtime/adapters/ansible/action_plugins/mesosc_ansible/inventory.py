"""The hosts of a run in Ansible's inventory, and their variables."""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from typing import TypedDict, cast

from ansible.errors import AnsibleError

from mesosc_rollout.base.options import PREFIX, VARIABLES
from mesosc_rollout.inputs.compiled_output import CompiledOutput
from mesosc_rollout.inputs.plan import Group, Plan
from mesosc_rollout.inputs.state_file import State

type Groups = Mapping[str, Sequence[str]]


class FormerHost(TypedDict):
    """The arguments of Ansible's `add_host`."""

    name: str
    groups: list[str]


def groups_in(variables: Mapping[str, object]) -> Groups:
    return cast(Groups, variables.get("groups", {}))


def names_in(variables: Mapping[str, object], name: str) -> tuple[str, ...]:
    return tuple(map(str, cast("Iterable[object]", variables[name])))


def hosts_of(plan: Plan, groups: Groups) -> list[str]:
    """The nodes, regardless of --limit, and then the former hosts that the playbook has added so far."""
    return list(dict.fromkeys([*plan.nodes, *map(str, groups.get(f"left_{plan.inventory}", ()))]))


def former_hosts(compiled: CompiledOutput, addresses: Iterable[str]) -> list[FormerHost]:
    """A host gets its former groups, which often have its connection settings, or all groups if the state file shows none.

    The group `ssh_…` has the settings from the cluster file's `ssh` section.
    """
    plan, state, hosts = compiled.plan, compiled.read_state(), []
    for address in sorted(addresses):
        groups = _recorded_groups(plan, state, address) or plan.groups
        names = [*(each.inventory_group for each in groups), f"ssh_{plan.inventory}", f"left_{plan.inventory}"]
        hosts.append(FormerHost(name=address, groups=names))
    return hosts


def excludes_any(compiled: CompiledOutput, addresses: Iterable[str], within_limit: Container[str]) -> bool:
    """Whether a --limit leaves out one of these former hosts. One that has got all groups may only match by accident."""
    plan, state = compiled.plan, compiled.read_state()
    return not all(address in within_limit and _recorded_groups(plan, state, address) for address in addresses)


def _recorded_groups(plan: Plan, state: State, address: str) -> list[Group]:
    return [each for each in plan.groups if state.find(address, each.service)]


def evaluated_variables(variables: Mapping[str, object], evaluate: Callable[[object], object]) -> dict[str, object]:
    """Evaluates mesosc's variables in advance, because Ansible's templates aren't thread-safe.

    Other names with the prefix get no value. They only serve the warning about misspelled variables.
    """
    values: dict[str, object] = {str(name): None for name in variables if name.startswith(PREFIX)}
    for name in [name for name in values if name.removeprefix(PREFIX) in VARIABLES]:
        try:
            values[name] = _plain(evaluate(variables[name]))
        except AnsibleError as error:
            values[name] = ValueError(str(error))
    return values


def _plain(value: object) -> object:
    """Converts Ansible's own types, such as a string from a vault, which is only decrypted when it is used."""
    if isinstance(value, Mapping):
        return {str(key): _plain(each) for key, each in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(each) for each in value]
    return value if value is None or isinstance(value, (bool, int, float)) else str(value)
