"""Installs the software that work/software.py has selected, and runs the operator's install commands.

`add_software` installs what can't disturb a service, such as Java, before the first step. `install_in_step` installs the rest, such as a
new ZooKeeper package, when the host takes its step, with a permit from the safety check.
"""

from collections.abc import Sequence

from ..base.errors import RolloutError
from ..base.wording import by_key, listed
from ..cluster.cluster import Cluster
from ..facts.findings import Finding, Results
from ..gate import Permit
from ..hosts.connection import Command, Label, Reply
from ..hosts.failures import Attempt
from ..hosts.host import INSTALL_SECONDS, Host
from ..hosts.hosts import Hosts
from ..inputs.plan import Step
from ..inputs.scripts import ANY_SERVICE
from ..inputs.types_generated import Software, Tarball
from ..work import preflight, review, schedule, software
from ..work.notes import Notes
from ..work.progress import Progress
from ..work.work import Work
from . import tarballs

type Tarballs = Sequence[tuple[Tarball, tarballs.Verified]]
PREPARATION = Label("preparation")


def fetch_tarballs(hosts: Hosts, cluster: Cluster, progress: Progress) -> Tarballs:
    """Fetches and verifies the tarballs on the controller, before any host is changed."""
    work = progress.work
    entries = work.entries_for(*review.SOFTWARE)
    findings = [
        each for entry in entries for host in entry.hosts for each in software.to_install_first(cluster, work, host)
    ]
    needed = [each["tarball"] for each in software.of(findings) if "tarball" in each]
    if not needed:
        return []

    def fetch() -> Tarballs:
        try:
            return [(each, tarballs.fetch(each)) for each in needed]
        except RolloutError as error:
            raise RolloutError(f"{error}\nNothing was changed.") from error

    begun = hosts.events.begin(work.place_of(entries[0]), [""], "fetch and verify the tarball")
    with begun.failing_if_halted(""):
        fetched = hosts.in_sequence(PREPARATION, fetch)
    message = f"verified the SHA-512 of {listed(software.distinct(each['title'] for each in needed))}"
    begun.end("", Attempt([message]))
    return fetched


def add_software(hosts: Hosts, cluster: Cluster, progress: Progress, notes: Notes, fetched: Tarballs) -> None:
    """Contacts only the hosts that install software before the steps, of which there are usually none."""
    entries = {host: entry for entry in progress.work.entries_for(*review.SOFTWARE) for host in entry.hosts}
    if not entries:
        return
    if schedule.stops(hosts, progress):
        raise RolloutError("The run was interrupted before it installed anything.")

    def report(name: str) -> None:
        begun = hosts.events.begin(progress.work.place_of(entries[name]), [name], "install")
        begun.end(name, hosts.on(name, PREPARATION, lambda host: _add(host, cluster, progress, notes, fetched)))

    hosts.in_parallel(list(entries), PREPARATION, report)


def _add(host: Host, cluster: Cluster, progress: Progress, notes: Notes, fetched: Tarballs) -> Sequence[str]:
    """Installs the software that can't disturb a service on one host, and repeats its preflight."""
    began = host.clock.now()
    findings = software.to_install_first(cluster, progress.work, host.name)
    items = software.of(findings)
    progress.is_unrecorded = True
    if any("tarball" not in each for each in items):
        _check(host, host.run_locked(_command(host, items)))
    for prefix, tarball in {each["tarball"]["prefix"]: each["tarball"] for each in items if "tarball" in each}.items():
        file = next(file for each, file in fetched if each == tarball)
        words = ("install_tarball", prefix, file.sha512)
        _check(host, host.run_locked(Command(ANY_SERVICE, words, seconds=INSTALL_SECONDS, upload=file.path)))
    _note_done(host, notes, software.describe(findings))
    _check_again(host, cluster, findings, None)
    verdicts = preflight.Preflight(cluster, progress.work)
    # A host that still isn't ready doesn't always stop the run: `refusal` is empty if the run can first repair a service.
    if verdicts.found("blocks", [host.name]) and verdicts.refusal():
        notes.is_unready = True
        raise RolloutError("The installation has not provided everything.")
    return [f"installed in {host.clock.now() - began:.1f} s"]


def is_due_in_step(host: Host, cluster: Cluster, work: Work, step: Step) -> bool:
    """Whether the host has replacements to install, or an install command to run, before it takes the step."""
    return bool(operators_command(host, step) or software.to_install_in_step(cluster, work, step, host.name))


def install_in_step(host: Host, permit: Permit, cluster: Cluster, progress: Progress, notes: Notes, index: int) -> None:
    """Installs the replacements with the host's script, which also runs the operator's command, and repeats preflight.

    If no software is missing, the operator's command runs by itself. It then doesn't count as an installation in the summary, and
    doesn't make the hosts' history keep a run in which no step has finished.
    """
    step = progress.step(index)
    findings, line = software.to_install_in_step(cluster, progress.work, step, host.name), operators_command(host, step)
    if findings:
        progress.is_unrecorded = True
        _check(host, host.disrupt(permit, _command(host, software.of(findings), line)))
        _note_done(host, notes, software.describe(findings))
    else:
        host.install(permit, line)
    _check_again(host, cluster, findings, index)
    preflight.require_ready(cluster, progress.work, step, host.name)


def _check_again(host: Host, cluster: Cluster, attempted: Sequence[Finding], index: int | None) -> None:
    before = cluster.preflight.get(host.name) or Results(())
    cluster.preflight[host.name] = preflight.check_again(host, before, attempted, index)


def describe_done(notes: Notes) -> list[str]:
    by_text = by_key((text, host) for host, text in sorted(notes.installed.items()))
    return [f"Installed on {listed(own)}: {text}." for text, own in by_text.items()]


def _note_done(host: Host, notes: Notes, text: str) -> None:
    earlier = notes.installed.get(host.name)
    notes.installed[host.name] = f"{earlier}, {text}" if earlier else text


def operators_command(host: Host, step: Step) -> str:
    return host.options.install_command(step.service) if step.installs_on(host.name) else ""


def _command(host: Host, items: Sequence[Software], operators_line: str = "") -> Command:
    daemons = [each["daemon"] for each in items if "daemon" in each]
    # `sources` has the daemons to install as the cluster file specifies. A daemon for which the operator has an install command
    # is left out. It can only be among the items if its earlier installation was interrupted.
    sources = [each for each in daemons if not host.options.install_command(each["services"][0])]
    lists = {
        "system_packages": [each["package"] for each in items if "package" in each],
        "daemon_packages": [name for each in sources for name in each["packages"]],
        "daemon_services": [name for each in daemons for name in each["services"]],
        "new_users": [each["user"] for each in items if "user" in each],
    }
    variables = {name: " ".join(software.distinct(words)) for name, words in lists.items()}
    commands = software.distinct(filter(None, [*(each["command"] for each in sources), operators_line]))
    variables["daemon_command"] = " && ".join(f"(\n{each}\n)" for each in commands)
    return Command(ANY_SERVICE, ("install_software",), variables, INSTALL_SECONDS)


def _check(host: Host, reply: Reply) -> None:
    host.checked(reply, "The installation failed")
