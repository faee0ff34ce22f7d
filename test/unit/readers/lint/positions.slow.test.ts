// Writes one wrong value in many spellings and layouts, and tests that `check` underlines the value that takes effect.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { runs } from "../../../helpers/fuzz.ts";
import { checkFiles, mastersUrl, problemsIn, type Files } from "../../../helpers/daemon-files.ts";

/** `value` takes effect. `other` is in places that have no effect on the daemon. */
type Layout = (value: string, other: string) => Files;

const image = "image: zookeeper:3.9";
const service = (...lines: string[]): string => `services:\n  zk:\n${lines.map((line) => `    ${line}\n`).join("")}`;
const compose = (...lines: string[]): Files => ({ "compose.yaml": service(image, ...lines) });
const marathon = (...lines: string[]): Files => ({
  "compose.yaml": service("image: mesosphere/marathon:v1.5.12", ...lines),
});
const zooCfg = (...lines: string[]): string => ["dataDir=/data/zk", "clientPort=2181", ...lines, ""].join("\n");
const master = (files: Files): Files => ({
  "etc/mesos/zk": mastersUrl,
  "etc/mesos-master/work_dir": "/srv/m\n",
  ...files,
});
const unitPath = "etc/systemd/system/mesos-master.service";
const start = `/usr/sbin/mesos-master --zk=${mastersUrl.trim()} --work_dir=/srv/m`;
const unit = (...lines: string[]): string => ["[Service]", ...lines, ""].join("\n");
const zooKeeperUnit = (...lines: string[]): Files => ({
  "etc/systemd/system/zookeeper.service": unit(...lines, "ExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground"),
  "opt/zookeeper/conf/zoo.cfg": zooCfg(),
});
/** Only the files of a host's tree that are recognized by themselves make `check` read its services. */
const tree = (files: Files): Files => ({ "etc/mesos/zk": mastersUrl, ...files });

