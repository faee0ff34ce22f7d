"""The action `mesosc: { do: NAME }` runs one of the executor's tasks.

For example, `mesosc: { do: act, step: 0 }` makes the current host take the first step of the rollout. mesosc_rollout/tasks.py
lists the names. `step` is the step's index, and `node` names the host if the task is delegated. The result is an ordinary
Ansible result, such as `{"changed": True, "msg": [LINE, …]}`, or `{}` if an earlier failure has halted the run.
"""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pathlib import Path

from ansible.plugins.action import ActionBase

# Ansible loads each plugin as a single file, so the modules beside it have to be added to the path.
sys.path.append(str(Path(__file__).parent))

from mesosc_ansible.connection import AnsibleConnection
from mesosc_ansible.controller import AnsibleController, current_run
from mesosc_rollout.base.advice import PLAYBOOK, render
from mesosc_rollout.base.options import Options
from mesosc_rollout.run.host import Host
from mesosc_rollout.run.task import Task
from mesosc_rollout.tasks import perform


class ActionModule(ActionBase):  # type: ignore[misc]
    def run(self, tmp: str | None = None, task_vars: Mapping[str, object] | None = None) -> dict[str, object]:
        super().run(tmp, task_vars)
        variables, arguments = task_vars or {}, self._task.args
        controller = AnsibleController(variables, self._templar, self._loader)
        node = str(arguments.get("node", variables["inventory_hostname"]))
        own, run = controller.of_host(node), current_run(controller)
        host = Host(run, node, AnsibleConnection(self, controller, node))
        # inventory.yml sets `mesosc_inventory` to the name of its group, which shows if another inventory has the same node.
        task = Task(run, host, int(arguments.get("step", 0)), Options(own.variable), own.variable("mesosc_inventory"))
        result = perform(arguments["do"], task)
        # The cause of a failure is only for the progress output of `mesosc apply`. The playbook shows it in its summary.
        result.pop("cause", "")
        # Messages have placeholders for advice. Here, `[[again]]` becomes "run the playbook again".
        lines = [render(line, PLAYBOOK, run.options) for line in result.get("msg", ())]
        # As with `debug`, the message is shown without -v.
        return {**result, "msg": lines, "_ansible_verbose_always": True} if lines else {**result}
