"""Advice in messages, such as which flag to add.

The executor and the host scripts write the placeholders `[[term]]` and `[[term argument]]`. Each adapter replaces them
with its own commands and flags. A term with a capital letter begins a sentence.
"""

import re
import secrets
import shlex
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import quote, unquote

from .errors import RolloutError
from .options import UNKNOWN, VARIABLES, Options

_MANUAL = {
    "restore": "run `mesosc restore`",
    "restore_log": "restore the masters' log, as `mesosc explain restore-masters` describes",
    "former_logs": "if a master ran on {value} before, look for a log there too",
    "former_hosts": "declare it on all its former hosts, and change its members in a later rollout",
    "new_id": "give {value} an unused ID in `ids`",
    "start": "start {argument} on {value}",
    "voters": "in the cluster file, make {value} the only voters of {argument}",
    "allow": "above that declaration, add the comment `# mesosc: allow {argument} temporary`",
    "observers": "{value} its only observers",
}
PLAYBOOK = {
    **_MANUAL,
    "again": "run the playbook again",
    "recompile": "compile the cluster file, and run the playbook again",
    "replan": "the state file is up to date: compile the cluster file again, and read `mesosc plan`",
    "rollout": "compile the cluster file, and run rollout.yml",
    "limit": "--limit",
    "selection": "--limit or --tags",
    "forks": "add --forks {argument}",
    "variable": "mesosc_{argument}",
    "set": "-e mesosc_{argument}={value}",
}
APPLY = {
    **_MANUAL,
    "again": "run `mesosc apply` again",
    "recompile": "run `mesosc apply` again",
    "replan": "run `mesosc apply` again, and review the new plan",
    "rollout": "run `mesosc apply`",
    "limit": "--node",
    "selection": "--node",
    "forks": "add --parallel {argument}",
    "variable": "--set {argument}",
    "variable install": "--set install.SERVICE=COMMAND",
    "set": "--set {argument}={value}",
    "set revert": "--allow revert",
}
RESTORE = {**APPLY, **dict.fromkeys(("again", "recompile", "replan"), "run the same `mesosc restore` command again")}
DEPLOYING = ("adopt", "full_restart", "restart", "resync")
"""The variables that a maintenance can advise, but that only a rollout reads."""

_PLACEHOLDER = re.compile(r"\[\[(\w+)(?: ([\w@.-]+)(?:=([\w%.~-]*))?)?(?: #(\w+))?]]")
_KEY = secrets.token_hex(8)
"""A random key that marks real suggested flags. Messages quote logs and records from the hosts, which could imitate a placeholder."""


class Advice(NamedTuple):
    term: str
    argument: str
    value: str


class Suggestion(NamedTuple):
    """A question for the operator. If the answer is yes, the next run sets the variable to this value."""

    question: str
    variable: str
    value: str


def maintenance_terms(command: str) -> dict[str, str]:
    return {
        **APPLY,
        **dict.fromkeys(("again", "replan"), f"run the same `mesosc {command}` command again"),
        **{f"set {name}": "--set {argument}={value} (a flag of `mesosc apply`)" for name in DEPLOYING},
        "recompile": APPLY["rollout"],
        "start": "run `mesosc start {argument} {value}`",
    }


def start_command(service: str, hosts: Sequence[str]) -> str:
    return f"`mesosc start {service} {' '.join(hosts)}`"


def placeholder(term: str, argument: str, *values: object) -> str:
    return f"[[{term} {argument}={quote(','.join(map(str, values)), safe='')}]]"


def flag(variable: str, *values: object) -> str:
    """A placeholder for the flag that sets a variable to these values, or to true if there are none."""
    return placeholder("set", variable, ",".join(map(str, values)) or "true")


def suggested_flag(variable: str, *values: object) -> str:
    """Like `flag`, for a flag that resolves a refusal by itself. An adapter may turn it into a question for the operator."""
    return f"{flag(variable, *values).removesuffix(']]')} #{_KEY}]]"


def render(message: str, terms: Mapping[str, str], options: Options) -> str:
    def words(match: re.Match[str]) -> str:
        term, argument, value = _parse(match, options)
        template = terms.get(f"{term} {argument}") or terms.get(term)
        if template is None or not value.isprintable():
            return match[0].replace(_KEY, "")
        text = template.format(argument=argument, value=shlex.quote(value))
        return text[0].upper() + text[1:] if match[1][0].isupper() else text

    return _PLACEHOLDER.sub(words, message)


def terms_in(message: str) -> set[str]:
    return {match[1].lower() for match in _PLACEHOLDER.finditer(message)}


def suggestions(message: str, options: Options, *, is_maintenance: bool = False) -> list[Suggestion]:
    """The questions for the suggested flags in a message. Only those that this process has written count."""
    found = dict.fromkeys(_parse(match, options) for match in _PLACEHOLDER.finditer(message) if match[4] == _KEY)
    return [suggestion(name, value) for _, name, value in found if not (is_maintenance and name in DEPLOYING)]


def suggestion(name: str, value: str) -> Suggestion:
    if name == "gone" and UNKNOWN in value.split(","):
        return Suggestion("Are all old servers at other addresses permanently gone, with their data?", name, value)
    return Suggestion(VARIABLES[name].question.format(value), name, value)


def _parse(match: re.Match[str], options: Options) -> Advice:
    name, value = match[2] or "", unquote(match[3] or "")
    if value and name in VARIABLES and VARIABLES[name].kind == "names":
        # The last flag for a variable wins, so the advised flag repeats the names that this run was given. HOST:SERVICE
        # supersedes HOST.
        with suppress(RolloutError):
            given = [each for each in options.names(name) if not value.startswith(f"{each}:")]
            value = ",".join(dict.fromkeys([*given, *value.split(",")]))
    return Advice(match[1].lower(), name, value)
