// Tests that the variables and commands of shell scripts are read as a shell would read them.
import { expect, test } from "vitest";
import { maxExpansionSize } from "../../../../src/support/limits.ts";
import { unknownMarker } from "../../../../src/readers/hosts/syntax/shell-words.ts";
import { environmentOf, readShell } from "../../../../src/readers/hosts/syntax/shell.ts";

const files: Readonly<Record<string, string>> = {
  "/etc/mesos/zk": "zk://z1:2181/mesos\n",
  "/etc/default/x": "PORT=5050",
};
const read = (text: string) =>
  readShell(text, { trace: (path) => (files[path] === undefined ? undefined : { text: files[path] }) });

test.each([
  ["A=1", "1"],
  ["A='1 2'", "1 2"],
  [`A="1 '2'"`, "1 '2'"],
  [String.raw`A="\$B \"C\" \d"`, String.raw`$B "C" \d`],
  ["B=1; A=${B}2", "12"],
  ["A='\uE000\uE001\uE002'", "\uE000\uE001\uE002"],
  ["A=${B:-3}", "3"],
  ["B=x\nA=${B:+y}", "y"],
  [': ${A:="1 2"}', "1 2"],
  ['A=1; : "${A:=2}"', "1"],
  ["A=${B:?is missing}", unknownMarker],
  ['A=1; B="2 3"; A+=" x"; export A+=$B', "1 x2 3"],
  ["A=`cat /etc/mesos/zk`", "zk://z1:2181/mesos"],
  ["A=$(cat /etc/mesos/zk)/x", "zk://z1:2181/mesos/x"],
  ["A=1 # A=2", "1"],
  ["A=1\r\n", "1"],
  ["if true; then A=1; fi", "1"],
  ["B=-Xmx1g (production)\nA=1", "1"],
  [String.raw`A=$'a\tb'`, unknownMarker],
  ["B=$(printf '\\n.')\nA=x${B%.}y", "x\ny"],
  ["B=/a/b; A=${B%/c}", "/a/b"],
  ["B=/a/b; A=${B%/*}", unknownMarker],
  ["A=${B%/}", unknownMarker],
  ["A=$(printf %s x)", unknownMarker],
  [String.raw`A=$(printf 'a\tb')`, unknownMarker],
  ["A=$(printf a | tr a b)", unknownMarker],
])("%j sets A to %j", (text, expected) => {
  expect(read(text).variables.get("A")).toBe(expected);
});

test("handles thousands of nested expansions", () => {
  expect(read(`A=1\nB=${"${C:-".repeat(20000)}`).variables.get("A")).toBe("1");
});

test("only exported variables reach commands", () => {
  expect([...environmentOf(read("A=1\nexport B=2\nexport C\nC=3"))]).toEqual([
    ["B", "2"],
    ["C", "3"],
  ]);
});

test.each([
  ["set -a", "set +a"],
  ["set -eua", "set +ea"],
  ["set -e -o allexport", "set +o allexport"],
])("%s exports variables until %s", (on, off) => {
  expect([...environmentOf(read(`set -o pipefail; A=1; ${on}; B=2; ${off}; C=3`))]).toEqual([["B", "2"]]);
});

test("commands exclude redirections and conditions", () => {
  const text = `ARGS="--quorum=1 --ip=::"\n[ -x /m ] && exec /m $ARGS "$ARGS" >/dev/null 2>&1 &\n`;
  expect(read(text).commands).toEqual([["/m", "--quorum=1", "--ip=::", "--quorum=1 --ip=::"]]);
});

test("a file can have as many empty lines before its last one as an expansion can have", () => {
  const text = `1${"\n".repeat(maxExpansionSize - 2)}2\n\n`;
  const { variables } = readShell("A=$(cat /a)", { trace: () => ({ text }) });
  expect(variables.get("A")).toHaveLength(maxExpansionSize);
});

test("files that a script sources are part of it", () => {
  expect(read(". /etc/default/x; m --port=$PORT").commands).toEqual([["m", "--port=5050"]]);
});

test("values that depend on other commands are marked as unknown", () => {
  const { variables } = read("A=1\nB=`hostname -f`\nC=$B:1\nD=`id`\nD=2\n");
  expect([...variables.values()]).toEqual(["1", unknownMarker, `${unknownMarker}:1`, "2"]);
});

test.each([
  ["where it is called", "start() { m $A; }\nA=1\nstart", [["m", "1"]]],
  ["with its arguments", 'function as { shift; m "$@"; }; as root -x', [["m", "-x"]]],
  ["at the end if nothing calls it", "start() {\n  true || { m $A; }\n}\nA=1\n$1", [["true"], ["m", "1"]]],
  ["once, although it calls itself", "f() { m; f; f; }; f", [["m"]]],
])("a function runs %s", (_, text, commands) => {
  expect(read(text).commands).toEqual(commands);
});
