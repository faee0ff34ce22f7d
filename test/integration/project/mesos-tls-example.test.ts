// The example for Mesos with your own certificates compiles with files from OpenSSL.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runInBash } from "../../helpers/console.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const script = `set -e
issue() { openssl req -x509 -newkey rsa:2048 -nodes -days 365 "$@" 2>openssl.log; }
issue -subj /CN=mesos -keyout ca.key -out ca.pem
for id in 1 2 3; do
  issue -CA ca.pem -CAkey ca.key -subj /CN=m$id -keyout m$id.key -out m$id.crt \\
    -addext subjectAltName=IP:10.0.0.1$id -addext basicConstraints=CA:FALSE
done
mesosc compile
cmp m2.crt out/m2/etc/mesos/mesos-master-LIBPROCESS_SSL_CERT_FILE`;

test.skipIf(lacks("openssl"))("each node gets its certificate, without a diagnostic about TLS", async () => {
  const source = readFileSync(join(import.meta.dirname, "../../../docs/examples/mesos-tls.mesos"), "utf8");
  const output = await runInBash(script, { folder: temporaryFolder({ "cluster.mesos": source }) });
  // The example encrypts the connections, but doesn't authenticate frameworks.
  expect(output.match(/^\w+\[[\w-]+\]:/gm)).toEqual(["notice[tasks-unrestricted]:"]);
  expect(output).toMatch(/^m\[1\.\.3\] .*\n3 nodes .* in out$/m);
});
