"""Reads cases.txt, and finds the commands and faults that it doesn't cover."""

import ast
import re
import shlex
from dataclasses import dataclass
from pathlib import Path

from ..faults import OF_ONE_HOST
from ..maintenance_commands import MaintenanceShell

RUNTIME = Path(__file__).parents[3] / "src/runtime"
EXECUTOR = RUNTIME / "executor"
SCRIPTS = [*RUNTIME.glob("host/rollout/*.sh"), RUNTIME / "host/lib/reachability.sh"]
NODES = {"z1": "10.83.0.1", "z2": "10.83.0.2", "z3": "10.83.0.3"}


def _cluster(
    settings: str = "", *, jvm: str = "", cluster: str = "firewall = none", more: str = "", name: str = "main"
) -> str:
    """A service that exits stays down, so that no result depends on the time of its restart."""
    return f"""cluster c {{ os = debian12  {cluster} }}
node z1 at {NODES["z1"]}
ensemble {name} on z* {{
  jvm {{ heap = 64MB  {jvm} }}
  service {{ restart_delay = 1h }}
  {settings}
}}
{more}
"""


_BACKUP, _FIREWALL = 'backup { to = "/backup" }', "firewall = nftables"
_PAUSE = '"-XX:+UnlockDiagnosticVMOptions", "-XX:+PauseAtStartup", "-XX:PauseAtStartupFile=/tmp/paused"'
CLUSTERS = {
    "plain": _cluster(),
    "renamed": _cluster(name="other"),
    "moved": _cluster('dataLogDir = "/var/lib/zookeeper-logs"'),
    "crashing": _cluster(jvm='options = ["-XX:+NoSuchOption"]'),
    "hanging": _cluster(jvm=f"options = [{_PAUSE}]"),
    "secret": _cluster('users { app = secret("file:password") }'),
    "rotated": _cluster('users { app = secret("file:password") }'),
    "bundles": _cluster(_BACKUP, cluster=_FIREWALL, more="client app at 10.83.0.8 { zk = main/app }"),
    "more-clients": _cluster(_BACKUP, cluster=_FIREWALL, more="client app at 10.83.0.8/30 { zk = main/app }"),
    "three": _cluster(_BACKUP, more="node z[2..3] at 10.83.0.[2..3]"),
    "mesos": _cluster(
        _BACKUP,
        cluster="versions { mesos = 1.11.0 }",
        more="masters on z1 { zk_session_timeout = 40s }\nagents on z1",
    ),
}


@dataclass(frozen=True)
class Case:
    line: int
    words: list[str]

    def __str__(self) -> str:
        return f"cases.txt:{self.line}: {' '.join(self.words)}"


def sections() -> dict[str, list[Case]]:
    found: dict[str, list[Case]] = {}
    for number, line in enumerate(Path(__file__).with_name("cases.txt").read_text("utf-8").splitlines(), 1):
        if line.startswith("["):
            cases = found[line.strip("[]")] = []
        elif words := shlex.split(line, comments=True):
            cases.append(Case(number, words))
    return found


def gaps() -> list[str]:
    cases = [case.words for section in sections().values() for case in section]
    succeeding = {words[2] for words in cases if words[0] == "0"}
    failing = {words[2] for words in cases if words[0].isdecimal() and words[0] != "0"}
    events = {words[1] for words in cases if words[0] == "event"}
    sent, modeled = _sent_commands(), {name[3:] for name in dir(MaintenanceShell) if name.startswith("do_")}
    return [
        *(f"sender of {name}" for name in modeled - sent),
        *(f"success of {name}" for name in sent - succeeding),
        *(f"failure of {name}" for name in sent - failing),
        *(f"fault {name}" for name in OF_ONE_HOST.keys() - events),
    ]


def _sent_commands() -> set[str]:
    """The strings that name a shell function, in the executor's modules that send commands. Keys of dictionaries don't count."""
    scripts = "\n".join(file.read_text("utf-8") for file in SCRIPTS)
    sources = [file.read_text("utf-8") for file in EXECUTOR.rglob("*.py")]
    nodes = [node for each in sources if re.search(r"\bCommand\(|\.call\(", each) for node in ast.walk(ast.parse(each))]
    keys = {key for node in nodes if isinstance(node, ast.Dict) for key in node.keys}
    strings = {node.value for node in nodes if isinstance(node, ast.Constant) and node not in keys}
    return strings & set(re.findall(r"^(\w+)\(\)", scripts, re.MULTILINE))