const layouts: Readonly<Record<string, Layout>> = {
  "a repeated property": (value, other) => ({ "zoo.cfg": zooCfg(`tickTime=${other}`, `  tickTime : ${value}`) }),
  "a continued property": (value, other) => ({ "zoo.cfg": zooCfg(`# tickTime=${other}`, `tickTime=\\`, `  ${value}`) }),
  "a template of properties": (value, other) => ({
    "zoo.cfg.j2": zooCfg(`{# old:`, `tickTime=${other} #}`, "initLimit={{ limit }}", `{# ms #}tickTime=${value}`),
  }),
  "a map of variables": (value, other) =>
    compose("environment:", `  ZOO_TICK_TIME: ${value} # ZOO_TICK_TIME: ${other}`),
  "a quoted item": (value, other) =>
    compose("environment:", `  - ZOO_TICK_TIME=${other}`, `  - "ZOO_TICK_TIME=${value}"`),
  "a flow map": (value, other) => compose(`environment: {TZ, X: ${other}, "ZOO_TICK_TIME": '${value}'}`),
  "a flow list": (value, other) => compose(`environment: [X=${other},`, `  ZOO_TICK_TIME=${value}]`),
  "a value on the next line": (value, other) =>
    compose("environment:", `  ZOO_TICK_TIME: # ${other}`, `    !!str ${value}`),
  "an alias of a scalar": (value, other) => ({
    "compose.yaml": `x-a: &a ${other}\nx-b: &b "${value}"\n${service(image, "environment: {ZOO_TICK_TIME: *b}")}`,
  }),
  "an alias of a list": (value) => ({
    "compose.yaml": `x-a: &a\n  - ZOO_TICK_TIME=${value}\n${service(image, "environment: *a")}`,
  }),
  "merged maps": (value, other) => ({
    "compose.yaml": `x-a: &a {ZOO_TICK_TIME: ${value}}\nx-b: &b {ZOO_TICK_TIME: ${other}}\n${service(image, "environment:", "  <<: [*a, *b]")}`,
  }),
  "a key before a merge": (value, other) => ({
    "compose.yaml": `${service(image, "environment:", `  ZOO_TICK_TIME: ${value}`, `  <<: {ZOO_TICK_TIME: ${other}}`)}`,
  }),
  "a merged service": (value) => ({
    "compose.yaml": `x-a: &a\n  ${image}\n  environment:\n    ZOO_TICK_TIME: ${value}\n${service("<<: *a")}`,
  }),
  "the later env_file": (value, other) => ({
    ...compose("env_file: [z.env, a.env]"),
    "z.env": `ZOO_TICK_TIME=${other}\n`,
    "a.env": `ZOO_TICK_TIME=${other}\nexport ZOO_TICK_TIME="${value}" # ${other}\n`,
  }),
  "the env_file of one service": (value, other) => ({
    "compose.yaml": `${service(image, "env_file: a.env")}  web:\n    image: nginx\n    env_file: b.env\n`,
    "a.env": `ZOO_TICK_TIME=${value}\n`,
    "b.env": `ZOO_TICK_TIME=${other}\n`,
  }),
  "a raw env_file": (value) => ({
    ...compose("env_file: [{path: a.env, format: raw}]"),
    "a.env": `ZOO_TICK_TIME=${value}\n`,
  }),
  "environment before env_file": (value, other) => ({
    ...compose(`environment: [ZOO_TICK_TIME=${value}]`, "env_file: a.env"),
    "a.env": `ZOO_TICK_TIME=${other}\n`,
  }),
  "a variable that is passed on": (value) => ({
    ...compose("environment:", "  - ZOO_TICK_TIME"),
    ".env": `ZOO_TICK_TIME=${value}\n`,
  }),
  "a variable of .env": (value, other) => ({
    ...compose("environment:", `  ZOO_TICK_TIME: \${TICK:-${other}}`),
    ".env": `ZOO_TICK_TIME=${other}\nBASE='${value}'\nTICK=$BASE\n`,
  }),
  "the default of a variable": (value) => compose("environment:", `  ZOO_TICK_TIME: \${TICK:-${value}}`),
  "an override file": (value, other) => ({
    ...compose(`environment: [ZOO_TICK_TIME=${other}]`),
    "compose.override.yaml": service(`environment: {ZOO_TICK_TIME: ${value}}`),
  }),
  "!override": (value, other) => ({
    ...compose(`environment: [ZOO_TICK_TIME=${other}]`),
    "compose.override.yaml": service("environment: !override", `  ZOO_TICK_TIME: ${value}`),
  }),
  "!reset": (value, other) => ({
    ...compose("env_file: a.env", `environment: [ZOO_TICK_TIME=${other}]`),
    "compose.override.yaml": service("environment: !reset []"),
    "a.env": `ZOO_TICK_TIME=${value}\n`,
  }),
  extends: (value, other) => ({
    "compose.yaml": service("extends: {file: lib/base.yml, service: zk}"),
    "lib/base.yml": `${service(image, `environment: [ZOO_TICK_TIME=${value}]`)}  web: {image: nginx, environment: [ZOO_TICK_TIME=${other}]}\n`,
  }),
  "a folded list": (value, other) =>
    compose(
      "environment:",
      `  ZOO_CFG_EXTRA: >- # snapCount=${other}`,
      "    maxCnxns=5",
      `    snapCount=${value}`,
      "    preAllocSize=9",
    ),
  "a quoted list with escapes": (value) =>
    compose("environment:", `  ZOO_CFG_EXTRA: "a.b=\\"c\\" \\`, `    snapCount=${value}"`),
  "an option in a variable's name": (value) => ({
    "compose.yaml": service(
      "image: bitnami/zookeeper:3.9",
      `environment: {ALLOW_ANONYMOUS_LOGIN: "yes", ZOO_CFG_snapCount: ${value}}`,
    ),
  }),
  "a template of a Compose file": (value, other) => ({
    "compose.yaml.j2": `{# ZOO_TICK_TIME:\n ${other} #}\n${service(image, `environment: {A: "{{ a }}", ZOO_TICK_TIME: ${value}, B: "{{ b }}"}`)}`,
  }),
  "ENV in a Dockerfile": (value, other) => ({
    "compose.yaml": service("build: .", "container_name: zookeeper"),
    Dockerfile: `FROM zookeeper:3.9\nENV ZOO_TICK_TIME ${other}\nENV A=1 \\\n  ZOO_TICK_TIME="${value}"\n`,
  }),
  "a mounted file": (value, other) => ({
    ...compose("volumes: [./conf/a.cfg:/conf/zoo.cfg]", `environment: [ZOO_TICK_TIME=${other}]`),
    "conf/a.cfg": zooCfg(`tickTime=${value}`),
  }),
  "a system property in a container": (value, other) =>
    compose("environment:", `  JVMFLAGS: -Dx=${other} -Djute.maxbuffer=${value} -Dy=1`),
  "a command as a list": (value, other) =>
    marathon(
      "command:",
      "  - --master",
      "  - zk://z:2181/mesos",
      `  - --task_launch_timeout=${other}`,
      "  - --task_launch_timeout",
      `  - ${value}`,
    ),
  "a command as a folded string": (value) =>
    marathon("command: >", "  --master zk://z:2181/mesos", `  --task_launch_timeout '${value}'`),
  "a flag and a variable": (value, other) =>
    marathon(
      `command: [--master, "zk://z:2181/mesos", "--task_launch_timeout=${value}"]`,
      `environment: [MARATHON_TASK_LAUNCH_TIMEOUT=${other}]`,
    ),
  "a script in a command": (value) =>
    marathon(
      "entrypoint: [sh, -c]",
      "command:",
      "  - |",
      `    T=${value}`,
      "    exec /marathon/bin/marathon --master zk://z:2181/mesos \\",
      "      --task_launch_timeout $$T",
    ),
  "a file for each option": (value, other) =>
    master({ "etc/mesos-master/quorum": `${value}\n`, "etc/default/mesos-master": `MESOS_QUORUM=${other}\n` }),
  "a later assignment": (value, other) =>
    master({ "etc/default/mesos-master": `MESOS_PORT=${other}\nP="${value}"\nMESOS_PORT=$P\n# MESOS_PORT=${other}\n` }),
  "a sourced file": (value, other) =>
    master({
      "etc/default/mesos-master": `PORT=${other}\n. /etc/site.sh\n`,
      "etc/site.sh": `export PORT='${value}'\n`,
    }),
  "appended JVM options": (value, other) => ({
    ...zooKeeperUnit(),
    "opt/zookeeper/conf/java.env": `UNUSED=-Djute.maxbuffer=${other}\nJVMFLAGS="-Dx=1 -Djute.maxbuffer=${value}"\nexport JVMFLAGS="$JVMFLAGS -Dy=2"\n`,
  }),
  "a system property in a unit": (value) =>
    zooKeeperUnit(`Environment="SERVER_JVMFLAGS=-Dx=%N -Dzookeeper.snapCount=${value}"`),
  "an argument file of Java": (value, other) => ({
    "etc/systemd/system/zookeeper.service": unit(
      "ExecStart=/usr/bin/java @/etc/zk.args -cp /opt/zookeeper.jar org.apache.zookeeper.server.quorum.QuorumPeerMain /etc/zookeeper/conf/zoo.cfg",
    ),
    "etc/zookeeper/conf/zoo.cfg": zooCfg(),
    "etc/zk.args": `# -Djute.maxbuffer=${other}\n-Xmx1g "-Djute.maxbuffer=${value}"\n`,
  }),
  "a continued command": (value, other) =>
    tree({
      [unitPath]: unit(
        `ExecStart=${start} \\`,
        `# --quorum=${other}`,
        `  --quorum="${value}"`,
        `ExecStop=/bin/echo --quorum=${other}`,
      ),
    }),
  "a drop-in": (value, other) =>
    tree({
      [unitPath]: unit(`ExecStart=${start} --quorum=${other}`),
      [`${unitPath}.d/a.conf`]: unit("ExecStart=", `ExecStart=${start} --quorum=${value}`),
    }),
  "an EnvironmentFile": (value, other) =>
    tree({
      [unitPath]: unit("EnvironmentFile=/etc/site.env", `Environment=MESOS_QUORUM=${other}`, `ExecStart=${start}`),
      "etc/site.env": `MESOS_QUORUM=${other}\nMESOS_QUORUM = "${value}"\n`,
    }),
  "flags in a variable of a unit": (value) =>
    tree({ [unitPath]: unit(`Environment="FLAGS=--port=5050 --quorum=${value}"`, `ExecStart=${start} $FLAGS`) }),
  "a script of a unit": (value, other) =>
    tree({
      [unitPath]: unit(`ExecStart=/opt/run.sh ${value}`),
      "opt/run.sh": `#!/bin/sh\nexec ${start} --quorum=$1\n# --quorum=${other}\n`,
    }),
  "docker run in a unit": (value, other) =>
    tree({
      [unitPath]: unit(
        `ExecStart=/usr/bin/docker run -e MESOS_QUORUM=${value} --env-file /etc/m.env mesosphere/mesos-master:1.7.1`,
      ),
      "etc/m.env": `MESOS_QUORUM=${other}\nMESOS_ZK=${mastersUrl}MESOS_WORK_DIR=/srv/m\n`,
    }),
  "an upstart job": (value, other) =>
    tree({
      "etc/init/mesos-master.conf": `start on runlevel [2]\nenv Q=${other}\nscript\n  exec ${start} --quorum=$Q\nend script\n`,
      "etc/init/mesos-master.override": `env Q="${value}"\n`,
    }),
  "a program of supervisor": (value) =>
    tree({
      "etc/supervisor/conf.d/m.conf": `[program:m]\ncommand=${start}\nenvironment=A=1,\n  MESOS_QUORUM="${value}"\n`,
    }),
};

