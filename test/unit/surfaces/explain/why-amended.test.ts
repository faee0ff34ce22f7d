// Every line that an amendment changes cites the amending file.
import { expect, test } from "vitest";
import { describeOrigin } from "../../../../src/compiler/generate/describe-origin.ts";
import { originsOf, pathsOf } from "../../../../src/surfaces/explain/why.ts";
import { noSettings, type Settings } from "../../../../src/compiler/settings/settings.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const prod = `cluster prod { os = debian12  firewall = nftables }
let data = "/srv"
let common = ["-Da=b"]
node z[1..3] at "z[1..3].example.com" { disk = a  source_addresses = [10.0.0.0/24] }
ensemble main on z* {
  dataDir = "\${data}/\${node.disk}/zk"
  jvm { heap = 4GB  options = [$common] }
  backup { to = "/backup"  keep = 5 }
  users { solr = secret("env:A") }
  peer_users { quorum = secret("env:B") }  forceSnapshotSync = true
}
client solr at 10.9.0.0/24 { user = solr }
`;

/** The lines of z1's files, each with its own origins and those of its file. */
function linesOf(amendment: string): ReadonlyMap<string, string> {
  const staging = `include "prod.mesos"\n${amendment}\n`;
  const analysis = analysisOf({ "staging.mesos": staging, "prod.mesos": prod }, { environment, settings });
  const [cluster, node] = [analysis.checked, analysis.checked?.nodes[0]];
  if (cluster === undefined || node === undefined)
    throw new Error(analysis.diagnostics.map(({ code }) => code.code).join());
  const entries = pathsOf(cluster, node).flatMap((path) => {
    const { kind, lines = [], whole = [] } = originsOf(cluster, node, path, analysis) ?? {};
    if (kind === "link") return [];
    const cited = ({ origins }: (typeof lines)[number]) => (origins.length > 0 ? origins : whole).map(describeOrigin);
    return lines.map((line) => [`${path}: ${line.text}`, cited(line).join("\n")] as const);
  });
  return new Map(entries);
}

const environment = { A: "first-password", B: "second-password" };

const settings: Settings = { ...noSettings, severities: new Map([["cluster-overlap", "off"]]) };
const original = linesOf("");

test.each([
  'amend let data = "/mnt"',
  'amend let common = ["-Da=c"]',
  'amend node z[1..3] at "z[1..3].example.org"',
  "amend node z[1..3] { disk = b }",
  "amend node z[1..3] { source_addresses = [10.1.0.0/24] }",
  "amend client solr at 10.8.0.0/24",
  ...[
    "jvm { heap = 1GB }",
    'jvm { options = ["-Dc=d"] }',
    "clientPort = 2182",
    "peerPort = 2889",
    "electionPort = 3889",
    "advertiseClientPort = true",
    "ids = { z1: 7 }",
    "user = zk",
    "backup { keep = 9 }",
    "backup { every = 6h }",
    'backup { to = "/other" }',
    "service { open_files = 9999 }",
    "environment { TZ = UTC }",
  ].map((item) => `amend ensemble main { ${item} }`),
])("%s", (amendment) => {
  const changed = [...linesOf(amendment)].filter(([line]) => !original.has(line));
  expect(changed).not.toEqual([]);
  const uncited = changed.filter(([, origins]) => !origins.includes("staging.mesos"));
  expect(uncited.map(([line, origins]) => `${line.slice(0, 150)} = ${origins}`)).toEqual([]);
});
