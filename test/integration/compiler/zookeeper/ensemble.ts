// Real ZooKeeper servers with compiled files, each in its own network namespace, and zkCli.sh with the printed settings.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { compile } from "../../../../src/surfaces/library/api.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { eventually } from "../../../e2e/boot/eventually.ts";
import { openLab } from "../../../e2e/boot/lab.ts";

export const canRun = !lacks("java", "namespaces", "iproute2", "zookeeper");

export const passwords = { admin: "a", kafka: "k", solr: "s", first: 'one "\\ };', second: "two" };

const prepare = `set -eu
cd "$1"
echo "127.0.0.1 localhost $(hostname)" >hosts
for id in 1 2 3; do
  echo "10.77.0.$id zk$id.lab.test" >>hosts
  ip netns add "zk$id"
  ip link add "zk$id" type veth peer name eth0 netns "zk$id"
  ip link set "zk$id" master bridge up
  ip -n "zk$id" address add "10.77.0.$id/24" dev eth0
  ip -n "zk$id" link set eth0 up
  ip -n "zk$id" link set lo up
done
mount --bind hosts /etc/hosts
for jar in zookeeper zookeeper-jute; do
  [ -z "$2" ] || mount --bind "$(realpath "$2/$jar.jar")" "$(realpath "/usr/share/java/$jar.jar")"
done`;

/** Reads the variables of Debian's packaging or of a tarball. Jars in `server-jars` take precedence over Debian's. */
const serve = `cd "$1"
echo $$ >"$3.pid"
mkdir -p "$3.data"
cp "$2/$3/etc/zookeeper/conf/myid" "$3.data"
mount --bind "$2/$3/etc/zookeeper" /etc/zookeeper
mount --bind "$3.data" /var/lib/zookeeper
mount -t tmpfs none /var/log
JAVA=java CLASSPATH=/usr/share/java/zookeeper.jar ZOOCFG=/etc/zookeeper/conf/zoo.cfg
ZOOMAIN=org.apache.zookeeper.server.quorum.QuorumPeerMain
. /etc/zookeeper/conf/*env*
exec $JAVA -Xmx96m -Djava.security.krb5.conf=krb5.conf $SERVER_JVMFLAGS -cp "server-jars/*:$CLASSPATH" $ZOOMAIN $ZOOCFG`;

export type TestEnsemble = Awaited<ReturnType<typeof openEnsemble>>;

