// Daemons get their secrets in files instead of on the command line or in the environment.
import { expect, test } from "vitest";
import { exampleKeyStore } from "../../../../src/compiler/checks/tls/example-certificate.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const environment = { ZK: "zk://u:s3cr3t@10.0.0.1:2181/mesos", AUTH: "s3cr3t" };

function filesOf(packaging: string, mesos: string, agents = ""): Map<string, string> {
  const { checked, diagnostics } = analysisOf(
    `cluster c { os = debian11  versions { mesos = ${mesos} } }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { packaging = ${packaging}  zk = secret("env:ZK") }
agents on m1 { packaging = ${packaging}  ${agents} }
`,
    { environment },
  );
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
  const files = [...generate(checked).nodes()].flatMap((tree) => tree.files);
  return new Map(files.map(({ path, mode, content }) => [`${path} ${mode.toString(8)}`, reveal(content)]));
}

test("the wrapper passes the URL of the file that already contains the ZooKeeper URL", () => {
  const files = filesOf("mesosphere", "0.20.0");
  expect(files.get("/etc/mesos/zk 600")).toBe(`${environment.ZK}\n`);
  expect(files.get("/etc/default/mesos-master 644")).toContain("\nZK=file:///etc/mesos/zk\n");
  expect(files.get("/etc/default/mesos-slave 644")).toContain("\nMASTER=file:///etc/mesos/zk\n");
});

test("Mesos 0.19 can only read the ZooKeeper URL from its command line", () => {
  expect(filesOf("mesosphere", "0.19.1").get("/etc/default/mesos-master 600")).toContain("\nZK=`cat /etc/mesos/zk`\n");
});

test("a tarball gets the URLs of new files, so tasks cannot see the secrets in the agent's environment", () => {
  const files = filesOf("tarball", "1.11.0", 'docker_config = { auths: { "hub": { auth: secret("env:AUTH") } } }');
  expect(files.get("/etc/mesos/agent-master 600")).toBe(environment.ZK);
  expect(files.get("/etc/mesos/agent-docker_config 600")).toBe('{"auths":{"hub":{"auth":"s3cr3t"}}}');
  const unit = files.get("/etc/systemd/system/mesos-agent.service 644");
  expect(unit).toContain("\n  --master=file:///etc/mesos/agent-master \\\n");
  expect(unit).toContain("\n  --docker_config=file:///etc/mesos/agent-docker_config \\\n");
});

test("an agent gets the path of a credentials file that already exists on the host", () => {
  const files = filesOf("tarball", "1.11.0", 'docker_config = "file:///root/.docker/config.json"');
  expect(files.get("/etc/systemd/system/mesos-agent.service 644")).toContain(
    "\n  --docker_config=file:///root/.docker/config.json \\\n",
  );
  expect([...files.keys()].filter((path) => path.includes("docker_config"))).toEqual([]);
});

test.each([
  ["debian", "/etc/zookeeper/users", "zookeeper"],
  // In the container, ZooKeeper runs as user 1000, regardless of who starts the container.
  ["container", "/etc/zookeeper/users", "1000"],
])("only the server can read the passwords of an ensemble's users (%s)", (packaging, path, owner) => {
  const { checked } = analysisOf(
    `cluster c { os = debian12 }
node z1 at 10.0.0.1
ensemble main on z1 { packaging = ${packaging}  users { kafka = secret("env:AUTH") } }
`,
    { environment },
  );
  const files = checked === undefined ? [] : [...generate(checked).nodes()].flatMap((tree) => tree.files);
  const secrets = files.filter(({ content }) => reveal(content).includes("s3cr3t"));
  expect(secrets).toMatchObject([{ path, mode: 0o600, owner }]);
});

test.each(['secret("env:KEY")', 'file("key.pem")'])("only the server can read its private key from %s", (source) => {
  const { checked } = analysisOf(
    `cluster c { os = debian12 }
node z1 at 10.0.0.1
ensemble main on z1 { packaging = tarball  ssl.quorum.keyStore.location = ${source} }
`,
    { environment: { KEY: exampleKeyStore }, otherFiles: { "key.pem": exampleKeyStore } },
  );
  const files = checked === undefined ? [] : [...generate(checked).nodes()].flatMap((tree) => tree.files);
  const stores = files.filter(({ content }) => reveal(content).includes("PRIVATE KEY"));
  // ZooKeeper detects the PEM format from the file extension.
  expect(stores).toMatchObject([{ path: expect.stringMatching(/\.pem$/), mode: 0o600 }]);
});
