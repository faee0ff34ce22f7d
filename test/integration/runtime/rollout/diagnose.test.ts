// The evidence that a host reports without systemd. test/scenarios/diagnosis.scenario.ts covers the journal.
import { describe, expect, test } from "vitest";
import { hostScript } from "../../../../src/operations/runtime-files.ts";
import { lacks } from "../../../helpers/needs.ts";
import * as scripts from "./host-scripts.ts";

const printedBy = (steps: string): Promise<string> => scripts.printedBy(steps, "", hostScript("status"));

const stub = (name: string, script: string): string =>
  `printf '#!/bin/sh\\n%s\\n' '${script}' >/usr/local/sbin/${name}; chmod +x /usr/local/sbin/${name}`;

const diagnose =
  "TZ=UTC secrets=s3cret bash /node.sh diagnose a unhealthy | cut -d ' ' -f 3- | grep -vE '^(last-line|written|recent)'";

describe.skipIf(lacks("namespaces", "iproute2", "util-linux"))("a host", () => {
  test("reports the ends in the log of a SysV script, and the errors before each", async () => {
    const log = `ERROR an earlier run
Tue Dec 29 10:00:00 UTC 2099 a ended with status 1
WARN an exception that it has survived
java.lang.OutOfMemoryError: with s3cret
Tue Dec 29 11:00:00 UTC 2099 a ended with status 137
ERROR a run that was stopped
Tue Dec 29 12:00:00 UTC 2099 a ended with status 143
ERROR the current run`;
    expect(await printedBy(`echo '${log}' >/var/log/a.log; ${diagnose}`)).toBe(`ended 4102221600 status 1
ended 4102225200 signal 9
ended 4102228800 signal 15
crash-error 1 ERROR a run that was stopped
crash-error 2 java.lang.OutOfMemoryError: with (not shown)
crash-error 3 ERROR an earlier run
log tail -n 200 /var/log/a.log
error ERROR the current run`);
  });

  test("reports the ends that upstart has logged", async () => {
    const syslog = `2026-12-29T10:00:00.5+00:00 m1 kernel: [ 12.3] init: a main process (77) terminated with status 1
2026-12-29T10:00:01.5+00:00 m1 kernel: [ 13.3] init: another main process (78) terminated with status 2
Dec 29 11:00:00 m1 init: a main process (79) killed by KILL signal`;
    const steps = `${stub("initctl", "echo a stop/waiting")}; mkdir -p /etc/init /var/log/upstart; touch /etc/init/a.conf
echo '${syslog}' >/var/log/syslog; echo 'Failed to load unknown flag' >/var/log/upstart/a.log; ${diagnose}`;
    expect(await printedBy(steps)).toMatch(
      /^ended 1798538400 status 1\nended \d+ signal KILL\ncrash-error 1 Failed to load unknown flag\nlog tail -n 200 \/var\/log\/upstart\/a.log\n/,
    );
  });

  test("doesn't attribute the errors of a stopped upstart job to an earlier crash", async () => {
    const steps = `${stub("initctl", "echo a stop/waiting")}; mkdir -p /etc/init /var/log/upstart; touch /etc/init/a.conf
printf 'Dec 29 11:00:00 m1 init: a main process (79) %s\\n' 'terminated with status 1' 'killed by TERM signal' >/var/log/syslog
echo 'ERROR of the stopped run' >/var/log/upstart/a.log; ${diagnose}`;
    expect(await printedBy(steps)).toMatch(/^ended \d+ status 1\nended \d+ signal TERM\ncrash-error 1 ERROR .*\nlog /);
  });

  test.each([
    ["start/post-stop", "third"],
    ["start/running, process 1", "second"],
  ])("separates the runs in the log of an upstart job that is %s", async (state, crashed) => {
    const steps = `${stub("initctl", `echo a ${state}`)}; mkdir -p /etc/init /var/log/upstart; touch /etc/init/a.conf
echo 'Dec 29 11:00:00 m1 init: a main process (79) terminated with status 1' >/var/log/syslog
printf 'Using config: zoo.cfg\\r\\nERROR %s\\r\\n' first second third >/var/log/upstart/a.log; ${diagnose} | grep ERROR`;
    expect(await printedBy(steps)).toBe(`crash-error 1 ERROR ${crashed}\nerror ERROR third`);
  });

  test.each([
    ["echo Connection refused", ""],
    ["exit 124", "report a unreached z2 2888"],
  ])("reports a leader's port only if it drops connections: %s", async (result, expected) => {
    const timeout = stub("timeout", `case $* in *3888) echo accepted ;; *) ${result} ;; esac`);
    const call = "service=a leader_ports='127.0.0.2 2888' bash /node.sh report_unreached z2 127.0.0.2 3888";
    expect(await printedBy(`${timeout}; ${call}`)).toBe(expected);
  });

  test.each(["0102", "20270102"])("finds the fatal line of Mesos with the date %s", async (date) => {
    const fatal = `F${date} 10:00:01.5 7 master.cpp:1655] Recovery failed`;
    const log = `printf '%s\\n' 'W${date} 10:00:00.5 7 a.cpp:1] Failed '{1..20} '${fatal}'`;
    expect(await printedBy(`${log} | service=a bash /node.sh errors_in 0`)).toBe(fatal);
  });

  // Marathon 1.9.109 has logged these lines.
  const refusal = "[2027-01-04 14:43:08,665] WARN  Error: Changing framework's principal is not allowed.";
  const provider = (name: string): string =>
    `[2027-01-04 14:42:58,399] WARN  A provider ${name} registered in SERVER runtime does not implement any provider interfaces applicable in the SERVER runtime. Due to constraint configuration problems the provider ${name} will be ignored.  (org.glassfish.jersey.internal.inject.Providers:MarathonHttpService STARTING)`;
  const resources = ["Plugins", "Groups", "Queue", "Apps", "Leader", "Pods", "Deployments", "Tasks", "Info"];

  test.each<[string, (name: string, index: number) => string, number]>([
    ["warnings that differ in a class name", (name) => provider(`mesosphere.marathon.api.v2.${name}Resource`), 2],
    ["errors that differ in a number", (_, index) => `ERROR Attempt ${String(index)} has failed`, 2],
    ["different warnings", (name) => `WARN ${name} is deprecated`, 9],
  ])("finds the reason for an exit after many %s", async (_, line, count) => {
    const log = [...resources.map(line), refusal].join("\n");
    const lines = (await printedBy(`service=a bash /node.sh errors_in 1 <<'END'\n${log}\nEND`)).split("\n");
    expect([lines.length, lines.at(-1)]).toEqual([count, refusal]);
  });

  test("reports the last lines of a run, however many errors precede them", async () => {
    const log = `printf '%s\\n' 'ERROR '{1..40} 'Lost leadership' "$(date) a ended with status 1" >/var/log/a.log`;
    const output = await printedBy(`${log}; bash /node.sh diagnose a healthy | grep last-line | tail -n 1`);
    expect(output).toBe("report a last-line 1 Lost leadership");
  });

  test("reports the recent warnings and errors of a healthy service, from the end of a huge log", async () => {
    const log = `
[a] WARN closing, with s3cret
java.io.IOException: Len error
\tat java.base/sun.Foo(Foo.java:1)
\tat org.apache.zookeeper.Foo(Foo.java:2)
Caused by: java.lang.Error: inner
[a] INFO a word such as ERROR, or not found
java.io.IOException: of that entry
Exception in thread "b" java.lang.Error
W20270102 10:00:00.5 7 a.cpp:1] odd
I20270102 10:00:01.5 7 a.cpp:1] newest`;
    const steps = `truncate -s 1G /var/log/a.log; echo '${log}' >>/var/log/a.log
secrets=s3cret bash /node.sh diagnose a healthy | sed -n 's/^report a recent //p'`;
    const omitted = /sun\.Foo|a word|of that entry|^$/;
    const expected = log.split("\n").filter((line) => !omitted.test(line));
    expect(await printedBy(steps)).toBe(expected.join("\n").replace("s3cret", "(not shown)"));
  });

  test("takes the level of a message instead of its words, if it has one", async () => {
    const log =
      "printf '%s\\n' '[a] INFO epoch not found, failing over' '[a] WARN odd' 'java: not found' 'Using config'";
    expect(await printedBy(`${log} | service=a bash /node.sh errors_in 0`)).toBe("[a] WARN odd\njava: not found");
  });

  test("dates the kernel's OOM kills by its own clock", async () => {
    const dmesg = 'echo "[$(cut -d " " -f 1 /proc/uptime)] Out of memory: Killed process 7 (java) total-vm:1kB"';
    const output = await printedBy(`${stub("dmesg", dmesg)}; bash /node.sh describe_host | cut -d ' ' -f 2`);
    const [now = 0, killed = 0] = output.split("\n").map(Number);
    expect(Math.abs(now - killed)).toBeLessThan(5);
  });

  test.each([
    ["3000278", "1"],
    ["3000278\r", "1"],
    ["-5", "0"],
    ["1952805748", "0"],
  ])("takes an entry of %s bytes for corruption only if that length is implausible", async (length, status) => {
    const log = `Unable to load database on disk\njava.io.IOException: Unreasonable length = ${length}`;
    const steps = `echo '${log}' | log_corruption='Unable to load' bash /node.sh shows_corruption; echo $?`;
    expect(await printedBy(steps)).toBe(status);
  });
});
