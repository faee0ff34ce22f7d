// Runs the manual's commands that need no hosts, and whose output the pages don't show.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { follow, shellIn } from "../../helpers/manual.ts";
import { lacks } from "../../helpers/needs.ts";
import { runPullRequestJob } from "../../helpers/pull-request-job.ts";

const cluster = `cluster prod { os = debian12 }

node zk[1..3] at 10.0.0.[11..13]

ensemble main on zk*

client app at 10.30.0.0/24 { zk = main/app }
`;

function project(files: Readonly<Record<string, string>>, environment: Readonly<Record<string, string>> = {}) {
  const folder = temporaryFolder(files);
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  return { folder, read, shell: shellIn({ folder, environment }) };
}

test("`explain` has an answer for each example", async () => {
  const { shell } = project({});
  expect(await follow("docs/reference/commands.md#explain", shell)).toMatch(/quorum-wrong[^]*tickTime[^]*fetch/);
  expect(await follow("docs/rollout-failures.md#a-service-doesnt-start", shell)).toContain("restore");
  expect(await follow("docs/mesos/operate.md#restore-the-masters-log", shell)).toContain("replicated_log");
});

test.skipIf(lacks("jq"))("jq prints the ingress rules", async () => {
  const { shell } = project({ "cluster.mesos": cluster });
  expect(await follow("docs/reference/ports.md#csv-and-json", shell)).toContain(": tcp 2181-2181 from 10.30.0.0/24\n");
});

test.skipIf(lacks("openssl"))("certificates from a company's CA are accepted", async () => {
  const source = cluster
    .replace("debian12", "$&  certificates { issuer = external }")
    .replace("zk*", "$& { tls = true }");
  const { shell } = project({ "cluster.mesos": source });
  const sign = `set -e; mesosc certs || true; mkdir signed
openssl req -x509 -newkey rsa:2048 -nodes -days 900 -subj /CN=root -keyout root.key -outform DER -out company-root.cer
for request in $(find certs -name '*.csr'); do
  openssl x509 -req -in "$request" -CA company-root.cer -CAkey root.key -days 90 -copy_extensions copy >"signed/\${request##*/}.crt"
done`;
  expect(await shell(sign)).toMatchObject({ exit: 0 });
  await follow("docs/certificates.md#a-companys-ca", shell);
  expect(await shell("mesosc certs --check")).toMatchObject({ exit: 0 });
});

test("a Mesos cluster with TLS gets its certificates", async () => {
  const { shell } = project({
    "cluster.mesos": `cluster prod { os = debian12  versions { mesos = 1.11.0 } }
node m1 at 10.0.0.11
ensemble main on m1
masters on m1 { tls = true }
agents on m1 { tls = true }
framework marathon on m1 { tls = true  mesos_user = root }
`,
  });
  expect(await follow("docs/mesos/security.md#tls: mesosc certs", shell)).toMatch(/nodes\/m1\.pem .* issued/);
});

/** Stands in for GitLab's API, and collects the requests. */
async function serveNotes() {
  const requests: { url: string | undefined; token: unknown; body: string | null }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((form) => {
      const { url, headers } = request;
      requests.push({ url, token: headers["private-token"], body: new URLSearchParams(form).get("body") });
      response.end();
    });
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return { requests, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

test.skipIf(lacks("curl"))("GitLab's job posts the plan as a note", async () => {
  const { requests, url } = await serveNotes();
  const body = "## `prod.mesos`\n\na = b & c\n";
  const { shell } = project(
    { "plan.md": body },
    { CI_API_V4_URL: url, CI_PROJECT_ID: "7", CI_MERGE_REQUEST_IID: "12", PLAN_TOKEN: "token", no_proxy: "127.0.0.1" },
  );
  await follow("docs/pipelines.md#check-pull-requests: curl", shell);
  expect(requests).toEqual([{ url: "/projects/7/merge_requests/12/notes", token: "token", body }]);
});

test.skipIf(lacks("git"))("pull requests pass after an import, although the state file falls behind", async () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=10.0.0.1${id}:2888:3888\n`).join("");
  const zooCfg = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\nautopurge.purgeInterval=1\n${servers}`;
  const hosts = [1, 2, 3].flatMap((id): [string, string][] => [
    [`nodes/zk${id}/etc/os-release`, 'ID=debian\nVERSION_ID="13"\n'],
    [`nodes/zk${id}/etc/zookeeper/conf/zoo.cfg`, zooCfg],
    [`nodes/zk${id}/var/lib/zookeeper/myid`, `${id}\n`],
  ]);
  const { folder, shell } = project(Object.fromEntries(hosts));
  const commit =
    "git add .; git -c user.name=A -c user.email=a@lab.test -c commit.gpgsign=false commit --quiet -m Edit";
  const start = `set -e; mesosc import nodes/ -o cluster.mesos || grep TODO cluster.mesos; rm -r nodes; test -s out.deployed
mesosc compile . --format snapshot; git init --quiet --initial-branch main; ${commit}`;
  expect(await shell(start)).toMatchObject({ exit: 0 });

  /** Merges the previous pull request, and proposes an edit. The deployment in between commits nothing. */
  async function propose(edit: string): Promise<void> {
    const script = `set -e; git switch --quiet -C main; git switch --quiet -C change
sed -i '${edit}' cluster.mesos; mesosc fmt; mesosc compile . --format snapshot || true; ${commit}`;
    expect(await shell(script)).toMatchObject({ exit: 0 });
  }
  const runJob = () => runPullRequestJob(folder, { clusterFiles: ["cluster.mesos"] });
  const warning = /^::warning .*state-moved.*compared with the deployed state \(out\.deployed\).*mesosc apply/m;

  await propose('s|^ensemble .*{$|&\\n  dataDir = "/data/zookeeper"|');
  expect(await runJob()).toMatchObject({ passed: false, log: expect.stringMatching(warning) });
  const allow = "sed -i '/dataDir/s/$/  # mesosc: allow state-moved a larger disk/' cluster.mesos";
  await shell(`${allow}; mesosc fmt; mesosc compile . --format snapshot; ${commit}`);
  const first = await runJob();
  expect(first).toMatchObject({ passed: true });
  expect(first.comments[0]).toContain("dataDir");

  await propose("s|^ensemble .*{$|&\\n  maxClientCnxns = 100|");
  const second = await runJob();
  expect(second).toMatchObject({ passed: true });
  expect(second.comments[0]).toContain("maxClientCnxns");
  expect(second.comments[0]).not.toContain("dataDir");

  await propose("s|^ensemble .*{$|&\\n  ids = { zk1: 3, zk2: 2, zk3: 1 }|");
  expect(await shell("mesosc check --strict .")).toMatchObject({
    exit: 1,
    output: expect.stringMatching(/myid-changed/),
  });
});
