// Breaks one requirement of a running cluster at a time. `mesosc preflight` and the rollout have to report it, and touch nothing.
import { afterAll, assert, beforeAll, describe, expect, it } from "vitest";
import type { PreflightJson } from "../../src/operations/preflight/preflight-json.ts";
import { certify } from "../e2e/boot/certificates.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { serviceState } from "../e2e/boot/services.ts";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { addresses, clusterFile, installations, nodesByName, type HostName } from "./harness/cluster-files.ts";
import { defaultTimeout, driver, playbook } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell, writeOnHost } from "./harness/hosts.ts";
import { appendRow, createLog } from "./harness/report.ts";
import { daemonVersions } from "./mesos/cluster-files.ts";
import { lacks, rollouts } from "../helpers/needs.ts";

interface Fault {
  readonly host: HostName;
  /** Scripts for that host. */
  readonly cause?: string;
  readonly repair?: string;
  /** Replaces a part of the cluster file. */
  readonly edit?: readonly [string, string];
  readonly finding: `${"error" | "warning"}[${string}]`;
  readonly message: RegExp;
}

interface Suite {
  readonly source: string;
  readonly services: string;
  open(log: string): Promise<Environment>;
}

const hide = (path: string) => ({ cause: `mv ${path} /root/hidden`, repair: `mv /root/hidden ${path}` });
/** Runs a script that changes the file, and restores the file afterward. */
const alter = (path: string, script: string) => ({
  cause: `cp -aL ${path} /root/saved; f=${path}; ${script}`,
  repair: `cp -a /root/saved ${path}; rm /root/saved`,
});

const keystore = "/etc/keys/server.p12";
const jks = "/etc/keys/server.jks";
const password = "keystore-password";

/** Replaces a keystore with one whose self-signed certificate begins at a relative time, such as `-10d`. */
const reissue = (path: string, host: HostName, start: string, days: number, name = `${host}.lab.test`) =>
  alter(
    path,
    `rm $f; keytool -genkeypair -keyalg EC -keystore $f -storetype ${path === jks ? "JKS" : "PKCS12"} -storepass ${password} \
      -keypass ${password} -dname CN=${name} -ext san=dns:${name} -startdate ${start} -validity ${days} 2>&1`,
  );

const ensemble: Suite = {
  services: "zookeeper",
  source: clusterFile({
    installation: installations.debian,
    nodes: nodesByName,
    settings: `dataLogDir = "/txlog/zookeeper"  # mesosc: allow storage-volatile a tmpfs is easy to fill
  sslQuorum = true
  ssl.quorum.keyStore.location = "${keystore}"
  ssl.quorum.keyStore.password = secret("file:password")
  ssl.quorum.trustStore.location = file("ca.pem")
  ssl.quorum.trustStore.type = PEM`,
  }),
  async open(log) {
    const environment = await openEnvironment(3, log);
    const { checkout, hosts } = environment;
    certify(checkout.folder, { z1: addresses.z1, z2: addresses.z2, z3: addresses.z3 }, 400);
    checkout.write("password", password);
    for (const host of [hosts.z1, hosts.z2, hosts.z3]) {
      await writeOnHost(host, "/etc/keys/server.pem", checkout.read(`${host.name}.pem`));
      await shell(host, `openssl pkcs12 -export -in /etc/keys/server.pem -out ${keystore} -passout pass:${password}`);
      await shell(
        host,
        `chmod 644 ${keystore}; cp ${keystore} ${jks}; mkdir /txlog; mount -t tmpfs -o size=100m disk /txlog`,
      );
    }
    return environment;
  },
};

const withJks = [keystore, jks] as const;
const withOption = (option: string) => ["heap = 64MB", `heap = 64MB  options = ["${option}"]`] as const;

