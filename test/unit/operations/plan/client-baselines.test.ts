// The clients' changes from each baseline of `mesosc plan`, and with real certificates.
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";

const cluster = (settings: string, solr = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
client solr { ${solr} }
client kafka
`;

async function changes(folder: string, ...flags: string[]): Promise<readonly string[]> {
  const { results, messages } = await mesosc(["plan", "c.mesos", "--format", "json", ...flags], { folder });
  if (results === "") throw new Error(messages);
  const { clients = [] } = JSON.parse(results) as PlanJson;
  return clients.map(({ client, urgency, subject }) => `${client} ${urgency} ${subject}`);
}

const runIn = (cwd: string, program: string, words: string): Buffer =>
  execFileSync(program, words.split(" "), { cwd, stdio: "pipe" });

test.skipIf(lacks("git"))("every baseline shows whose password changes", async () => {
  const users = (password: string): string => `users { solr = "${password}"  kafka = "kafka-secret" }`;
  const folder = temporaryFolder({ "c.mesos": cluster(users("old-secret")) });
  for (const words of ["init", "add .", "-c user.name=t -c user.email=t@example.com commit -m first"])
    runIn(folder, "git", words);
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(readFileSync(join(folder, "out/mesosc.json"), "utf8")).not.toMatch(/(old|kafka)-secret/);
  expect(await changes(folder)).toEqual([]);
  for (const node of ["z1", "z2", "z3"])
    cpSync(join(folder, "out", node), join(folder, "nodes", node), { recursive: true, verbatimSymlinks: true });

  writeFileSync(join(folder, "c.mesos"), cluster(users("new-secret"), "zk = main/search"));
  expect(await changes(folder)).toEqual(["solr must credentials", "solr should path"]);
  expect(await changes(folder, "--since", "HEAD")).toEqual(["solr must credentials", "solr should path"]);
  expect(await changes(folder, "--from", "nodes")).toEqual([
    "solr must credentials",
    "solr verify earlier-settings",
    "kafka verify earlier-settings",
  ]);
});

test.skipIf(lacks("openssl"))("a new CA with the same name affects TLS clients, but a renewal doesn't", async () => {
  const tls = `secureClientPort = 2281  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
ssl.keyStore.location = secret("file:server.pem")  ssl.trustStore.location = secret("file:ca.pem")`;
  const folder = temporaryFolder({ "c.mesos": cluster(tls, "tls = true") });
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365";
  const createCa = (): Buffer => runIn(folder, "openssl", `${request} -subj /CN=ca -keyout ca.key -out ca.pem`);
  const names = "subjectAltName=IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3";
  const issue = (): Buffer =>
    runIn(
      folder,
      "openssl",
      `${request} -subj /CN=z -addext ${names} -CA ca.pem -CAkey ca.key -keyout server.pem -out server.pem`,
    );
  createCa();
  issue();
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  issue();
  expect(await changes(folder)).toEqual([]);
  createCa();
  issue();
  expect(await changes(folder)).toEqual(["solr must ca", "solr must certificate"]);
});
