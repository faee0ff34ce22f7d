"""Searches the hosts for the backups of a group that has no data. After a reinstall, only they may show that it isn't new."""

import glob
import re
from dataclasses import replace

from ..base.errors import RolloutError, UnreachableError
from ..cluster.cluster import Cluster
from ..decisions.empty_start import backup_directories, has_data
from ..facts.facts import Archives
from ..facts.probe_result import words_after
from ..hosts.host import Host
from ..inputs.plan import Group

SEARCH_SECONDS = 120
"""Each archive is opened, and a shared directory can have thousands."""


def to_search(cluster: Cluster) -> dict[str, dict[str, str]]:
    """The backup directories of each group whose voters have no data, by the group's name."""
    if any(each.lock or each.problem for each in cluster.facts.values()):
        return {}
    try:
        cluster.compiled.read_state()
    except RolloutError:
        # decide.py reports the damaged state file.
        return {}
    groups = [group for group in cluster.plan.groups if group.voters]
    empty = [group for group in groups if not any(map(has_data, cluster.members(group, group.voters)))]
    return {group.name: directories for group in empty if (directories := backup_directories(cluster, group))}


def search(host: Host, cluster: Cluster, directories: dict[str, dict[str, str]]) -> None:
    """Adds the results to the host's facts. `directories` is the result of `to_search`."""
    found = {name: _search(host, cluster.plan.group(name), each) for name, each in directories.items()}
    cluster.note_facts(host.name, replace(cluster.facts_of(host.name), archives=found))


def _search(host: Host, group: Group, directories: dict[str, str]) -> Archives:
    # As `archivePrefix` in the compiler, without the node's name.
    prefix = re.sub(r"[^A-Za-z0-9_.-]", "_", f"{host.plan.cluster}-{group.role}-")
    # With `to = "/backup/${node.name}"`, a renamed node has its backups in a different directory.
    patterns = {glob.escape(path).replace(node, "*") for path, node in directories.items() if node in path}
    words = ("find_archives", host.plan.cluster, group.role, prefix, *directories)
    try:
        lines = host.call(
            "", *words, wait=SEARCH_SECONDS, variables={"other_directories": "\n".join(sorted(patterns))}
        ).lines
    except UnreachableError as error:
        return Archives(problem=str(error))
    problems = (
        words_after("unreadable", lines) if "end" in lines else [f"the search has failed: {' '.join(lines)[-200:]}"]
    )
    return Archives(newest=next(iter(words_after("newest", lines)), ""), problem=next(iter(problems), ""))
