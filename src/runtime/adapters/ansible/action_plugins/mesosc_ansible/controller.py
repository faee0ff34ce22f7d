"""Ansible's variables, files and temporary directory."""

from __future__ import annotations

import multiprocessing
import os
import time
from collections.abc import Mapping
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.utils.display import Display

from ansible import constants
from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.base.store import FileStore
from mesosc_rollout.facts.lock import Holder
from mesosc_rollout.inputs.compiled_output import CompiledOutput
from mesosc_rollout.playbook import scope_of
from mesosc_rollout.run.run import Run


@dataclass(frozen=True)
class AnsibleController:
    variables: Mapping[str, object]
    templar: Templar
    loader: DataLoader

    @property
    def output_dir(self) -> str:
        return str(self.variables["playbook_dir"])

    def of_host(self, host: str) -> AnsibleController:
        """Returns a controller with the variables of the host that the task is delegated to."""
        delegated = self.variables.get("ansible_delegated_vars")
        if host == self.variables["inventory_hostname"] or not isinstance(delegated, Mapping) or host not in delegated:
            return self
        return AnsibleController(
            delegated[host], self.templar.copy_with_new_env(available_variables=delegated[host]), self.loader
        )

    def variable(self, name: str) -> object:
        if name not in self.variables:
            return None
        # Ansible's own variables have no templates, and some are long lists.
        if name.startswith("ansible_"):
            return self.variables[name]
        try:
            return self.templar.template(self.variables[name])
        except AnsibleError as error:
            raise ValueError(str(error)) from error

    def variable_names(self) -> list[str]:
        return list(map(str, self.variables))

    def is_in_limit(self, host: str) -> bool:
        """Whether --limit includes the host.

        Plugins have no access to the run's inventory, so this evaluates the limit on a copy.
        """
        limit, groups = self.variable("ansible_limit"), self.variable("groups")
        if not limit or not isinstance(groups, Mapping):
            return True
        inventory = InventoryManager(self.loader, parse=False)
        for group, members in groups.items():
            inventory.add_group(group)
            for member in members:
                inventory.add_host(member, group=group)
        inventory.subset(limit)
        return any(each.name == host for each in inventory.get_hosts())

    def read(self, path: str) -> bytes:
        try:
            return Path(self.loader.get_real_file(f"{self.output_dir}/{path}")).read_bytes()
        except (AnsibleError, OSError) as error:
            raise RolloutError(f"{self.output_dir}/{path} can't be read: {error}") from error

    def now(self) -> float:
        """Uses the wall clock, which is the same in all processes.

        Unlike the monotonic clock, it advances while a laptop sleeps.
        """
        return time.time()

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def show(self, text: str) -> None:
        Display().display(text)


def current_run(controller: AnsibleController) -> Run:
    """Returns the run for the controller's output directory.

    A playbook can import the playbooks of several clusters, and each has its own run.
    """
    directory = Path(constants.DEFAULT_LOCAL_TMP, f"mesosc-{sha256(controller.output_dir.encode()).hexdigest()[:16]}")
    store, parent = FileStore(directory), multiprocessing.parent_process()
    # The name of Ansible's temporary directory has a random part, so it is unique to this run.
    holder = Holder.of_run(store, parent.pid or 0 if parent else os.getpid(), str(directory))
    scope = scope_of(controller.variable, controller.is_in_limit)
    return Run(CompiledOutput(controller.output_dir), store, controller, holder, scope)
