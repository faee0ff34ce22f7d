// The settings that prevent lost writes, and the notice for an ensemble without them.
import { describe, expect, test } from "vitest";
import { analysisOf, diagnosticsOf } from "../../../../helpers/analyze.ts";
import { mesosc } from "../../../../helpers/cli.ts";
import { basicSettings, checkFiles, composeFile, zooCfg, type Files } from "../../../../helpers/daemon-files.ts";
import { afterFix, help, messages } from "../../../../helpers/findings.ts";
import { temporaryFolder } from "../../../../helpers/folder.ts";

const code = "sync-unsafe";
const gap = "a gap in the leader's log";
const lose = "lose acknowledged writes because of";
const damage =
  "make a znode unreadable if it gets a new ACL while a follower syncs, as in a rolling restart (ZOOKEEPER-4846)";

function ensemble(version: string, settings = "", servers = "z*"): string {
  return `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on ${servers} {
  packaging = tarball
  user      = zookeeper
  version   = ${version}
${settings}}
`;
}

/** For each server, the values of `snapshotSizeFactor` and `forceSnapshotSync`. */
function workaroundsIn(source: string): readonly string[] {
  const members = analysisOf(source).cluster?.ensembles[0]?.members ?? [];
  return members.map(({ settings }) =>
    ["snapshotSizeFactor", "forceSnapshotSync"].map((name) => settings.get(name)?.text ?? "unset").join(" "),
  );
}

describe("a cluster file", () => {
  test.each([
    ["3.4.9", "unset unset", undefined],
    ["3.4.10", "unset unset", `ZooKeeper 3.4.10 can ${lose} ZOOKEEPER-4785`],
    ["3.5.2", "unset unset", `ZooKeeper 3.5.2 can ${lose} ${gap}`],
    ["3.5.3", "unset unset", `ZooKeeper 3.5.3 can ${lose} ${gap} and ZOOKEEPER-4785`],
    ["3.5.4", "-1 unset", `ZooKeeper 3.5.4 can ${lose} ZOOKEEPER-4785, and ${damage}`],
    ...["3.5.5", "3.8.4", "3.9.0", "3.9.1", "3.9.3"].map((version) => [version, "-1 true", undefined]),
    ["3.9.2", "-1 unset", `with \`snapshotSizeFactor = -1\`, ZooKeeper 3.9.2 can ${damage}`],
    ...["3.8.5", "3.9.4", "3.10.0"].map((version) => [version, "-1 unset", undefined]),
  ])("for %s generates or assumes %s", (version = "", values, message) => {
    expect(workaroundsIn(ensemble(version))).toEqual([values, values, values]);
    expect(messages(code, ensemble(version), { unstated: ["sync-undecided"] })).toEqual(
      message === undefined ? [] : [message],
    );
  });

  test.each(["3.5.5", "3.8.4", "3.9.2", "3.9.3"])(
    "for %s that forces snapshots gets a notice about their risk",
    (version) => {
      expect(messages(code, ensemble(version, "  forceSnapshotSync = true\n"))).toEqual([
        `with \`forceSnapshotSync = true\`, ZooKeeper ${version} can ${damage}`,
      ]);
    },
  );

  test("with mixed versions protects a server whichever one leads", () => {
    const source = ensemble("3.9.7", "  on z3 { version = 3.8.4 }\n");
    expect(workaroundsIn(source)).toEqual(["-1 true", "-1 true", "-1 true"]);
  });

  test("gives a standalone server the settings, but no notice", () => {
    expect(workaroundsIn(ensemble("3.8.4", "", "z1"))).toEqual(["-1 true"]);
    expect(messages(code, ensemble("3.4.14", "", "z1"))).toEqual([]);
  });

  test.each([
    ["3.9.7", "snapshotSizeFactor = 0", gap],
    ["3.9.7", "snapshotSizeFactor = 0.5", gap],
    ["3.9.7", "snapshotSizeFactor = unset", gap],
    ["3.9.7", "forceSnapshotSync = true", undefined],
    ["3.9.7", "forceSnapshotSync = false", undefined],
  ])("for %s with `%s` is exposed to %s", (version, setting, defect) => {
    expect(messages(code, ensemble(version, `  ${setting}\n`))).toEqual(
      defect === undefined ? [] : [expect.stringMatching(new RegExp(`^without .* because of ${defect}$`))],
    );
  });

  test("gets a fix where the default is safe", () => {
    expect(afterFix(code, ensemble("3.9.7", "  snapshotSizeFactor = 0.33\n"))).toBe(ensemble("3.9.7"));
  });

  test.each([
    ["3.4.14", ""],
    ["3.8.4", "forceSnapshotSync = true"],
    ["3.8.4", "forceSnapshotSync = false  snapshotSizeFactor = 0.33"],
    ["3.8.4", "forceSnapshotSync = true  on z2 { forceSnapshotSync = unset }"],
    ["3.9.2", "snapshotSizeFactor = 0.33"],
    ["3.9.3", "forceSnapshotSync = false"],
  ])("for %s with `%s` is only advised to upgrade", (version, setting) => {
    const source = ensemble(version, `  ${setting}\n`);
    expect(help(code, source)).toMatch(/^upgrade to 3\.9\.\d+ \([^)]*\)(?:, and remove `\w+`)*$/);
    expect(messages(code, source)).toEqual([expect.not.stringContaining("without")]);
    expect(diagnosticsOf(source).flatMap(({ fix }) => fix ?? [])).toEqual([]);
  });
});

