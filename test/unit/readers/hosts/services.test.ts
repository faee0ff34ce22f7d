// Tests which services start at boot, and with which commands, under each init system.
import { expect, test } from "vitest";
import { createNodeFiles, storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { servicesOn } from "../../../../src/readers/hosts/init/services.ts";
import { unknownMarker } from "../../../../src/readers/hosts/syntax/shell-words.ts";

/** Links start with an arrow. */
function servicesIn(files: Readonly<Record<string, string>>) {
  const all = Object.entries(files).map(([path, content]) =>
    content.startsWith("-> ")
      ? ({ kind: "link", path, content: content.slice(3) } as const)
      : ({ kind: "file", path, content } as const),
  );
  return servicesOn(createNodeFiles(storeOf(all)));
}

const wants = "/etc/systemd/system/multi-user.target.wants";

test("systemd: a unit with its drop-in", () => {
  const [service, ...others] = servicesIn({
    [`${wants}/m.service`]: "-> ../m.service",
    "/etc/systemd/system/m.service": "[Service]\nUser=mesos\nExecStart=/old\nEnvironmentFile=-/etc/default/m\n",
    "/etc/systemd/system/m.service.d/a.conf": "[Service]\nExecStart=\nExecStart=/m --port=${PORT}\nLimitNOFILE=9\n",
    "/etc/systemd/system/off.service": "[Service]\nExecStart=/off\n",
    "/etc/default/m": "PORT=1\n",
  });
  expect(others).toEqual([]);
  expect(service).toMatchObject({ name: "m", init: "systemd", user: "mesos", commands: [["/m", "--port=1"]] });
  expect(service?.serviceSettings.get("open_files")).toBe("9");
});

test("systemd: drop-ins apply in name order, and one in /etc shadows others with the same name", () => {
  const dropIn = (...lines: readonly string[]) => `[Service]\n${lines.join("\n")}\n`;
  const [service] = servicesIn({
    [`${wants}/a-b.service`]: "-> ../a-b.service",
    "/etc/systemd/system/a-b.service": dropIn(
      "ExecStart=/m $OPTS",
      "Environment=\"OPTS=--name='a b' -x\"",
      "EnvironmentFile=/etc/default/m*",
    ),
    "/etc/systemd/system/a-b.service.d/10.conf": dropIn("Environment=HEAP=256 EARLY=1"),
    "/usr/lib/systemd/system/a-b.service.d/20.conf": dropIn("Environment=HEAP=4096"),
    "/usr/lib/systemd/system/a-b.service.d/10.conf": dropIn("Environment=HIDDEN=1"),
    "/etc/systemd/system/a-.service.d/30.conf": dropIn("Environment=SHARED=1"),
    "/etc/default/m1": "ONE=1\n",
    "/etc/default/m2": "TWO=2\n",
  });
  expect(service?.commands).toEqual([["/m", "--name=a b", "-x"]]);
  const { OPTS: _, ...environment } = Object.fromEntries(service?.environment ?? []);
  expect(environment).toEqual({ HEAP: "4096", EARLY: "1", SHARED: "1", ONE: "1", TWO: "2" });
});

test("Compose: compose.yaml takes precedence, with its override", () => {
  const services = servicesIn({
    "/opt/zk/compose.yaml":
      "services:\n  zk:\n    image: zookeeper:3.8\n    environment: { A: 1, B: 1 }\n    env_file: [{ path: own.env }]\n    volumes: [{ type: bind, source: /srv/zk, target: /data }]\n",
    "/opt/zk/compose.override.yaml":
      "services:\n  zk:\n    image: zookeeper:3.9\n    environment: [B=2]\n    volumes: [logs:/datalog]\n",
    "/opt/zk/docker-compose.yml": "services:\n  old:\n    image: zookeeper:3.4\n",
  });
  expect(services.map(({ name, commands }) => [name, ...commands])).toEqual([
    [
      "zk",
      [
        "docker",
        "run",
        "--env-file=/opt/zk/own.env",
        "--env=A=1",
        "--volume=/srv/zk:/data",
        "--env=B=2",
        `--volume=${unknownMarker}:/datalog`,
        "zookeeper:3.9",
      ],
    ],
  ]);
});

test("systemd: a masked service doesn't run, and a package's unit may be missing", () => {
  const services = servicesIn({
    [`${wants}/a.service`]: "-> /usr/lib/systemd/system/a.service",
    [`${wants}/b.service`]: "-> /usr/lib/systemd/system/b.service",
    "/etc/systemd/system/b.service": "-> /dev/null",
  });
  expect(services).toMatchObject([{ name: "a", commands: [] }]);
});

test("upstart: a job starts unless its override disables it", () => {
  const job = "start on runlevel [2345]\nenv PORT=1\nsetuid mesos\nexec /m --port=$PORT\n";
  const services = servicesIn({
    "/etc/init/a.conf": job,
    "/etc/init/b.conf": job,
    "/etc/init/b.override": "manual\n",
  });
  expect(services).toMatchObject([{ name: "a", init: "upstart", user: "mesos", commands: [["/m", "--port=1"]] }]);
});

test("SysV: a script with a link in a runlevel", () => {
  const script =
    "#!/bin/sh\ncase $1 in\nstart)\n  start-stop-daemon --start --chuid mesos --exec /m -- --port=1 ;;\nesac\n";
  const services = servicesIn({
    "/etc/init.d/a": script,
    "/etc/init.d/b": script,
    "/etc/rc2.d/S20a": "-> ../init.d/a",
    "/etc/rc2.d/K80b": "-> ../init.d/b",
  });
  expect(services).toMatchObject([{ name: "a", init: "sysv" }]);
  expect(services[0]?.commands.flat()).toContain("--port=1");
});

test.each(["chpst -e ./env", "chpst -u zk -e env", "envdir env", "envdir /etc/sv/m/env"])("runit: %s", (command) => {
  const [service] = servicesIn({
    "/etc/service/m": "-> ../sv/m",
    "/etc/sv/m/run": `#!/bin/sh\necho -e /etc\nexec ${command} /m\n`,
    "/etc/sv/m/env/HEAP": "512\nignored\n",
  });
  expect(service?.environment).toEqual(new Map([["HEAP", "512"]]));
});

test.each([
  ["-c /srv/s.conf", "parts/*.conf"],
  ["-c/srv/s.conf", "/srv/parts/*.conf"],
  ["--configuration=/srv/s.conf", "%(here)s/parts/*.conf"],
])("supervisord %s, which includes %s", (option, pattern) => {
  const services = servicesIn({
    "/etc/rc.local": `supervisord ${option}\n`,
    "/srv/s.conf": `[include]\nfiles = ${pattern}\n`,
    "/srv/parts/m.conf": "[program:m]\ncommand = /m\n",
  });
  expect(services.find(({ name }) => name === "m")?.commands).toEqual([["/m"]]);
});

test("a Compose file, with its variables and directories", () => {
  const services = servicesIn({
    "/opt/zookeeper/.env": "RELEASE=3.8.4\n",
    "/opt/zookeeper/docker-compose.yml": `
services:
  zoo1:
    image: zookeeper:\${RELEASE:-3.9}
    restart: always
    environment: { ZOO_MY_ID: 1, PRICE: 5$$, QUOTED: 'a"b\`c\`' }
    volumes: [./data:/data, { type: bind, source: /srv/log, target: /datalog }]
    ulimits: { nofile: { soft: 9000, hard: 9000 } }
  web: { build: . }
`,
    "/srv/broken/compose.yaml": "services: [",
  });
  const command =
    '--restart=always --env=ZOO_MY_ID=1 --env=PRICE=5$ --env=QUOTED=a"b`c` --volume=/opt/zookeeper/data:/data --volume=/srv/log:/datalog --ulimit=nofile=9000';
  expect(services).toMatchObject([
    { name: "zoo1", commands: [["docker", "run", ...command.split(" "), "zookeeper:3.8.4"]] },
    { file: "/srv/broken/compose.yaml", commands: [] },
  ]);
});

test("a Compose file with many unterminated variables", () => {
  const file = `services: { zoo1: { image: zookeeper, environment: { A: "${"${a:-".repeat(20_000)}" } } }`;
  expect(servicesIn({ "/srv/compose.yaml": file })).toHaveLength(1);
});
