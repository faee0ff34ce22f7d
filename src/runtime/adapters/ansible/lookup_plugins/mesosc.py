"""`query('mesosc', NAME, STEP)` gives a play its hosts, or a task its calls. `mesosc_rollout.playbook` lists the names."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ansible import context

# Ansible loads each plugin as a single file, so the shared modules have to be added to the path.
sys.path.append(str(Path(__file__).parent.parent / "action_plugins"))

from mesosc_ansible.controller import AnsibleController, current_run
from mesosc_rollout.base.advice import PLAYBOOK, render
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.playbook import LOOKUPS
from mesosc_rollout.run.run import Run


class LookupModule(LookupBase):  # type: ignore[misc]
    def run(self, terms: Sequence[object], variables: Mapping[str, object], **_: object) -> list[object]:
        run = current_run(AnsibleController(variables, self._templar, self._loader))
        name, index = str(terms[0]), int(str(terms[1])) if len(terms) > 1 else 0
        try:
            return [_inventory_group(run, variables)] if name == "nodes" else list(LOOKUPS[name](run, index))
        except RolloutError as error:
            raise AnsibleLookupError(render(str(error), PLAYBOOK, run.options)) from error


def _inventory_group(run: Run, variables: Mapping[str, object]) -> str:
    """Fails if the generated inventory is missing. Otherwise, the plays would match no host, and the playbook would succeed."""
    groups, name = variables.get("groups"), run.plan.inventory
    if isinstance(groups, Mapping) and name not in groups and not context.CLIARGS.get("syntax"):
        inventory = run.compiled.directory / "inventory.yml"
        raise RolloutError(f"This playbook requires its own inventory. Add -i {inventory} beside yours.")
    return name