describe("existing files", () => {
  async function notices(files: Files, ...flags: readonly string[]): Promise<readonly string[]> {
    const { diagnostics } = await checkFiles(files, [".", ...flags]);
    return diagnostics.filter((each) => each.code === code).map((each) => `${each.message}; ${each.help ?? ""}`);
  }

  const withLines = (lines: string): Files => ({ "zoo.cfg": zooCfg(undefined, `${basicSettings}${lines}`) });

  function compose(tag: string, ...environments: readonly Files[]): Files {
    const ZOO_SERVERS = [1, 2, 3].map((id) => `server.${id}=z${id}:2888:3888;2181`).join(" ");
    const services = [1, 2, 3].map((id) => [
      `z${id}`,
      { ZOO_MY_ID: String(id), ZOO_SERVERS, ...(environments[id - 1] ?? environments.at(-1)) },
    ]);
    return { "compose.yaml": composeFile(`zookeeper:${tag}`, Object.fromEntries(services)) };
  }

  test("without a version get the affected versions", async () => {
    const { diagnostics } = await checkFiles(withLines(""));
    expect(diagnostics.filter((each) => each.code === code)).toMatchObject([
      {
        message: expect.stringContaining("some ZooKeeper versions can lose acknowledged writes"),
        label: `affected versions: ${gap} since 3.5.0; ZOOKEEPER-4785 in 3.4.10 to 3.4.14, 3.5.3 to 3.8.4 and 3.9.0 to 3.9.1; ZOOKEEPER-4925 in 3.9.3`,
      },
    ]);
  });

  test("get no notice about a defect that they prevent, or that their version lacks", async () => {
    expect(await notices(withLines("snapshotSizeFactor=-1\n"), "--as", "zookeeper=3.9.7")).toEqual([]);
    expect(await notices(withLines("forceSnapshotSync=true\n"), "--as", "zookeeper=3.9.7")).toEqual([]);
    expect(await notices({ "zoo.cfg": zooCfg([]) })).toEqual([]);
  });

  test("with forced snapshots get a notice about the damage", async () => {
    const damaged = [
      expect.stringMatching(/^with `forceSnapshotSync=true`, .*\(ZOOKEEPER-4846\); .*ZooKeeper 3\.9\.\d+ or newer$/),
    ];
    expect(await notices(withLines("forceSnapshotSync=true\n"))).toEqual(damaged);
    expect(await notices(compose("3.8.4", { JVMFLAGS: "-Dzookeeper.forceSnapshotSync=true" }))).toEqual(damaged);
  });

  test("with both settings get the affected versions once", async () => {
    const { diagnostics } = await checkFiles(withLines("snapshotSizeFactor=-1\nforceSnapshotSync=true\n"));
    expect(diagnostics).toMatchObject([
      { code, label: expect.stringMatching(/^affected versions: ZOOKEEPER-4846 [^;]+$/) },
    ]);
  });

  test("get one notice for an ensemble, in their own syntax", async () => {
    expect(await notices(compose("3.9.4"))).toEqual([
      expect.stringMatching(
        /^without `snapshotSizeFactor=-1`, ZooKeeper 3\.9\.4 .*; .*`snapshotSizeFactor=-1` in `ZOO_CFG_EXTRA`/,
      ),
    ]);
  });

  test.each(["3.8.4", "3.9.2", "3.9.3"])(
    "of %s are advised to upgrade before they send more snapshots",
    async (tag) => {
      const found = await notices(compose(tag));
      expect(found).toEqual([
        expect.stringMatching(/; .*ZooKeeper 3\.9\.\d+ or newer, and only then .*`snapshotSizeFactor=-1`/),
      ]);
      expect(found.join()).not.toContain("forceSnapshotSync");
    },
  );

  test("get the notice if only some servers have the settings", async () => {
    const first = { ZOO_CFG_EXTRA: "snapshotSizeFactor=-1 forceSnapshotSync=true" };
    const others = { ZOO_CFG_EXTRA: "snapshotSizeFactor=-1" };
    expect(await notices(compose("3.9", first, others))).toEqual([expect.stringContaining("ZOOKEEPER-4785")]);
  });

  test("of 3.4 are advised to upgrade, even if they have the setting", async () => {
    expect(await notices(withLines("forceSnapshotSync=true\n"), "--as", "zookeeper=3.4.14")).toEqual([
      expect.stringMatching(/because of ZOOKEEPER-4785; upgrade to ZooKeeper 3\.9\./),
    ]);
  });

  test("keep their values when they are imported", async () => {
    const { results, messages: summary } = await mesosc(["import", "."], { folder: temporaryFolder(compose("3.8.4")) });
    expect(results).toMatch(/snapshotSizeFactor += 0\.33\n +# TODO.*\n +forceSnapshotSync += false\n/);
    expect(summary).toContain("the ensemble can lose data");
  });
});
