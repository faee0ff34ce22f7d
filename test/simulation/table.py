"""Runs the short cases of rollout-answers.test.ts, and reads state files."""

import errno
import json
import re
import shutil
import subprocess
from contextlib import nullcontext
from copy import copy, deepcopy
from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

from mesosc_rollout.base.errors import RolloutError
from mesosc_rollout.inputs import state_file
from mesosc_rollout.inputs.records import Record

from . import firewall, traces
from .apply import Apply
from .compiler import Compiled, LoadedProject, compile_cached, compile_in
from .host import Data
from .invocation import Flags, Invocation
from .maintenance import Maintain, request_for
from .moments import Moments
from .operators import holder_for
from .playbook import Playbook
from .restore_invariants import RestoredEnsemble, RestoreWatch
from .world import World

BUNDLE_COMMANDS = ("deliver", "remove_bundle", "open_ports", "close_ports")
GIT = """export GIT_CONFIG_GLOBAL=/dev/null; git init -q
commit() { git add cluster.mesos; git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m change; }
base_on() { git fetch -q $2 "file://$PWD/../alice"; git reset -q "FETCH_HEAD$1"; }
"""


def read_state_file(path: str) -> int | str:
    """The number of records that survive writing the file back, or the error."""
    try:
        state = state_file.read(Path(path))
    except RolloutError as error:
        return str(error)
    with TemporaryDirectory() as folder:
        state_file.write(Path(folder, "copy"), state)
        return len(list(state_file.read(Path(folder, "copy"))))


