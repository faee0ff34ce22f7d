"""Checks the flags of `ansible-playbook`, and runs the executor with them."""

import json
from dataclasses import dataclass
from difflib import get_close_matches

from .. import session
from ..base.errors import RolloutError
from ..base.options import PREFIX, Options
from ..hosts.adapter import Adapter
from ..inputs.checkout import Checkout
from ..inputs.plan import Plan
from ..inputs.types_generated import EndEvent, EndEventOutcome
from ..work.request import ALL, Request


@dataclass(frozen=True)
class Flags:
    limit: tuple[str, ...]
    """The nodes within --limit."""
    forks: int
    excludes_former_hosts: bool = False
    is_restore: bool = False
    is_check: bool = False
    shows_diff: bool = False
    tags: tuple[str, ...] = ALL
    skipped_tags: tuple[str, ...] = ()
    importer_tags: tuple[str, ...] | None = None
    """The tags that an importing playbook gives to this one. None if no other playbook is part of the command."""


def run(adapter: Adapter, flags: Flags) -> None:
    """The last event is always an `EndEvent`."""
    try:
        request = _request(adapter, flags)
    except RolloutError as error:
        adapter.emit(_end("refused", str(error), "Nothing was changed."))
        return
    if request.tags:
        session.run(adapter, request)
    else:
        adapter.emit(_end("finished", f"Skipped, because --tags selects nothing of {adapter.compiled.plan.cluster}."))


def _request(adapter: Adapter, flags: Flags) -> Request:
    plan, options = adapter.compiled.plan, Options(adapter.variable)
    tags = _selected_tags(plan, flags)
    if tags:
        _require_own_inventory(adapter)
        # `mesosc apply` compiles for each run.
        Checkout(adapter.compiled.directory).require_compiled()
    if flags.is_restore and not flags.is_check:
        _require_confirmed_restore(adapter)
    return Request(
        limit=flags.limit,
        excludes_former_hosts=flags.excludes_former_hosts,
        tags=tags,
        forks=flags.forks,
        is_review=flags.is_check,
        shows_diff=flags.shows_diff or flags.is_check,
        is_restore=flags.is_restore,
        is_playbook=True,
        allows_downtime=flags.is_restore or options.flag("allow_downtime") or options.flag("unsafe"),
    )


def _selected_tags(plan: Plan, flags: Flags) -> tuple[str, ...]:
    """The services and bundles that --tags selects, or ALL.

    If another playbook is part of the command, an unknown tag may be one of its own, so the tag is ignored.
    """
    is_alone = flags.importer_tags is None
    if skipped := [tag for tag in flags.skipped_tags if is_alone or tag in plan.tags]:
        raise RolloutError(f"--skip-tags {skipped[0]} isn't supported. Select services with --tags instead.")
    everything = {"all", "tagged", *(flags.importer_tags or ())}
    unknown = [tag for tag in flags.tags if tag not in (*everything, *plan.tags)]
    if unknown and is_alone:
        nearest = "".join(f" Did you mean {each}?" for each in get_close_matches(unknown[0], plan.tags, 1))
        raise RolloutError(f"Unknown tag {unknown[0]}.{nearest} The tags are: {', '.join(plan.tags) or 'none'}.")
    if not everything.isdisjoint(flags.tags):
        return ALL
    if flags.is_restore:
        raise RolloutError("A restore can't run with --tags.")
    return tuple(tag for tag in flags.tags if tag in plan.tags)


def _require_own_inventory(adapter: Adapter) -> None:
    """inventory.yml sets a variable to the name of its group, so another cluster's inventory with the same node overwrites it."""
    plan = adapter.compiled.plan
    for node in plan.nodes:
        if adapter.variables(node).get(f"{PREFIX}inventory") != plan.inventory:
            raise RolloutError(f"{node} is also in another cluster's inventory. Use only this one, or rename the node.")


def _require_confirmed_restore(adapter: Adapter) -> None:
    """`mesosc restore` sets the variable once it has all consents. Its value is tied to one archive."""
    digest = json.loads(adapter.read("restore.json"))["archive"]["sha256"]
    if str(adapter.variables("").get(f"{PREFIX}confirm_restore")) != digest[:12]:
        raise RolloutError("This restore was not confirmed. Run `mesosc restore`, which shows its steps first.")


def _end(outcome: EndEventOutcome, *summary: str) -> EndEvent:
    return EndEvent(
        type="end", outcome=outcome, summary=list(summary), causes=[], repeated=[], health=[], next="", decisions=[]
    )
