"""The real side of the contract: a host that the parent process boots."""

import subprocess
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from mesosc_rollout.hosts.connection import Command, Reply
from mesosc_rollout.inputs.scripts import ANY_SERVICE, split_service_script

from ..compiler import ask_parent
from .player import Output

FUNCTIONS = Path(__file__).with_name("booted.sh").read_text("utf-8")
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8"}
WITH_REBOOT = ("reboots", "loses-data", "loses-mount")


class BootedHost:
    def __init__(self, name: str) -> None:
        self.name = name
        self.uploaded: set[str] = set()

    @cached_property
    def init(self) -> Path:
        """The directory of the host's systemd in /proc. The host boots on first use."""
        return Path(ask_parent({"boot": self.name})["proc"])

    def run(self, output: Output, command: Command) -> Reply:
        return self._execute(self._words(output, command), command.input)

    def start(self, output: Output, command: Command) -> None:
        self._call("in_background", *self._words(output, command))

    def inject(self, _output: Output, event: str) -> None:
        self._call(event.replace("-", "_"))
        if event in WITH_REBOOT:
            del self.init

    def state(self) -> list[str]:
        return self._call("state")

    def tarball_checksum(self) -> str:
        return self._call("sha512sum", "/tarball")[0].split()[0]

    def boot_id(self) -> str:
        return (self.init / "root/proc/sys/kernel/random/boot_id").read_text().strip()

    def backup_digest(self, path: str) -> str:
        return self._call("backup_digest", path)[0]

    def _words(self, output: Output, command: Command) -> list[str]:
        facts, rest = split_service_script(lambda path: (output.directory / path).read_bytes(), command.script)
        script = facts + (output.directory / ANY_SERVICE).read_bytes() + rest
        path = self._upload(f"{output.name}-{Path(command.script).name}", script)
        if archive := script.partition(b"\n# The archive\n")[2]:
            self._upload(f"{Path(command.script).stem}/{sha256(archive).hexdigest()}", archive)
        variables = [f"{name}={value}" for name, value in command.variables.items()]
        return ["env", *variables, "bash", path, *command.words, *filter(None, [command.upload])]

    def _upload(self, name: str, content: bytes) -> str:
        path = f"/contract/{name}"
        if path not in self.uploaded:
            self._call("install", "-D", "/dev/stdin", path, data=content)
            self.uploaded.add(path)
        return path

    def _call(self, *words: str, data: bytes = b"") -> list[str]:
        reply = self._execute(["bash", "-c", FUNCTIONS, "booted.sh", *words], data)
        if reply.status != 0:
            raise RuntimeError(f"{words[0]} has failed on {self.name}: {reply}")
        return list(reply.lines)

    def _execute(self, words: list[str], data: bytes) -> Reply:
        command = ["nsenter", "--target", self.init.name, "--all", "--", *words]
        ended = subprocess.run(command, input=data, env=ENVIRONMENT, capture_output=True, timeout=400, check=False)
        return Reply(ended.returncode, tuple((ended.stdout + ended.stderr).decode().splitlines()))
