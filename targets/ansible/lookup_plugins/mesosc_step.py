"""`lookup('mesosc_step', INDEX)` is a step of the plan, with what the run has found out about it. Its plays have no hosts before that."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any, Dict, List

from ansible import constants
from ansible.plugins.lookup import LookupBase

# Ansible loads each plugin as a single file.
sys.path.append(str(Path(__file__).parent.parent / "action_plugins"))

from mesosc_rollout.notes import Notes

UNKNOWN = {"asked": [], "hosts": [], "serial": [1], "text": ""}


class LookupModule(LookupBase):  # type: ignore[misc]
    def run(self, terms: List[int], variables: Dict[str, Any], **_: Any) -> List[Dict[str, Any]]:
        notes = Notes(constants.DEFAULT_LOCAL_TMP, variables["playbook_dir"])
        return [{**UNKNOWN, **notes.read(f"step/{index}/plays", {})} for index in terms]
