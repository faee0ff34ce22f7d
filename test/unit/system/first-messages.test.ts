// The messages that a new user meets: their advice fits a new cluster, and their commands can be pasted.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { remediesOf } from "../../../src/compiler/diagnostics/advice.ts";
import { describe as describeDiagnostic, helpOf } from "../../../src/compiler/diagnostics/describe.ts";
import { examplesOf } from "../../../src/compiler/diagnostics/examples.ts";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { wayUnsafe } from "../../../src/operations/plan/codes.ts";
import { diagnosticsOf } from "../../helpers/analyze.ts";
import { mesosc } from "../../helpers/cli.ts";
import { badExamples } from "../../helpers/examples.ts";
import { strictFolder } from "../../helpers/folder.ts";

const nodes = "node m[1..3] at 10.0.0.[1..3]\n";
const ensemble = "ensemble main on m[1..3] { packaging = tarball  version = 3.9.7 }\n";
const withOs = `cluster c { os = debian12  firewall = none }\n${nodes}`;

describe("advice for deployed clusters", () => {
  const aboutDeployed =
    /\b(?:deployed|already runs?|ha(?:s|ve) already run|(?:is|are) running|a running|a new cluster|is new|keeps its files|changes no file)\b/;
  // Hosts of an inventory often run servers already, and other IDs would lose their data.
  const aboutIds = "if the servers are running, use the IDs in their myid files";

  test("no example without an earlier state gets any", () => {
    const found = badExamples
      .filter(({ given }) => given.previous === undefined)
      .flatMap(({ texts, given }) => diagnosticsOf(texts, given).map(describeDiagnostic))
      .filter(({ help = "" }) => aboutDeployed.test(help.replace(aboutIds, "")));
    expect(found.map(({ code, help }) => `${code}: ${help}`)).toEqual([]);
  });

  test("it appears in `explain`, and once there is an earlier state", async () => {
    const withoutOs = `cluster c { firewall = none }\n${nodes}${ensemble}`;
    const folder = strictFolder({ "c.mesos": withoutOs });
    const run = async (command: string) => (await mesosc(command.split(" "), { folder })).results;
    const advice = "`os = debian12` keeps its files";

    const first = await run("check c.mesos");
    expect(first).not.toContain(advice);
    expect(first).toContain("1 error; for details, run `mesosc explain os-assumed c.mesos`");
    expect(await run("explain os-assumed c.mesos")).toContain(advice);

    writeFileSync(join(folder, "c.mesos"), withOs + ensemble);
    await run("compile c.mesos -o out");
    writeFileSync(join(folder, "c.mesos"), withoutOs);
    expect(await run("check c.mesos")).toContain(advice);
  });
});

describe("the `explain` command in the summary", () => {
  const role = ensemble.replace("3.9.7", "3.9.5");
  const files = {
    "my cluster.mesos": withOs + role,
    "main.mesos": `${withOs}include "role.mesos"\n`,
    "role.mesos": role,
    "variable.mesos": `let v = 3.9.7\n${withOs}${ensemble.replace("3.9.7", "${v}")}`,
    "zoo.cfg": "dataDir=/var/lib/zookeeper\nclientPort=2181\nreconfigEnabled=true\n",
  };

  test.each([
    ["my cluster.mesos", "'my cluster.mesos'"],
    ["main.mesos", "main.mesos"],
    ["zoo.cfg", "zoo.cfg"],
  ])("finds the notice of %s again", async (file, quoted) => {
    const folder = strictFolder(files);
    const { results } = await mesosc(["check", file], { folder });
    const [, code = "", rest] = /`mesosc explain (\S+) (.*)`\n$/.exec(results) ?? [];
    expect(rest).toBe(quoted);
    expect((await mesosc(["explain", code, file], { folder })).results).toContain(`In ${file}:\n\nnotice[${code}]`);
  });

  test.each(["-", "variable.mesos -D v=3.9.5", "main.mesos --as zookeeper=3.9.4"])(
    "has no file after `check %s`, which it can't repeat",
    async (words) => {
      const options = { folder: strictFolder(files), input: withOs + role };
      expect((await mesosc(["check", ...words.split(" ")], options)).results).toMatch(/`mesosc explain [a-z-]+`\n$/);
    },
  );
});

test("the example of `way-unsafe` has that error after its earlier state, and the correction doesn't", () => {
  const isReported = Object.values(examplesOf(wayUnsafe)).map(({ whole: { before, ...files } }) =>
    diagnosticsOf(files, { previous: before }).some(({ code }) => code.code === wayUnsafe.code),
  );
  expect(isReported).toEqual([true, false]);
});

describe("recommended versions", () => {
  const daemons = [...linkedBuiltinTargets().daemons.values()];
  const tested = daemons.flatMap(({ testedReleases = [] }) => testedReleases);

  test("the manual lists every tested version", () => {
    const page = readFileSync(join(import.meta.dirname, "../../../docs/reference/tested.md"), "utf8");
    expect(tested.filter((version) => !page.includes(version.replace(/^1\.11\.0-/, "ClusterD ")))).toEqual([]);
  });

  test("the help for a missing version names a tested one", () => {
    const roles =
      "ensemble main on m* { packaging = tarball }\nmasters on m*\nframework marathon on m*\nframework chronos on m*";
    const versions = diagnosticsOf(withOs + roles, { unstated: true })
      .filter(({ code }) => code.code === "version-unpinned")
      .map((each) => remediesOf(helpOf(each))[0]?.[0]?.value);
    expect(versions).toEqual(["3.9.7", "1.11.0-0.9.0", "1.9.109", "3.0.2"]);
  });

  test("the helps of the examples set a tested version wherever one resolves the problem", () => {
    const untested = badExamples.flatMap(({ texts, given }) =>
      diagnosticsOf(texts, given).flatMap((each) =>
        remediesOf(helpOf(each))
          .flat()
          .filter(
            ({ key, section, value = "" }) =>
              (key === "version" ? section === undefined : section === "versions") && !tested.includes(value),
          )
          .map(({ value }) => `${each.code.code} ${value}`),
      ),
    );
    expect([...new Set(untested)]).toEqual([
      // The version that the masters run.
      "agents-outdated 1.4.1",
      // The newest Marathon that accepts these masters. The other alternative is a tested Mesos.
      "framework-incompatible 1.6.590",
      // A step that the upgrade can't skip.
      "upgrade-unsafe 1.7.236",
      // The system's own package, as the alternative to a tested tarball.
      "version-unpinned 3.4.13",
    ]);
  });

  test.each([[[]], [["--for", "zookeeper"]], [["--os", "centos7"]]])(
    "`init %j` writes only tested versions",
    async (flags) => {
      const { results } = await mesosc(["init", "-o", "-", ...flags]);
      const versions = Array.from(results.matchAll(/\b(?:version|mesos) += (\d\S+)/g), ([, version]) => version);
      expect(versions).not.toEqual([]);
      expect(tested).toEqual(expect.arrayContaining(versions));
    },
  );
});
