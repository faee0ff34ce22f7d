"""A callback plugin for the real Ansible. It prints the name, the host and the loop item of each task that has run."""

import json

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "tasks"

    def v2_playbook_on_task_start(self, task, is_conditional):
        self.name = task.name

    def v2_runner_item_on_ok(self, result):
        item = result._result.get("item", {})
        words = " ".join(filter(None, map(item.get, ("do", "node", "name"))))
        print(json.dumps([self.name, result._host.name, words]), flush=True)

    def v2_runner_on_ok(self, result, ignore_errors=False):
        if not result._task.loop:
            self.v2_runner_item_on_ok(result)

    v2_runner_on_failed = v2_runner_on_ok
