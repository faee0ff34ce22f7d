// Tests that the cluster which `check` imports has exactly the voters and the observers of the user's server list.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { noSettings } from "../../../../src/compiler/settings/settings.ts";
import { completeSource } from "../../../../src/readers/import/complete-source.ts";
import { clusterFileOf, linkClusterFile, oneCluster } from "../../../../src/readers/import/import-cluster.ts";
import { withRunningNames } from "../../../../src/readers/import/nodes/running-names.ts";
import { createExtractedFiles } from "../../../../src/readers/import/settings/extracted-files.ts";
import { writeSource } from "../../../../src/readers/import/write-source.ts";
import { consistentNodes } from "../../../../src/readers/lint/consistent-nodes.ts";
import { lint } from "../../../../src/readers/lint/lint.ts";
import { openUserFiles } from "../../../../src/surfaces/cli/hosts/open-user-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { targets } from "../../../helpers/init.ts";
import { basicSettings, problemsIn, zooCfg, type Files } from "../../../helpers/daemon-files.ts";

/** The servers of each imported ensemble, as `1` for a voter and `4 observer`. */
function importServers(files: Files): readonly (readonly string[])[] {
  const operands = openUserFiles(
    Object.keys(files).filter((path) => path.endsWith("zoo.cfg")),
    temporaryFolder(files),
  );
  const { clusters } = lint({ ...operands, targets, stated: new Map(), settingsFor: () => noSettings });
  return clusters.flatMap((checked) => {
    const { platform = "", versions = new Map<string, string>() } = checked.versionMatrix.all[0] ?? {};
    const header = { name: "checked", platform, versions, questions: [], unconfirmed: undefined };
    const cluster = withRunningNames(oneCluster([...consistentNodes(checked).values()]));
    const extracted = createExtractedFiles();
    const link = (text: string): ReturnType<typeof linkClusterFile> =>
      linkClusterFile(clusterFileOf(text, targets, extracted, undefined));
    const { settings } = completeSource(cluster, header, extracted, link);
    const { ensembles = [] } = link(writeSource(cluster, header, settings)) ?? {};
    return ensembles.map(({ servers }) =>
      servers.map(({ id, observer }) => `${id}${observer ? " observer" : ""}`).sort(),
    );
  });
}

/** `#` is the server's ID. */
const hosts = fc.constantFrom(
  ...[
    "zk#",
    "zk#",
    "zk#.example.com",
    "ZK#",
    "10.0.0.#",
    "[2001:db8::#]",
    "2001:db8::#",
    "zk_#",
    "#zk",
    "#.zk.example.com",
  ],
  ...["localhost", "127.0.0.1", "127.0.0.#", "[::1]", "0.0.0.0", "[::]", "", '"zk#"'],
  ...["zk1", "zk2", "zk3.example.com", "zk.dc#.example.com", "10.0.0.1", "server2", "zk# "],
);
const ports = fc.constantFrom(...[":2888:3888", ":2888:3888", ":288#:388#", ":2888", ":2888:2888", ":2888:99999"]);
const observerRoles = fc.constantFrom(":observer", ":OBSERVER", ":Observer");
const voterRoles = fc.constantFrom("", "", ":participant", ":2181");
const endings = fc.constantFrom("", "", "", " ", ";", ";2181", " # rack 2", ",", ";x");
const lineWith = (roles: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.tuple(hosts, ports, roles, endings).map((parts) => parts.join(""));

const layouts = {
  "one file": (cfg: string): Files => ({ "zoo.cfg": cfg }),
  "one file with myid": (cfg: string): Files => ({ "zoo.cfg": cfg, myid: "2\n" }),
  "two hosts": (cfg: string): Files => ({ "zk1/zoo.cfg": cfg, "zk2/zoo.cfg": cfg }),
  "two hosts with myid": (cfg: string): Files => ({
    "a/zoo.cfg": cfg,
    "a/myid": "1\n",
    "zk3/zoo.cfg": cfg,
    "zk3/myid": "2\n",
  }),
};

test("the imported ensemble has the voters and the observers of a generated list", async () => {
  const voters = fc.array(lineWith(voterRoles), { minLength: 2, maxLength: 5 });
  const observers = fc.array(lineWith(observerRoles), { maxLength: 2 });
  const property = fc.property(
    voters,
    observers,
    fc.constantFrom(...Object.values(layouts)),
    (voting, observing, layout) => {
      const lines = [...voting, ...observing].map(
        (line, index) => `server.${index + 1}=${line.replaceAll(/#(?! rack)/g, String(index + 1))}\n`,
      );
      const listed = lines.map((_, index) => `${index + 1}${index < voting.length ? "" : " observer"}`);
      const files = layout(basicSettings + lines.join(""));
      expect(importServers(files), `${Object.keys(files).join(" ")}\n${lines.join("")}`).toEqual([listed]);
    },
  );
  await fc.assert(property, runs(600));
});

test.each(["localhost", "127.0.1.1", "[::1]:2888:3888"])(
  "%s among three servers gets only a warning about loopback",
  async (host) => {
    expect(await problemsIn({ "zoo.cfg": zooCfg(["zk1", "zk2", host]) })).toEqual([
      "warning address-loopback zoo.cfg:9",
    ]);
  },
);

test("a local address is fine where it works", async () => {
  const onOneHost = ["localhost:2888:3888", "localhost:2889:3889", "127.0.0.1:2890:3890"];
  expect(await problemsIn({ "zoo.cfg": zooCfg(onOneHost) })).toEqual([]);
  expect(await problemsIn({ "zoo.cfg": zooCfg(["zk1", "zk2", "0.0.0.0"]) })).toEqual([]);
  const bindsAll = `${basicSettings}quorumListenOnAllIPs=true\n`;
  expect(await problemsIn({ "zoo.cfg": zooCfg(["zk1", "zk2", "localhost"], bindsAll) })).toEqual([]);
});

test("only a server's own line can have a wildcard address", async () => {
  const cfg = zooCfg(["0.0.0.0", "0.0.0.0", "zk3"]);
  expect(await problemsIn({ "zoo.cfg": cfg, myid: "1\n" })).toEqual(["warning address-loopback zoo.cfg:8"]);
});

test.each([":OBSERVER", ":Observer;2181"])("a fourth server with %s doesn't vote", async (role) => {
  expect(await problemsIn({ "zoo.cfg": zooCfg(["zk1", "zk2", "zk3", `zk4:2888:3888${role}`]) })).toEqual([]);
});
