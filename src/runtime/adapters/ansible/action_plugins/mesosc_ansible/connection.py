"""Runs commands over Ansible's connection, with a deadline. The hosts need bash, but no Python."""

from __future__ import annotations

import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from shlex import quote
from types import FrameType

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from mesosc_rollout.base.errors import RolloutError, UnreachableError
from mesosc_rollout.run.connection import Command, Reply, shell_input

from .controller import AnsibleController

KEEPALIVE = "-o ServerAliveInterval=10 -o ServerAliveCountMax=3"
"""Ends the connection to a host that has gone silent, long before the deadline of a command that waits for a service."""

SSH_FAILED = 255
UPLOAD = "mesosc-upload"


class DeadlinePassed(BaseException):
    """Derives from BaseException, because Ansible would catch an Exception and retry the command."""


@dataclass(frozen=True)
class AnsibleConnection:
    action: ActionBase
    controller: AnsibleController
    host: str

    def run(self, command: Command) -> Reply:
        if command.upload:
            return self._run_with_upload(command)
        read = self.controller.read
        stream = b"".join(read(part) if isinstance(part, str) else part for part in shell_input(command, read))
        bash = f"{self.action._compute_environment_string()} bash -s"
        with self._guarded(command.seconds), self._without_log(command.has_secret_output):
            if self._can_pipe():
                return _reply(self.action._low_level_execute_command(bash, in_data=stream))
            shell = self.action._connection._shell
            directory = self.action._make_tmp_path()
            file = shell.join_path(directory, "mesosc.sh")
            self.action._transfer_data(file, stream)
            self.action._fixup_perms2((directory, file), execute=False)
            try:
                return _reply(self.action._low_level_execute_command(f"{bash} <{quote(file)}"))
            finally:
                with suppress(AnsibleError):
                    self.action._remove_tmp_path(directory)

    def shell(self, line: str, seconds: float) -> Reply:
        """Runs the line like Ansible's `raw` module."""
        with self._guarded(seconds):
            return _reply(self.action._low_level_execute_command(line, executable=False))

    def _run_with_upload(self, command: Command) -> Reply:
        """Uploads the file to Ansible's temporary directory, which only root and the SSH user can read, and runs the command."""
        # Hosts can share a home directory, so each one has its own file name.
        name = f"{UPLOAD}-{self.host}"
        with self._guarded(command.seconds):
            directory = self.action._make_tmp_path()
            file = self.action._connection._shell.join_path(directory, name)
            # Removes any copy that a killed run has left behind.
            self.action._low_level_execute_command(f"rm -f {quote(directory)}/../*/{quote(name)}")
            self.action._transfer_file(command.upload, file)
        reply = self.run(replace(command, words=(*command.words, file), upload=""))
        with self._guarded(command.seconds), suppress(AnsibleError):
            self.action._remove_tmp_path(directory, force=True)
        return reply

    def _can_pipe(self) -> bool:
        """Piping takes one round trip instead of five. sudo can require a terminal, which rules it out."""
        connection = self.action._connection
        return bool(connection.has_pipelining and (not connection.become or self.action._is_pipelining_enabled("new")))

    @contextmanager
    def _guarded(self, seconds: float) -> Iterator[None]:
        """Turns every failure of the connection into one of the executor's errors."""

        def expire(_signal: int, _frame: FrameType | None) -> None:
            raise DeadlinePassed

        connection = self.action._connection
        if connection.transport == "ssh":
            # ssh uses the first value of each option, so the operator's own arguments take precedence.
            own = connection.get_option("ssh_extra_args") or ""
            connection.set_option("ssh_extra_args", own if KEEPALIVE in own else f"{own} {KEEPALIVE}")
        previous = signal.signal(signal.SIGALRM, expire)
        signal.setitimer(signal.ITIMER_REAL, seconds)
        try:
            yield
        except DeadlinePassed:
            self._abandon()
            raise UnreachableError(f"no answer in {seconds:.0f} s") from None
        except AnsibleConnectionFailure as error:
            self._abandon()
            raise UnreachableError(_last_line(str(error))) from error
        except AnsibleError as error:
            raise RolloutError(f"Ansible can't run a command: {error}") from error
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
            signal.signal(signal.SIGALRM, previous)

    def _abandon(self) -> None:
        """Drops Ansible's temporary directory.

        Otherwise, Ansible would reconnect after the task to remove it, without a deadline.
        """
        self.action._connection._shell.tmpdir = None

    @contextmanager
    def _without_log(self, is_secret: bool) -> Iterator[None]:
        """Turns Ansible's logging off for secret output. With -vvv, Ansible prints the output of each command."""
        context = self.action._connection._play_context
        no_log, context.no_log = context.no_log, context.no_log or is_secret
        try:
            yield
        finally:
            context.no_log = no_log


def _reply(result: dict[str, object]) -> Reply:
    lines = (*str(result["stdout"]).splitlines(), *str(result["stderr"]).splitlines())
    if result["rc"] == SSH_FAILED:
        raise UnreachableError(_last_line("\n".join(lines)))
    return Reply(int(str(result["rc"])), tuple(line for line in lines if not line.startswith("Shared connection to ")))


def _last_line(text: str) -> str:
    """Extracts the message of ssh, which Ansible prints after its own guesses about the cause."""
    line = text.strip().rpartition("\n")[2].rpartition("via ssh: ")[2].rpartition("over ssh: ")[2].strip()
    return line if line and not line.endswith("ssh:") else "the SSH session ended"
