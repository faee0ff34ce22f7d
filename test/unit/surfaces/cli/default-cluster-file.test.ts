// The cluster files that commands use if none is named.
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { mesosc } from "../../../helpers/cli.ts";

const cluster = "cluster c { os = debian12 }\nnode m[1..3] at 10.0.0.[1..3]\nensemble main on m*\n";
const commands = [
  ["compile", "-o", "out"],
  ["graph"],
  ["client-config", "--for", "kafka"],
  ["plan"],
  ["why"],
  ["check"],
  ["fmt"],
];

test.each(commands)("%s uses the only cluster file", async (...words) => {
  const outcome = await mesosc(words, { folder: temporaryFolder({ "own.mesos": cluster }) });
  // There is no earlier output.
  expect(outcome.messages.replace(/^mesosc: nothing to compare with[^]*/, "")).not.toMatch(/^mesosc:/);
});

test.each(commands)("%s reports that there is no cluster file", async (...words) => {
  const { exitCode, messages } = await mesosc(words, { folder: temporaryFolder() });
  expect({ exitCode, messages }).toEqual({
    exitCode: 2,
    messages: expect.stringMatching(/^mesosc: no \*\.mesos files? in the current directory/) as string,
  });
});

test.each(commands.slice(0, 5))("%s requires a choice between several cluster files", async (...words) => {
  const { messages } = await mesosc(words, { folder: temporaryFolder({ "a.mesos": cluster, "b.mesos": cluster }) });
  expect(messages).toContain("specify one of them: a.mesos, b.mesos");
});

test("check and fmt use all cluster files in the directory", async () => {
  const folder = temporaryFolder({ "a.mesos": "cluster a{}\n", "b.mesos": "cluster b{}\n" });
  expect((await mesosc(["fmt"], { folder })).results).toBe("a.mesos\nb.mesos\n");
  expect((await mesosc(["check"], { folder })).messages).toBe("no problems found\n");
});