const ensembleFaults: Readonly<Record<string, Fault>> = {
  "the start script is missing": {
    host: "z1",
    ...hide("/usr/share/zookeeper/bin/zkServer.sh"),
    finding: "error[software-missing]",
    message: /zkServer.sh doesn't exist/,
  },
  "the new version isn't installed": {
    host: "z1",
    edit: ["os = debian12", "os = debian13"],
    finding: "error[version-mismatch]",
    message: /3\.8\.0 is installed, not 3\.9/,
  },
  "Java is missing": {
    host: "z2",
    ...hide("/usr/bin/java"),
    finding: "error[software-missing]",
    message: /java doesn't exist/,
  },
  "Java rejects an option": {
    host: "z1",
    edit: withOption("-XX:+NoSuchOption"),
    finding: "error[jvm-option-rejected]",
    message: /Unrecognized VM option 'NoSuchOption'/,
  },
  "the user is missing": {
    host: "z3",
    ...alter("/etc/passwd", "sed -i /^zookeeper:/d $f"),
    finding: "error[user-missing]",
    message: /the user zookeeper/,
  },
  "the user can't read the keystore": {
    host: "z2",
    ...alter(keystore, "chmod 600 $f"),
    finding: "error[path-inaccessible]",
    message: /zookeeper can't read \/etc\/keys/,
  },
  "the user can't reach the data directory": {
    host: "z3",
    cause: "chmod 700 /txlog",
    repair: "chmod 755 /txlog",
    finding: "error[path-inaccessible]",
    message: /can't enter \/txlog/,
  },
  "a disk in fstab isn't mounted": {
    host: "z2",
    ...alter("/etc/fstab", "echo 'LABEL=data /var/lib/zookeeper ext4 nofail 0 0' >>$f"),
    finding: "error[mount-missing]",
    message: /^\/var\/lib\/zookeeper is in fstab/,
  },
  "the disk of a mount unit isn't mounted": {
    host: "z2",
    cause: `printf '[Mount]\\nWhat=/dev/none\\nWhere=/var/lib/zookeeper\\n' >/etc/systemd/system/var-lib-zookeeper.mount`,
    repair: "rm /etc/systemd/system/var-lib-zookeeper.mount",
    finding: "error[mount-missing]",
    message: /^\/var\/lib\/zookeeper is in fstab or has a mount unit/,
  },
  "a disk is full": {
    host: "z1",
    cause: "! cat /dev/zero >/txlog/filler",
    repair: "rm /txlog/filler",
    finding: "error[disk-full]",
    message: /\/txlog\/zookeeper is full/,
  },
  "a process outside any service holds a new port": {
    host: "z3",
    edit: ["sslQuorum", "electionPort = 3999\n  sslQuorum"],
    cause: `systemd-run --quiet --scope --slice=user-0.slice --unit=session-1 python3 -m http.server 3999 >/dev/null 2>&1 &
      until ss -Hltn sport = :3999 | grep -q .; do sleep 0.2; done`,
    repair: "systemctl stop session-1.scope",
    finding: "error[port-taken]",
    message: /port 3999 .* PID \d+ \(python3\), outside any service/,
  },
  "the node's own name resolves to 127.0.1.1": {
    host: "z1",
    ...alter("/etc/hosts", "sed -i 's/.* z1.lab.test/127.0.1.1 z1.lab.test/' $f"),
    finding: "error[name-unresolved]",
    message: /z1.lab.test resolves to the loopback address 127.0.1.1/,
  },
  "a peer's name doesn't resolve": {
    host: "z1",
    ...alter("/etc/hosts", "sed -i /z2.lab.test/d $f"),
    finding: "warning[name-unresolved]",
    message: /z2.lab.test doesn't resolve/,
  },
  "a firewall drops a peer's election port": {
    host: "z2",
    cause: `nft 'add table ip test; add chain ip test out { type filter hook input priority 0; }
      add rule ip test out ip saddr ${addresses.z3} tcp sport 3888 tcp flags syn,ack drop'`,
    repair: "nft delete table ip test",
    finding: "warning[port-filtered]",
    message: /port 3888 .* of z3.lab.test: no response/,
  },
  "the heap exceeds the memory": {
    host: "z1",
    edit: ["heap = 64MB", "heap = 900GB"],
    finding: "warning[memory-insufficient]",
    message: /the heap is 921600 MB/,
  },
  "the operating system is a different one": {
    host: "z3",
    ...alter("/usr/lib/os-release", `printf 'ID=ubuntu\\nVERSION_ID="24.04"\\n' >$f`),
    finding: "warning[platform-mismatch]",
    message: /runs ubuntu 24.04, not Debian 12/,
  },
  // The hosts share the kernel's clock.
  "a clock is ten minutes ahead": {
    host: "z2",
    cause: `printf '#!/bin/sh\\nexec /usr/bin/date -d "10 min" "$@"\\n' >/usr/local/bin/date; chmod +x /usr/local/bin/date`,
    repair: "rm /usr/local/bin/date",
    finding: "warning[clock-skewed]",
    message: /\d{3} s ahead of/,
  },
  "a PKCS#12 keystore has expired": {
    host: "z1",
    ...alter(
      keystore,
      `pem=/etc/keys/server.pem; openssl req -new -key $pem -subj /CN=old | openssl x509 -req -CA $pem -CAkey $pem -days -1 2>/dev/null |
        openssl pkcs12 -export -inkey $pem -out $f -passout pass:${password}`,
    ),
    finding: "error[keystore-unusable]",
    message: /server.p12 expired on/,
  },
  "a self-signed certificate has expired": {
    host: "z1",
    ...reissue(keystore, "z1", "-10d", 5),
    finding: "warning[keystore-unusable]",
    message: /server.p12 expired on/,
  },
  "a PKCS#12 keystore has a different password": {
    host: "z2",
    ...alter(keystore, "openssl pkcs12 -export -in /etc/keys/server.pem -out $f -passout pass:different"),
    finding: "error[keystore-unusable]",
    message: /the password of .* is wrong/,
  },
  "a JKS keystore is about to expire": {
    host: "z3",
    edit: withJks,
    ...reissue(jks, "z3", "-1d", 5),
    finding: "warning[keystore-unusable]",
    message: /server.jks expires on/,
  },
  "a JKS keystore is for a different host": {
    host: "z3",
    edit: withJks,
    ...reissue(jks, "z3", "-1d", 400, "z1.lab.test"),
    finding: "warning[keystore-unusable]",
    message: /is for z1.lab.test, not for z3.lab.test/,
  },
};

