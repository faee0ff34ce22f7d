// Checks the replicas, the networks, the start order, the ports and the volumes of the servers in a Compose project.
import { describe, expect, test } from "vitest";
import { checkFiles } from "../../../helpers/daemon-files.ts";

type Fields = Readonly<Record<string, unknown>>;
type Files = Readonly<Record<string, string>>;

const image = "zookeeper:3.9.4";
const list = (hosts: readonly string[]): string =>
  hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888;2181`).join(" ");
const project = (services: Fields, top: Fields = {}, name = "compose.yaml"): Files => ({
  [name]: JSON.stringify({ services, ...top }, undefined, 2),
});
const override = (services: Fields): Files => project(services, {}, "compose.override.yaml");

/** The services zk1 to zk3. `keysOf` adds keys to the service with an ID. */
function servers(keysOf: (id: number) => Fields, hosts = ["zk1", "zk2", "zk3"]): Fields {
  const service = (id: number): Fields => ({
    image,
    environment: { ZOO_MY_ID: id, ZOO_SERVERS: list(hosts.with(id - 1, "0.0.0.0")) },
    ...keysOf(id),
  });
  return { zk1: service(1), zk2: service(2), zk3: service(3) };
}

type Case = readonly [title: string, files: Files, ...problems: string[]];

/** Each problem is a pattern for one error or warning. */
function testCases(cases: readonly Case[]): void {
  test.each(cases.map(([title, files, ...problems]) => [title, files, problems] as const))(
    "%s",
    async (_, files, problems) => {
      const { diagnostics } = await checkFiles(files);
      const found = diagnostics
        .filter(({ severity }) => severity !== "information")
        .map(({ severity, code, message }) => `${severity} ${code}: ${message}`);
      expect(found).toEqual(problems.map((problem): unknown => expect.stringMatching(problem)));
    },
  );
}

describe("replicas", () => {
  const ZOO_SERVERS = list(["p-zk-1", "p-zk-2", "p-zk-3"]);
  const script = "export ZOO_MY_ID=$$(cat /run/id); exec /docker-entrypoint.sh zkServer.sh start-foreground";
  const scaled = (keys: Fields, ZOO_MY_ID = "1"): Files =>
    project({
      zk: { image, volumes: ["./d:/data", "./l:/datalog"], environment: { ZOO_MY_ID, ZOO_SERVERS }, ...keys },
    });
  testCases([
    ["one ID", scaled({ deploy: { replicas: 3 } }), "myid-duplicate: the 3 replicas of zk"],
    ["scale", scaled({ scale: "${N:-3}" }), "myid-duplicate"],
    [
      "no list",
      project({ zk: { image, scale: 3 } }),
      "warning server-list-mismatch: .* each container runs standalone",
    ],
    ["too many", scaled({ deploy: { replicas: 5 } }, "{{.Task.Slot}}"), "zk has 5 replicas, but its server list has 3"],
    ["an ID from Swarm", scaled({ deploy: { replicas: 3 } }, "{{.Task.Slot}}")],
    ["an ID from a script", scaled({ scale: 3, command: ["sh", "-c", script] })],
    ["an unknown count", scaled({ scale: "${N}" })],
    ["an override", { ...scaled({ scale: 3 }), ...override({ zk: { scale: 1 } }) }],
    ["one replica each", project(servers(() => ({ deploy: { replicas: 1 } })))],
  ]);
});

describe("networks", () => {
  const apart = (third: Fields, networks: Fields = { back: {} }): Files =>
    project(
      servers((id) => (id < 3 ? { networks: ["back"] } : third)),
      { networks },
    );
  testCases([
    ["the default network", apart({}), "warning server-list-mismatch: zk3 can't reach zk1 and zk2"],
    ["both networks", apart({ networks: { default: null, back: { aliases: ["third"] } } })],
    ["an override", { ...apart({}), ...override({ zk3: { networks: ["back"] } }) }],
    ["extends", apart({ extends: "zk1" })],
    ["an external network", apart({}, { back: { external: true } })],
    ["two keys for one network", apart({}, { back: { name: "zk" }, default: { name: "zk" } })],
    ["a variable", apart({ networks: ["${NET}"] })],
    [
      "the host's network",
      apart({ network_mode: "host" }),
      "warning server-list-mismatch: the server list has zk3, but",
    ],
  ]);
});

describe("start order", () => {
  const healthy = { condition: "service_healthy" };
  const ordered = (dependencies: Readonly<Record<number, unknown>>, test = "zkServer.sh status", others = {}): Files =>
    project({ ...servers((id) => ({ healthcheck: { test }, depends_on: dependencies[id] })), ...others });
  const chain = { 2: { zk1: healthy }, 3: { zk2: healthy } };
  const deadlock = "error endpoint-unavailable: the ensemble can't start: zk1 .* zk2 and zk3";
  testCases([
    ["a chain", ordered(chain), deadlock],
    ["an explicit exit status", ordered(chain, "echo srvr | nc localhost 2181 | grep Mode || exit 1"), deadlock],
    [
      "through another service",
      ordered({ 2: ["init"], 3: ["zk2"] }, undefined, { init: { image: "busybox", depends_on: { zk1: healthy } } }),
      deadlock,
    ],
    ["a minority waits", ordered({ 3: { zk1: healthy, zk2: healthy } })],
    ["only the start", ordered({ 2: ["zk1"], 3: { zk2: { condition: "service_started" } } })],
    ["an optional dependency", ordered({ ...chain, 2: { zk1: { ...healthy, required: false } } })],
    ["a check of the port", ordered(chain, "nc -z localhost 2181")],
    ["a check that can't fail", ordered(chain, "zkServer.sh status || exit 0")],
    [
      "an override",
      { ...ordered(chain), ...override({ zk2: { depends_on: { zk1: { condition: "service_started" } } } }) },
    ],
  ]);
});

describe("published ports", () => {
  const publish = (portOf: (id: number) => unknown, keys: Fields = {}, hosts?: string[]): Files =>
    project(servers((id) => ({ ports: [portOf(id)], ...keys }), hosts));
  const same = (): string => "2181:2181";
  testCases([
    ["one port", publish(same), "error port-clash: zk1, zk2 and zk3 publish the same port of the host, 2181"],
    [
      "the long syntax",
      publish((id) => (id === 1 ? { target: 2181, published: 2182 } : `218${id}:2181`)),
      "zk1 and zk2",
    ],
    ["different addresses", publish((id) => `127.0.0.${id}:2181:2181`)],
    ["ports that Docker chooses", publish(() => "2181")],
    ["a range", publish(() => "2181-2183:2181")],
    ["variables", publish((id) => `\${PORT${id}}:2181`)],
    ["unknown addresses", publish((id) => `\${IP${id}}:2181:2181`)],
    ["Swarm", publish(() => ({ target: 2181, published: 2181, mode: "host" }))],
    ["a service for each host", publish(same, {}, ["192.0.2.1", "192.0.2.2", "192.0.2.3"])],
    ["extra hosts", publish(same, { extra_hosts: ["zk1:192.0.2.1", "zk2:192.0.2.2", "zk3:192.0.2.3"] })],
    ["a restart policy", publish(same, { deploy: { restart_policy: { condition: "any" } } }), "error port-clash"],
    ["Swarm's routing mesh", publish(same, { deploy: { placement: { constraints: ["a==b"] } } }), "error port-clash"],
    ["all addresses and one", publish((id) => ["2181:2181", "127.0.0.1:2181:2181", "2181"][id - 1]), "zk1 and zk2"],
    ["IPv4 and IPv6", publish((id) => ["0.0.0.0:2181:2181", "[::1]:2181:2181", "2181"][id - 1])],
    [
      "an override that adds an address",
      { ...project({ zk: { image, ports: [same()] } }), ...override({ zk: { ports: ["127.0.0.1:2181:2181"] } }) },
      "error port-clash: zk publishes the host's port 2181 twice",
    ],
    ["equal mappings", project({ zk: { image, ports: [same(), "0.0.0.0:2181:2181"] } })],
    [
      "a profile for each host",
      project(servers((id) => ({ ports: [same()], profiles: [`h${id}`], volumes: ["./d:/data", "./l:/datalog"] }))),
    ],
  ]);
});

describe("the host's network", () => {
  const onHost = (ZOO_SERVERS: string, keys: Fields = {}): Files =>
    project(servers((ZOO_MY_ID) => ({ network_mode: "host", environment: { ZOO_MY_ID, ZOO_SERVERS }, ...keys })));
  const local = (clientPortOf: (id: number) => number): string =>
    [1, 2, 3].map((id) => `server.${id}=localhost:288${id}:388${id};${clientPortOf(id)}`).join(" ");
  const names = list(["zk1", "zk2", "zk3"]);
  testCases([
    ["the services' names", onHost(names), "warning server-list-mismatch", "warning port-clash: zk1, zk2 and zk3"],
    ["one client port", onHost(local(() => 2181)), "error port-clash"],
    ["different ports", onHost(local((id) => 2180 + id))],
    ["a service for each host", onHost(list(["192.0.2.1", "192.0.2.2", "192.0.2.3"]))],
    ["extra hosts", onHost(names, { extra_hosts: ["zk1:192.0.2.1", "zk2:192.0.2.2", "zk3:192.0.2.3"] })],
  ]);
});

describe("a health check without a shell", () => {
  const checking = (...test: readonly string[]): Files => project({ zk: { image, healthcheck: { test } } });
  const problem = "warning endpoint-unavailable: .* not a shell script";
  const pipeline = "echo srvr | nc localhost 2181 | grep Mode";
  const waiting = servers((id) => ({
    healthcheck: { test: ["CMD", ...pipeline.split(" ")] },
    ...(id > 1 && { depends_on: { zk1: { condition: "service_healthy" } } }),
  }));
  testCases([
    ["a pipe", checking("CMD", "echo", "ruok", "|", "nc", "localhost", "2181"), problem],
    ["one string", checking("CMD", pipeline), problem],
    ["one argument", checking("CMD", "echo", "ruok | nc localhost 2181"), problem],
    ["arguments of the shell", checking("CMD-SHELL", ...pipeline.split(" ")), problem],
    ["no deadlock", project(waiting), problem],
    ["CMD-SHELL", checking("CMD-SHELL", pipeline)],
    ["an explicit shell", checking("CMD", "bash", "-c", pipeline)],
    ["a plain command", checking("CMD", "nc", "-z", "localhost", "2181")],
  ]);
});

describe("the source of a volume", () => {
  const included = (data: string): Files => {
    const all = Object.entries(servers(() => ({ volumes: [`${data}:/data`, "./log:/datalog"] })));
    const parts = all.flatMap(([name, service]) => Object.entries(project({ [name]: service }, {}, `${name}/zk.yaml`)));
    return { ...Object.fromEntries(parts), "compose.yaml": "include: [zk1/zk.yaml, zk2/zk.yaml, zk3/zk.yaml]\n" };
  };
  const declared = (keysOf: (id: number) => Fields): Files =>
    project(
      servers((id) => ({ volumes: [`d${id}:/data`, `./log${id}:/datalog`] })),
      { volumes: { d1: keysOf(1), d2: keysOf(2), d3: keysOf(3) } },
    );
  const shared = { volumes: ["./d:/data", "./l:/datalog"], deploy: { restart_policy: { condition: "any" } } };
  testCases([
    ["the directory of each included file", included("./data")],
    ["their common parent", included("../data"), "error path-clash: .* directory, ./data$"],
    ["the working directory", included("${PWD}/data"), "error path-clash: .* directory, ./data$"],
    ["one name", declared(() => ({ name: "zk" })), "error path-clash: zk1, zk2 and zk3 .* the volume zk$"],
    ["one device", declared(() => ({ driver_opts: { o: "bind", device: "/srv/zk" } })), "error path-clash"],
    ["a name like another key", declared((id) => (id === 1 ? { name: "d2" } : {}))],
    ["a template of Swarm", declared(() => ({ name: "{{.Service.Name}}" }))],
    ["a restart policy", project(servers(() => shared)), "warning path-clash"],
  ]);
});

describe("Confluent's image without an ID", () => {
  const confluent = (ZOOKEEPER_SERVERS: string, keys: Fields = {}, tag = "7.4.0"): Files =>
    project(
      {
        zk1: {
          image: `confluentinc/cp-zookeeper:${tag}`,
          environment: { ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_SERVERS },
          networks: ["outer"],
          ...keys,
        },
      },
      { networks: { outer: { external: true } } },
    );
  const three = "zk1:2888:3888;zk2:2888:3888;zk3:2888:3888";
  const volumes = ["./d:/var/lib/zookeeper/data", "./l:/var/lib/zookeeper/log"];
  const exits = "error option-required: .* requires `ZOOKEEPER_SERVER_ID`";
  testCases([
    ["one server", confluent("zk1:2888:3888"), exits],
    ["an old tag", confluent("zk1:2888:3888", {}, "5.5.0"), exits],
    ["an ensemble", confluent(three, {}), "warning data-not-persisted", "error myid-wrong"],
    ["a directory that may have `myid`", confluent(three, { volumes }), exits],
    ["a missing `env_file`", confluent("zk1:2888:3888", { env_file: "id.env" })],
  ]);
});

describe("a fragment's network", () => {
  const fragment = project({ zk: { image, networks: ["back"] } }, {}, "parts/zk.yaml");
  const declaring = (path: string, name = "back"): Files => ({
    ...fragment,
    [path]: `services:\n  web:\n    image: nginx\nnetworks:\n  ${name}:\n`,
  });
  testCases([
    ["in a neighbor", declaring("parts/common.yaml")],
    ["in another directory", declaring("base/common.yaml")],
    ["nowhere", declaring("parts/common.yaml", "front"), "warning compose-invalid"],
  ]);
});

describe("volumes", () => {
  const withBroker = (zk: Fields, volume = "./kafka:/var/lib/kafka/data", address = "zk:2181"): Files =>
    project({
      zk: { image, ...zk },
      kafka: {
        image: "confluentinc/cp-kafka:7.9.2",
        environment: { KAFKA_ZOOKEEPER_CONNECT: address },
        volumes: [volume],
      },
    });
  const volumes = ["./d:/data", "./l:/datalog"];
  testCases([
    ["only for Kafka", withBroker({}), "warning data-not-persisted: kafka keeps its data in a volume, but zk"],
    ["for both", withBroker({ volumes })],
    ["half of the data", withBroker({ volumes: ["./d:/data"] }), "zk keeps its snapshots"],
    ["an override", { ...withBroker({}), ...override({ zk: { volumes } }) }],
    [
      "Kafka's data elsewhere",
      { ...withBroker({}), ...override({ kafka: { environment: { KAFKA_LOG_DIRS: "/tmp/kafka" } } }) },
    ],
    ["Kafka's secrets", withBroker({}, "./secrets:/etc/kafka/secrets")],
    ["an anonymous volume", withBroker({}, "/var/lib/kafka/data")],
    ["a different ZooKeeper", withBroker({}, undefined, "zk.example.com:2181")],
    ["one directory", project(servers(() => ({ volumes }))), "error path-clash"],
    [
      "one path on several hosts",
      project(servers((id) => ({ volumes, deploy: { placement: { constraints: [`node.labels.zk==${id}`] } } }))),
    ],
  ]);
});

describe("a standalone server's ID", () => {
  const single = (environment: Fields, tag = image): Files => project({ zk: { image: tag, environment } });
  testCases([
    ["the default line", single({ ZOO_MY_ID: 2 }), "error myid-wrong: the server ID is 2, .* accepts no clients"],
    [
      "a forgotten list",
      project(servers((id) => (id === 2 ? { environment: { ZOO_MY_ID: 2 } } : {}))),
      "zk2 runs standalone",
      "`server.1` differs",
    ],
    ["its own line", single({ ZOO_MY_ID: 2, ZOO_SERVERS: "server.2=zk:2888:3888;2181" })],
    ["a client port", single({ ZOO_MY_ID: 2, ZOO_CFG_EXTRA: "clientPort=2181" })],
    ["an unknown list", single({ ZOO_MY_ID: 2, ZOO_SERVERS: "${SERVERS}" })],
    ["an image without that line", single({ ZOO_MY_ID: 2 }, "zookeeper:3.4.14")],
  ]);
});

describe("comments", () => {
  const service = `services:\n  zk:\n    image: ${image}\n    environment:\n      ZOO_TICK_TIME: `;
  testCases([
    [
      "a variable in a comment",
      { "compose.yaml": `# Export $TICK.\n${service}\${TICK:-2s} # or $TICK\n` },
      "error wrong-type",
    ],
    ["a variable before a comment", { "compose.yaml": `${service}$TICK # in milliseconds\n` }],
  ]);
});

