"""What the operator has asked for."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from ..base.errors import RolloutError
from ..facts.findings import Results
from ..inputs.plan import Plan, Step
from ..inputs.types_generated import Maintenance, StartMessageOperation

ALL = ("all",)


@dataclass(frozen=True)
class Request:
    limit: tuple[str, ...] | None = None
    """The nodes that may change; None for all."""
    excludes_former_hosts: bool = False
    """Whether Ansible's --limit leaves out a host that has left the cluster."""
    tags: tuple[str, ...] = ALL
    """The services and bundles that may change."""
    forks: int = 1
    """How many hosts work at the same time."""
    is_review: bool = False
    """Whether the run only lists its steps. It then takes no lock, and changes no host."""
    approval: str | None = None
    """The digest of an earlier review. The run changes nothing if its own steps differ."""
    reviewed_preflight: Mapping[str, Results] = frozendict()
    """The preflight results of a review that directly precedes this run, by host."""
    shows_diff: bool = False
    is_restore: bool = False
    maintenance: Maintenance | None = None
    is_playbook: bool = False
    """A playbook can neither plan again nor ask, so it refuses an outdated plan, and takes its consents from variables."""
    allows_downtime: bool = True
    """False if the operator has yet to consent to downtime."""

    @property
    def operation(self) -> StartMessageOperation:
        return "restore" if self.is_restore else "maintenance" if self.maintenance else "rollout"

    @property
    def defers_preflight(self) -> bool:
        """Preflight takes longer than gathering all other facts, so it waits until the run is known to have steps."""
        return self.is_review or (self.is_playbook and not self.is_restore)

    def selection(self, plan: Plan) -> Selection:
        limit = set(plan.nodes if self.limit is None else self.limit)
        nodes = tuple(node for node in plan.nodes if node in limit)
        if not nodes:
            raise RolloutError("No node is selected.")
        is_limited = len(nodes) < len(plan.nodes) or self.excludes_former_hosts
        return Selection(plan, nodes, is_limited, self.tags)


@dataclass(frozen=True)
class Selection:
    """The nodes within --limit, and the services and bundles within --tags."""

    plan: Plan
    nodes: tuple[str, ...]
    is_limited: bool
    """Whether --limit leaves out any host. The hosts that have left the cluster then take no step."""
    tags: tuple[str, ...] = ALL

    def among(self, hosts: Iterable[str]) -> tuple[str, ...]:
        """The given hosts that the run may change."""
        if not self.is_limited:
            return tuple(hosts)
        nodes = set(self.nodes)
        return tuple(host for host in hosts if host in nodes)

    def skips(self, service: str) -> bool:
        """Whether --tags selects only other services."""
        services = {group.service for group in self.plan.groups} | {step.service for step in self.plan.steps}
        return {"all", service}.isdisjoint(self.tags) and not services.isdisjoint(self.tags)

    def is_tagged(self, *names: str) -> bool:
        """Whether --tags selects one of these services or bundles."""
        return not {"all", *names}.isdisjoint(self.tags)

    def is_step_tagged(self, step: Step) -> bool:
        """A backup also runs if --tags selects a service that keeps its state in the ensemble."""
        protected = self.plan.group(step.group).protects if step.action == "backup" else ()
        return self.is_tagged(step.service, *(group.service for group in self.plan.groups if group.name in protected))
