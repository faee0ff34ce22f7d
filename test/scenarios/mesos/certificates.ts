// Keys and certificates for Mesos and Marathon.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { assertSucceeded } from "../harness/assertions.ts";
import { shell } from "../harness/hosts.ts";
import type { Cluster } from "./cluster.ts";
import { marathonAddresses } from "./cluster-files.ts";

/** Writes `ca.pem`, and `NAME.key` and `NAME.crt` for each host. Mesos' default ciphers require RSA. */
export async function createCertificates({ checkout, masters, agents }: Cluster): Promise<void> {
  const request = "openssl req -x509 -newkey rsa:2048 -nodes -days 9";
  const commands = [...masters, ...agents].map(
    ({ name, address }) =>
      `${request} -CA ca.pem -CAkey ca.key -subj /CN=${name} -addext subjectAltName=IP:${address} -keyout ${name}.key -out ${name}.crt`,
  );
  const script = [`${request} -subj /CN=ca -keyout ca.key -out ca.pem`, ...commands].join(" && ");
  assertSucceeded(await checkout.run(script), "openssl");
}

/** Installs a keystore that is valid for both instances, because a standby also uses it to verify the leader. */
export async function installKeystore({ checkout, masters }: Cluster, path: string, password: string): Promise<void> {
  const names = marathonAddresses.map((address) => `ip:${address}`).join(",");
  const store = `-storetype JKS -keystore marathon.jks -storepass ${password} -keypass ${password}`;
  const script = `keytool -genkeypair -keyalg RSA -dname CN=marathon -ext san=${names} ${store}`;
  assertSucceeded(await checkout.run(script), "keytool");
  const encoded = readFileSync(join(checkout.folder, "marathon.jks"), "base64");
  for (const host of masters) await shell(host, 'echo "$2" | base64 -d >"$1"; chmod 644 "$1"', path, encoded);
}