class Case:
    """A sequence of runs on blank hosts. Each checkout has its own output directory and key for secrets."""

    def __init__(self, folder: Path, nodes: dict[str, str]) -> None:
        folder.mkdir()
        self.folder, self.world = folder, World(nodes)
        self.projects: dict[str, LoadedProject] = {}
        self.runs: list[Invocation] = []

    def play_all(self, events: list[dict[str, Any]]) -> list[dict[str, object]]:
        name = json.dumps(events)
        results = [self._play(event) for event in events]
        traces.write(name, self.runs, self.folder)
        return results

    def _compile(self, name: str, source: str, state: str, playbook: str) -> Compiled:
        if state or name in self.projects or playbook != "rollout":
            return compile_in(self.folder / name, source, state, playbook)
        # Most cases start with the same cluster file, so a new checkout is a copy.
        original = self.folder.with_name(f"{name}-{sha256(source.encode()).hexdigest()}")
        compiled = compile_cached(original, source, state)
        shutil.copytree(original, self.folder / name, symlinks=True)
        return compiled

    def _disturb(self, event: dict[str, Any]) -> None:
        world = self.world
        for host in world.hosts.values():
            host.history = [line.replace(*event.get("historyEdit", ("", ""))) for line in host.history]
        for host, attributes in event.get("hosts", {}).items():
            vars(world.host(host)).update(attributes)
        world.agents.set_frameworks(**event.get("frameworks", {}))
        for host in event.get("stopped", ()):
            world.host(host).service("zookeeper").stop()
        for host in event.get("startedByHand", ()):
            service = world.host(host).service("zookeeper")
            files = service.process.files
            service.kill()
            service.launch(files, is_manual=True)
        for host in event.get("edited", ()):
            world.host(host).service("zookeeper").has_drift = True
        for name in ("z1", "z2", "z3") if "plainPassword" in event else ():
            service = world.host(name).service("zookeeper")
            line = re.sub(r'(?<="DB_PASSWORD":)\{.*?\}', json.dumps(event["plainPassword"]), service.deployed.line)
            service.deployed = replace(service.deployed, line=line, facts_digest="plain")
        for host in event.get("diverged", ()):
            service = world.host(host).service("zookeeper")
            service.data = replace(service.data, is_diverged=True)
        for host, data_id in event.get("dataIds", {}).items():
            service = world.host(host).service("zookeeper")
            service.data = replace(service.data, id=data_id)
        for host in map(world.host, event.get("reinstalled", ())):
            for service in host.services.values():
                service.stop()
            data = host.service("zookeeper").data
            host.services, host.machines, host.history = {}, {}, []
            if host.name in event.get("keptData", ()):
                host.service("zookeeper").data = data
        self._replace_logs(event)
        world.clock.sleep(event.get("after", 0))
        world.ensemble.sync_seconds = event.get("syncSeconds", 0)
        world.ensemble.is_idle = event.get("isIdle", False)
        world.masters.stalls = event.get("stalls", 0)

    def _replace_logs(self, event: dict[str, Any]) -> None:
        world = self.world
        for host in event.get("lostLogs", ()):
            world.host(host).service(world.masters.name).stop()
            world.masters.destroy(world.host(host).service(world.masters.name))
        for host in event.get("initializedLogs", ()):
            world.host(host).service(world.masters.name).replace_data(Data(is_initialized=True))
        if "copiedLog" in event:
            world.masters.copy_log(*map(world.host, event["copiedLog"]))

    def _status_of_check(self, name: str, flags: Flags) -> int | None:
        """Runs the playbook with --check on a copy of the hosts."""
        world, project = deepcopy(self.world), self.projects[name]
        world.moments, state = Moments(), project.state
        run = Playbook(name, world, project, holder_for(name, world), replace(flags, check=True))
        run.run()
        project.state_file.write_text(state)
        return run.status

    def _play(self, event: dict[str, Any]) -> dict[str, object]:
        """`Event` in rollout-answers.test.ts describes the fields."""
        name, world = event.get("by", "alice"), self.world
        if "source" in event:
            state = (
                self.projects[event.get("stateOf", name)].state if name in self.projects or "stateOf" in event else ""
            )
            state = state.replace(*event.get("stateEdit", ("", "")))
            compiled = self._compile(name, event["source"], state, "restore" if "restores" in event else "rollout")
            self.projects[name] = LoadedProject(self.folder / name / "out", compiled)
        if "problems" in event:
            # Other cases share the compiled project.
            blocked = self.projects[name].compiled = copy(self.projects[name].compiled)
            blocked.plan = replace(blocked.plan, problems=tuple(event["problems"]))
        if "shell" in event:
            subprocess.run(
                ["sh", "-ec", GIT + event["shell"]], cwd=self.folder / name, check=True, stdout=subprocess.PIPE
            )
        self._disturb(event)
        allows_downtime = event.get("allowsDowntime", True)
        variables = {"mesosc_allow_downtime": allows_downtime, **event.get("variables", {})}
        if "restores" in event:
            world.ensemble = RestoredEnsemble(world, backup=world.ensemble.acknowledged)
            archive = json.loads(self.projects[name].compiled.files["restore.json"])["archive"]
            variables["mesosc_confirm_restore"] = archive["sha256"][:12]
        flags = Flags(
            variables,
            tuple(event.get("limit", ())),
            tuple(event.get("tags", ())),
            check=event.get("check", False),
            is_reviewed="maintain" not in event,
            allows_downtime=allows_downtime,
            maintenance=request_for(event["maintain"], self.projects[name].plan) if "maintain" in event else None,
        )
        check_status = self._status_of_check(name, flags) if event.get("isChecked") else None
        world.moments = Moments()
        run = (Maintain if flags.maintenance else Apply if event.get("isApply") else Playbook)(
            name, world, self.projects[name], holder_for(name, world), flags
        )
        self.runs.append(run)
        if "restores" in event:
            run.watch = RestoreWatch(run)
        if "diverges" in event:
            host, moment = event["diverges"]
            world.moments.on(moment, lambda: self._disturb({"diverged": [host]}))
        if "killed" in event:
            world.moments.on(event["killed"], run.kill)
        # File permissions would not stop root.
        with patch.object(state_file, "write", _refuse) if event.get("isReadOnly") else nullcontext():
            run.run()
        if "diverges" in event and not world.host(event["diverges"][0]).service("zookeeper").data.is_diverged:
            raise AssertionError(f"The moment never came: {event['diverges'][1]}; there were {world.moments.passed}")
        if "killed" in event and not run.is_killed:
            raise AssertionError(f"The moment never came: {event['killed']}; there were {world.moments.passed}")
        for violation in {"exception", "firewall"} & world.violations.keys():
            raise RuntimeError(world.violations[violation])
        changed = [f"{session.name} {host}" for host, session in run.sessions if session.is_disruptive]
        hosts = world.hosts.values()
        end = run.events[-1] if run.status is not None else {}
        needs = end.get("needs", {"decisions": [], "consents": []})
        return {
            "status": run.status,
            "output": run.output,
            "progress": "\n".join(getattr(run, "progress", ())),
            "checkStatus": check_status,
            "isRefused": end.get("outcome") == "refused",
            "changed": sorted(changed),
            "pulls": [each.name for _, each in run.sessions if each.name == "pull_image" or each.is_disruptive],
            "drains": sum(session.name == "drain" for _, session in run.sessions),
            "bundles": sorted(f"{each.name} {host}" for host, each in run.sessions if each.name in BUNDLE_COMMANDS),
            "recordedBundles": [
                each.fields["node"]
                for each in map(Record.parse, self.projects[name].state.splitlines())
                if each.kind == "bundle"
            ],
            "hasRecordedPassword": "hunter" in self.projects[name].state,
            "hasRecordedDrift": '"files":"drifted"' in self.projects[name].state,
            "archives": [f"{host.name} {each.service} {each.reason}" for host in hosts for each in host.archives],
            "fullyBackedUp": [
                host.name
                for host in hosts
                if any(not world.ensemble.acknowledged & ~each.writes for each in host.archives)
            ],
            "admitted": {host.name: firewall.admitted(host, 2888) for host in hosts if firewall.is_restricted(host)},
            "review": next((each for each in run.events if each["type"] == "review"), None),
            "needs": [
                *(f"{each['variable']}={each['value']}" for each in needs["decisions"]),
                *(each["kind"] for each in needs["consents"]),
            ],
            "next": end.get("next", ""),
            "stale": end.get("stale", ""),
            "outcomes": [" ".join(line.split()[3] for line in host.history) for host in hosts if host.history],
            "consents": [each["kind"] for each in (run.review or {}).get("consents", ()) if each["kind"] != "revert"],
            "installed": run.installed,
            "locked": [host.name for host in hosts if host.lock],
            "keptState": self.projects[name].state == run.watch.state,
        }


def _refuse(*_: object) -> None:
    raise OSError(errno.EROFS, "Read-only file system")
