import { describe, expect, test } from "vitest";
import { checkFiles, problemsIn, zooCfg } from "../../../helpers/daemon-files.ts";

/** Each service in YAML's flow style, without its braces. */
type Services = Readonly<Record<string, string>>;

const codes = /^(?:data-not-persisted|endpoint-unavailable|address-(?:not-local|loopback)|connection-string-wrong)$/;

function toCompose(services: Services, rest = ""): string {
  const lines = Object.entries(services).map(([name, keys]) => `  ${name}: { ${keys} }\n`);
  return `services:\n${lines.join("")}${rest}`;
}

/** The underlined text of each warning about a container, with the text of its fix: `2182 -> 2181`. */
async function findMarked(services: Services, rest?: string): Promise<readonly string[]> {
  const text = toCompose(services, rest);
  const { diagnostics } = await checkFiles({ "compose.yaml": text });
  expect(diagnostics.filter(({ code }) => code === "file-unrecognized")).toEqual([]);
  return diagnostics
    .filter(({ code, severity }) => codes.test(code) && severity === "warning")
    .map(({ range: { start, end }, fix }) => {
      const marked = text.split("\n")[start.line - 1]?.slice(start.column - 1, end.column - 1) ?? "";
      return [marked, ...(fix?.edits.map((edit) => edit.text) ?? [])].join(" -> ");
    });
}

const official = "image: zookeeper:3.9";
const confluent = "image: confluentinc/cp-zookeeper:7.6.0, environment: [ZOOKEEPER_CLIENT_PORT=22181]";
const bitnami = "image: bitnami/zookeeper:3.9, environment: [ALLOW_ANONYMOUS_LOGIN=yes]";

