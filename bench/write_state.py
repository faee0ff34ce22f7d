"""Writes the state file that a complete rollout of an Ansible output leaves. Arguments: the output, and the file."""

import sys
from pathlib import Path

from mesosc_rollout.inputs import state_file
from mesosc_rollout.inputs.records import Record
from mesosc_rollout.inputs.scripts import node_file

output = Path(sys.argv[1])
state = state_file.State()
for file in output.glob("*/.services/records"):
    for line in node_file(lambda path: (output / path).read_bytes(), str(file.relative_to(output))).splitlines():
        state.put(Record.parse(line.decode()))
state_file.write(Path(sys.argv[2]), state)
