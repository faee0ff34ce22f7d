// The literal keys and values in a template's loops and conditions are checked.
import { describe, expect, test } from "vitest";
import { propertiesWithoutPlaceholders } from "../../../../src/readers/hosts/syntax/placeholders.ts";
import { basicSettings, problemsIn } from "../../../helpers/daemon-files.ts";

const languages = [
  {
    name: "Jinja",
    loop: "{% for h in hosts %}",
    branch: "{% if a %}",
    otherwise: "{% else %}",
    end: "{% endif %}",
    variable: "{{ h }}",
  },
  {
    name: "ERB",
    loop: "<% @hosts.each do |h| -%>",
    branch: "<% if @a -%>",
    otherwise: "<% else -%>",
    end: "<% end -%>",
    variable: "<%= h %>",
  },
  {
    name: "Go",
    loop: "{{- range $h := .Hosts }}",
    branch: "{{ if .A }}",
    otherwise: "{{ else }}",
    end: "{{ end }}",
    variable: "{{ $h }}",
  },
];

/** The lines start on line 7. */
async function problemsWith(...lines: readonly string[]): Promise<readonly string[]> {
  const problems = await problemsIn({ "zoo.cfg.j2": `${basicSettings}${lines.join("\n")}\n` });
  return problems.map((problem) => problem.replace("zoo.cfg.j2", ""));
}

describe.each(languages)("$name", ({ loop, branch, otherwise, end, variable }) => {
  const fill = (line: string): string => line.replaceAll("?", variable);

  test.each([
    ["Server.?=?:2888:3888", "option-unknown"],
    ["server?=?:2888:3888", "option-unknown"],
    ["server.?=?:2888", "server-line-invalid"],
    ["server.?=?:?:3888:2181", "server-line-invalid"],
    ["server.?=?:2888:3888 # peer", "server-line-invalid"],
    ["maxClientCnxn=?", "option-unknown"],
    ["maxClientCnxns=many", "wrong-type"],
    ["secureClientPort=99999", "wrong-type"],
    ["peerType=observr", "wrong-type"],
  ])("%s in a loop", async (line, code) => {
    expect(await problemsWith(loop, fill(line), end)).toEqual([`warning ${code} :8`]);
  });

  test("valid lines, in branches that set the same keys, have no problems", async () => {
    const first = ["server.?=?:?:?;?", "server.?=?", "server.1=a:2888:3888", "maxClientCnxns=1", "tickTime=3000"];
    const second = [`server.?=?:2888:3888${branch}:observer${end}`, "server.1=[?]:?", "maxClientCnxns=2"];
    const inline = `${branch}peerType=observer${otherwise}peerType=participant${end}`;
    expect(await problemsWith(...[branch, ...first, otherwise, ...second, end, inline].map(fill))).toEqual([]);
  });
});

test.each([
  ["a misspelled key with a placeholder as its value", ["maxClientCnxn={{ a }}"], "warning option-unknown :7"],
  ["a missing port after a placeholder", ["server.1={{ a }}:2888"], "warning server-line-invalid :7"],
  ["a condition on one line", ["{% if a %}syncEnabled=yes{% endif %}"], "warning wrong-type :7"],
  ["a line after a long statement", ["<%", "  x = 1", "%>", "maxClientCnxns=many"], "error wrong-type :10"],
  [
    "a line after a raw block",
    ["{% raw %}{% endraw %}", "{% if a %}", "maxClientCnxns=many", "{% endif %}"],
    "warning wrong-type :9",
  ],
])("%s", async (_, lines, expected) => {
  expect(await problemsWith(...lines)).toEqual([expected]);
});

test("every line keeps its number", () => {
  const lines = propertiesWithoutPlaceholders("{# a\nb #}\n{{ more }}\r\n{% set x = [\n1] %}\ntickTime=1").split("\n");
  expect(lines.slice(5)).toEqual(["tickTime=1"]);
});
