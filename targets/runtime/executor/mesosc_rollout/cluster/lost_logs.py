"""Recognizes masters that have lost the majority of their replicated logs."""

from __future__ import annotations

from collections.abc import Mapping

from ..base.wording import listed
from ..facts.report import Report
from ..inputs.plan import Group


def certain_loss(group: Group, reports: Mapping[str, Report]) -> str:
    """Empty unless the masters in `reports` that have no log are too many for a quorum."""
    lost = [host for host in group.voters if host in reports and reports[host].data in ("lost", "none")]
    if not group.is_registrar or len(group.voters) - len(lost) >= group.quorum:
        return ""
    return (
        f"{group.service} has no replicated log on {listed(lost)}, so the masters can neither form a quorum nor resync. "
        "If a disk is only missing, put it back. Otherwise, [[restore_log]]."
    )
