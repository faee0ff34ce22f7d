// The guards that keep services from starting without their firewall, with the real nft in private network namespaces.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { aService, definition } from "../../../helpers/init.ts";
import { lacks } from "../../../helpers/needs.ts";
import { readJob } from "../../../helpers/upstart/job.ts";
import { printedBy } from "../../runtime/rollout/host-scripts.ts";

const cluster = (name: string, roles: string): string => `cluster ${name} { os = debian12  firewall = nftables }
node n at 10.0.0.1
ensemble main on n
${roles}
client app at 10.0.0.9 { zk = main/app }`;

const clusters = {
  mesos: cluster("a", "masters on n\nagents on n\nclient operators at 10.0.0.8 { uses = [masters] }"),
  plain: cluster("a", ""),
  renamed: cluster("b", ""),
};

const prelude = String.raw`
export holder=me
mkdir -p /var/lib/mesosc; echo me >/var/lib/mesosc/rollout
run() { output=$1; shift; bash /given/$output/n/.services/bundle@*-firewall.sh "$@"; }
guards() { ls /etc/mesosc /etc/systemd/system/*.service.d | grep -e firewall-guard -e firewall.conf; }
# The watcher pauses until /checks exists, and then adds a line for each check.
printf '#!/bin/sh\nuntil [ -e /checks ]; do /bin/sleep 0.2; done; echo >>/checks; exec /bin/sleep 0.1\n' >/usr/local/sbin/sleep
printf '#!/bin/sh\necho "$@" >>/logged\n' >/usr/local/sbin/logger; chmod +x /usr/local/sbin/logger
run mesos deliver 'a 1'
`;

describe.skipIf(lacks("namespaces", "iproute2", "nft"))("the firewall guard", () => {
  const folder = temporaryFolder({}, afterAll);

  beforeAll(async () => {
    for (const [name, source] of Object.entries(clusters)) {
      writeCluster(join(folder, `${name}.mesos`), source);
      const outcome = await mesosc(["compile", `${name}.mesos`, "--format", "ansible", "--output", name], { folder });
      if (outcome.exitCode !== 0) throw new Error(JSON.stringify(outcome));
    }
    const job = definition("upstart", "ubuntu14.04", aService({ name: "zookeeper" }));
    writeFileSync(join(folder, "pre-start"), readJob("1.12", job).script("pre-start") ?? "");
  });

  test.each([
    [
      "loads the table once if services start at the same time",
      `nft flush ruleset
for guard in /etc/mesosc/*.firewall-guard.sh{,,,,,}; do { sh $guard || echo failed; } & done | cut -d , -f 1
sh /etc/mesosc/a-firewall.sh verify && echo verified`,
      "mesosc: loaded the table mesosc-a verified",
    ],
    [
      "notices a flush that happened during a load",
      `printf '#!/bin/sh\\n/usr/sbin/nft "$@" || exit; [ "$1" != -f ] || /usr/sbin/nft flush ruleset\\n' >/usr/local/sbin/nft
chmod +x /usr/local/sbin/nft; /etc/mesosc/a-firewall.sh load 2>/dev/null; rm /usr/local/sbin/nft
sh /etc/mesosc/zookeeper.firewall-guard.sh >/dev/null; nft list tables`,
      "table inet mesosc-a",
    ],
    [
      "has a flushed table restored in the background, until an operator deletes it",
      `checked() { : >/checks; until [ $(wc -l </checks) -ge 2 ]; do /bin/sleep 0.05; done; nft list tables; }
nft flush ruleset; checked; rm /etc/mesosc/*.firewall-guard.sh; nft delete table inet mesosc-a; checked; echo open
run mesos deliver 'a 1'; nft flush ruleset; checked; cut -d , -f 1 /logged | uniq`,
      "table inet mesosc-a open table inet mesosc-a -t a-firewall -p daemon.warning -- mesosc: loaded the table mesosc-a",
    ],
    [
      "has one watcher, which verification requires, and which ends with the firewall",
      `watchers() { grep -ls 'watch$' --null-data /proc/[0-9]*/cmdline | cut -d / -f 3; }
run mesos deliver 'a 1'; pid=$(watchers | head -n 1); kill -- -$pid; until flock -n /run/*.watch true; do :; done
sh /etc/mesosc/a-firewall.sh verify || echo unwatched; run mesos deliver 'a 1'; sh /etc/mesosc/a-firewall.sh verify && echo verified
exec 5</run/mesosc-a-firewall.watch; run mesos remove_bundle bundle@a-firewall; : >/checks; flock 5; nft list tables; ls /run | grep firewall; echo ended`,
      "unwatched verified ended",
    ],
    [
      "fails the pre-start script of an upstart job, until the firewall is removed",
      `start() { sh -e /given/pre-start 2>&1 | grep -o 'not starting zookeeper'; echo $PIPESTATUS; }
start; rm /etc/mesosc/a-firewall.sh; start; run mesos remove_bundle bundle@a-firewall; start`,
      "0 not starting zookeeper 1 0",
    ],
    [
      "leaves with its service",
      "run plain deliver 'a 1'; guards",
      "zookeeper.firewall-guard.sh a-firewall.conf a-firewall.conf",
    ],
    [
      "stays if its service has moved to another cluster's firewall",
      "run renamed deliver 'b 1' >/dev/null; run mesos remove_bundle bundle@a-firewall; guards",
      "zookeeper.firewall-guard.sh b-firewall.conf b-firewall.conf",
    ],
    [
      "is added to a firewall that has other commands without deactivating that",
      `echo "deactivate='echo deactivated >/log'" >>/var/lib/mesosc/bundle@a-firewall.facts
: >/log; run plain deliver 'a 1'; cat /log`,
      "",
    ],
  ])("%s", async (_, steps, output) => {
    expect((await printedBy(prelude + steps, folder)).replaceAll("\n", " ")).toBe(output);
  });
});
