"""A callback plugin for the real Ansible. It prints only the result of the task Summary, as JSON."""

import json

from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "summary"

    def v2_runner_on_ok(self, result, ignore_errors=False):
        if result.task_name == "Summary":
            print(json.dumps(result._result["msg"]), flush=True)

    v2_runner_on_failed = v2_runner_on_ok
