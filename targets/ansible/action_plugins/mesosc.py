"""The action `mesosc: { do: NAME }` runs one of the playbook's tasks. `node` names the machine if the task is delegated."""

from __future__ import annotations

import sys
from pathlib import Path
from shlex import join
from typing import Any, Callable, Dict, List, Optional

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

# Ansible loads each plugin as a single file.
sys.path.append(str(Path(__file__).parent))

from mesosc_rollout import run_tasks, step_tasks
from mesosc_rollout.notes import Notes
from mesosc_rollout.task import Failure, Ran, Result, Task

TASKS: Dict[str, Callable[[Task], Result]] = {
    "look": run_tasks.look,
    "survey": run_tasks.survey,
    "release": run_tasks.release,
    "check": run_tasks.check,
    "compare": run_tasks.compare,
    "remember": run_tasks.remember,
    "ask": step_tasks.ask,
    "order": step_tasks.order,
    "change": step_tasks.change,
    "conclude": step_tasks.conclude,
    "pause": step_tasks.pause,
    "stop": step_tasks.stop,
    "hand_over": step_tasks.hand_over,
    "take_over": step_tasks.take_over,
    "forget_state": step_tasks.forget_state,
    "clock": step_tasks.clock,
    "identify": step_tasks.identify,
    "await_registered": step_tasks.await_registered,
}


class ActionModule(ActionBase):  # type: ignore[misc]
    """Its other public methods are those of `mesosc_rollout.task.Ansible`."""

    def run(self, tmp: Optional[str] = None, task_vars: Optional[Dict[str, Any]] = None) -> Result:
        super().run(tmp, task_vars)
        self.variables = task_vars or {}
        arguments, project = self._task.args, self.variable("playbook_dir")
        node = arguments.get("node", self.variable("inventory_hostname"))
        task = Task(self, Notes(constants.DEFAULT_LOCAL_TMP, project), project, node, arguments, self._task.check_mode)
        try:
            result = TASKS[arguments["do"]](task)
        except (Failure, OSError) as error:
            result = {"failed": True, "msg": str(error)}
        if result.get("msg"):
            # As `debug` does: otherwise, people need -v to see it.
            return {**result, "_ansible_verbose_always": True}
        return result

    def variable(self, name: str, default: Any = "") -> Any:
        return self._templar.template(self.variables[name]) if name in self.variables else default

    def switch(self, name: str) -> bool:
        return bool(boolean(self.variable(name, False), strict=False))

    def read(self, path: str) -> bytes:
        """People can have encrypted a file with ansible-vault."""
        return Path(self._loader.get_real_file(path)).read_bytes()

    def command(self, line: str) -> Ran:
        """As `raw` does it."""
        return ran(self._low_level_execute_command(line, executable=False))

    def script(self, text: bytes, words: List[str], variables: Dict[str, Any]) -> Ran:
        """As `script` does it, but bash needs no right to execute the file. Ansible removes the folder after the task."""
        shell = self._connection._shell
        folder = shell.tmpdir or self._make_tmp_path()
        file = shell.join_path(folder, "mesosc.sh")
        self._transfer_data(file, text)
        self._fixup_perms2((folder, file), execute=False)
        environment = f"{self._compute_environment_string()} {shell.env_prefix(**variables)}"
        return ran(self._low_level_execute_command(f"{environment} bash {join([file, *words])}"))


def ran(result: Dict[str, Any]) -> Ran:
    return Ran(result["rc"], result["stdout"], result["stderr"])
