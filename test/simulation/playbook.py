"""Runs the playbook's production code, without Ansible. ansible-replay.test.ts compares it with the real `ansible-playbook`."""

from mesosc_rollout.base.advice import PLAYBOOK
from mesosc_rollout.hosts.adapter import Event
from mesosc_rollout.playbook import request
from mesosc_rollout.playbook.report import Report

from . import reviews
from .invocation import Invocation

IMPORTER_TAG = "site"
"""With this tag, or one that begins with it, the operator runs a playbook that imports rollout.yml under that tag."""


class Playbook(Invocation):
    terms = PLAYBOOK

    def _execute(self) -> None:
        flags, nodes = self.flags, self.project.plan.nodes
        self.progress: list[str] = []
        self.report = Report(self.options(), self.progress.append, is_check=flags.check)
        given = request.Flags(
            limit=tuple(node for node in nodes if node in (flags.limit or nodes)),
            excludes_former_hosts=bool(flags.limit) and not self.world.hosts.keys() <= {*nodes.values(), *flags.limit},
            forks=flags.forks,
            is_restore=self.is_restore,
            is_check=flags.check,
            tags=flags.tags or request.ALL,
            importer_tags=(IMPORTER_TAG,) if any(tag.startswith(IMPORTER_TAG) for tag in flags.tags) else None,
        )
        try:
            request.run(self, given)
        finally:
            reviews.check_commands(self)
        self.output = "\n".join(self.report.summary)
        reviews.check_events(self)

    def emit(self, event: Event) -> None:
        super().emit(event)
        self.report.add(event)
