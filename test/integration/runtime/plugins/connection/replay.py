"""A connection plugin for the real Ansible. It contacts no host, but repeats the replies of a simulated run."""

import json
import os
import re
import shlex
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.connection import ConnectionBase


class Connection(ConnectionBase):
    transport = "replay"
    has_pipelining = True

    def exec_command(self, cmd, in_data=None, sudoable=True):
        folder, host = Path(os.environ["REPLAY"]), self._play_context.remote_addr
        words = shlex.split(re.search(rb'bash "\$file" (.*?)\n  exit\n', in_data, re.DOTALL)[1].decode())
        # Each run of the executor has its own process, whose children send the commands.
        log = folder / f"{host}.{os.getppid()}.commands"
        with log.open("a") as file:
            file.write(f"{words[0]}\n")
        (folder / "latest").write_text(str(os.getppid()))
        reply = json.loads((folder / "replies.json").read_text())[host][len(log.read_text().splitlines()) - 1]
        # A run that finds a former host releases the lock early, and Ansible starts another.
        if reply["command"] != words[0]:
            return 0, b"", b""
        if reply["lines"] is None:
            raise AnsibleConnectionFailure("Connection timed out")
        return reply["status"], "\n".join(reply["lines"]).encode(), b""

    def _connect(self):
        return self

    def put_file(self, in_path, out_path):
        raise NotImplementedError

    def fetch_file(self, in_path, out_path):
        raise NotImplementedError

    def close(self):
        pass
