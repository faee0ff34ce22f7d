// The collector script gathers what `import` needs from a host with running services.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { mesosc } from "../../helpers/cli.ts";

/** Simulates an agent of Mesos 0.28.2 that has looked up its own host name. */
const daemon = `
const frameworks = [{ hostname: "scheduler", tasks: [{ command: 'echo "}" TASK-SECRET \\\\' }] }];
const state = { frameworks, version: "0.28.2", hostname: "a7.example.com" };
const server = require("node:http").createServer(({ url }, response) => {
  response.writeHead(url === "/slave(1)/state" ? 200 : 404).end(JSON.stringify(state));
});
server.listen(Number(process.argv[2].slice(7)), "127.0.0.1", () => console.log("listening"));
`;

const script = async (): Promise<string> => (await mesosc(["import", "--collector"])).results;

test.skipIf(lacks("shellcheck"))("shellcheck has no warnings", async () => {
  expect(run("shellcheck", ["-"], await script()).stdout).toBe("");
});

/**
 * The script queries every daemon that it finds, so it runs in its own PID namespace, with only a loopback interface.
 */
const isolated = ["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", "bash", "-c"];
const canIsolate = !lacks("namespaces", "iproute2");

/** Podman supports the same commands as Docker, and needs no daemon. */
const podman = `#!/bin/sh\nexec docker --host "unix://$(dirname "$0")/podman.sock" "$@"\n`;

/** Runs the script once the command `daemon` has printed a line. Returns the result of importing the node. */
async function collect(daemon: string, node: string, files: Readonly<Record<string, string>>, shell = "sh") {
  const folder = temporaryFolder({ "collect.sh": await script(), podman, ...files });
  const text = `cd "$0" && chmod +x podman && ip link set lo up && ip address add 192.0.2.7/32 dev lo &&
    export PATH="$PWD:$PATH" DOCKER_HOST="unix://$PWD/docker.sock" CONTAINER_HOST="unix://$PWD/podman.sock" &&
     read -r < <(exec ${daemon}) && exec ${shell} collect.sh >${node}.tar`;
  expect(run("unshare", [...isolated, text, folder])).toEqual({ status: 0, stdout: "", stderr: "" });
  const archive = readFileSync(join(folder, `${node}.tar`), "latin1");
  return { ...(await mesosc(["import", `${node}.tar`], { folder })), archive };
}