/** `jars` is a directory with the classes of another version. Use with `afterEach(closeLabs)`. */
export async function openEnsemble(jars = "") {
  const folder = temporaryFolder({ "krb5.conf": "", "zk1.log": "", "zk2.log": "", "zk3.log": "" });
  const lab = await openLab("10.77.0.254");
  const shell = (script: string, ...args: readonly string[]) => lab.run("bash", "-c", script, "bash", folder, ...args);
  expect(await shell(prepare, jars)).toMatchObject({ status: 0 });
  const log = (node: string): string => readFileSync(join(folder, `${node}.log`), "utf8");
  const command = async (...args: string[]): Promise<string> => {
    const { results, messages } = await mesosc(args, { folder, environment: passwords });
    expect(messages).not.toMatch(/^(?:error|warning)/m);
    return results;
  };
  const srvr = async (node: string): Promise<string> =>
    (await shell('sleep 0.5; exec 3<>"/dev/tcp/$2.lab.test/2181"; echo srvr >&3; timeout 9 cat <&3', node)).stdout;
  const waitFor = (node: string, pattern: RegExp, read: (node: string) => Promise<string> | string): Promise<void> =>
    eventually(
      `${String(pattern)} on ${node}`,
      async () => ({ seen: "no match", reached: pattern.test(await read(node)) }),
      () => Promise.resolve(log(node).slice(-4000)),
    );
  let compiles = 0;
  return {
    folder,
    shell,
    command,
    log,
    srvr,
    logs: (node: string, pattern: RegExp) => waitFor(node, pattern, log),
    async serving(...nodes: readonly string[]): Promise<void> {
      for (const node of nodes) await waitFor(node, /Mode: /, srvr);
    },
    /** Starts or restarts the nodes with the files of this cluster. */
    async start(text: string, ...nodes: readonly string[]): Promise<void> {
      writeCluster(join(folder, "c.mesos"), text);
      if (text.includes("tls = true")) await command("certs");
      const out = `out${compiles++}`;
      await (await compile({ source: { file: "c.mesos" }, folder, environment: passwords })).write(out);
      const restart = `cd "$1"
        [ ! -e "$3.pid" ] || while kill -9 "$(cat "$3.pid")"; do sleep 0.1; done
        exec >"$3.log" 2>&1
        ip netns exec "$3" sh -c "$4" sh "$@" &`;
      for (const node of nodes) await shell(restart, out, node, serve);
    },
    /** Runs commands in zkCli.sh. `files` is a script that copies the client's keys to its directory. */
    async session(user: "admin" | "kafka" | "solr", commands: string, files = "", ...flags: string[]): Promise<string> {
      const printed = await command("client-config", "c.mesos", "main/", "--for", "zkcli", ...flags);
      const jaas = /Client \{.*/.exec(printed)?.[0] ?? "";
      mkdirSync(join(folder, user), { recursive: true });
      writeFileSync(join(folder, user, "login.conf"), jaas.replace("NAME", user).replace("PASSWORD", passwords[user]));
      writeFileSync(join(folder, user, "commands"), commands);
      writeFileSync(join(folder, user, "zkcli.sh"), printed);
      const script = `cd "$1/$2"; ${files}
        CLIENT_JVMFLAGS=-Djava.security.krb5.conf=../krb5.conf sh zkcli.sh <commands 2>&1`;
      return (await lab.run("bash", "-c", script, "bash", folder, user)).stdout;
    },
  };
}

/** Runs the printed ACL commands for the clients kafka and solr, and checks who can write before and after. */
export async function expectConfinement(ensemble: TestEnsemble, files = "", ...flags: string[]): Promise<void> {
  const run = (user: "admin" | "kafka" | "solr", ...lines: string[]): Promise<string> =>
    ensemble.session(user, [...lines, "quit", ""].join("\n"), files, ...flags);
  const denied = (output: string): readonly string[] => output.match(/(?<=Insufficient permission : )\S+/g) ?? [];
  const file = "/solr/security.json";
  const before = await run("kafka", "create /solr", `create ${file} old`);
  expect(before, before).toContain(`Created ${file}`);
  const { results, messages } = await mesosc(["client-config", "--acls"], {
    folder: ensemble.folder,
    environment: passwords,
  });
  expect(results, messages).toContain("setAcl");
  expect(denied(await ensemble.session("admin", results, files, ...flags))).toEqual([]);
  for (const user of ["kafka", "solr"] as const) {
    const command = new RegExp(`client ${user}, and run: (.*)`).exec(messages)?.[1];
    if (command !== undefined) expect(denied(await run(user, command))).toEqual([]);
  }

  const foreign = [
    `set ${file} x`,
    `delete ${file}`,
    "create /solr/x",
    "create /x",
    "create /zookeeper/x",
    "setAcl / world:anyone:cdrwa",
  ];
  const kafka = await run("kafka", ...foreign, "create /kafka/own", "ls /");
  expect(denied(kafka), kafka).toEqual(foreign.map((line) => line.split(" ")[1]));
  expect(kafka).toContain("Created /kafka/own");
  expect(kafka).toContain("[kafka, solr, zookeeper]");
  const solr = await run("solr", `get ${file}`, `set ${file} new`, "delete /kafka/own");
  expect(solr).toMatch(/^old$/m);
  expect(denied(solr)).toEqual(["/kafka/own"]);
  expect(await run("admin", `get ${file}`)).toMatch(/^new$/m);
  await ensemble.serving("zk1");
  expect(ensemble.log("zk1")).not.toMatch(/Digests are not matching|digest mismatch/i);
}

export const users = `users { admin = secret("env:admin")  kafka = secret("env:kafka")  solr = secret("env:solr") }
  superUser = admin`;

export function clusterWith(settings: string, os = "debian12"): string {
  return `cluster c { os = ${os} }
node zk[1..3] at zk[1..3].lab.test
ensemble main on zk* {
  ${settings}
}
client kafka
client solr
`;
}
