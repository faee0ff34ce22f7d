// Runs the tests of the preflight script against the kernel, Java and OpenSSL, in private namespaces.
import { mkdtempSync, rmSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { hostScript } from "../../../src/operations/runtime-files.ts";
import { trialOptions } from "../../../src/operations/preflight/java.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { withPrivateMounts } from "../private-mounts.ts";

/** A line of `requirements` without its ID, and the outcomes that it reports. */
type Cases = Readonly<Record<string, string | RegExp>>;

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Tools are slow on a busy machine, and no test here may reach the deadline by accident. */
const patience = "preflight_seconds=100";

/** `setup` runs first, in a network of its own. `shell` runs the script, and `after` prints what else the test expects. */
function expectOutcomes(setup: string, cases: Cases, { shell = "bash", after = "", before = patience } = {}): string {
  const lines = Object.keys(cases).map((line, id) => `require ${id} ${line}`);
  const script = `${before}\n${hostScript("preflight")}\nrequirements() {\n${lines.join("\n")}\n}\npreflight\n`;
  const commands = `set -e; ip link set lo up; cd /srv\n${setup}\nprintf %s ${quoted(script)} | ${shell} -s\n${after}`;
  const { stdout, stderr, status } = withPrivateMounts(`exec unshare --net --uts bash -c ${quoted(commands)}`, "bash");
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  const outcomesOf = (id: number): string =>
    Array.from(stdout.matchAll(new RegExp(`^preflight ${id} (.*?) ?$`, "gm")), ([, outcome]) => outcome).join("; ");
  const expected = Object.entries(cases).map(([line, outcome]) => [
    line,
    typeof outcome === "string" ? outcome : expect.stringMatching(outcome),
  ]);
  expect(Object.fromEntries(Object.keys(cases).map((line, id) => [line, outcomesOf(id)]))).toEqual(
    Object.fromEntries(expected),
  );
  return stdout;
}

/** Servers with a million znodes, for a minute: 2181 answers `mntr`, 2182 only `srvr`, and 2281 requires a client certificate. */
const fourLetterServers = String.raw`
import os, socket, ssl, threading, time
mntr = {b"mntr": b"zk_znode_count\t1000000\nzk_approximate_data_size\t1.03E9\n"}
tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile="crt")
tls.load_cert_chain("store.pem")
tls.verify_mode = ssl.CERT_REQUIRED
listen = lambda port: socket.create_server(("127.0.0.1", port))
servers = [(listen(2181), mntr), (listen(2182), {b"srvr": b"Node count: 1000000\n"}), (tls.wrap_socket(listen(2281), server_side=True), mntr)]
def serve(server, answers):
    while True:
        with server.accept()[0] as client: client.sendall(answers.get(client.recv(4), b""))
if os.fork() == 0:
    os.closerange(0, 3)
    for each in servers: threading.Thread(target=serve, args=each, daemon=True).start()
    time.sleep(60)
`;

const asNobody = "chroot --userspec=nobody:nogroup / bash";

test.skipIf(lacks("shellcheck"))("shellcheck has no warnings", () => {
  // Functions are called by name, and `preflight` sets the environment of all of them.
  const flags = ["--shell=bash", "--severity=info", "--exclude=SC2030,SC2031,SC2317,SC2329", "-"];
  expect(run("shellcheck", flags, hostScript("standalonePreflight")).stdout).toBe("");
});

test("no file of the script needs a temporary file", () => {
  const code = hostScript("standalonePreflight");
  // Before version 5.1, bash writes here-documents to /tmp.
  expect(code).not.toMatch(/<<|mktemp/);
});

describe.skipIf(lacks("namespaces", "dash", "iproute2", "java", "openssl", "python3"))("on a host", () => {
  test("storage that a reboot erases", ({ onTestFinished }) => {
    const folder = mkdtempSync("/var/tmp/storage-");
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const setup = `
      mkdir -p disk ram bound 'odd type' layers/upper layers/work layered /var/lib/mesosc /etc/tmpfiles.d
      mkdir root; mount --bind / root; mount --bind root${folder} disk; mkdir -p disk/data/version-2 disk/empty/version-2 old/version-2
      touch disk/data/version-2/log.1 old/version-2/log.1 /etc/tmpfiles.d/tmp.conf
      mount -t ramfs ramfs ram; mount --bind /run bound; ln -s /run/absent disk/link; ln -s /srv/disk link
      mount -t overlay overlay -o 'lowerdir=/srv/disk,upperdir=/srv/layers/upper,workdir=/srv/layers/work' layered
      mount -t proc proc 'odd type'
      echo 'D /srv/disk/cleaned' >/etc/tmpfiles.d/cleaned.conf
      printf 'directories=%q\\n' $'/srv/old\\n/srv/disk/data' >/var/lib/mesosc/zk.facts`;
    const inMemory = "/run is in memory (tmpfs)";
    const odd = "the storage behind /srv/odd type (proc) can't be identified";
    expectOutcomes(setup, {
      "storage /srv/disk/new/data": "ok",
      "storage /srv/link/new": "ok",
      "storage /run/new/data": `volatile ${inMemory}`,
      "storage /srv/disk/link/data": `volatile ${inMemory}`,
      "storage /srv/disk/../ram": "volatile /srv/ram is in memory (ramfs)",
      "storage /srv/bound/data": "volatile /srv/bound is in memory (tmpfs)",
      "storage /srv/layered/data": "volatile /srv is in memory (tmpfs)",
      "storage /srv/disk/cleaned/data": "volatile systemd-tmpfiles empties /srv/disk/cleaned at boot",
      "storage '/srv/odd type'": `unidentified ${odd}`,
      "storage '/srv/odd type' imported 1 /srv/disk/data /version-2": `unknown ${odd}`,
      "storage '/srv/odd type/sys' imported 1 '/srv/odd type' /sys": `unidentified ${odd}`,
      "storage /run/data zk 1 /srv/disk/data /version-2": `volatile ${inMemory}`,
      "storage /run/data zk 2 '' /version-2": `moves ${inMemory}`,
      "storage /run/data imported 1 /srv/disk/data /version-2": `moves ${inMemory}`,
      "storage /run/data imported 1 /srv/disk/empty /version-2": `volatile ${inMemory}`,
      "storage /run/data new 1 '' /version-2": `volatile ${inMemory}`,
    });
  });

  test("a volume is in memory if any device below it is", () => {
    const setup = `mount -t tmpfs tmpfs /sys; cd /sys; mkdir -p class/block dev/block dm-0/slaves ram0/ram0p1 vda
      touch dm-0/dev ram0/ram0p1/partition; ln -s /sys/vda /sys/ram0/ram0p1 dm-0/slaves; mkdir zram1; touch zram1/dev
      ln -s /sys/dm-0 /sys/zram1 class/block; cd /srv; mkdir lvm zram; mount -t proc /dev/dm-0 lvm; mount -t proc /dev/zram1 zram`;
    expectOutcomes(setup, {
      "storage /srv/lvm": "volatile /dev/ram0 is in memory",
      "storage /srv/zram": "volatile /dev/zram1 is in memory",
    });
  });

  test("users, files, directories and disks", () => {
    const setup = `
      chmod 755 /srv; mkdir -p closed/data open owned/version-2 empty/version-2 full small ro inodes
      touch closed/file open/file open/secret open/shared owned/version-2/log.1 empty/version-2/mesosc.id 'open/a b'
      chmod 700 closed open/secret; chgrp users open/shared; chmod 640 open/shared; usermod -aG users nobody
      mount -t tmpfs -o size=4k tmpfs full; echo >full/file
      mount -t tmpfs -o size=1m tmpfs small; head -c 1000k /dev/zero >small/file
      mount -t tmpfs -o nr_inodes=1 tmpfs inodes
      mount -t tmpfs -o ro tmpfs ro
      echo '/dev/sdb /srv/txlog ext4 nofail' >/etc/fstab`;
    expectOutcomes(setup, {
      "user nobody": "ok",
      "user no-such-user": "missing",
      "access '/srv/open/a b' nobody read": "ok",
      "access /srv/open/shared nobody read": "ok",
      "access /srv/open/secret nobody read": "denied",
      "access /srv/open/secret 4711 read": "denied",
      "access /srv/closed/file nobody read": "denied",
      "access /srv/open/none nobody read": "missing",
      "user no-such-user created": "ok",
      "access /srv/open/file no-such-user read": "ok",
      "access /srv/open/secret no-such-user read": "denied",
      "access /srv/open/file root execute": "denied",
      "access /bin/sh nobody execute": "ok",
      "directory /srv/new/data nobody root": "ok",
      "directory /srv/new/data nobody user": "unwritable /srv",
      "directory /srv/owned nobody root": "ok",
      "directory /srv/owned/version-2 nobody root-if-empty": "unwritable /srv/owned/version-2",
      "directory /srv/empty/version-2 nobody root-if-empty": "ok",
      "directory /srv/closed/data nobody root": "closed /srv/closed",
      "directory /srv/closed/version-2 nobody root-if-empty": "ok",
      "directory /srv/open/file/data root root": "not-directory /srv/open/file",
      "directory /srv/ro/data root root": "read-only",
      "mount /srv/txlog/zk": "missing /srv/txlog",
      "mount /srv/new": "ok",
      "space /srv/new/data root 5 5000": "ok",
      "space /srv/full/data root 5 5000": "full",
      "space /srv/inodes root 5 5000": "no-inodes",
      "space /srv/small nobody 5 5000": "low 0 MB",
    });
  });

  const listen = `listen() {
      python3 -ISc 'import socket, sys, os, time
sockets = [socket.create_server((host, int(port)), family=socket.AF_INET6 if ":" in host else socket.AF_INET)
           for host, port in (each.rsplit(":", 1) for each in sys.argv[1:])]
pid = os.fork()
if pid: print(pid)
else: os.close(1); time.sleep(300)' "$@" 2>/dev/null </dev/null
    }`;

  test("ports, and the services that hold them", () => {
    const setup = `${listen}
      script() { printf '#!/bin/sh\\n%s\\n' "$2" >/etc/init.d/$1; chmod +x /etc/init.d/$1; }
      script own "echo 'own is running (process $(listen 0.0.0.0:2181))'"
      script deployed "echo 'deployed is running (process $(listen 0.0.0.0:2182))'"
      mkdir /var/lib/mesosc; touch /var/lib/mesosc/deployed.program
      script legacy 'echo running'; script stopped 'exit 3'; script broken 'exit 127'
      listen 0.0.0.0:3000 127.0.0.2:3001 127.0.0.1:3002 :::3003 ::1:3004 >/dev/null
      listen 0.0.0.0:4000 >/dev/null`;
    const holder = String.raw`PID \d+ \(python3\)$`;
    expectOutcomes(setup, {
      "port 2180 127.0.0.1 service:own": "ok",
      "port 2181 127.0.0.1 service:own": "ok",
      "port 2181 127.0.0.1 service:stopped service:own": "ok",
      "port 2181 127.0.0.1 service:stopped": new RegExp(`^held ${holder}`),
      "port 2182 127.0.0.1 service:own": new RegExp(`^managed ${holder}`),
      "port 3000 127.0.0.1 service:own": new RegExp(`^held ${holder}`),
      "port 3000 127.0.0.1 service:legacy": "ok",
      "port 3000 127.0.0.1 service:broken": /^unknown PID .* the state of broken is unknown$/,
      "port 3000 ::1 service:own": /^elsewhere/,
      "port 3001 127.0.0.1 service:own": new RegExp(`^elsewhere ${holder}`),
      "port 3002 127.0.0.1 service:own": /^held/,
      "port 3002 localhost service:own": /^held/,
      "port 3003 127.0.0.1 service:own": /^held/,
      "port 3004 0:0::1 service:own": /^held/,
      "port 3002 127.0.0.1 service:stopped port:3000": "ok",
      "port 4000 127.0.0.1 service:stopped port:3000": /^held/,
    });
  });

  test("a container that reads the files of a running service holds its port", () => {
    const setup = `${listen}
      printf '#!/bin/sh\\necho "running (process 99999)"\\n' | tee /etc/init.d/other >/etc/init.d/zk; chmod +x /etc/init.d/{zk,other}
      unshare --mount bash -c "$(declare -f listen | sed 's|python3 -ISc|python3 -X /etc/zk/zoo.cfg -ISc|'); listen 0.0.0.0:2181" >/dev/null`;
    expectOutcomes(setup, {
      "port 2181 127.0.0.1 service:zk": "ok",
      "port 2181 127.0.0.1 service:other": /^held/,
    });
  });

  test("addresses, names and connections", () => {
    // Nothing answers at the other end of the veth pair.
    const setup = `${listen}
      ip link add name v0 type veth peer name v1; ip link set v0 up; ip link set v1 up
      ip address add 10.99.0.1/24 dev v0; ip address add fd00::a:1/64 dev v0 nodad
      ip neighbor add 10.99.0.2 lladdr 02:00:00:00:00:02 dev v0; ip route add prohibit 10.98.0.0/24
      echo 'hosts: files' >/etc/nsswitch.conf; hostname own
      printf '127.0.1.1 own\\n10.99.0.1 zk1\\n10.99.0.2 zk2\\n' >/etc/hosts
      listen 10.99.0.1:2181 >/dev/null`;
    expectOutcomes(setup, {
      "address 10.99.0.1": "ok",
      "address 10.99.0.11": "missing",
      "address 127.0.0.5": "ok",
      "address FD00:0::a:1": "ok",
      "address fd00::a": "missing",
      "name zk1": "local 10.99.0.1",
      "name zk2": "remote 10.99.0.2",
      "name own": "loopback 127.0.1.1",
      "name own zk2": "loopback 127.0.1.1",
      "name own 127.0.0.2": "both-loopback 127.0.1.1",
      "name zk3": "unresolved",
      host_name: "loopback own",
      "connect zk1 2181 60": "ok",
      "connect 10.99.0.1 3888 60": "refused",
      "connect zk2 3888 3": "silent no response within 3 s",
      "connect 10.98.0.1 3888 60": "unreachable Permission denied",
      "connect 10.97.0.1 3888 60": "unreachable Network is unreachable",
      "connect zk3 3888 60": "unresolved",
    });
  });

  test("a connection that a busy host doesn't even begin is unknown", () => {
    const before = `${patience}\necho 'exec sleep 60' >/srv/slow; export BASH_ENV=/srv/slow`;
    const outcome = "unknown the host is too busy to open a connection within 1 s";
    expectOutcomes("", { "connect 127.0.0.1 2181 1": outcome }, { before });
  });

  test("memory, cgroups and the operating system", () => {
    const setup = `rm -f /etc/os-release /usr/lib/os-release; echo 'CentOS release 6.10 (Final)' >/etc/redhat-release`;
    expectOutcomes(setup, {
      "memory 1": "ok",
      "memory 99999999": /^less \d+ MB$/,
      cgroups: /^(v1|v2|hybrid|none)$/,
      "system rhel6 centos6": "ok",
      "system centos7": "other CentOS release 6.10 (Final)",
    });
    expectOutcomes(String.raw`rm /etc/os-release; printf 'ID="rocky"\nVERSION_ID="9.4"\n' >/etc/os-release`, {
      "system rhel9 rocky9": "ok",
      "system rocky8": /^other /,
    });
    const limit = (bytes: string): string =>
      `mount -t tmpfs tmpfs /sys/fs/cgroup; echo ${bytes} >/sys/fs/cgroup/memory.max`;
    expectOutcomes(limit("67108864"), { "memory 64": "ok", "memory 65": "less 64 MB" });
    expectOutcomes(limit("max"), { "memory 65": "ok" });
  });

  test("tools and cron", () => {
    // A new PID namespace hides the test host's own cron.
    const shell = "unshare --pid --fork --mount-proc bash";
    const setup = "mkdir bin; cp /bin/sleep bin/crond";
    const before = `${patience} PATH=/srv/bin:$PATH`;
    expectOutcomes(setup, { "tool tar": "ok", "tool no-such-tool": "missing", cron: "stopped" }, { shell, before });
    const started = `${before}; crond 300 >/dev/null & until grep -q crond /proc/$!/comm; do :; done`;
    expectOutcomes(setup, { cron: "ok" }, { shell, before: started });
  });

  test("software and its versions", () => {
    const setup = String.raw`
      mkdir -p 'my zk/lib' lib old; touch 'my zk'/lib/zookeeper{-jute,}-3.8.4.jar lib/plain.jar
      printf '#!/bin/sh\necho mesos 1.11.0\n' >mesos; printf '#!/bin/sh\necho Cannot connect >&2; exit 1\n' >docker
      chmod +x mesos docker; cp mesos 'a=b $c'
      mkdir -p app classes/a; touch classes/a/Main.class; (cd classes; python3 -IS -m zipfile -c ../app/main.jar a)
      install -m 600 app/main.jar app/closed.jar
      cp /bin/true lib/libmesos-1.4.0.so; ln -s libmesos-1.4.0.so lib/libmesos.so
      sed 's/libc\.so\.6/libX.so.6/' /bin/true >broken; chmod +x broken; sed 's/libc\.so\.6/libjvm.so/' /bin/true >jni.so`;
    expectOutcomes(setup, {
      "executable_version /srv/mesos nobody 1.11.0 ''": "ok",
      "executable_version /srv/mesos nobody 1.1.0 ''": "different 1.11.0",
      "executable_version '/srv/a=b $c' nobody 1.11.0 ''": "ok",
      "executable_version /srv/none root 1.11.0 ''": "missing",
      "executable_version /srv/broken root 1.11.0 ''": /^broken .*libX.so.6: cannot open shared object/,
      "jar_version 3.8.4 '/srv/none/*.jar' '/srv/my zk/lib/zookeeper-[0-9]*.jar'": "ok",
      "jar_version 3.9.0 '/srv/my zk/lib/zookeeper-[0-9]*.jar'": "different 3.8.4",
      "jar_version 3.9.0 '/srv/lib/zookeeper-[0-9]*.jar'": "missing",
      "jar_version 3.9.0 /srv/lib/plain.jar": "unversioned",
      "class_path nobody a/Main.class /srv/none '/srv/lib/*.jar' '/srv/app/*'": "ok",
      "class_path nobody a/Main.class /srv/app/main.jar /srv/app/closed.jar": "ok; no-jar /srv/app/closed.jar",
      "class_path nobody a/Other.class '/srv/app/*'": "no-class",
      "class_path nobody a/Main.class /srv/app '/srv/none/*' /srv/app/closed.jar": "empty",
      "class_path nobody a/Main.class /srv/classes": "ok",
      "command root /srv mesos": "ok",
      "command root /srv docker version": "failed Cannot connect",
      "command root /srv podman": "missing",
      "library libmesos.so nobody 1.1.0 /none:/srv/lib": "ok",
      "library /srv/lib/libmesos.so root 1.10.0 ''": "old 1.4.0",
      "library /srv/jni.so root 0 ''": "ok",
      "library /srv/jni.so root 0 '' libjvm": "ok",
      "library /srv/jni.so root 0 '' Java_org_": "unbound /srv/jni.so",
      "library libnone.so root 0 ''": "missing",
      "library /srv/broken root 0 ''": /^broken +libX.so.6 => not found/,
    });
  });

  test("Java and its options, without leaving a file", () => {
    const options = trialOptions([
      "-Xms900g",
      "-XX:SoftMaxHeapSize=900g",
      "-XX:+AlwaysPreTouch",
      "-XX:+UseSerialGC",
      "-Xlog:gc*:file=/srv/out/gc.log",
      "-Xloggc:/srv/out/gc8.log",
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:+LogVMOutput",
      "-XX:LogFile=/srv/out/vm.log",
      "-XX:+PerfDataSaveToFile",
      "-XX:StartFlightRecording=filename=/srv/out/a.jfr",
      "-javaagent:/srv/none.jar",
      "-Dcom.sun.management.jmxremote.port=1",
      "--add-opens",
      "java.base/java.lang=ALL-UNNAMED",
    ]);
    const setup = String.raw`
      mount -t tmpfs tmpfs /srv; cd /srv; mkdir -p out jdk8/jre/bin closed/bin wrapper
      cp /bin/false jdk8/jre/bin/java; echo 'JAVA_VERSION="1.8.0_392"' >jdk8/release
      cp /bin/false closed/bin/java; chmod 700 closed
      printf '#!/bin/sh\nexec %s "$@"\n' "$(command -v java)" >wrapper/java; chmod +x wrapper/java
      printf '#!/bin/sh\nexec "$JAVA_HOME/none/java" "$@"\n' >shim; chmod +x shim
      mount --bind out /tmp; touch /run/start; export _JAVA_OPTIONS=-Xnonsense`;
    const output = expectOutcomes(
      setup,
      {
        "java /srv/jdk8/jre/bin/java '' nobody 6 8": "ok",
        "java /srv/jdk8/jre/bin/java '' nobody 11 ''": "unsupported 8",
        "java java /srv/wrapper root 6 7": /^unsupported \d+$/,
        "java java /srv/out root 8 ''": "missing",
        "java /srv/none/bin/java '' root 8 ''": "missing",
        "java /srv/closed/bin/java '' nobody 8 ''": "denied /srv/closed/bin/java",
        "java /srv/closed/bin/java '' root 8 ''": "broken",
        [`jvm_options java /srv/wrapper root ${options.join(" ")}`]: "ok",
        "jvm_options java /srv/wrapper nobody -XX:+UseG2GC": "rejected Unrecognized VM option 'UseG2GC'",
        "java /srv/shim '' root 8 ''": /^unknown .srv.shim -version failed/,
        "jvm_options java /srv/wrapper root -XX:MaxRAM=1k -Xmx1k": /^unknown the trial failed: .*heap/,
        "jvm_options /srv/closed/bin/java '' nobody -server": "no-java",
        "jvm_options /srv/closed/bin/java '' root -server": /^unknown .* fails without them too$/,
      },
      { after: "echo changed: $(find /srv /run/layers -newer /run/start)" },
    );
    expect(output).toContain("changed:\n");
  });

  test("keystores in PEM, JKS and PKCS#12", () => {
    const setup = String.raw`
      issue() { openssl req -x509 -key key -subj /CN=common -days $2 $3 "$4" -out $1.crt; cat key $1.crt >$1.pem; }
      openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out key
      names='subjectAltName=IP:10.0.0.1,IP:fd00::1,DNS:*.example.com,DNS:zk9'
      issue good 90 -addext $names; issue soon 9 -addext $names; issue plain 90 -set_serial 1
      openssl x509 -in good.crt -signkey key -days -1 -out old.crt; cat key old.crt >old.pem
      openssl req -new -key key -subj /CN=zk | openssl x509 -req -CA good.crt -CAkey key -days -1 -out signed.pem 2>/dev/null
      export P='pass word'; echo "$P" >password; echo garbage >garbage
      openssl pkcs12 -export -in soon.pem -passout env:P -out soon.p12
      openssl pkcs12 -export -legacy -in good.pem -passout env:P -out legacy.p12
      openssl pkcs12 -export -nokeys -in good.crt -passout env:P -out trust.p12
      keytool -J-XX:TieredStopAtLevel=1 -J-XX:-UsePerfData -importkeystore -srckeystore soon.p12 -srcstorepass:env P \
        -destkeystore soon.jks -deststoretype JKS -deststorepass:env P 2>/dev/null
      keytool -J-XX:TieredStopAtLevel=1 -J-XX:-UsePerfData -J-Dkeystore.pkcs12.legacy -importcert -noprompt -file old.crt \
        -keystore marked.p12 -storepass:env P 2>/dev/null
      openssl pkey -in key -traditional | cat - good.crt >traditional.pem
      head -c 100 soon.jks >cut.jks
      echo 'hosts: files' >/etc/nsswitch.conf; echo '10.0.0.9 zk9' >/etc/hosts`;
    const expiring = /^expiring \d{4}-\d\d-\d\d$/;
    const output = expectOutcomes(setup, {
      "keystore /srv/good.pem 30 10.0.0.1 '' ''": "ok",
      "keystore /srv/good.pem 30 fd00:0::1 '' ''": "ok",
      "keystore /srv/good.pem 30 zk1.example.com '' ''": "ok",
      "keystore /srv/good.pem 30 10.0.0.9 '' ''": "ok",
      "keystore /srv/good.pem 30 a.zk1.example.com '' ''": /^ok; address/,
      "keystore /srv/good.pem 30 10.0.0.11 '' ''": /^ok; address 10.0.0.1, FD00:[0:]+1, \*.example.com, zk9$/,
      "keystore /srv/plain.pem 30 common '' ''": "ok",
      "keystore /srv/old.pem 30 '' '' ''": /^expired-self-signed \d{4}-/,
      "keystore /srv/signed.pem 30 '' '' ''": /^expired \d{4}-/,
      "keystore /srv/soon.p12 30 10.0.0.1 'pass word' ''": expiring,
      "keystore /srv/soon.p12 30 '' '' /srv/password": expiring,
      "keystore /srv/soon.p12 30 '' wrong ''": "password",
      "keystore /srv/soon.p12 30 '' '' ''": "unknown it can't be opened without its password",
      "keystore /srv/legacy.p12 30 10.0.0.1 'pass word' ''": "ok",
      "keystore /srv/trust.p12 30 '' 'pass word' ''": "invalid",
      "keystore /srv/soon.jks 30 10.0.0.1 'pass word' ''": expiring,
      "keystore /srv/soon.jks 5 10.0.0.2 '' ''": /^ok; address .*; unknown its password is not available$/,
      "keystore /srv/soon.jks 30 '' wrong ''": "password",
      "keystore /srv/cut.jks 30 '' '' ''": "invalid",
      "keystore /srv/garbage 30 '' '' ''": "invalid",
      "keystore /srv/none 30 '' '' ''": "missing",
      "truststore /srv/trust.p12 'pass word' ''": "unmarked",
      "truststore /srv/marked.p12 '' /srv/password": "ok",
      "truststore /srv/marked.p12 wrong ''": "password",
      "truststore /srv/marked.p12 '' ''": /^unknown/,
      "truststore /srv/soon.p12 'pass word' ''": "ok",
      "truststore /srv/soon.jks 'pass word' ''": "ok",
      "truststore /srv/soon.jks wrong ''": "password",
      "truststore /srv/old.crt '' ''": "ok",
      "truststore /srv/key '' ''": "empty",
      "store_format /srv/good.pem": "pem-with-key",
      "store_format /srv/traditional.pem": "pem",
      "store_format /srv/soon.p12": "binary",
    });
    expect(output).not.toContain("pass word");
  });

  test("misplaced data counts unless the rollout moves it", () => {
    const setup = String.raw`mkdir -p data logs /var/lib/mesosc/interrupted.change; touch data/log.1 logs/log.2
      cd /var/lib/mesosc; touch split.facts joint.facts; printf '/srv/%s\n' data logs >split.data; echo /srv/data >joint.data`;
    expectOutcomes(setup, {
      "misplaced /srv/data 'log.*' new /srv/data /srv/logs": "found",
      "misplaced /srv/data 'log.*' split /srv/data /srv/logs": "found",
      "misplaced /srv/data 'log.*' joint /srv/data /srv/logs": "ok",
      "misplaced /srv/data 'log.*' interrupted /srv/data /srv/logs": "ok",
      "misplaced /srv/logs 'snapshot.*' new /srv/data /srv/logs": "ok",
    });
  });

  test("the time for a snapshot follows from the size that the server reports", () => {
    const setup = String.raw`mkdir -p /var/lib/mesosc
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=zk -keyout key -out crt 2>/dev/null
      cat key crt >store.pem; openssl pkcs12 -export -in store.pem -out store.p12 -passout pass:secret
      echo 'port=2281 tls=yes key_store=/srv/store.pem' >/var/lib/mesosc/pem.facts
      echo 'port=2281 tls=yes key_store=/srv/store.p12 password=secret' >/var/lib/mesosc/p12.facts
      mkdir -p small/version-2; truncate -s 90M small/version-2/snapshot.1
      python3 -c ${quoted(fourLetterServers)}`;
    const short = "short `initLimit = 60`, which is enough for 1055 MB in 1000000 znodes";
    expectOutcomes(setup, {
      "sync_time zk 127.0.0.1 2181 /srv/none /srv/none 10 2000 30 20": short,
      "sync_time zk 127.0.0.1 2181 /srv/none /srv/none 60 2000 30 20": "ok",
      "sync_time pem 127.0.0.1 1 /srv/none /srv/none 10 2000 30 20": short,
      "sync_time p12 127.0.0.1 1 /srv/none /srv/none 10 2000 30 20": short,
      "sync_time zk 127.0.0.1 2182 /srv/small /srv/small 10 2000 30 20": /^short `initLimit = 30`.* in 1000000 znodes/,
    });
  });

  test("the time for a snapshot follows from the files of a server that doesn't answer", () => {
    const setup = String.raw`mkdir -p {large,small,logs,packed}/version-2 /var/lib/mesosc
      truncate -s 1G large/version-2/snapshot.1; touch -d '1 hour ago' large/version-2/snapshot.1; touch large/version-2/snapshot.2
      truncate -s 1M small/version-2/snapshot.1 packed/version-2/snapshot.1.gz; touch -d '1 hour ago' small/version-2/snapshot.1
      truncate -s 1G small/version-2/log.2; head -c 8M /dev/zero >logs/version-2/log.2
      printf 'directories=%q
' $'/srv/large
unset' >/var/lib/mesosc/moved.facts`;
    expectOutcomes(setup, {
      "sync_time zk 127.0.0.1 1 /srv/large /srv/large 10 2000 30 20": /^short `initLimit = \d+`/,
      "sync_time moved 127.0.0.1 1 /srv/none /srv/none 10 2000 30 20": /^short/,
      "sync_time zk 127.0.0.1 1 /srv/none /srv/none 1 1000 30 20": "ok",
      "sync_time zk 127.0.0.1 1 /srv/small /srv/small 1 1000 30 20": "ok",
      "sync_time zk 127.0.0.1 1 /srv/small /srv/logs 1 1000 30 20":
        /^unknown .* up to 10 MB, for which `initLimit = 10`/,
      "sync_time zk 127.0.0.1 1 /srv/packed /srv/packed 10 2000 30 20": /^unknown .* its snapshots are compressed/,
    });
    const closed = {
      "sync_time zk 127.0.0.1 1 /srv/closed/zk /srv/closed/zk 10 2000 30 20": /^unknown .* can't be read/,
    };
    expectOutcomes("mkdir -m 700 closed", closed, { shell: asNobody });
  });

  test("a test that needs root is unknown without it", () => {
    const setup = `${listen}; mkdir -m 700 closed; touch file; listen 0.0.0.0:2181 >/dev/null`;
    const unknown = "unknown this requires root";
    const cases = {
      "access /srv/file nobody read": "ok",
      "access /srv/file daemon read": unknown,
      "access /srv/closed/file nobody read": unknown,
      "access /srv/none daemon read": "missing",
      "directory /srv/data root root": unknown,
      "port 2181 127.0.0.1 service:zk": unknown,
      "port 2182 127.0.0.1 service:zk": "ok",
      "keystore /srv/closed/file 30 '' '' ''": unknown,
    };
    expectOutcomes(setup, cases, { shell: asNobody });
  });

  test("without a basic tool, nothing is reported as a fact", () => {
    const unknown = "unknown timeout is not installed";
    expectOutcomes("rm /usr/bin/timeout", { "command root /usr/bin true": unknown, "user root": unknown });
  });

  test("without find, the software to install is still known", () => {
    const cases = {
      "tool find": "missing",
      "user root": "ok",
      "directory /srv root root": "unknown find is not installed",
    };
    expectOutcomes("rm /usr/bin/find", cases);
  });

  test("an interrupted installation of a daemon belongs to its service", () => {
    const setup = "mkdir -p /var/lib/mesosc; : >/var/lib/mesosc/installing; echo a >/var/lib/mesosc/installing-daemons";
    expectOutcomes(setup, { installation: "ok", "installation a": "interrupted", "installation b": "ok" });
  });

  test("a failure of getent is unknown", () => {
    const unknown = "unknown getent failed";
    expectOutcomes("ln -sf /bin/false /usr/bin/getent", {
      "name localhost": unknown,
      "connect localhost 1 1": unknown,
    });
  });

  test("a test that hangs or doesn't exist is unknown", () => {
    const cases = {
      "command root /usr/bin sleep 600": "unknown no result within 3 seconds",
      nonsense: "unknown the test gave no result",
      "clock 2": "ok",
    };
    expect(expectOutcomes("", cases, { before: "preflight_seconds=3" })).toMatch(/^preflight end \d{13}$/m);
  });
});
