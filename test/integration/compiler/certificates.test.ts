// Certificate files that a daemon can't read, or that its peers reject.
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { afterAll, beforeAll, describe as describeTests, expect, test } from "vitest";
import { check } from "../../../src/surfaces/library/browser.ts";
import { describe } from "../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf, type Given } from "../../helpers/analyze.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const script = `exec 2>/dev/null
key() { openssl ecparam -name prime256v1 -genkey -noout | openssl pkcs8 -topk8 -nocrypt >"$1.key"; }
authority() { key "$1"; openssl req -x509 -new -key "$1.key" -subj "/CN=$1" -days 999 -out "$1.pem"; }
# sign FILE AUTHORITY NAMES DAYS [MORE]
sign() {
  key "$1"
  openssl req -new -key "$1.key" -subj "/CN=$1" -out request
  printf '%s\\n' "\${3:+subjectAltName=$3}" "$5" >extensions
  openssl x509 -req -in request -CA "$2.pem" -CAkey "$2.key" -CAcreateserial -days "$4" -extfile extensions -out "$1.crt"
  cat "$1.key" "$1.crt" >"$1.pem"
}
authority ca; authority other
for id in 1 2 3; do sign "zk$id" ca "IP:10.0.0.$id" 365; done
sign short ca IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 9
sign names ca DNS:zk1.example.com,DNS:localhost 365
sign strange other IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 365
sign server ca IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 365 extendedKeyUsage=serverAuth
sign listed ca IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 365 crlDistributionPoints=URI:http://ca.example/crl
sign answered ca IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 365 "authorityInfoAccess=OCSP;URI:http://ca.example"
sign middle ca "" 365 basicConstraints=CA:TRUE
sign deep middle IP:10.0.0.1,IP:10.0.0.2,IP:10.0.0.3 365
cat middle.crt >>deep.pem
{ openssl ec -in zk1.key; cat zk1.crt; } >old.pem
{ openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -in zk1.key -passout pass:s3cr3t; cat zk1.crt; } >locked.pem
{ openssl pkcs8 -topk8 -in zk1.key -passout pass:s3cr3t; cat zk1.crt; } >modern.pem
cat zk1.key zk2.crt >mixed.pem
: >empty
cat ca.pem zk1.pem >turned.pem
openssl genpkey -algorithm ed25519 >new.key; openssl req -x509 -new -key new.key -subj /CN=new >new.crt; cat new.key new.crt >new.pem`;

