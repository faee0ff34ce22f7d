// Mistakes on one of several hosts: where they are reported, and what the help and the import command say.
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import {
  basicSettings,
  checkFiles,
  mastersUrl,
  problemsIn,
  withoutSyncNotice,
  walkthroughByHand,
  zooCfg,
  type Files,
} from "../../../helpers/daemon-files.ts";

async function outputOf(files: Files, words: readonly string[] = ["check", "."]): Promise<string> {
  const { results, messages } = await mesosc([...words], { folder: temporaryFolder(files), terminal: "terminal" });
  return results + messages;
}

/** The servers z1, z2 and z3 below `folder`, each with its own zoo.cfg. */
function servers(configurations: readonly string[], folder = ""): Files {
  return Object.fromEntries(
    configurations.flatMap((text, index) => [
      [`${folder}z${index + 1}/zoo.cfg`, text],
      [`${folder}z${index + 1}/myid`, `${index + 1}\n`],
    ]),
  );
}

const without = (files: Files, pattern: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !pattern.test(path)));

const cluster = without(walkthroughByHand(), /^slave3/);
const byAddress = zooCfg(["10.0.0.1", "10.0.0.2", "10.0.0.3"]);

describe("a value that differs on every host", () => {
  test.each([
    ["slave1", "slave2"],
    ["slave2", "slave1"],
  ])("is reported only on %s, whose URL is wrong", async (wrong, right) => {
    const output = await outputOf({ ...cluster, [`${wrong}/etc/mesos/zk`]: "zk://localhost:2181/mesos\n" });
    expect(output).toContain(`the ZooKeeper URL of the Mesos agent on ${wrong} doesn't match`);
    expect(output).toContain(`${wrong}/etc/mesos/zk:1`);
    expect(output).not.toContain(right);
  });

  test("is reported only on the server whose directory is temporary, with a remedy", async () => {
    const withData = (path: string): string => zooCfg().replace("/var/lib/zookeeper", path);
    const files = servers(["/srv/a", "/srv/b", "/tmp/c"].map(withData));
    expect(await problemsIn(files)).toEqual(["warning setting-risky z3/zoo.cfg:4"]);
    expect(await outputOf(files)).toContain("help: use a permanent directory");
  });
});

test("the import command omits the excluded files", async () => {
  const files = {
    ...servers([zooCfg(), zooCfg(), zooCfg()], "attic/"),
    ...servers([byAddress, byAddress, byAddress], "live/"),
  };
  const excluding = (...exclude: string[]): Files => ({ ...files, "mesosc.json": JSON.stringify({ exclude }) });
  expect(await outputOf(excluding("attic/**"))).toContain("mesosc import live -o");
  expect(await outputOf(excluding("attic/**", "live/z2/**"))).toContain("mesosc import live/z1 live/z3 -o");
});

describe("a server that the others list by name", () => {
  test.each([[["."]], [["z1/zoo.cfg", "z2/zoo.cfg", "z3/zoo.cfg"]]])("belongs to them in %j", async (words) => {
    const files = servers([zooCfg(), zooCfg(), zooCfg(["old1", "old2", "old3"])]);
    expect(await problemsIn(files, words)).toEqual([
      "error server-list-mismatch z3/zoo.cfg:7",
      "error server-list-mismatch z3/zoo.cfg:8",
    ]);
  });

  test.each([[[zooCfg(), zooCfg(), byAddress]], [[byAddress, byAddress, zooCfg()]]])(
    "can list them by address (%#)",
    async (lists) => {
      expect(await outputOf({ ...servers(lists), ...withoutSyncNotice })).toMatch(
        /no problems found: checked 3 ZooKeeper servers\n/,
      );
      expect(await outputOf(servers(lists), ["import", "."])).toContain("node z[1..3] at 10.0.0.[1..3]\n");
    },
  );

  test("stays separate if both ensembles have such names", async () => {
    const files = { ...servers([zooCfg(), zooCfg()], "a/"), ...servers([byAddress, byAddress, byAddress], "b/") };
    const named = Object.keys(without(files, /myid/));
    expect(await outputOf(files, ["check", ...named])).toContain("in 2 separate clusters");
  });
});

describe("Mesos", () => {
  test("several masters without a quorum get a warning, and a single one doesn't", async () => {
    const files = without(cluster, /quorum/);
    expect(await problemsIn(files)).toEqual([expect.stringMatching(/^warning quorum-wrong master1/)]);
    expect(await outputOf(files)).toContain("write 2 into a file named `quorum` on every master");
    expect(await problemsIn(files, ["master1"])).toEqual([]);
  });

  test("two agents can have the same ip only with different ports", async () => {
    const files = { ...cluster, "slave1/etc/mesos-slave/ip": "10.0.1.1\n", "slave2/etc/mesos-slave/ip": "10.0.1.1\n" };
    expect(await problemsIn(files)).toEqual(["error address-duplicate slave2/etc/mesos-slave/ip:1"]);
    expect(await problemsIn({ ...files, "slave2/etc/mesos-slave/port": "5052\n" })).toEqual([]);
    const unknownPorts = { "slave1/etc/mesos-slave/port": "{{ a }}\n", "slave2/etc/mesos-slave/port": "{{ b }}\n" };
    expect(await problemsIn({ ...files, ...unknownPorts })).toEqual([]);
  });

  test.each([
    ["cpus:4;mem:8G", "cpus:4;mem:8192"],
    ["mem:8GB;disk(web):1.5 TiB", "mem:8192;disk(web):1572864"],
  ])("the resources %s need megabytes", async (written, meant) => {
    const withResources = (text: string): Files => ({
      "etc/mesos/zk": mastersUrl,
      "etc/mesos-slave/resources": `${text}\n`,
    });
    expect(await outputOf(withResources(written))).toContain(`write \`${meant}\` into \`resources\``);
    expect(await problemsIn(withResources(meant))).toEqual([]);
  });
});

describe("import", () => {
  test("asks about invalid values without a reference to the nodes", async () => {
    const files = servers(["a", "b", "c"].map((name) => zooCfg().replace("/var/lib/zookeeper", `./data/${name}`)));
    const output = await outputOf(files, ["import", ".", "-o", "x.mesos"]);
    expect(output).toContain("the invalid setting `dataDir`?");
    expect(output).not.toContain("${node.");
  });

  test("doesn't take the number in the directory of a single file for an ID", async () => {
    expect(await outputOf({ "try2/zoo.cfg": zooCfg() }, ["import", "try2/zoo.cfg"])).toContain("the settings of z1 ");
  });
});

test("the help for session timeouts names a remedy", async () => {
  const files = { "zoo.cfg": zooCfg(undefined, `${basicSettings}minSessionTimeout=60000\n`) };
  expect(await outputOf(files)).toContain("help: lower minSessionTimeout, or raise maxSessionTimeout");
});

test.each([
  ["myid-zero", zooCfg().replace("server.1", "server.0")],
  ["zk-timing", zooCfg().replace("syncLimit=5", "syncLimit=30")],
])("%s is only a notice for an ensemble that works", async (code, text) => {
  expect((await checkFiles({ "zoo.cfg": text, ...withoutSyncNotice })).diagnostics).toMatchObject([
    { code, severity: "information" },
  ]);
});
