"""The only module that uses private parts of Ansible. test/integration/runtime/ansible.test.ts runs it with the latest version."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import reduce
from pathlib import Path
from typing import cast

from ansible import constants
from ansible.plugins.action import ActionBase
from ansible.release import __version__

from mesosc_rollout.base.errors import RolloutError

REQUIRED = (
    "_compute_environment_string",
    "_connection._load_name",
    "_connection._play_context.no_log",
    "_connection._shell._load_name",
    "_connection._shell.tmpdir",
    "_fixup_perms2",
    "_is_pipelining_enabled",
    "_loader.get_real_file",
    "_low_level_execute_command",
    "_make_tmp_path",
    "_remove_tmp_path",
    "_task._variable_manager._inventory.get_hosts",
    "_templar.copy_with_new_env",
    "_transfer_file",
)
"""The attributes of an action that this module uses."""
RETRIES = "reconnection_retries"
"""The option behind `retries` in ansible.cfg, ANSIBLE_SSH_RETRIES and `ansible_ssh_retries`."""
PLUGIN_CHOICES = ("ansible_connection", "ansible_become", "ansible_become_method", "ansible_shell_type")
"""The variables that Ansible evaluates before it creates a connection, so that they can't be corrected afterward."""


class Transport:
    """Ansible's connection to one host, from the action that was delegated to it. The methods raise AnsibleError."""

    def __init__(self, action: ActionBase, host: str, task_variables: Mapping[str, object]) -> None:
        """Raises RolloutError if Ansible doesn't work as this class assumes. It doesn't contact the host."""
        delegated = cast("Mapping[str, Mapping[str, object]]", task_variables.get("ansible_delegated_vars", {}))
        missing = [path for path in REQUIRED if not _has(action, path)]
        if missing or host not in delegated:
            raise RolloutError(
                f"This playbook doesn't work with ansible-core {__version__}, which lacks "
                f"{', '.join(missing) or 'ansible_delegated_vars'}. Use `mesosc apply`, or another version of Ansible."
            )
        self._action, self._connection = action, action._connection
        self.variables: Mapping[str, object] = {**delegated[host], "inventory_hostname": host}
        self._templar = action._templar.copy_with_new_env(available_variables=self.variables)
        self._require_same_plugins(host, delegated[host])
        self._correct_options()
        self.environment = str(action._compute_environment_string())
        """The play's `environment`, as assignments for a command line."""

    def evaluate(self, value: object) -> object:
        return self._templar.template(value)

    def _require_same_plugins(self, host: str, delegated: Mapping[str, object]) -> None:
        templar = self._action._templar.copy_with_new_env(available_variables=delegated)
        for name in [name for name in PLUGIN_CHOICES if name in delegated]:
            if templar.template(delegated[name]) != self.evaluate(delegated[name]):
                raise RolloutError(f"{name} of {host} depends on inventory_hostname. Set it in host_vars/ instead.")

    def _correct_options(self) -> None:
        """Ansible evaluates a delegate's variables with the `inventory_hostname` of the play's host.

        With `ansible_host: "{{ inventory_hostname }}.example.com"`, all connections would therefore lead to one host.
        """
        connection = self._connection
        for kind, plugin in (("connection", connection), ("shell", connection._shell), ("become", connection.become)):
            definitions = constants.config.get_configuration_definitions(kind, plugin._load_name) if plugin else {}
            for option, definition in definitions.items():
                names = [each["name"] for each in definition.get("vars", ()) if each["name"] in self.variables]
                if own := {name: self.evaluate(self.variables[name]) for name in names}:
                    value = constants.config.get_config_value(option, None, kind, plugin._load_name, variables=own)
                    plugin.set_option(option, value)
        # Some connection plugins read the address from here instead of from their options.
        if "ansible_host" in self.variables:
            connection._play_context.remote_addr = self.evaluate(self.variables["ansible_host"])

    def add_ssh_arguments(self, arguments: str) -> None:
        """ssh uses the first value of each option, so the operator's own arguments take precedence."""
        if self._connection.transport == "ssh":
            own = self._connection.get_option("ssh_extra_args") or ""
            self._connection.set_option("ssh_extra_args", f"{own} {arguments}")

    @contextmanager
    def without_retries(self) -> Iterator[None]:
        """With `retries`, Ansible sends a command again if the connection is lost, even if the host has already run it."""
        if not self._connection.has_option(RETRIES):
            yield
            return
        own = self._connection.get_option(RETRIES)
        self._connection.set_option(RETRIES, 0)
        try:
            yield
        finally:
            self._connection.set_option(RETRIES, own)

    def read(self, file: Path) -> bytes:
        """Reads a file on the controller, which may be encrypted with ansible-vault."""
        decrypted = self._action._loader.get_real_file(str(file))
        try:
            return Path(decrypted).read_bytes()
        finally:
            self._action._loader.cleanup_tmp_file(decrypted)

    @property
    def can_pipe(self) -> bool:
        """sudo can require a terminal, which rules piping out."""
        connection = self._connection
        return bool(connection.has_pipelining and (not connection.become or self._action._is_pipelining_enabled("new")))

    def execute(self, line: str, data: bytes | None = None, *, is_secret: bool = False) -> Mapping[str, object]:
        """The result has `rc`, `stdout` and `stderr`. With -vvv, Ansible prints the output unless it `is_secret`."""
        context = self._connection._play_context
        no_log, context.no_log = context.no_log, context.no_log or is_secret
        try:
            return cast("Mapping[str, object]", self._action._low_level_execute_command(line, in_data=data))
        finally:
            context.no_log = no_log

    def execute_raw(self, line: str) -> Mapping[str, object]:
        """Runs the line like Ansible's `raw` module."""
        return cast("Mapping[str, object]", self._action._low_level_execute_command(line, executable=False))

    def make_directory(self) -> str:
        """Creates a temporary directory on the host, which only root and the SSH user can read."""
        directory = str(self._action._make_tmp_path())
        # Otherwise, Ansible would reconnect after the task to remove it, without a deadline.
        self._connection._shell.tmpdir = None
        return directory

    def upload(self, source: str, directory: str, name: str) -> str:
        """Returns the path of the copy, which the user of `become` can read."""
        file = str(self._connection._shell.join_path(directory, name))
        self._action._transfer_file(source, file)
        self._action._fixup_perms2((directory, file), execute=False)
        return file

    def remove_directory(self, directory: str) -> None:
        self._action._remove_tmp_path(directory, force=True)


def hosts_within_limit(action: ActionBase) -> set[str]:
    """The hosts that --limit matches, also outside the play. Ansible doesn't apply the limit to a delegated task."""
    return {str(host.name) for host in action._task._variable_manager._inventory.get_hosts(ignore_restrictions=True)}


def _has(action: ActionBase, path: str) -> bool:
    try:
        reduce(getattr, path.split("."), action)
    except AttributeError:
        return False
    return True