describeTests.skipIf(lacks("openssl"))("an ensemble with TLS", () => {
  const folder = temporaryFolder({}, afterAll);
  let otherFiles: Readonly<Record<string, string>> = {};
  beforeAll(() => {
    execFileSync("bash", ["-c", script], { cwd: folder });
    const names = readdirSync(folder);
    otherFiles = Object.fromEntries(names.map((name) => [name, readFileSync(`${folder}/${name}`, "utf8")]));
  });
  const inDays = (days: number): string => new Date(Date.now() + days * 864e5).toISOString();

  /** The diagnostics for the servers zk1 to zk3, which all use `file`. */
  function found(file: string, release = "3.8.0", more = "", given: Given = {}): string[] {
    const text = `cluster c { os = debian12  versions { zookeeper = ${release} } }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk[1..3] {
  packaging = tarball
  ${more.includes("sslQuorum") ? "" : "sslQuorum = true"}
  ssl.quorum.keyStore.location = secret("file:${file}")
  ssl.quorum.trustStore.location = file("ca.pem")
  ${more}
}`;
    const diagnostics = specificDiagnosticsOf(text, {
      otherFiles,
      date: inDays(1),
      environment: { PASSWORD: "s3cr3t", OTHER: "other" },
      ...given,
    });
    const keys = Object.values(otherFiles).flatMap((each) =>
      each.split("\n").filter((line) => /^[\w+/=]{20,}$/.test(line)),
    );
    return diagnostics.map((diagnostic) => {
      const { message, label = "", help = "" } = describe(diagnostic);
      expect(keys.filter((line) => `${message} ${label} ${help}`.includes(line))).toEqual([]);
      return `${diagnostic.code.severity}: ${message}`;
    });
  }

  test.each([
    ["${node.name}.key", "${node.name}.crt", []],
    ["${node.name}.key", "empty", ["error: `empty` has no certificate"]],
    ["${node.name}.crt", "${node.name}.crt", ["error: `zk1.crt`, `zk2.crt` and `zk3.crt` have no private key"]],
    ["zk1.key", "zk1.crt", ["warning: the certificate for zk2 and zk3 belongs to zk1"]],
    ["locked.pem", "deep.crt", ["error: `locked.pem` has a private key that is encrypted or damaged"]],
    ["${node.name}.key", "deep.crt", ["error: `deep.crt` has a certificate that doesn't match the private key"]],
  ])("masters with the key %s and the certificate %s", (key, certificate, expected) => {
    const masters = `}
masters on zk* {
  environment {
    LIBPROCESS_SSL_ENABLED = true
    LIBPROCESS_SSL_KEY_FILE = secret("file:${key}")
    LIBPROCESS_SSL_CERT_FILE = file("${certificate}")
    LIBPROCESS_SSL_CIPHERS   = "ECDHE-ECDSA-AES128-GCM-SHA256"
  }`;
    expect(found("deep.pem", "3.8.0", masters)).toEqual(expected);
  });

  const signedByOther =
    "error: the certificate for zk1, zk2 and zk3 was signed by CN=other, which the other servers don't trust";
  test.each([
    ["${node.name}.pem", "3.8.0", []],
    ["deep.pem", "3.8.0", []],
    ["zk2.pem", "3.8.0", ["error: the certificate for zk1 and zk3 belongs to zk2"]],
    // In FIPS mode, this version leaves address verification to the clients.
    ["zk2.pem", "3.9.4", []],
    ["zk2.pem", "3.9.6", ["error: the certificate for zk1 and zk3 belongs to zk2"]],
    ["names.pem", "3.8.0", ["warning: the certificate for zk1, zk2 and zk3 doesn't contain the node's address"]],
    ["strange.pem", "3.9.4", [signedByOther]],
    [
      "server.pem",
      "3.8.0",
      [
        "error: the certificate for zk1, zk2 and zk3 is valid only for server authentication, but the servers also connect to each other as clients",
      ],
    ],
    ["ca.key", "3.8.0", ["error: `ca.key` has no certificate"]],
    ["ca.pem", "3.8.0", ["error: `ca.pem` has no private key"]],
    ["old.pem", "3.8.0", ["error: `old.pem` has a private key in a format that ZooKeeper 3.8.0 can't read"]],
    ["new.pem", "3.8.0", ["error: `new.pem` has a private key of type ed25519, which ZooKeeper 3.8.0 can't read"]],
    ["locked.pem", "3.8.0", ["error: `locked.pem` has an encrypted private key, but no password is set"]],
    ["mixed.pem", "3.8.0", ["error: `mixed.pem` has a private key that doesn't match the certificate"]],
    ["turned.pem", "3.8.0", ["error: `turned.pem` has a private key that doesn't match the certificate"]],
  ])("%s with ZooKeeper %s", (file, release, expected) => {
    expect(found(file, release)).toEqual(expected);
  });

  test.each([
    ["listed.pem", "crl", []],
    ["listed.pem", "ocsp", []],
    ["answered.pem", "ocsp", []],
    ["answered.pem", "crl", [expect.stringMatching(/^error: .* zk1, zk2 and zk3 has no revocation list/)]],
    ["${node.name}.pem", "ocsp", [expect.stringMatching(/^warning: .* has no OCSP responder/)]],
  ])("%s with ssl.quorum.%s", (file, option, expected) => {
    expect(found(file, "3.8.0", `ssl.quorum.${option} = true`)).toEqual(expected);
  });

  test.each([
    ["answered.pem", "ssl.quorum.crl = true"],
    ["answered.pem", "ssl.quorum.crl = true  admin.forceHttps = true"],
    ["strange.pem", ""],
    ["zk2.pem", ""],
  ])("%s is accepted while servers don't use TLS: %s", (file, more) => {
    expect(found(file, "3.8.0", `sslQuorum = false  ${more}`).filter((each) => each.startsWith("error"))).toEqual([]);
  });

  test("certificates in the truststore are not checked for revocation", () => {
    const trusted = { ...otherFiles, "ca.pem": otherFiles["answered.crt"] ?? "" };
    expect(found("answered.pem", "3.8.0", "ssl.quorum.crl = true", { otherFiles: trusted })).toEqual([]);
  });

  test("a truststore needs no private key", () => {
    const trust = 'ssl.trustStore.location = file("both.pem")';
    const both = { ...otherFiles, "both.pem": `${otherFiles["ca.key"] ?? ""}${otherFiles["ca.pem"] ?? ""}` };
    expect(found("deep.pem", "3.8.0", trust, { otherFiles: both })).toEqual([
      "warning: `both.pem` has a private key, which doesn't belong in a truststore",
    ]);
  });

  test("a value that doesn't come from a single file is identified by its nodes", () => {
    const trust = 'ssl.trustStore.location = secret("env:PASSWORD")';
    expect(found("deep.pem", "3.8.0", trust)).toContain("error: the file for zk1, zk2 and zk3 has no certificate");
  });

  test("addresses may differ if host name verification is off", () => {
    expect(found("zk2.pem", "3.8.0", "ssl.quorum.hostnameVerification = false")).toEqual([]);
    expect(found("zk2.pem", "3.9.4", "fips-mode = false")).toHaveLength(1);
  });

  test.each([
    ["3.9.5", "", []],
    ["3.9.6", "", [expect.stringContaining("has no IP address")]],
    ["3.9.6", "fips-mode = false", []],
  ])("a certificate with only DNS names, with %s %s", (version, more, expected) => {
    const text = `cluster c { os = debian12 }
node zk1 at "zk1.example.com"
node zk2 at "localhost"
ensemble main on zk* {
  packaging = tarball  version = ${version}  sslQuorum = true  ${more}
  ssl.quorum.keyStore.location = secret("file:names.pem")
  ssl.quorum.trustStore.location = file("ca.pem")
}`;
    const rejected = specificDiagnosticsOf(text, { otherFiles, date: inDays(1) }).filter(({ code }) =>
      code.code.startsWith("certificate-"),
    );
    expect(rejected.map((each) => describe(each).message)).toEqual(expected);
  });

  test("the password must match the key", () => {
    const withPassword = (name: string): string => `ssl.quorum.keyStore.password = secret("env:${name}")`;
    const more = "ssl.quorum.hostnameVerification = false";
    expect(found("locked.pem", "3.8.0", `${withPassword("PASSWORD")}  ${more}`)).toEqual([]);
    expect(found("modern.pem", "3.8.0", `${withPassword("PASSWORD")}  ${more}`)).toEqual([
      "warning: `modern.pem` has a private key that ZooKeeper 3.8.0 can't decrypt with Java 17 or older",
    ]);
    expect(found("locked.pem", "3.8.0", `${withPassword("OTHER")}  ${more}`)).toEqual([
      "error: `locked.pem` has a private key that is encrypted with a different password",
    ]);
    expect(found("zk1.pem", "3.8.0", `${withPassword("PASSWORD")}  ${more}`)).toEqual([
      "error: `zk1.pem` has an unencrypted private key, but `ssl.quorum.keyStore.password` is set",
    ]);
    expect(found("locked.pem", "3.8.0", `ssl.quorum.keyStore.passwordPath = "/etc/password"  ${more}`)).toEqual([]);
  });

  test("an expiring certificate is a warning for 30 days, and then an error", () => {
    const on = (days: number): string[] => found("deep.pem", "3.8.0", "", { date: inDays(days) });
    expect(on(300)).toEqual([]);
    expect(on(350)).toEqual([
      expect.stringMatching(/^warning: the certificate for zk1, zk2 and zk3 expires on \d+ \w+ \d+$/),
      expect.stringMatching(/^warning: a CA certificate for zk1, zk2 and zk3 expires on /),
    ]);
    expect(on(366)[0]).toMatch(/^error: the certificate for zk1, zk2 and zk3 expired on /);
    expect(on(-2)[0]).toMatch(/^error: the certificate for zk1, zk2 and zk3 is not valid before /);
  });
});

test("without certificate support, an allow comment for a certificate isn't reported as unused", async () => {
  const text = `ensemble main on m1  # mesosc: allow ensemble-single a laptop
node m1 at 10.0.0.1  # mesosc: allow certificate-rejected expires soon
cluster c { os = debian12  firewall = none }`;
  const { diagnostics } = await check({ source: { text } });
  expect(diagnostics).toEqual([]);
});