interface Spelling {
  readonly value: string;
  /** Whether the places without an effect have the wrong value too. */
  readonly isRepeated: boolean;
  readonly hasWindowsLines: boolean;
  readonly hasMark: boolean;
  /** The number of comments at the start of each file that can have them. */
  readonly comments: number;
}

const marker = "\0";

/** Returns the files, and the place of the effective value as `file:line:column-column`. */
function write(layout: Layout, spelling: Spelling): { readonly files: Files; readonly place: string } {
  const { value, isRepeated, hasWindowsLines, hasMark, comments } = spelling;
  const files: Record<string, string> = {};
  let place = "";
  for (const [name, plain] of Object.entries(layout(marker + value, isRepeated ? value : "7"))) {
    const canHaveComments = /[=:] ?\S/.test(plain) && !/^(?:#!|zk:)/.test(plain);
    const text = (canHaveComments ? `# é ${value}\n`.repeat(comments) : "") + plain;
    const lines = text.split("\n");
    const line = lines.findIndex((each) => each.includes(marker));
    const column = (lines[line]?.indexOf(marker) ?? 0) + 1;
    if (line >= 0) place = `${name}:${line + 1}:${column}-${column + value.length}`;
    files[name] = (hasMark ? "\uFEFF" : "") + lines.join(hasWindowsLines ? "\r\n" : "\n").replace(marker, "");
  }
  return { files, place };
}

async function expectUnderlined(layout: Layout, spelling: Spelling): Promise<void> {
  const { files, place } = write(layout, spelling);
  const { diagnostics } = await checkFiles(files);
  const places = diagnostics
    .filter(({ code, message }) => code === "wrong-type" && message.includes(spelling.value))
    .map(({ file, range: { start, end } }) => `${file}:${start.line}:${start.column}-${end.column}`);
  expect(places).toEqual([place]);
}

test.each(Object.entries(layouts))("%s", async (_, layout) => {
  await expectUnderlined(layout, {
    value: "5x",
    isRepeated: true,
    hasWindowsLines: false,
    hasMark: false,
    comments: 0,
  });
});

test("the underlined text is the effective value, in any spelling", async () => {
  const spellings = fc.record({
    value: fc.stringMatching(/^[1-9]\d{0,3}[qxz][a-z_.]{0,4}$/),
    isRepeated: fc.boolean(),
    hasWindowsLines: fc.boolean(),
    hasMark: fc.boolean(),
    comments: fc.nat(3),
  });
  const property = fc.property(fc.constantFrom(...Object.entries(layouts)), spellings, ([, layout], spelling) =>
    expectUnderlined(layout, spelling),
  );
  await fc.assert(property, runs(500));
});

/** Each diagnostic with this code as `severity file: underlined text`. */
async function findUnderlined(files: Files, code: string): Promise<readonly string[]> {
  const { diagnostics } = await checkFiles(files);
  return diagnostics
    .filter((each) => each.code === code)
    .map(({ severity, file, range: { start, end } }) => {
      const line = files[file]?.split("\n")[start.line - 1] ?? "";
      return `${severity} ${file}: ${line.slice(start.column - 1, end.column - 1)}`;
    });
}

test.each<[string, Files, string]>([
  [
    "a flag in a list",
    marathon("command:", "  - --master=zk://z:2181/mesos", "  - --hostnme", "  - m"),
    "error compose.yaml: hostnme",
  ],
  ["a flag without a value", tree({ [unitPath]: unit(`ExecStart=${start} --quiett`) }), `error ${unitPath}: quiett`],
  [
    "a flag in a variable",
    tree({ [unitPath]: unit("Environment=A=--quorm=1", `ExecStart=${start} $A`) }),
    `error ${unitPath}: quorm`,
  ],
  ["a file", master({ "etc/mesos-master/quorm": "1\n" }), "error etc/mesos-master/quorm: 1"],
  [
    "a variable",
    master({ "etc/default/mesos-master": "MESOS_QUORM=1\n" }),
    "warning etc/default/mesos-master: MESOS_QUORM",
  ],
  [
    "a property in a variable",
    compose("environment: {ZOO_CFG_EXTRA: a.b=1 snapCont=5}"),
    "warning compose.yaml: snapCont",
  ],
])("the form of an unknown option decides its severity: %s", async (_, files, expected) => {
  expect(await findUnderlined(files, "option-unknown")).toContain(expected);
});

test("a flag that a command computes is reported", async () => {
  const files = tree({
    [unitPath]: unit("ExecStart=/opt/run.sh"),
    "opt/run.sh": `#!/bin/sh\nexec ${start} --$(printf quorm)=1 --quorum=$(printf 5x)\n`,
  });
  const problems = await problemsIn(files);
  expect(problems).toContain("error option-unknown opt/run.sh:2");
  expect(problems).toContain("error wrong-type opt/run.sh:2");
});

test.each<[string, Files, string]>([
  ["in myid", { "zoo.cfg": zooCfg("server.1=a:2888:3888", "server.2=b:2888:3888"), myid: "\n9\n" }, "myid: 9"],
  [
    "in .env",
    {
      ...compose(
        "environment:",
        "  ZOO_MY_ID: $ID",
        "  ZOO_SERVERS: server.1=zk:2888:3888;2181 server.2=b:2888:3888;2181",
      ),
      ".env": "ID=9\n",
    },
    ".env: 9",
  ],
])("a server ID %s", async (_, files, expected) => {
  expect(await findUnderlined(files, "myid-wrong")).toEqual([`error ${expected}`]);
});

test("a repeated item of a list is underlined by itself", async () => {
  const files = compose(
    "environment:",
    "  ZOO_SERVERS: >",
    "    server.1=zk:2888:3888;2181",
    "    server.2=b:2888:3888;2181 server.2=c:2888:3888;2181",
  );
  expect(await findUnderlined(files, "myid-duplicate")).toEqual(["error compose.yaml: server.2"]);
});

test("the branches of a template don't repeat a setting", async () => {
  const branches = [
    "{% if a %}",
    "server.{{ i }}=a:2888:3888",
    "snapCount=1000",
    "{% else %}",
    "server.{{ i }}=b:2888:3888",
    "snapCount=2000",
    "{% endif %}",
  ];
  expect(
    await problemsIn({ "zoo.cfg.j2": zooCfg("tickTime=2000", "initLimit=10", "syncLimit=5", ...branches) }),
  ).toEqual([]);
});

test("a value that a script builds in thousands of steps is reported", async () => {
  const files = master({ "etc/default/mesos-master": `A=5x\n${"A=$A\n".repeat(5000)}MESOS_QUORUM=$A\n` });
  expect(await findUnderlined(files, "wrong-type")).toEqual(["error etc/default/mesos-master: $A"]);
});

test("a size is underlined in its own file of the directory `resources`", async () => {
  const files = tree({
    "etc/mesos-slave/resources/cpus": "4\n",
    "etc/mesos-slave/resources/mem": "8G\n",
    "etc/mesos-slave/hostname": "a\n",
  });
  expect(await findUnderlined(files, "wrong-type")).toEqual(["error etc/mesos-slave/resources/mem: 8G"]);
  expect(JSON.stringify(await checkFiles(files))).toContain("use 8192");
});

test("the new name of a file keeps the prefix of a flag", async () => {
  const files = tree({ "etc/mesos-slave/?no-swich_user": "", "etc/mesos-slave/hostname": "a\n" });
  expect(JSON.stringify(await checkFiles(files))).toContain("rename the file to `?no-switch_user`");
});

describe("the names that the containers of a project can resolve", () => {
  const servers = "server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=third:2888:3888;2181";
  const project = (own: string, rest = ""): Files => {
    const services = [1, 2].map(
      (id) => `  zk${id}: {${image}, environment: {ZOO_MY_ID: ${id}, ZOO_SERVERS: "${servers}"}}\n`,
    );
    return { "compose.yaml": `services:\n${services.join("")}  web: {image: nginx, ${own}}\n${rest}` };
  };

  test.each([
    ["hostname: third", ""],
    ["networks: {default: {aliases: [Third]}}", ""],
    ["links: [zk1:third]", ""],
    ["extra_hosts: {third: 10.0.0.3}", ""],
    ["dns: 10.0.0.1", ""],
    ["tty: true", "networks: {default: {external: true}}\n"],
  ])("%s %s can provide a host", async (own, rest) => {
    expect(await findUnderlined(project(own, rest), "server-list-mismatch")).toEqual([]);
  });

  test.each([
    ["labels: [third]", ""],
    ["tty: true", "volumes: {data: {external: true}}\n"],
  ])("%s %s provides no host", async (own, rest) => {
    expect(await findUnderlined(project(own, rest), "server-list-mismatch")).toEqual([
      "warning compose.yaml: third:2888:3888;2181",
    ]);
  });
});

test("a client port is underlined in the server's own line", async () => {
  const lines = ["a", "b", "c"].map((host, index) => `server.${index + 1}=${host}:2888:3888;0.0.0.0:3888\n`);
  const files = { "zoo.cfg": `initLimit=10\nsyncLimit=5\ndataDir=/data/zk\n${lines.join("")}`, myid: "2\n" };
  expect(await problemsIn(files)).toEqual(["error port-clash zoo.cfg:5"]);
  expect(await findUnderlined(files, "port-clash")).toEqual(["error zoo.cfg: 3888"]);
});