const mesos: Suite = {
  services: "zookeeper,mesos-master,mesos-slave,marathon",
  source: `cluster c {
  os = debian12
  firewall = none
  versions { mesos = ${daemonVersions.mesos}  marathon = ${daemonVersions.marathon} }
}
node z1 at ${addresses.z1}
node z2 at ${addresses.z2}
ensemble main on z1 { jvm { heap = 64MB } } # mesosc: allow ensemble-single it is a test
masters on z1
agents on z2 { launcher = posix }
framework marathon on z1 { jvm { heap = 256MB }  mesos_user = root }
`,
  async open(log) {
    const install = (folder: string, names: readonly string[]) =>
      installPackages(folder, names, daemonVersions, "system");
    const environment = await openEnvironment(2, log, { install });
    // Marathon's package creates this user.
    await shell(environment.hosts.z1, "id marathon || useradd --system marathon");
    return environment;
  },
};

const mesosFaults: Readonly<Record<string, Fault>> = {
  "the agent's executable is missing": {
    host: "z2",
    ...hide("/usr/sbin/mesos-slave"),
    finding: "error[software-missing]",
    message: /mesos-slave doesn't exist/,
  },
  "the planned version of Mesos isn't installed": {
    host: "z1",
    edit: [`mesos = ${daemonVersions.mesos}`, "mesos = 1.10.0"],
    finding: "error[version-mismatch]",
    message: /1\.11\.0 is installed, not 1\.10\.0/,
  },
  "libmesos is missing": {
    host: "z1",
    ...hide("/usr/lib/libmesos.so"),
    finding: "error[software-missing]",
    message: /libmesos.so is not installed/,
  },
  "libmesos is damaged": {
    host: "z1",
    cause: "f=/usr/lib/libmesos.so; head -c 1000 $f >/root/short; mv $f /root/hidden; mv /root/short $f",
    repair: "mv /root/hidden /usr/lib/libmesos.so",
    finding: "error[software-missing]",
    message: /libmesos.so doesn't load/,
  },
  "Java is too old for Marathon": {
    host: "z1",
    edit: ["heap = 256MB", 'heap = 256MB  home = "/opt/java"'],
    cause: `mkdir -p /opt/java/bin; cp /bin/true /opt/java/bin/java; echo 'JAVA_VERSION="1.7.0_80"' >/opt/java/release`,
    repair: "rm -r /opt/java",
    finding: "error[java-mismatch]",
    message: /is Java 7/,
  },
  "Java is too new for Chronos": {
    host: "z1",
    edit: [
      "masters on z1",
      'masters on z1\nframework chronos on z1 { jvm { home = "/opt/java" }  zk_path = /chronos  chronos.user = root }',
    ],
    cause: 'ln -s "$(dirname "$(dirname "$(readlink -f /usr/bin/java)")")" /opt/java',
    repair: "rm /opt/java",
    finding: "error[java-mismatch]",
    message: /is Java 17/,
  },
  "Docker doesn't respond": {
    host: "z2",
    // Older versions don't support Docker with cgroup v2.
    edit: [
      "launcher = posix",
      'launcher = posix  version = 1.11.0-0.5.1  containerizers = [mesos, docker]  docker_socket = "/run/off.sock"',
    ],
    finding: "error[software-missing]",
    message: /Docker doesn't respond|docker is not installed/,
  },
  "the user of a framework's tasks is missing": {
    host: "z2",
    edit: ["mesos_user = root", "mesos_user = web"],
    finding: "error[task-user-missing]",
    message: /runs tasks as web/,
  },
  "the node's address is on no interface": {
    host: "z2",
    edit: ["launcher = posix", 'launcher = posix  ip = "10.81.0.99"'],
    finding: "error[address-missing]",
    message: /no interface has the address 10.81.0.99/,
  },
  "the cgroups version is a different one": {
    host: "z2",
    edit: ["os = debian12", "os = debian12  cgroups = v1"],
    finding: "warning[platform-mismatch]",
    message: /has cgroups v2, not v1/,
  },
};

