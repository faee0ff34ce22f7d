"""Everything that a run has to do on the hosts as they are, or why it must not begin.

A bundle is a set of node-level files, such as a firewall.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from ..decisions.backups import BackupOrder
from ..decisions.bundles import BundleChange
from ..hosts.events import Place
from ..inputs.plan import Step
from ..inputs.types_generated import Consent, StartMessageOperation
from .request import Selection
from .survey import CheckoutState


@dataclass(frozen=True)
class Entry:
    """A line of the review, which is the list that the operator approves."""

    action: str
    subject: str
    hosts: tuple[str, ...]
    """The hosts that may take the step in this run."""
    text: str
    details: tuple[str, ...] = ()
    consents: tuple[Consent, ...] = ()
    index: int | None = None
    """The index in the steps of the rollout or of the restore; None for node-level files."""
    brief: str = ""
    """For node-level files: a short form of `text`, with only the verb and the hosts."""
    diverged_groups: tuple[str, ...] = ()
    """The ensembles whose servers disagree, so that one of the `consents` is to the risk of spreading the wrong data."""
    caveats: tuple[str, ...] = ()
    """Further details, which depend on the members' health at this moment. An approval doesn't cover them."""


@dataclass(frozen=True)
class Work:
    operation: StartMessageOperation
    selection: Selection
    checkout: CheckoutState
    forks: int = 1
    steps: tuple[Step, ...] = ()
    """A step's `hosts` are those that still have to take it."""
    bundles: tuple[BundleChange, ...] = ()
    backups: BackupOrder = field(default_factory=BackupOrder)
    left_out: tuple[tuple[str, str], ...] = ()
    """The hosts and services that miss this restore."""
    entries: tuple[Entry, ...] = ()
    planned_numbers: tuple[int, ...] = ()
    """For each entry, its number in `mesosc plan`, or 0."""
    warnings: tuple[str, ...] = ()
    refusal: tuple[str, ...] = ()
    """The findings that stop the run, once its steps have been shown."""
    has_lost_majority: bool = False
    """Whether the refusal is due to a lost majority. The steps can never run in that case, so a review omits them."""

    @property
    def is_restore(self) -> bool:
        return self.operation == "restore"

    @property
    def has_steps(self) -> bool:
        """Taking over the lock and updating the hosts' records don't count."""
        return any(each.action not in ("unlock", "record") for each in self.entries)

    @property
    def consents(self) -> list[Consent]:
        """The consents of all entries, preceded by the consent to revert if the checkout lacks a colleague's change."""
        reverts = self.checkout.reverts if self.entries else ""
        own = [consent for entry in self.entries for consent in entry.consents]
        return [Consent(kind="revert", reason=reverts), *own] if reverts else own

    def entries_for(self, action: str, subject: str = "") -> Sequence[Entry]:
        return [each for each in self.entries if each.action == action and subject in ("", each.subject)]

    def place_of(self, step: int | BundleChange | Entry | None) -> Place:
        """The number and the subject that the review has for the index of a step, for a change of a bundle, or for an entry."""
        for number, entry in enumerate(self.entries, 1):
            if isinstance(step, BundleChange):
                is_match = (entry.subject, entry.action) == (step.name, step.action) and step.host in entry.hosts
            else:
                is_match = step is not None and step in (entry, entry.index)
            if is_match:
                return Place(number, entry.subject)
        # In a maintenance (`mesosc restart`, `stop` or `start`), an entry can have several steps, so each has its entry's number.
        return Place(self.steps[step].number, self.steps[step].service) if isinstance(step, int) else Place()

    def saves_log(self, step: Step, host: str) -> bool:
        """Whether a master takes a backup while the step has stopped it. ZooKeeper servers take theirs in a separate step."""
        keeps_log = step.kind.starts and not step.kind.is_rollback and not step.is_fresh(host)
        is_master = step.group == self.selection.plan.masters.name
        return keeps_log and is_master and (host, step.service) in self.backups.reasons
