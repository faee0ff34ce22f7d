"""Reads the output of the preflight script (host/preflight/run.sh). The compiler has decided what each outcome means."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from statistics import median_low

from ..base.errors import RolloutError
from ..inputs.types_generated import RequirementJson, Software
from .probe_result import words_after

UNKNOWN = "unknown"


@dataclass(frozen=True)
class Finding:
    problem: str
    """The message, with its code and location."""
    remedy: str
    code: str = ""
    service: str = ""
    """Empty for a requirement of the node itself."""
    framework: str = ""
    """The framework whose tasks are affected."""
    is_error: bool = False
    may_change_by_installing: bool = False
    blocks_firewall: bool = False
    cuts_clients: bool = False
    installs: Software | None = None
    """The software that corrects the problem, if the cluster has `install = true`."""
    blocked_peer: str = ""
    """The host that a connection failed to reach."""


@dataclass(frozen=True)
class Clock:
    """How many milliseconds a host's clock is ahead of the controller's.

    It is a range, because the connection has a latency.
    """

    least: float
    most: float
    requirement: RequirementJson


@dataclass(frozen=True)
class Results:
    findings: tuple[Finding, ...]
    clock: Clock | None = None
    installable: frozenset[str] = frozenset()
    """The services for which the host has an install command."""
    installed: frozenset[int] = frozenset()
    """The steps that have run an install command before these results were gathered."""
    missing: tuple[Finding, ...] = ()
    """The findings whose software this run may still install.

    The list never grows, so nothing is installed without a review.
    """


def parse_requirements(script: bytes) -> list[RequirementJson]:
    """The first line of a node's script is a comment with JSON."""
    try:
        requirements: list[RequirementJson] = json.loads(script.partition(b"\n")[0].removeprefix(b"#"))
    except ValueError as error:
        raise RolloutError(f"A preflight script is damaged ({error}). [[Recompile]].") from error
    return requirements


def parse_results(
    requirements: Sequence[RequirementJson], lines: Sequence[str], sent: float, received: float
) -> Results:
    """`sent` and `received` are the controller's times around the script."""
    outcomes: dict[str, list[tuple[str, str]]] = {}
    for line in words_after("preflight", lines):
        key, outcome, detail = [*line.split(" ", 2), "", ""][:3]
        outcomes.setdefault(key, []).append((outcome, detail))
    findings = [
        finding
        for index, requirement in enumerate(requirements)
        for outcome, detail in outcomes.get(str(index), [(UNKNOWN, "the script gave no result")])
        for finding in _findings(requirement, outcome, detail)
    ]
    begin, end = (outcomes.get(key, [("", "")])[0][0] for key in ("begin", "end"))
    requirement = next((each for each in requirements if "tolerance" in each), None)
    if requirement is None:
        return Results(tuple(findings))
    if not begin.isdecimal() or not end.isdecimal():
        return Results((*findings, *_findings(requirement, UNKNOWN, "the script didn't report the time")))
    return Results(tuple(findings), Clock(int(end) - 1000 * received, int(begin) - 1000 * sent, requirement))


def skewed_clocks(clocks: Mapping[str, Clock]) -> Iterator[tuple[str, Finding]]:
    """Compares each clock with the median one, like src/operations/preflight/clocks.ts."""
    if not clocks:
        return
    least, most = median_low(each.least for each in clocks.values()), median_low(each.most for each in clocks.values())
    for host, clock in clocks.items():
        seconds = (max(0, clock.least - most) + min(0, clock.most - least)) / 1000
        if abs(seconds) > clock.requirement["tolerance"]:
            detail = f"{abs(seconds):.0f} s {'ahead of' if seconds > 0 else 'behind'}"
            yield from ((host, each) for each in _findings(clock.requirement, "skewed", detail))


def _findings(requirement: RequirementJson, outcome: str, detail: str) -> Iterator[Finding]:
    failure = requirement["failures"].get(outcome)
    if failure is not None and "allowed" not in failure:
        message, remedy = (text.replace("{detail}", detail) for text in (failure["message"], failure["remedy"]))
        yield Finding(
            problem=f"{message} [{failure['code']}, {requirement['location']}]",
            remedy=remedy,
            code=failure["code"],
            service=requirement.get("service", ""),
            framework=requirement.get("framework", ""),
            is_error=failure["severity"] == "error",
            may_change_by_installing=failure["software"],
            installs=failure.get("installs"),
            blocked_peer=requirement.get("peer", "") if outcome != UNKNOWN else "",
            blocks_firewall=requirement.get("isForFirewall", False) and outcome != UNKNOWN,
        )