for (const [title, suite, faults] of [
  ["preflight of an ensemble", ensemble, ensembleFaults],
  ["preflight of a Mesos cluster", mesos, mesosFaults],
] as const) {
  describe.skipIf(lacks(...rollouts))(title, () => {
    let environment: Environment;

    const states = (): Promise<string[]> =>
      Promise.all(
        Object.values(environment.hosts).flatMap((host) => (host.proc() === undefined ? [] : serviceState(host))),
      );

    /** Without the drift that a run records, such as a file whose owner no longer exists. */
    const stateFile = (): string => environment.checkout.read("out.deployed").replaceAll(/"files":"\w*"/g, "");

    async function preflight(source: string): Promise<PreflightJson["hosts"]> {
      environment.checkout.write("prod.mesos", source);
      const { output } = await environment.checkout.run(
        'mesosc preflight --ssh-config "$SSH_CONFIG" --format json 2>messages',
      );
      assert.notInclude(output, password);
      return (JSON.parse(output) as PreflightJson).hosts;
    }

    async function assertHealthy(): Promise<void> {
      const findings = (await preflight(suite.source)).flatMap((host) => host.findings);
      expect(findings.filter(({ allowed }) => allowed === null)).toEqual([]);
    }

    /** The restart gives each service a step. A warning wouldn't prevent it, so that run is a dry run. */
    async function assertReported({ host, edit, finding, message }: Fault): Promise<Result> {
      const source = edit === undefined ? suite.source : suite.source.replace(...edit);
      const [before, state] = [await states(), stateFile()];
      const findings = (await preflight(source)).find(({ node }) => node === host)?.findings ?? [];
      const found = findings.find((each) => message.test(each.message));
      assert(found !== undefined, `${host} has only these findings: ${JSON.stringify(findings)}`);
      assert.equal(`${found.severity}[${found.code}]`, finding);
      const isError = found.severity === "error";
      const flags = `${driver === playbook ? "-vvv" : ""} --set restart=${suite.services} ${isError ? "" : "--dry-run"}`;
      const result = await environment.checkout.rollOut(source, flags);
      (isError ? assertFailed : assertSucceeded)(result);
      const line = new RegExp(
        `(?:^|")${isError ? "" : "Warning: "}[^:"\\n]*${host}[^:"\\n]*: (.*) \\[${found.code}, prod.mesos:${found.range.start.line}\\]`,
        "gm",
      );
      const messages = Array.from(result.output.matchAll(line), ([, text = ""]) => text);
      assert.isTrue(
        messages.some((text) => message.test(text)),
        "the rollout didn't report the finding",
      );
      assert.notInclude(result.output, password);
      assert.deepEqual(await states(), before);
      assert.equal(stateFile(), state);
      return result;
    }

    beforeAll(async () => {
      environment = await suite.open(createLog(title));
    });
    afterAll(closeLabs);

    it("has no finding before, during or after the first rollout", async () => {
      await assertHealthy();
      const result = await environment.checkout.rollOut(suite.source, defaultTimeout, { deadline: 900 });
      assertSucceeded(result);
      assert.notInclude(result.output, "Warning:");
      await assertHealthy();
    });

    it.for(Object.entries(faults))("%s", async ([name, fault]) => {
      const host = environment.hosts[fault.host];
      await shell(host, fault.cause ?? "");
      const outcome = await assertReported(fault).catch((error: Error) => error);
      await shell(host, fault.repair ?? "");
      const failure = outcome instanceof Error ? outcome : undefined;
      appendRow(
        "preflight.md",
        { name, failure, rollouts: outcome instanceof Error ? [] : [outcome] },
        { finding: fault.finding },
      );
      expect(failure).toBeUndefined();
    });

    it("has no finding after the repairs", assertHealthy);
  });
}
