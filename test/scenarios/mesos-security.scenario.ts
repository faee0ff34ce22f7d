// The Mesos guides on the real daemons, from the first rollout to the secured cluster. All requests go to the lab's own hosts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { leadingMaster } from "../e2e/boot/mesos.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { follow } from "../helpers/manual.ts";
import { contractVersions, java8Home } from "../integration/simulators/real-daemons.ts";
import { installations, labTarball, network } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { labVariable, manualScenario, type Reader } from "./harness/reader.ts";
import { launcher } from "./mesos/cluster-files.ts";

const hosts = {
  hosts: 5,
  install: (folder: string, names: readonly string[]) => installPackages(folder, names, contractVersions, "system"),
};

const blocksOf = (page: string): readonly string[] =>
  readFileSync(join(import.meta.dirname, "../../docs/mesos", page), "utf8").match(/(?<=```mesos\n)[^]*?(?=```)/g) ?? [];

const [first = ""] = blocksOf("deploy.md");
const [secured = "", second = ""] = blocksOf("security.md");

/** A guide's cluster file, with the lab's addresses, version and small heaps. Without the firewall, only authentication rejects requests. */
function inLab(source: string): string {
  const add = (text: string, head: RegExp, settings: string): string =>
    text.replace(
      new RegExp(`^(${head.source})(?: \\{( ?)| *$)`, "gm"),
      (all, start: string) => `${start} { ${settings} ${all.includes("{") ? "" : "}"}`,
    );
  let text = source
    .replace("firewall = nftables", "firewall = none")
    .replace(/^client .*\n/m, "")
    .replace("1.11.0-0.9.0", contractVersions.mesos)
    .replace(/packaging = tarball\s+version += 3\.9\.7/, installations.tarball)
    .replace(/node m\[.*/, `node m[1..3] at ${network}.[1..3]`)
    .replace(/node a\[.*/, `node a[1..2] at ${network}.[4..5]`)
    .replaceAll("10.0.0.1", `${network}.`);
  text = add(text, /ensemble main on m\*/, `jvm { heap = 64MB }  environment { ${labVariable} }`);
  text = add(text, /agents on a\*/, `${launcher}  resources { cpus = 2  mem = 1GB  disk = 1GB }`);
  return add(text, /framework marathon(?: as \w+)? on m[\w[\].]+/, "jvm { heap = 256MB }");
}

const values = { "10.0.0.1": `${network}.` };
const zkCliValues = { ...values, "/opt/apache-zookeeper-3.9.7-bin": labTarball.prefix };

/** The processes of the guide's app. */
async function tasksOf({ hosts: { z4, z5 } }: Reader): Promise<readonly string[]> {
  const pids = async (host: Node): Promise<readonly string[]> =>
    ((await shell(host, "pgrep -xf 'sleep 3600' || true")).match(/\d+/g) ?? []).map((pid) => `${host.address} ${pid}`);
  return [...(await pids(z4)), ...(await pids(z5))];
}

async function deploy(reader: Reader, source: string): Promise<readonly string[]> {
  const { edit, terminal, servers } = reader;
  for (const host of servers) await shell(host, "id marathon || useradd --system marathon");
  edit(inLab(source));
  await follow("docs/mesos/deploy.md#deploy: mesosc apply", terminal);
  await follow("docs/mesos/deploy.md#run-a-task: curl --json", terminal, { values });
  await waitFor("the tasks", async () => (await tasksOf(reader)).length === 2);
  return tasksOf(reader);
}

/** The status codes of requests without credentials. They name no real task, so they are harmless while the cluster is open. */
async function anonymousRequests({
  lab,
  servers,
  run,
  hosts: { z1, z2, z4 },
}: Reader): Promise<Record<string, string>> {
  const [master, agent] = [`${(await leadingMaster(lab, servers)).address}:5050`, `${z4.address}:5051`];
  const none = { value: "none" };
  const json = (body: object): string => `--json '${JSON.stringify(body)}'`;
  const requests = {
    "scheduler API": `${master}/api/v1/scheduler ${json({ type: "TEARDOWN", framework_id: none })}`,
    "operator API": `${master}/api/v1 ${json({ type: "TEARDOWN", teardown: { framework_id: none } })}`,
    "/teardown": `${master}/teardown -d frameworkId=none`,
    "/machine/down": `${master}/machine/down ${json([{ hostname: "none" }])}`,
    "agent's operator API": `${agent}/api/v1 ${json({ type: "LAUNCH_CONTAINER", launch_container: { container_id: none } })}`,
    "executor API": `${agent}/api/v1/executor ${json({ type: "SUBSCRIBE", framework_id: none, executor_id: none, subscribe: {} })}`,
    "Marathon on m1": `${z1.address}:8080/v2/apps/none -X DELETE`,
    "Marathon on m2": `${z2.address}:8080/v2/apps/none -X DELETE`,
  };
  const codes: Record<string, string> = {};
  for (const [name, request] of Object.entries(requests))
    codes[name] = await run(`curl -s -m 20 -o /dev/null -w '%{http_code}' ${request}`);
  return codes;
}

/** Whether a session without credentials can create a znode below each path. */
async function anonymousWrites({ hosts: { z1 } }: Reader, ...more: readonly string[]): Promise<readonly boolean[]> {
  const paths = ["/mesos", "/mesos/log_replicas", "/marathon", "/marathon/state", ...more];
  const commands = paths.map((path) => `create ${path}/probe\\ndelete ${path}/probe\\n`).join("");
  const output = await shell(z1, `printf '${commands}' | /usr/share/zookeeper/bin/zkCli.sh 2>&1 || true`);
  return paths.map((path) => {
    expect(output).toMatch(new RegExp(`(Created|Insufficient permission :) ${path}/probe`));
    return output.includes(`Created ${path}/probe`);
  });
}

function setSecrets({ variables }: Reader): void {
  for (const [, name = ""] of secured.matchAll(/env:(\w+)/g)) variables[name] = `${name.replace("_", "")}4x`;
  variables["MARATHON_LOGIN"] = "admin:marathon4x";
}

manualScenario("the guides lead from a first cluster to a secured one", hosts, async (reader) => {
  const { edit, run, terminal } = reader;
  const tasks = await deploy(reader, first);
  expect(await run("mesosc check")).toContain("tasks-unrestricted");
  expect(Object.values(await anonymousRequests(reader)).filter((code) => !/^(200|400|404)$/.test(code))).toEqual([]);
  expect(await anonymousWrites(reader)).not.toContain(false);

  setSecrets(reader);
  edit(inLab(secured.replace(/.*\n.*\n +authenticate_http_executors = true\n/, "")));
  await follow("docs/mesos/security.md#secure-a-running-cluster: mesosc apply", terminal);
  edit(inLab(secured));
  await follow("docs/mesos/security.md#secure-a-running-cluster: mesosc apply", terminal);
  await follow("docs/mesos/security.md#secure-a-running-cluster: printf", terminal, { values: zkCliValues });

  expect(await run("mesosc check")).not.toContain("tasks-unrestricted");
  expect(Object.entries(await anonymousRequests(reader)).filter(([, code]) => code !== "401")).toEqual([]);
  expect(await anonymousWrites(reader)).not.toContain(true);
  expect(
    (await follow("docs/mesos/security.md#secure-a-running-cluster: curl", terminal, { values })).match(
      /TASK_RUNNING/g,
    ),
  ).toHaveLength(2);
  expect(await tasksOf(reader)).toEqual(tasks);

  // New leaders have to work with the protected znodes, and mesosc with the protected APIs.
  await run("mesosc restart mesos-master marathon --sudo --yes --allow downtime\nmesosc status");
  expect(await tasksOf(reader)).toEqual(tasks);
  await run("mesosc stop a2 --sudo --yes");
  await waitFor("the replacement", async () => (await tasksOf(reader)).length === 2);
});

manualScenario("a new cluster with Chronos is secured from its first rollout", hosts, async (reader) => {
  const { edit, run, servers, terminal } = reader;
  for (const host of servers) await shell(host, "id marathon || useradd --system marathon");
  // The package's start script can't read a ZooKeeper URL with credentials. It has the jar appended, so it also serves as a tarball.
  await shell(reader.hosts.z3, "mkdir -p /opt/chronos && ln -s /usr/bin/chronos /opt/chronos/chronos.jar");
  setSecrets(reader);
  edit(`${inLab(secured).replace("credentials = [\n", "$&{ principal: chronos, secret: $marathon_secret },\n")}
framework chronos on m3 {
  version = ${contractVersions.chronos}  packaging = tarball  prefix = "/opt/chronos"
  jvm { heap = 128MB  home = "${java8Home}" }
  mesos_authentication_principal   = chronos
  mesos_authentication_secret_file = $marathon_secret
  http_credentials = secret("env:MARATHON_LOGIN")
  zk_auth          = "mesos:\${zk_secret}"
  zk_path = /chronos
  chronos.user = root
}`);
  expect(await run("mesosc check")).not.toContain("tasks-unrestricted");
  await run("mesosc apply --sudo\nmesosc status");

  const job = JSON.stringify({ name: "job", command: "true", schedule: "R//PT24H" });
  const createJob = `curl -s -o /dev/null -w '%{http_code}' --json '${job}' ${network}.3:4400/v1/scheduler/iso8601`;
  expect(await run(createJob)).toBe("401");
  expect(await run(`${createJob} --user "$MARATHON_LOGIN"`)).toBe("204");
  expect(Object.entries(await anonymousRequests(reader)).filter(([, code]) => code !== "401")).toEqual([]);
  // Chronos creates this znode without an ACL, even with `zk_auth`.
  expect(await anonymousWrites(reader, "/chronos/state")).toEqual([false, false, false, false, true]);
  await follow("docs/mesos/security.md#secure-a-running-cluster: printf", terminal, {
    values: { ...zkCliValues, "/marathon": "/chronos" },
  });
  expect(await anonymousWrites(reader, "/chronos/state")).not.toContain(true);
  await run("mesosc restart chronos --sudo --yes --allow downtime");
  expect(await run(`curl -fsS --user "$MARATHON_LOGIN" ${network}.3:4400/v1/scheduler/jobs`)).toContain('"job"');
});

manualScenario("a Marathon without a principal hands its apps to one that has one", hosts, async (reader) => {
  const { edit, run, terminal } = reader;
  const original = first.replace("  mesos_authentication_principal = marathon", "");
  const tasks = await deploy(reader, original);
  edit(inLab(original + second));
  await run("mesosc apply --sudo");
  await follow("docs/mesos/security.md#if-marathon-runs-without-a-principal: curl -s", terminal, { values });
  await waitFor("the copies", async () => (await tasksOf(reader)).length === 4);
  await follow("docs/mesos/security.md#if-marathon-runs-without-a-principal: curl -X DELETE", terminal, { values });
  await waitFor("the end of the originals", async () => (await tasksOf(reader)).length === 2);
  const copies = await tasksOf(reader);
  expect(copies.filter((task) => tasks.includes(task))).toEqual([]);

  const remaining = original.replace(/framework marathon.*\n/, "") + second;
  edit(inLab(remaining));
  await run("mesosc apply --sudo");
  edit(inLab(remaining.replace("secure on m3", "secure on m[1..3]")));
  await run("mesosc apply --sudo\nmesosc status");
  expect(await tasksOf(reader)).toEqual(copies);
});