describe.skipIf(!canIsolate).each(["sh", "bash --posix"])("with %s", (shell) => {
  test("the identity of a running agent is kept", async () => {
    const agent = `-a /opt/mesos/sbin/mesos-agent "${process.execPath}" agent.js --port=15051 --work_dir=/srv/mesos --attributes=rack:r7`;
    const { results, archive } = await collect(agent, "a7", { "agent.js": daemon }, shell);
    expect(archive).not.toContain("TASK-SECRET");
    expect(results).toMatch(/mesos += 0\.28\.2/);
    expect(results).toMatch(/agents on a7 \{/);
    expect(results).toMatch(/hostname += "\$\{node\.name\}\.example\.com"/);
    expect(results).toMatch(/work_dir += "\/srv\/mesos"/);
    expect(results).toMatch(/attributes +\{ rack = r7 \}/);
  });

  test("an agent that is configured to look up its name keeps that setting", async () => {
    const agent = `-a /opt/mesos/sbin/mesos-agent "${process.execPath}" agent.js --port=15051 --hostname_lookup=true`;
    const { results } = await collect(agent, "a7", { "agent.js": daemon }, shell);
    expect(results).toMatch(/hostname_lookup += true/);
    expect(results).not.toMatch(/hostname +=/);
  });
});

/** Simulates the Docker daemon, with one container, for Docker's command line. */
const engine = (container: object): string => `
const id = "a".repeat(64);
const command = ["zkServer.sh", "start-foreground"];
const image = { Id: "sha256:1", Config: { Env: ["PATH=/bin", "ZOO_PORT=2181"], Cmd: command } };
const given = ${JSON.stringify(container)};
const container = { Id: id, Image: image.Id, State: { Pid: 4242 }, ...given };
container.Config = { Cmd: command, ...given.Config, Env: [...given.Config.Env, ...image.Config.Env] };
const answers = { _ping: "OK", "containers/json": [{ Id: id }], ["containers/" + id + "/json"]: container, "images/sha256:1/json": image };
const server = require("node:http").createServer(({ url }, response) => {
  const answer = answers[url.replace(/^\\/(v[\\d.]+\\/)?|\\?.*/g, "")];
  const headers = { "Api-Version": "1.41", "Content-Type": "application/json" };
  response.writeHead(answer === undefined ? 404 : 200, headers).end(JSON.stringify(answer ?? { message: "none" }));
});
server.listen(process.argv[2], () => console.log("listening"));
`;

const canQueryDocker = canIsolate && !lacks("docker");

test.skipIf(!canQueryDocker).each(["docker", "podman"])(
  "a %s container is imported from its configuration",
  async (name) => {
    const daemon = `"${process.execPath}" engine.js ${name}.sock`;
    const container = engine({
      Config: { Image: "zookeeper:3.4", Env: ["ZOO_MY_ID=7", "TEAM=search and ads", "container=podman"] },
      HostConfig: { NetworkMode: "bridge", PortBindings: { "2181/tcp": [{ HostPort: "2182" }] } },
      Mounts: [
        { Type: "bind", Source: "/srv/zk", Destination: "/data" },
        { Type: "volume", Name: "logs", Source: "/big/volumes/logs/_data", Destination: "/datalog" },
      ],
    });
    const { results, messages } = await collect(daemon, "z7", { "engine.js": container });
    expect(results).toMatch(/zookeeper = 3\.4\.14/);
    expect(results).toMatch(/ids += \{ z7: 7 \}/);
    expect(results).toMatch(/dataDir += "\/srv\/zk"/);
    expect(results).toMatch(/dataLogDir += "\/big\/volumes\/logs\/_data"/);
    expect(results).toMatch(/environment \{ JMXLOCALONLY = unset {2}TEAM = "search and ads" \}/);
    expect(results).not.toMatch(/ZOO_PORT/);
    expect(messages).toContain("process 4242: mesosc starts ZooKeeper without --publish=2182:2181/tcp");
    expect(messages).not.toContain("didn't respond");
  },
);

/**
 * Starts five ZooKeeper servers: from a unit, from their own script, manually, in a container and from cron. Prints a
 * line once they run.
 */
const fiveServers = `
mount -t tmpfs tmpfs /etc/systemd/system && mount -t tmpfs tmpfs /etc/cron.d
zookeeper=/usr/share/zookeeper/bin/zkServer.sh
flags="-Xmx77m -Djute.maxbuffer=0x200000"
for number in 1 2 3 4 5; do
  mkdir -p $number/data
  printf 'tickTime=3000\\r\\ndataDir=%s\\r\\nclientPort=218%s\\r\\nadmin.enableServer=false' $PWD/$number/data $number >$number/zoo.cfg
done
mkdir /etc/systemd/system/multi-user.target.wants
ln -s ../zookeeper.service /etc/systemd/system/multi-user.target.wants/
printf '[Service]\\nEnvironment="JVMFLAGS=%s"\\nExecStart=%s start-foreground %s\\n' "$flags" $zookeeper $PWD/1/zoo.cfg >/etc/systemd/system/zookeeper.service
printf 'JVMFLAGS=%s\\n@reboot root %s start %s\\n' "$flags" $zookeeper $PWD/5/zoo.cfg >/etc/cron.d/zookeeper
{
  JVMFLAGS=$flags $zookeeper start-foreground $PWD/1/zoo.cfg &
  JVMFLAGS=$flags $zookeeper start $PWD/2/zoo.cfg
  (cd 3 && exec java $flags -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-nop.jar org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg) &
  JVMFLAGS=$flags sh -c "$zookeeper start $PWD/5/zoo.cfg"
} >zookeeper.log 2>&1
until [ "$(ps -C java --no-headers | wc -l)" = 4 ]; do sleep 0.1; done
sed -i "s|FOLDER|$PWD/4|g" engine.js
exec "$1" engine.js docker.sock
`;

test.skipIf(!canIsolate)("a framework that isn't written in Java is found, with its limit", async () => {
  const files = {
    "idle.js": "console.log(); setTimeout(() => {}, 60_000);",
    "m3s.sh": `ulimit -n 900; exec -a /usr/bin/mesos-m3s "$1" idle.js`,
  };
  const { results } = await collect(`bash m3s.sh "${process.execPath}"`, "m1", files);
  expect(results).toMatch(/framework m3s on m1[^]*open_files = 900/);
});

/** Starts a process that only waits, with this command line. */
const idle = (name: string, words: string, prefix = ""): string =>
  `${prefix} bash -c 'exec -a ${name} bash -c "echo; sleep 600; :" ${words}'`;

test.skipIf(!canIsolate)("a daemon that runs as a Mesos task is only listed, and a pipe isn't read", async () => {
  const start = `mkfifo pipe.cfg
    read -r < <(${idle("java", "org.apache.mesos.chronos.scheduler.Main", "MESOS_SANDBOX=/s TOKEN=TASK-SECRET")})
    read -r < <(${idle("java", "@$PWD/pipe.cfg org.apache.zookeeper.server.ZooKeeperServerMain $PWD/pipe.cfg")})
    ${idle("/usr/bin/mesos-m3s", "")}`;
  const { results, messages, archive } = await collect("bash start.sh", "m1", { "start.sh": start });
  expect(results).not.toContain("chronos");
  expect(messages).toMatch(/process \d+: it is a Mesos task/);
  expect(archive).not.toContain("TASK-SECRET");
});

test.skipIf(!canIsolate)("a file that the daemon can't read stays on the host", async () => {
  const start = `mount -t tmpfs tmpfs /mnt && cd /mnt && cp "$OLDPWD"/*.txt . && chmod 600 private.txt && chmod 644 public.txt
    ${idle("/usr/bin/mesos-m3s", "/mnt/public.txt /mnt/private.txt", "chroot --userspec=54321:54321 /")}`;
  const files = { "start.sh": start, "public.txt": "FOR-EVERYONE\n", "private.txt": "FOR-ROOT\n" };
  const { results, archive } = await collect("bash start.sh", "m1", files);
  expect(archive.match(/FOR-[A-Z]+/g)).toEqual(["FOR-EVERYONE"]);
  expect(results).toContain("54321");
});

test.skipIf(!canQueryDocker || lacks("java", "zookeeper"))(
  "a daemon is imported with the same options, heap and version, however it was started",
  async () => {
    const container = engine({
      Config: { Image: "zookeeper:3.8.0", Env: ["JVMFLAGS=-Xmx77m -Djute.maxbuffer=0x200000"] },
      HostConfig: { NetworkMode: "host" },
      Mounts: [
        { Type: "bind", Source: "FOLDER/zoo.cfg", Destination: "/conf/zoo.cfg" },
        { Type: "bind", Source: "FOLDER/data", Destination: "FOLDER/data" },
      ],
    });
    const files = { "engine.js": container, "five.sh": fiveServers };
    const { results, messages } = await collect(`bash five.sh "${process.execPath}"`, "z1", files);
    const [, ...ensembles] = results.split(/^ensemble /m);
    expect(ensembles, results + messages).toHaveLength(5);
    expect(results).toMatch(/versions \{ zookeeper = 3\.8\.0 \}/);
    // Import declares the version of Java if it isn't the default of the operating system.
    expect(results.replaceAll(/(?<=jvm +\{[^}]*)version = \d+(?= )/g, "")).not.toMatch(/version +=/);
    const settings = ensembles.map((text) => text.match(/(?<=\b(?:tickTime|jute\.maxbuffer|heap) += )\w+/g));
    expect(settings, results + messages).toEqual(ensembles.map(() => ["3000", "2097152", "77MB"]));
  },
);

describe.skipIf(!canIsolate || lacks("openssl"))("private keys", () => {
  const keyOptions = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=m1", "-keyout", "-"];
  const newKeyAndCertificate = (): string => run("openssl", keyOptions).stdout;

  /** Runs the script on a host whose /etc is the directory `etc`. Returns the contents of the archive. */
  function collectFrom(folder: string, etc: string, shell: string, before = ":"): string {
    const text = `cd "$0" && mkdir -p nodes && ip link set lo up && ${before} && cp -a /etc/alternatives /etc/passwd ${etc} &&
      rm -f ${etc}/alternatives/zookeeper* && mount --bind ${etc} /etc && exec ${shell} collect.sh >nodes/m1.tar`;
    expect(run("unshare", [...isolated, text, folder])).toEqual({ status: 0, stdout: "", stderr: "" });
    return readFileSync(join(folder, "nodes/m1.tar"), "latin1");
  }

  test.each(["sh", "bash --posix"])("never leave the host in any format, with %s", async (shell) => {
    const pem = newKeyAndCertificate();
    const key = pem.slice(0, pem.indexOf("-----BEGIN CERTIFICATE"));
    const base64 = btoa(pem.slice(key.length) + key);
    const folder = temporaryFolder({
      "collect.sh": await script(),
      "etc/mesos/tls/notes.txt": key,
      "etc/mesos/both.pem": pem,
      "etc/mesos/truncated": key.slice(0, 900),
      "etc/mesos/wrapped": base64.replace(/.{76}/g, "$&\n"),
      "etc/mesos/signing": "RAW-SECRET",
      "etc/mesos-slave/jwt_secret_key": "/etc/mesos/signing\n",
      "etc/marathon/store": "\u0005\u0002\u0000RAW-SECRET",
      "etc/mesos-dns/iam.json": JSON.stringify({ uid: "kept-uid", private_key: key }),
      "etc/m3s/m3s.env": `SSL_KEY_BASE64="${base64}"\nDOMAIN=kept-domain\n`,
      "key.pem": key,
      "agent.js": "console.log(); setTimeout(() => {}, 60_000);",
    });
    const agent = `read -r < <(MESOS_KEY=$(cat key.pem) exec -a mesos-agent "${process.execPath}" agent.js --work_dir=/kept)`;
    const archive = collectFrom(folder, "etc", shell, agent);
    for (const secret of [key.split("\n")[2] ?? "", "RAW-SECRET"]) expect(archive).not.toContain(secret);
    expect(archive.replaceAll("\n", "")).not.toContain(base64.slice(-200, -140));
    for (const kept of ["kept-uid", "kept-domain", "--work_dir=/kept", "MESOS_KEY=", "/etc/mesos/signing"])
      expect(archive).toContain(kept);
  });

  test("are unknown to status, and become paths in an imported cluster file", async () => {
    const pem = newKeyAndCertificate();
    const start = pem.indexOf("-----BEGIN CERTIFICATE");
    const cluster = `cluster c { os = debian12 }
node m1 at 127.0.0.1
ensemble main on m1 { ssl.keyStore.location = secret("file:both.pem") }
masters on m1 {
  environment {
    LIBPROCESS_SSL_ENABLED   = true
    LIBPROCESS_SSL_KEY_FILE  = secret("file:key.pem")
    LIBPROCESS_SSL_CERT_FILE = file("cert.pem")
  }
}
`;
    const files = { "both.pem": pem, "key.pem": pem.slice(0, start), "cert.pem": pem.slice(start) };
    const folder = temporaryFolder({ "collect.sh": await script(), "cluster.mesos": cluster, ...files });
    expect(await mesosc(["compile", "cluster.mesos", "-o", "out"], { folder })).toMatchObject({ exitCode: 0 });
    const archive = collectFrom(folder, "out/m1/etc", "sh");
    expect(archive).not.toContain(pem.split("\n")[2]);
    // Without the list of daemons that the collector searched for, the archive doesn't prove that none is running.
    run("tar", ["--delete", "-f", join(folder, "nodes/m1.tar"), "mesosc/programs"]);

    const status = await mesosc(["status", "cluster.mesos", "--from", "nodes", "--format", "json"], { folder });
    const { services } = JSON.parse(status.results) as { services: { notKnown: string[] }[] };
    expect(status.results).not.toContain("service-differs");
    expect(services.flatMap(({ notKnown }) => notKnown)).toEqual(
      expect.arrayContaining(["ssl.keyStore.location", expect.stringContaining("LIBPROCESS_SSL_KEY_FILE")]),
    );

    const { results, messages } = await mesosc(["import", "nodes"], { folder });
    expect(results).toMatch(/LIBPROCESS_SSL_KEY_FILE += "\/etc\/mesos\//);
    expect(results).not.toContain("OMITTED");
    expect(messages).toContain("the collector left this key on the host");
  });
});