describe("hosts", () => {
  const zooCfg = (second: string): string =>
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zookeeper\nclientPort=2181\nserver.1=oak1:2888:3888\nserver.2=oak2:${second}\nserver.3=oak3:2888:3888\n`;
  const withUrl = (first: string): Files =>
    Object.fromEntries(
      [1, 2, 3].flatMap((id) => [
        [`oak${id}/etc/zookeeper/conf/zoo.cfg`, zooCfg("2888:3888")],
        [`oak${id}/etc/zookeeper/conf/myid`, `${id}\n`],
        [`oak${id}/etc/marathon/conf/master`, "zk://oak1:2181,oak2:2181,oak3:2181/mesos\n"],
        [`oak${id}/etc/marathon/conf/zk`, `zk://${first}:2181,oak2:2181,oak3:2181/marathon\n`],
      ]),
    );
  testCases([
    [
      "the client port in a line",
      { "zoo.cfg": zooCfg("2181:3888") },
      "warning port-clash: `server.2` has 2181 as its quorum",
    ],
    ["the same in the server's own line", { "zoo.cfg": zooCfg("2888:2181"), myid: "2\n" }, "port-clash"],
    ["a line with its own client port", { "zoo.cfg": zooCfg("2181:3888;2182") }],
    ["a wrong name in a URL", withUrl("elm1"), "warning zk-mismatch: .* has elm1, .* and lacks oak1"],
    ["a full name in a URL", withUrl("oak1.example.com")],
    ["an address in a URL", withUrl("192.0.2.1")],
  ]);
});
