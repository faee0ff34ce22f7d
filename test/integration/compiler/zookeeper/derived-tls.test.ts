// What `tls = true` generates, with real ZooKeeper servers, OpenSSL and keytool.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, type ConnectionOptions } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { exampleCaCertificate, exampleKeyStore } from "../../../../src/compiler/checks/tls/example-certificate.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { waitTimeout } from "../../../helpers/timeouts.ts";
import { lacks } from "../../../helpers/needs.ts";
import { installed, maven } from "../clients/products.ts";
import { makeProcesses } from "../../simulators/harness/processes.ts";
import { classPath, zooKeeperCommand } from "../../simulators/harness/zookeeper.ts";

const version = process.env["ZOOKEEPER_VERSION"] ?? "3.9.4";
const home = !lacks("java", "mvn", "zookeeper")
  ? installed("zookeeper-metrics", `${maven} -Dzookeeper=${version}`, "zookeeper-metrics.pom.xml")
  : undefined;

/** Loopback addresses that only this process uses. */
const network = `127.${128 + ((process.pid >> 8) % 127)}.${process.pid % 256}`;

async function compile(folder: string, text: string): Promise<void> {
  writeCluster(join(folder, "cluster.mesos"), text);
  for (const words of [["certs"], ["compile", "-o", "out"]]) {
    const { exitCode, messages } = await mesosc(words, { folder });
    expect(exitCode, messages).toBe(0);
  }
}

/** Makes a generated file refer to its own tree instead of /etc. */
function relocate(tree: string, file: string): string {
  const path = join(tree, file);
  writeFileSync(path, readFileSync(path, "utf8").replaceAll("=/etc/", `=${tree}/etc/`));
  return path;
}

/** The answer to `srvr`, which is empty if the connection fails. */
function srvr(options: ConnectionOptions): Promise<string> {
  return new Promise((resolve) => {
    let answer = "";
    const socket = connect({ port: 2281, ...options }, () => socket.write("srvr"));
    socket.on("data", (data) => (answer += String(data)));
    socket.on("error", () => undefined).on("close", () => resolve(answer));
  });
}

test.skipIf(home === undefined)(
  "3.8 and 3.9 form a quorum, and accept issued certificates over TLS 1.2 and 1.3",
  async () => {
    const folder = temporaryFolder();
    const processes = makeProcesses();
    onTestFinished(() => processes.stopAll());
    await compile(
      folder,
      `cluster c { os = debian12 }
node z[1..3] at ${network}.[21..23]
ensemble main on z* {
  tls = true  secureClientPortAddress = "\${node.address}"  dataDir = "${folder}/\${node.name}"
  on z2 { packaging = tarball  version = ${version} }
}
client solr`,
    );
    // Without the third server, the quorum requires both versions.
    for (const [id, jars] of [
      [1, classPath],
      [2, [`${home}/*`, ...classPath]],
    ] as const) {
      mkdirSync(join(folder, `z${id}`));
      writeFileSync(join(folder, `z${id}/myid`), String(id));
      processes.start(zooKeeperCommand(relocate(join(folder, `out/z${id}`), "etc/zookeeper/conf/zoo.cfg"), jars));
    }
    const [ca, own] = ["trust.pem", "clients/solr.pem"].map((file) => readFileSync(join(folder, "certs/c", file)));
    for (const [host, release] of [
      [`${network}.21`, "3.8"],
      [`${network}.22`, version],
    ]) {
      for (const protocol of ["TLSv1.2", "TLSv1.3"] as const) {
        const common = { host, ca, minVersion: protocol, maxVersion: protocol };
        await expect
          .poll(() => srvr({ ...common, key: own, cert: own }), { interval: 500, timeout: waitTimeout })
          .toMatch(new RegExp(`version: ${release}[^]*Mode: (leader|follower)`));
        expect(await srvr({ ...common, key: exampleKeyStore, cert: exampleKeyStore })).toBe("");
        expect(await srvr(common)).toBe("");
      }
    }
  },
);

test.skipIf(lacks("openssl", "java"))("Marathon's keystore has the node's key and every CA", async () => {
  const folder = temporaryFolder();
  await compile(
    folder,
    `cluster c { os = debian12 }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 { tls = true }
framework marathon on m1 { tls = true  jvm { version = 8 }  mesos_user = root }`,
  );
  const tree = join(folder, "out/m1");
  expect(readFileSync(join(tree, "etc/systemd/system/marathon.service"), "utf8")).toContain(
    "ExecStartPre=+/bin/sh /etc/mesosc/marathon-keystore.sh",
  );
  writeFileSync(join(tree, "etc/mesos/marathon-LIBPROCESS_SSL_CA_FILE"), exampleCaCertificate, { flag: "a" });
  const script = readFileSync(relocate(tree, "etc/mesosc/marathon-keystore.sh"), "utf8");
  execFileSync(
    "sh",
    [
      "-c",
      script.replace("user=marathon", "user=$(id -u)").replaceAll(" /etc/mesosc/lib/", ` ${tree}/etc/mesosc/lib/`),
    ],
    { stdio: "pipe" },
  );
  const store = join(tree, "etc/mesosc/marathon.jks");
  const listed = execFileSync("keytool", ["-list", "-keystore", store, "-storepass", "not-a-secret"], {
    stdio: "pipe",
  });
  expect(
    String(listed)
      .match(/\w+Entry/g)
      ?.sort(),
  ).toEqual(["PrivateKeyEntry", "trustedCertEntry", "trustedCertEntry"]);
  expect(statSync(store).mode & 0o777).toBe(0o600);
});
