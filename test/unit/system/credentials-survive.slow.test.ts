// No help or fix drops the credentials of a ZooKeeper URL, or prints its password.
import { expect, test } from "vitest";
import { remediesOf } from "../../../src/compiler/diagnostics/advice.ts";
import { describe, fullText, helpOf } from "../../../src/compiler/diagnostics/describe.ts";
import { applyFix } from "../../../src/compiler/diagnostics/fixes.ts";
import { diagnosticsOf } from "../../helpers/analyze.ts";
import { applyRemedy, type Texts } from "../../helpers/apply-remedy.ts";
import { mesosc } from "../../helpers/cli.ts";
import { corpus, misconfigurations, type CorpusEntry } from "../../helpers/corpus.ts";
import { completeCluster } from "../../helpers/findings.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { changedHelpClusters, helpClusters } from "../../helpers/help-clusters.ts";

/** A URL or a reference without credentials, outside a client's block. */
const zkSetting =
  /(?<!\bclient [^{]*\{[^}]*)\b((?:zk|master) *= *)"?(zk:\/\/|(?=[a-z][\w-]*[/\s]))([^\s"@]+)(?:"|(?=\s))/g;

const servers = "10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181";
const others =
  'ensemble main on m*\nensemble other { servers = ["o1:2181", "o2:2181", "o3:2181"] }\nmasters on m* { zk = main/mesos }\n';

/** Mistakes that no example has. */
const more: readonly CorpusEntry[] = [
  ["masters on m* { zk = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.9:2181/mesos }"],
  ["masters on m* { zk = main/mesos  on m3 { zk = main/other } }"],
  ["masters on m* { zk = main//mesos }"],
  ["agents on a* { master = main/other }"],
  [`${others}agents on a* { master = other/mesos }`],
  [`${others}framework marathon on m* { on m3 { zk = other/marathon } }`],
  [`framework marathon on m* { zk = zk://${servers}/mesos }`],
  [`${others}framework marathon on m* { zk = other/marathon }`, `${others}framework marathon on m*`],
].map(([text = "", previous]) => ({
  name: text,
  files: { "cluster.mesos": completeCluster(text) },
  given: { previous: previous && completeCluster(previous) },
}));

const clusters: readonly CorpusEntry[] = [
  ...corpus(),
  ...misconfigurations(),
  ...Object.entries(helpClusters).map(([name, files]) => ({ name, files, given: {} })),
  ...changedHelpClusters,
  ...more,
].filter(({ files }) => Object.values(files).some((text) => text.search(zkSetting) >= 0));

function withCredentials(files: Texts, credentials: string): Texts {
  const entries = Object.entries(files).map(([name, text], index) => {
    const declaration = index === 0 && credentials.includes("$") ? '\nlet zk_pw = secret("env:ZK_PW")\n' : "";
    return [
      name,
      text.replaceAll(zkSetting, (_, key, scheme, rest) => `${key}"${scheme}${credentials}@${rest}"`) + declaration,
    ];
  });
  return Object.fromEntries(entries) as Texts;
}

/** Help that names a reference without credentials, or that removes the setting. */
const dropsCredentials =
  /`(?:(?:zk|master) = )?(?:ENSEMBLE|main|other)\/[^`]*`|remove the (?:credentials|`(?:zk|master)`)/;

test.each(["admin:${zk_pw}", "admin:plugh,xyzzy"])("%s survives every help and fix", (credentials) => {
  const count = (files: Texts): number => Object.values(files).join().split(`${credentials}@`).length;
  const faults: string[] = [];
  const codes = new Set<string>();
  for (const { name, files: original, given } of clusters) {
    const files = withCredentials(original, credentials);
    const environment = { ...given.environment, ZK_PW: "xyzzy" };
    for (const diagnostic of diagnosticsOf(files, { ...given, environment })) {
      const description = describe(diagnostic);
      const { span, fix, otherFix } = diagnostic;
      const fixes = [fix, otherFix].filter((each) => each !== undefined);
      const results = [
        ...remediesOf(helpOf(diagnostic)).map((remedy) => applyRemedy(files, remedy)),
        ...fixes.map((each) => ({
          ...files,
          ...Object.fromEntries([...applyFix(each)].map(([{ uri }, text]) => [uri, text])),
        })),
      ];
      const line = span.source.text.slice(span.source.text.lastIndexOf("\n", span.start) + 1).split("\n", 1)[0];
      const isAtUrl = line?.includes(credentials) === true;
      if (isAtUrl) codes.add(description.code);
      const text = [fullText(description), ...fixes.map(({ title }) => title)].join("\n");
      const isDropped =
        results.some((each) => count(each) < count(files)) ||
        (isAtUrl && dropsCredentials.test(description.help ?? ""));
      if (isDropped || /plugh|xyzzy/.test(text)) faults.push(`${name}: ${description.code}: ${text}`);
    }
  }
  expect(faults).toEqual([]);
  expect([...codes]).toEqual(
    expect.arrayContaining(["state-moved", "zk-malformed", "zk-mismatch", "zk-path-missing", "zk-path-shared"]),
  );
});

test("the path that `state-shared` proposes has the credentials", async () => {
  const cluster = (
    name: string,
    network: number,
  ): string => `cluster ${name} { os = debian12  firewall = none  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.${network}.[1..3]
ensemble main { servers = ["z1:2181", "z2:2181", "z3:2181"] }
let pw = secret("env:PW")
masters on m* { zk = "admin:\${pw}@main/mesos" }
`;
  const folder = temporaryFolder({ "a/cluster.mesos": cluster("a", 1), "b/cluster.mesos": cluster("b", 2) });
  const { results } = await mesosc(["check", folder]);
  expect(results).toContain('"admin:${pw}@main/mesos-b"');
});

test.each([
  'zk = "u:plugh@xy:z,zy@main/mesos"',
  'zk = "u:plugh:xy@mian"',
  'zk = "u:plugh/xy@main"',
  'zk = "zk://u:plugh@main/mesos"',
  'zk = ":plugh@main"',
  'zk = "plugh@main"',
  "zk = u:plugh@main/mesos",
  'zkk = "u:plugh@main/mesos"',
  'zk = "${node.name}:plugh@main/mesos"  zk = main',
])("`check` doesn't print the password in %s", async (setting) => {
  const input = completeCluster(`masters on m* { ${setting}  quorum = 1 }`);
  for (const format of ["text", "json"]) {
    const { results } = await mesosc(["check", "-", "--format", format], { input });
    expect(results).toContain("error");
    expect(results).not.toMatch(/plugh|xy/);
  }
});

test("`check` doesn't print the variable that has the user and the password", async () => {
  const input = completeCluster('let unused = 1  let a = "u:plugh"\nmasters on m* { zk = "${a}@main/mesos" }');
  const { results } = await mesosc(["check", "-"], { input });
  expect(results).toContain("let unused");
  expect(results).not.toContain("plugh");
});

test("in existing files, a wrong path isn't located in the name of the file that has the URL", async () => {
  const folder = temporaryFolder({
    "m1/etc/mesos/zk": "zk://u:plugh@z1:2181/mesos\n",
    "m1/etc/mesos-master/quorum": "1\n",
    "a1/etc/mesos/zk": "zk://u:plugh@z1:2181/meso\n",
    "a1/etc/default/mesos-slave": "MASTER=file:///etc/mesos/zk\n",
    "a1/etc/mesos-slave/work_dir": "/var/lib/mesos\n",
  });
  const { results } = await mesosc(["check", folder]);
  expect(results).toContain(` ${"^".repeat("file:///etc/mesos/zk".length)} should be /mesos`);
  expect(results).not.toContain("plugh");
});
