// Runs real products against a real ZooKeeper server, with exactly the settings that `client-config` prints.
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { compile } from "../../../../src/surfaces/library/api.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { nextZooKeeper, unpackedDebianPackage } from "../../../helpers/debian-packages.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { certify } from "../../../e2e/boot/certificates.ts";
import { closeLabs, openLab } from "../../../e2e/boot/lab.ts";
import { patroni, type Product } from "./products.ts";
import { stated } from "../../../helpers/statements.ts";

/** Leaves the TLS versions at their defaults, which differ between the two servers. */
const tls = `clientPort = 0  secureClientPort = 2281
  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory
  ssl.keyStore.location = secret("file:zk1.pem")  ssl.keyStore.type = PEM
  ssl.trustStore.location = file("ca.pem")  ssl.trustStore.type = PEM`;
const users = 'users { app = secret("env:PASSWORD")  other = secret("env:PASSWORD") }';
const modes = {
  plain: "",
  TLS: tls,
  users,
  "TLS and users": `${tls}\n  ${users}`,
  "issued TLS": "tls = true",
  "issued TLS and users": `tls = true\n  ${users}`,
  digest: "enforce.auth.enabled = true  enforce.auth.schemes = [digest]",
};
const environment = { PASSWORD: "s3cret" };

export type Mode = keyof typeof modes;
export type Protection = "open" | "protected";

/** The lab gets its own /etc, so that files can have their printed paths. `$1` has the classes of another version. */
const startServer = `mkdir /run/upper /run/work /run/app
mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work none /etc
echo "127.0.0.1 localhost $(hostname)" >/etc/hosts
mount --bind out/zk1/etc/zookeeper /etc/zookeeper
mount --bind out/zk1/var/lib/zookeeper /var/lib/zookeeper
install -D ca.pem /etc/zookeeper-client/app/ca.pem
install -D app.pem /etc/zookeeper-client/app/client.pem
cp /etc/zookeeper-client/app/* /run/app
cp zkcli.sh /run
. /etc/zookeeper/conf/environment
# The manifest of zookeeper.jar refers to the installed zookeeper-jute.jar, so the order matters.
[ -z "$1" ] || CLASSPATH=$1/zookeeper-jute.jar:$1/zookeeper.jar:$CLASSPATH
$JAVA -Xmx128m $SERVER_JVMFLAGS -cp "$CLASSPATH" $ZOOMAIN $ZOOCFG >zk1.log 2>&1 &`;

const prelude = `home=$1
cd /run/app
trap 'tail -c 6000 log' EXIT
await() { until grep -qs "$1" log; do kill -0 $! || return; sleep 0.5; done; }`;

/** Each part of the output starts with a comment such as `# server.properties on every broker`. */
function printedFiles(output: string): readonly (readonly [path: string, text: string])[] {
  return output.split("\n\n").flatMap((part) => {
    const path = /^\S+ (\S+) on every /.exec(part)?.[1];
    return path === undefined ? [] : [[path, `${part}\n`] as const];
  });
}

/** Writes ca.pem, app.pem for the product, and other.pem for a second client. */
async function createCertificates(folder: string, mode: Mode): Promise<void> {
  const names = "127.0.0.1,DNS:localhost";
  if (!mode.startsWith("issued")) return certify(folder, { zk1: names, app: names, other: names });
  const { exitCode, messages } = await mesosc(["certs"], { folder, environment });
  expect(exitCode, messages).toBe(0);
  const copies = { "trust.pem": "ca.pem", "clients/app.pem": "app.pem", "mesosc.pem": "other.pem" };
  for (const [from, to] of Object.entries(copies)) copyFileSync(join(folder, "certs/c", from), join(folder, to));
}

export function testProduct(product: Product, version: "3.8" | "3.9", mode: Mode, protection: Protection): void {
  const canRun = !lacks("java", "openssl", "namespaces", "iproute2", "zookeeper");
  const [home, python, newer] = canRun
    ? [product.install(), patroni.install(), unpackedDebianPackage(nextZooKeeper)]
    : [];
  const znode = `/app${product.znode}`;
  const text = `cluster c { os = ${version === "3.8" ? "debian12" : "debian13"} }
node zk1 at 127.0.0.1
ensemble main on zk1 {
  maxSessionTimeout = 120s
  ${modes[mode]}
}
client ${product.name} as app { zk = main/app  session_timeout = 120s }
`;

  test.skipIf([home, python, newer].includes(undefined))(
    `${product.name}, ZooKeeper ${version}, ${mode}: ${protection}`,
    async () => {
      const folder = temporaryFolder({ "c.mesos": text, "zk1.log": "" });
      const serverLog = (): string => readFileSync(join(folder, "zk1.log"), "utf8");
      await createCertificates(folder, mode);
      await (await compile({ source: { text: stated(text) }, folder, environment })).write("out");
      const lab = await openLab("10.76.0.254");
      onTestFinished(closeLabs);

      async function settingsFor(name: string): Promise<string> {
        const { results } = await mesosc(["client-config", "c.mesos", "--for", name], { folder, environment });
        return results.replaceAll("PASSWORD", environment.PASSWORD);
      }
      async function shell(script: string, ...args: readonly string[]): Promise<string> {
        const { status, stdout, stderr } = await lab.run("bash", "-ec", `cd "$0"\n${script}`, folder, ...args);
        expect(status, `${stdout}${stderr}\nThe server's log ends with:\n${serverLog().slice(-8000)}`).toBe(0);
        return stdout;
      }
      async function writableByOthers(): Promise<Record<string, boolean>> {
        const command = [`${python}/bin/python`, join(import.meta.dirname, "writable.py"), mode, "/app", znode];
        return JSON.parse(await shell('"$@"', ...command)) as Record<string, boolean>;
      }

      writeFileSync(join(folder, "zkcli.sh"), await settingsFor("zkcli"));
      await shell(startServer, version === "3.8" ? "" : `${newer}/usr/share/java`);
      expect(await writableByOthers()).toEqual({});
      expect(serverLog()).toContain(`zookeeper.version=${version}.`);
      for (const file of printedFiles(await settingsFor("app")))
        await shell('cd /run/app; mkdir -p "$(dirname "$1")"; printf %s "$2" >>"$1"', ...file);
      await shell(`${prelude}\n${product.script}`, home ?? "");

      const znodes = await writableByOthers();
      const open = Object.keys(znodes).filter((path) => znodes[path]);
      expect(znodes[znode]).toBe(protection === "open");
      if (protection === "protected") expect(open).toEqual((product.open ?? []).map((path) => `/app${path}`));
    },
  );
}
