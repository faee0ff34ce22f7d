// Two agents, two Marathons and the servers of two ensembles run side by side on one host.
import { appendFileSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { run } from "../helpers/installed.ts";
import { waitTimeout } from "../helpers/timeouts.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { request } from "./boot/http.ts";
import { closeLabs, openLab, type Lab } from "./boot/lab.ts";
import { leadingMaster, untilRegistered } from "./boot/mesos.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { installPackages } from "./boot/packages.ts";
import { outputOf } from "./boot/services.ts";
import { compiledTrees } from "./boot/trees.ts";
import { modeOf, zkCliAt, zkClient } from "./boot/zookeeper.ts";

/** Contains characters that are special in JAAS files and shells. */
const password = `it's "a" \\ $ecret`;

/** `keys` is the directory with the key and the certificate. */
const cluster = (keys: string): string => `
cluster boot { os = debian12  firewall = none  versions { zookeeper = 3.8.0  mesos = 1.4.1  marathon = 1.4.13 } }
node n[1..2] at 10.77.0.[1..2]
ensemble main  on n1 { tickTime = 500  jvm { heap = 128MB } }
ensemble kafka on n1 {
  tickTime   = 500
  clientPort = 2182
  jvm { heap = 128MB }
  users { kafka = ${JSON.stringify(password)} }
  secureClientPort        = 2281
  serverCnxnFactory       = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.clientAuth          = none
  ssl.keyStore.location   = secret("file:${keys}/key.pem")
  ssl.keyStore.type       = PEM
  ssl.trustStore.location = file("${keys}/certificate.pem")
  ssl.trustStore.type     = PEM
}
masters on n1 { zk = main/mesos  service { restart_delay = 1s } }
agents qa      on n[1..2] { attributes { env = qa } }
agents preprod on n[1..2] { attributes { env = preprod }  port = 5052 }
framework marathon          on n[1..2] { zk = main/marathon  service { restart_delay = 1s }  mesos_user = root }
framework marathon as batch on n[1..2] {
  zk             = main/batch
  http_port      = 8081
  framework_name = batch
  service { restart_delay = 1s }
  mesos_user = root
}
`;

const addresses = { n1: "10.77.0.1", n2: "10.77.0.2" };

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper", "openssl"))(
  "nodes with several instances of each daemon",
  () => {
    let lab: Lab;
    let nodes: Readonly<Record<keyof typeof addresses, Node>>;

    beforeAll(async () => {
      lab = await openLab("10.77.0.254");
      makeKey(lab.folder);
      const trees = await compiledTrees(lab, cluster(lab.folder));
      await installPackages(trees.folder, Object.keys(addresses));
      nodes = await makeNodes(lab, trees, addresses);
      await Promise.all(Object.values(nodes).map((node) => node.boot()));
    });

    afterAll(closeLabs);

    it("register both agents of each node, and both Marathons", async () => {
      const leader = await leadingMaster(lab, [nodes.n1]);
      const { n1, n2 } = addresses;
      await untilRegistered(lab, leader, { agents: [n1, n1, n2, n2], frameworks: ["batch", "marathon"] });
      for (const node of Object.values(nodes)) {
        for (const port of [8080, 8081]) {
          // A standby has to find the leader first.
          const ping = async (): Promise<number | undefined> =>
            (await request(lab, node, { port, path: "/ping" }))?.status;
          await expect
            .poll(ping, { timeout: waitTimeout, interval: 200, message: `${node.address}:${port}` })
            .toBe(200);
        }
      }
    });

    it("run each instance as a separate service", async () => {
      const services = ["mesos-slave", "mesos-slave-preprod", "marathon", "marathon-batch"];
      for (const node of Object.values(nodes)) {
        expect(await outputOf(node, "systemctl", "is-active", ...services)).toBe(
          services.map(() => "active").join("\n"),
        );
      }
      for (const number of [2181, 2182]) expect(await modeOf(lab, nodes.n1, { number })).toBe("standalone");
    });

    it("require authentication for an ensemble that has users", async () => {
      const { n1 } = nodes;
      const [anonymous, user] = await Promise.all([
        zkCliAt(`${n1.address}:2182`, n1, "ls", "/"),
        asKafka(n1, ["create", "/brokers"]),
      ]);
      expect(anonymous).toContain("client failed to authenticate");
      expect(user).toContain("Created /brokers");
    });

    it("authenticate users over TLS", async () => {
      await nodes.n1.run(
        "sh",
        "-c",
        'echo "$1" > /root/ca.pem',
        "sh",
        readFileSync(`${lab.folder}/certificate.pem`, "utf8"),
      );
      const tls = {
        "zookeeper.client.secure": "true",
        "zookeeper.clientCnxnSocket": "org.apache.zookeeper.ClientCnxnSocketNetty",
        "zookeeper.ssl.trustStore.location": "/root/ca.pem",
        "zookeeper.ssl.trustStore.type": "PEM",
      };
      expect(await asKafka(nodes.n1, ["create", "/topics"], 2281, tls)).toContain("Created /topics");
    });
  },
);

/** The output of ZooKeeper's client after it has authenticated as `kafka`. */
async function asKafka(
  node: Node,
  command: readonly string[],
  port = 2182,
  properties: Readonly<Record<string, string>> = {},
): Promise<string> {
  const quoted = password.replaceAll(/["\\]/g, String.raw`\$&`);
  const jaas = `Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka" password="${quoted}"; };`;
  await node.run("sh", "-c", 'printf %s "$1" > /root/login', "sh", jaas);
  const all = Object.entries({ ...properties, "java.security.auth.login.config": "/root/login" });
  const flags = `CLIENT_JVMFLAGS=${all.map(([name, value]) => `-D${name}=${value}`).join(" ")}`;
  const server = `${node.address}:${String(port)}`;
  return outputOf(node, "env", flags, zkClient, "-server", server, ...command);
}

/** Writes a private key to `key.pem`, and a self-signed certificate to `certificate.pem`. */
function makeKey(folder: string): void {
  const [key, certificate] = [`${folder}/key.pem`, `${folder}/certificate.pem`];
  const subject = ["-subj", "/CN=n1", "-addext", `subjectAltName=IP:${addresses.n1}`];
  const made = run("openssl", [
    "req",
    "-x509",
    "-newkey",
    "rsa:2048",
    "-nodes",
    ...subject,
    "-keyout",
    key,
    "-out",
    certificate,
  ]);
  if (made.status !== 0) throw new Error(made.stderr);
  appendFileSync(key, readFileSync(certificate));
}
