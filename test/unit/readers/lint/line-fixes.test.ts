// The edits that findings offer for the lines of existing files.
import { expect, test } from "vitest";
import { checkFiles, zooCfg } from "../../../helpers/daemon-files.ts";

/** The text after the first fix. */
async function fixFile(name: string, text: string): Promise<string> {
  const { diagnostics } = await checkFiles({ [name]: text });
  const edits = diagnostics.find(({ fix }) => fix !== null)?.fix?.edits ?? [];
  const lines = text.split(/(?<=\n)/);
  const toOffset = ({ line, column }: { line: number; column: number }): number =>
    lines.slice(0, line - 1).join("").length + column - 1;
  return edits.reduceRight(
    (fixed, { range, text }) => fixed.slice(0, toOffset(range.start)) + text + fixed.slice(toOffset(range.end)),
    text,
  );
}

test.each([
  ["tickTime=2000\n", "tickTime=2000 # two seconds\n", "# two seconds\ntickTime=2000\n"],
  ["tickTime=2000\n", "  tickTime = 2s // short\n", "  # short\n  tickTime = 2000\n"],
  ["clientPort=2181\n", "clientPort=2181#usual\n", "#usual\nclientPort=2181\n"],
  ["dataDir=/var/lib/zookeeper\n", "dataDir=/data  # SSD\n", "# SSD\ndataDir=/data\n"],
  ["initLimit=10\n", "initLimit=10 ; ticks\n", "# ticks\ninitLimit=10\n"],
  ["=24\n", "=24\n4lw.commands.whitelist=ruok,stat # probes\n", "=24\n# probes\n4lw.commands.whitelist=ruok,stat\n"],
  ["=24\n", "=24\nclientPortAddress=10.0.0.1 # own\n", "=24\n# own\nclientPortAddress=10.0.0.1\n"],
  ["syncLimit=5\n", "syncLimit=5\nsyncLimit=7\n", "syncLimit=7\n"],
  ["syncLimit=5\n", "syncLimit=5\nversion=new\n", "syncLimit=5\n"],
  ["tickTime=2000\ninitLimit=10\n", "tickTime=2000\n", "initLimit=10\ntickTime=2000\n"],
])("%j, written as %j", async (line, before, after) => {
  expect(await fixFile("zoo.cfg", zooCfg().replace(line, before))).toBe(zooCfg().replace(line, after));
});

test("a moved comment keeps the line breaks of Windows", async () => {
  const windows = (line: string): string => zooCfg().replace("initLimit=10", line).replaceAll("\n", "\r\n");
  expect(await fixFile("zoo.cfg", windows("initLimit=10 # ticks"))).toBe(windows("# ticks\ninitLimit=10"));
});