function member(id: number, hosts: readonly string[], image = official, variables = ""): string {
  const list = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888;2181`).join(" ");
  return `${image}, environment: [ZOO_MY_ID=${id}, "ZOO_SERVERS=${list}"${variables}]`;
}

const names = ["zk1", "zk2", "zk3"];
const ensemble: Services = Object.fromEntries(names.map((name, index) => [name, member(index + 1, names)]));

describe("volumes", () => {
  test.each([
    [confluent, "./zk:/var/lib/zookeeper", ["/var/lib/zookeeper"]],
    [confluent, "./a:/var/lib/zookeeper/data, ./b:/var/lib/zookeeper/log/", []],
    [confluent, "./secrets:/etc/zookeeper/secrets", []],
    [official, "./a:/data", ["/data"]],
    [official, "{ type: bind, source: ./b, target: /datalog }", ["/datalog"]],
    [official, "./a:/data, /datalog", ["/data"]],
    [official, "./a:/data/version-2, ./b:/datalog", []],
    [official, "./a:/var/lib/zookeeper", ["/var/lib/zookeeper"]],
    [official, "./logs:/logs, /etc/localtime:/etc/localtime:ro", []],
    [official, '"./a:/data", "./b:${LOG}"', []],
    [`${official}, environment: [ZOO_DATA_LOG_DIR=/data/log]`, "./a:/data", []],
    [`${official}, command: ./start.sh`, "./a:/data", []],
    [bitnami, "./a:/bitnami", []],
    [bitnami, "./a:/data", ["/data"]],
  ])("%s with %s", async (server, volumes, marked) => {
    expect(await findMarked({ zk: `${server}, volumes: [${volumes}]` })).toEqual(marked);
  });

  test("a development set-up has no volumes", async () => {
    expect(await findMarked({ zk: official })).toEqual([]);
    expect(await findMarked(ensemble)).toEqual([]);
  });

  test("a server lacks the volumes that its peers have", async () => {
    const keep = (name: string): string => `${ensemble[name]}, volumes: [./${name}/data:/data, ./${name}/log:/datalog]`;
    expect(await findMarked({ ...ensemble, zk1: keep("zk1"), zk2: keep("zk2") })).toEqual(["zookeeper:3.9"]);
  });
});

describe("published ports", () => {
  test.each([
    [confluent, '"2181:2181"', ["2181 -> 22181"]],
    [official, "{ target: 2182, published: 2182 }", ["2182 -> 2181"]],
    [official, '"127.0.0.1:2182:2181/tcp", "2888:2888", "3888:3888", "8080:8080", "53:53/udp"', []],
    [official, '"2181:2181", "7000:7000"', ["7000"]],
    [official, '"2181:2181", "2182:2182"', []],
    ["image: zookeeper:3.4.14", '"2181:2181", "8080:8080"', ["8080"]],
    [`${official}, environment: [ZOO_CFG_EXTRA=admin.serverPort=9090]`, '"8080:8080"', ["8080 -> 9090"]],
    [`${official}, environment: [ZOO_CFG_EXTRA=secureClientPort=2281, JMXPORT=9010]`, '"2281", "9010"', []],
    [`${official}, environment: ["JVMFLAGS=-javaagent:/a.jar=7071:/a.yaml"]`, '"7071:7071"', []],
    [`${official}, environment: [ZOO_CFG_EXTRA=clientPortAddress=127.0.0.1]`, '"2181:2181"', ["2181"]],
    [`${official}, network_mode: host`, '"2182:2182"', []],
    [official, '"${PORT}:${PORT}"', []],
  ])("%s with %s", async (server, ports, marked) => {
    expect(await findMarked({ zk: `${server}, ports: [${ports}]` })).toEqual(marked);
  });

  test("a port can be that of a container which shares the network", async () => {
    const services = { zk: `${official}, ports: [9141]`, exporter: 'image: exporter, network_mode: "service:zk"' };
    expect(await findMarked(services)).toEqual([]);
  });
});

describe("health checks", () => {
  test.each([
    [confluent, '"echo ruok | nc localhost 22181 | grep imok"', ["ruok"]],
    [confluent, "[CMD, nc, -z, localhost, '2181']", ["2181 -> 22181"]],
    [confluent, '"cub zk-ready zk:2181 60"', ["2181 -> 22181"]],
    [official, '"echo srvr | nc localhost 2181"', []],
    [official, '"nc -z other 9092"', []],
    [official, '"curl -f http://localhost:8080/commands/ruok"', []],
    [official, '"curl -f http://localhost:2181"', ["2181"]],
    [`${official}, environment: [ZOO_ADMINSERVER_ENABLED=false]`, '"wget -O- localhost:8080/commands"', ["8080"]],
    [`${official}, environment: ["ZOO_4LW_COMMANDS_WHITELIST=stat, ruok"]`, '"echo ruok | nc zk 2181"', []],
    [`${official}, environment: ["JVMFLAGS=-Dzookeeper.4lw.commands.whitelist=*"]`, '"echo ruok | nc zk 2181"', []],
    [`${official}, environment: ["ZOO_4LW_COMMANDS_WHITELIST=\${WORDS}"]`, '"echo ruok | nc zk 2181"', []],
    [`${official}, environment: [ZOO_CFG_EXTRA=clientPortAddress=zk]`, '"nc -z localhost 2181"', ["localhost -> zk"]],
    ["image: zookeeper:3.4.14", '"echo ruok | nc localhost 2181"', []],
    [bitnami, '"echo mntr | nc localhost 2181"', []],
    [bitnami, `[CMD-SHELL, "echo 'ruok' | nc -w 2 localhost 2181"]`, ["ruok"]],
  ])("%s with %s", async (server, command, marked) => {
    expect(await findMarked({ zk: `${server}, healthcheck: { test: ${command} }` })).toEqual(marked);
  });
});

describe("a server's own address", () => {
  const volumes = "volumes: [./a:/data, ./b:/datalog]";
  const addresses = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
  const hosts = ["a.corp.net", "b.corp.net", "c.corp.net"];

  test.each([
    [member(1, addresses), ["10.0.0.1"]],
    [member(1, hosts), ["a.corp.net"]],
    [`${member(1, names)}, extra_hosts: ["zk1:10.0.0.1"]`, ["zk1"]],
    [`${member(1, hosts)}, hostname: a.corp.net`, []],
    [`${member(1, addresses)}, network_mode: host`, []],
    [`${member(1, addresses)}, networks: { default: { ipv4_address: 10.0.0.1 } }`, []],
    [member(1, addresses, official, ", ZOO_CFG_EXTRA=quorumListenOnAllIPs=true"), []],
    [`${official}, environment: [ZOO_CFG_EXTRA=clientPortAddress=10.0.0.1]`, ["10.0.0.1 -> 0.0.0.0"]],
  ])("%s", async (server, marked) => {
    expect(await findMarked({ zk: `${server}, ${volumes}` })).toEqual(marked);
  });

  test.each([
    ["3.4.14", []],
    ["3.5.7", ["0.0.0.0 -> zk1", "0.0.0.0 -> zk2"]],
    ["3.5.8", []],
    ["3.6.0", ["0.0.0.0 -> zk1", "0.0.0.0 -> zk2"]],
    ["3.6.1", []],
  ])("0.0.0.0 in %s", async (version, marked) => {
    const services = names.map((name, index) => {
      return [name, member(index + 1, names.with(index, "0.0.0.0"), `image: zookeeper:${version}`)] as const;
    });
    expect(await findMarked(Object.fromEntries(services))).toEqual(marked);
  });

  test("0.0.0.0 outside a container needs a stated version", async () => {
    const files = { "zoo.cfg": zooCfg(["0.0.0.0", "z2", "z3"]), myid: "1\n" };
    expect(await problemsIn(files)).toEqual([]);
    expect(await problemsIn(files, [".", "--as", "zookeeper=3.5.6"])).toEqual(["warning address-loopback zoo.cfg:7"]);
  });
});

describe("connection strings", () => {
  const kafka = (list: string): string => `image: kafka, environment: { KAFKA_CFG_ZOOKEEPER_CONNECT: "${list}" }`;

  test.each([
    [kafka("zk1:2181,zk2:2181,zk3/kafka"), []],
    [kafka("zk1:2181,zk2:2182,zk2:2182"), ["zk2:2182 -> zk2:2181", "zk2:2182 -> zk3:2181"]],
    [kafka("zk1:2181,zk2:2181,zk4:2181"), ["zk4 -> zk3"]],
    [kafka("zk1:2181/kafka,zk2:2181/kafka"), ["/kafka,zk2:2181/kafka"]],
    [kafka("localhost:2181"), ["localhost:2181 -> zk1:2181"]],
    [kafka("zk.example.com:2182,10.0.0.1:2183,shop-zk1-1:2181"), []],
    [kafka("${HOST}:2182,zk1:${PORT}"), []],
    [`${kafka("keeper:2182")}, links: ["zk1:keeper"]`, ["keeper:2182 -> keeper:2181"]],
    [`${kafka("keeper:2182")}, extra_hosts: ["keeper:10.0.0.1"]`, []],
    ['image: solr:9, command: "solr -f -z zk1:2888"', ["zk1:2888 -> zk1:2181"]],
    ["image: solr:9, environment: [ZK_HOST=localhost:9983]", []],
    ['image: solr:9, command: [sh, -c, "nc -z db 5432 && solr -f"]', []],
    [`image: patroni, environment: ["PATRONI_ZOOKEEPER_HOSTS='zk1:2181','zk2:2182'"]`, ["zk2:2182 -> zk2:2181"]],
    ['image: pulsar, environment: ["metadataStoreUrl=zk:zk1:2182"]', ["zk1:2182 -> zk1:2181"]],
    ['image: app, environment: ["URL=zk://me:secret@zk1:2182/app"]', ["zk1:2182 -> zk1:2181"]],
    ['image: app, environment: ["SERVERS=zk1:2181,zk2:2182"]', ["zk2:2182 -> zk2:2181"]],
    ['image: app, environment: ["WAIT_FOR=zk1:8080,zk2:8080", "OTHERS=zk1:2181,db:5432"]', []],
  ])("%s", async (client, marked) => {
    expect(await findMarked({ ...ensemble, client })).toEqual(marked);
  });

  test("an alias or a container's name is a server too", async () => {
    const zk = `${confluent}, container_name: keeper, networks: { default: { aliases: [store] } }`;
    expect(await findMarked({ zk, kafka: kafka("keeper") })).toEqual(["keeper -> keeper:22181"]);
    expect(await findMarked({ zk, kafka: kafka("store:22181,zk:22181") })).toEqual(["zk:22181"]);
  });

  test("a client on the host's network uses the published port", async () => {
    const zk = `${official}, ports: ["2182:2181"]`;
    const onHost = (list: string): Services => ({ zk, kafka: `${kafka(list)}, network_mode: host` });
    expect(await findMarked(onHost("localhost:2182"))).toEqual([]);
    expect(await findMarked(onHost("localhost:2181"))).toEqual(["localhost:2181 -> localhost:2182"]);
  });

  test("only an external network can have other servers", async () => {
    const services = { zk: official, kafka: `${kafka("other:2181")}, networks: [shared]` };
    expect(await findMarked(services, "networks: { shared: { external: true } }")).toEqual([]);
    // `zk` is no fix, because it is on another network.
    expect(await findMarked(services, "networks: { shared: {} }")).toEqual(["other"]);
  });

  test("a wrong port in the URL of Mesos is reported once", async () => {
    const withPorts = (ofMaster: number, ofAgent: number): Services => ({
      zk: "image: zookeeper:3.4.14",
      master: `image: mesosphere/mesos-master:1.7.1, environment: ["MESOS_ZK=zk://zk:${ofMaster}/mesos", MESOS_QUORUM=1]`,
      agent: `image: mesosphere/mesos-slave:1.7.1, environment: ["MESOS_MASTER=zk://zk:${ofAgent}/mesos"]`,
    });
    expect(await findMarked(withPorts(2181, 2182))).toEqual([]);
    expect(await problemsIn({ "compose.yaml": toCompose(withPorts(2181, 2182)) })).toContain(
      "error zk-mismatch compose.yaml:4",
    );
    // Correcting only the master's URL would cause that error, so one fix corrects both.
    expect(await findMarked(withPorts(2182, 2182))).toEqual(["zk:2182 -> zk:2181 -> zk:2181"]);
  });

  test("a client needs a network in common with the server", async () => {
    const services = { zk: `${official}, networks: [back]`, kafka: kafka("zk:2181") };
    expect(await findMarked(services, "networks: { back: {} }")).toEqual(["zk"]);
  });
});

describe("manifests", () => {
  const toManifest = (targetPort: number, probePort: number, list: string): string => `apiVersion: v1
kind: Service
metadata: { name: zk }
spec: { selector: { app: zk }, ports: [{ port: 2000, targetPort: ${targetPort} }] }
---
apiVersion: v1
kind: Pod
metadata: { name: keeper, labels: { app: zk } }
spec:
  containers:
    - { name: zk, image: "zookeeper:3.9", ports: [{ containerPort: 2181 }], livenessProbe: { tcpSocket: { port: ${probePort} } } }
---
apiVersion: v1
kind: Pod
metadata: { name: solr }
spec:
  containers:
    - { name: solr, image: solr, env: [{ name: ZK_HOST, value: "${list}" }] }
`;

  test.each([
    [2181, 2181, "zk.default.svc:2000", []],
    [2182, 2181, "zk:2000", ["warning endpoint-unavailable zk.yaml:4"]],
    [2181, 2182, "other:2181", ["warning endpoint-unavailable zk.yaml:11"]],
    [2181, 2181, "zk:2182", ["warning connection-string-wrong zk.yaml:18"]],
  ])("target port %i, probe %i, client %s", async (targetPort, probePort, list, problems) => {
    expect(await problemsIn({ "zk.yaml": toManifest(targetPort, probePort, list) })).toEqual(problems);
  });
});
