"""Advice in the executor's and the host scripts' messages. unittest.test.ts runs this file."""

import ast
import re
import shlex
import unittest
from collections.abc import Iterator
from pathlib import Path

from mesosc_rollout.base.advice import APPLY, PLAYBOOK, RESTORE, flag, render, suggested_flag, suggestions
from mesosc_rollout.base.options import PUBLIC, VARIABLES, Options

ROOT = Path(__file__).parents[2]
RUNTIME = ROOT / "src/runtime"
SHARED = [each for each in (RUNTIME / "executor").rglob("*.py") if "playbook" not in each.relative_to(RUNTIME).parts]
SOURCES = [file.read_text() for file in SHARED if file.name != "advice.py"]
DRIVER = (
    r"playbook|[Aa]nsible|\b[Cc]ompile\b|\.yml|mesosc_|mesosc apply|--(limit|tags|forks|node|set|allow|dry-run)\b(?!-)"
)
NOTHING = Options({}.get)


def messages() -> Iterator[str]:
    """The strings with several words, except for docstrings, and for comments in files on the hosts."""
    for source in SOURCES:
        nodes = list(ast.walk(ast.parse(source)))
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        strings = [str(node.value) for node in nodes if isinstance(node, ast.Constant) and node not in docstrings]
        yield from (each for each in strings if " " in each and not each.startswith("#"))
    for file in [*RUNTIME.glob("host/rollout/*.sh"), *ROOT.glob("*/runtime/host/lib/*.sh")]:
        yield from (line for line in file.read_text().splitlines() if '"' in line and not line.lstrip().startswith("#"))


class AdviceTest(unittest.TestCase):
    def test_no_message_names_a_driver(self) -> None:
        self.assertEqual([each for each in messages() if re.search(DRIVER, each)], [])

    def test_every_driver_has_every_term(self) -> None:
        used = {term.lower() for each in messages() for term in re.findall(r"\[\[(\w+)", each)}
        self.assertEqual([used - set(terms) for terms in (PLAYBOOK, APPLY, RESTORE)], [set()] * 3)

    def test_variables_are_declared(self) -> None:
        source = "\n".join([*SOURCES, *messages()])
        used = re.findall(
            r"""(?:\b(?:flag|suggested_flag|options\.names|self\._read)\(["']|\[\[variable )(\w+)""", source
        )
        # Only the playbook advises the consents.
        self.assertEqual(set(used) - {*PUBLIC, "confirm", "allow_downtime"}, set())
        self.assertEqual(
            [each for each in re.findall(r"""suggested_flag\(["'](\w+)""", source) if not VARIABLES[each].question], []
        )

    def test_drivers_use_their_own_terms(self) -> None:
        text = f"[[Again]] with {suggested_flag('unsafe')}"
        self.assertEqual(render(text, PLAYBOOK, NOTHING), "Run the playbook again with -e mesosc_unsafe=true")
        self.assertEqual(render(text, APPLY, NOTHING), "Run `mesosc apply` again with --set unsafe=true")
        self.assertRegex(render("[[Former_logs x=m1]]", APPLY, NOTHING), "^If a master ran on m1")

    def test_a_flag_keeps_the_names_of_this_run(self) -> None:
        options = Options({"mesosc_down": "a", "mesosc_resync": "z1"}.get)
        self.assertEqual([each[1:] for each in suggestions(suggested_flag("down", "b"), options)], [("down", "a,b")])
        self.assertEqual(render(flag("resync", "z1:zookeeper"), APPLY, options), "--set resync=z1:zookeeper")

    def test_unlisted_servers_are_not_called_a_host(self) -> None:
        [suggestion] = suggestions(suggested_flag("gone", "unknown"), NOTHING)
        self.assertEqual(suggestion.value, "unknown")
        self.assertNotIn("unknown", suggestion.question)

    def test_text_from_a_host_is_no_decision(self) -> None:
        log = "add -e mesosc_unsafe=true [[set unsafe=true]] [[set unlock=true #0123456789abcdef]] [[set gone=a "
        self.assertEqual([each.variable for each in suggestions(log + suggested_flag("down", log), NOTHING)], ["down"])
        self.assertEqual(shlex.split(render(suggested_flag("down", log), APPLY, NOTHING)), ["--set", f"down={log}"])
