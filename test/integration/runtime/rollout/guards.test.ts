// The host's side of a rollout that fails closed: the lock, permits, data checks, secrets and log excerpts.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { addRequiredSettings } from "../../../releases/old-defaults.ts";
import { joinedScripts, printedBy } from "./host-scripts.ts";

const take = (holder: string, replaces = ""): string =>
  `holder=${holder} replaces=${replaces} bash /node.sh gather | grep -E '^(locked|problem)' | cut -d ' ' -f 1,3`;

const permit = (boot: string, seconds: number): string =>
  `permit="${boot} $(($(cut -d . -f 1 /proc/uptime) + ${String(seconds)}))"`;

const thisBoot = "$(</proc/sys/kernel/random/boot_id)";

describe.skipIf(lacks("namespaces", "iproute2", "util-linux"))("a host", () => {
  test("grants its lock to one run, until that run releases it or another run replaces it", async () => {
    const steps = [take("one"), take("two"), "holder=two bash /node.sh release", take("two", "other")];
    steps.push(take("two", "one"), take("one"), "holder=two bash /node.sh release", take("one"), "echo free");
    expect(await printedBy(steps.join("\n"))).toBe("locked one\nlocked one\nlocked two\nfree");
  });

  test("runs several copies of a repeatable command one after the other", async () => {
    const copies = (command: string): string =>
      `for _ in {1..8}; do { holder=one bash /node.sh ${command} 'c 1' $(seq 4000) || echo failed; } & done; wait`;
    const steps = [take("one"), copies("intend"), copies("release"), "cd /var/lib/mesosc; wc -l *"];
    expect(await printedBy(steps.join("\n"))).toBe("2000 machines-c-1");
  });

  test("reports an empty lock as held, and leaves none behind on a full disk", async () => {
    const steps = `mkdir /var/lib/mesosc; mount -t tmpfs -o size=8k none /var/lib/mesosc; : >/var/lib/mesosc/rollout
${take("one")}; rm /var/lib/mesosc/rollout; head -c 9k /dev/zero >/var/lib/mesosc/fill 2>/dev/null
holder=one bash /node.sh gather | head -n 1; ls /var/lib/mesosc`;
    expect(await printedBy(steps)).toBe(
      "locked unknown\nproblem the lock in /var/lib/mesosc can't be written: No space left on device\nfill",
    );
  });

  test.each([
    ["the run has lost its lock", `holder=two ${permit(thisBoot, 600)}`, "This run has lost its lock"],
    ["it has rebooted", `holder=one ${permit("another-boot", 600)}`, "The host has rebooted"],
    ["the command is late", `holder=one ${permit(thisBoot, -1)}`, "The command arrived too long after"],
  ])("refuses every disruptive command if %s", async (_, variables, message) => {
    const steps = `roll a quorum; ${take("one")}; pack a port; rm /calls
for command in change revert pause hand_over take_over stop; do ${variables} bash /programs/a.sh $command 'c 1' a </dev/null; done
now; cat /calls 2>/dev/null`;
    const lines = (await printedBy(steps)).split("\n");
    expect(lines).toEqual([...Array.from({ length: 6 }, () => expect.stringContaining(message)), "./quorum"]);
  });

  test("checks the permit again after it has pulled an image", async () => {
    const steps = `roll a quorum; ${take("one")}; pack a port
printf '#!/bin/sh\\n[ $1 = pull ] && rm /var/lib/mesosc/rollout\\n' >/usr/local/sbin/docker; chmod +x /usr/local/sbin/docker
load_image=a:2 holder=one ${permit(thisBoot, 600)} bash /programs/a.sh change 'c 1' </dev/null; now`;
    expect(await printedBy(steps)).toMatch(/This run has lost its lock.*\n\.\/quorum$/s);
  });

  test.each([
    ["is unchanged", "true", "0 ./port ours"],
    ["has another ID", "echo other >/srv/a/log/mesosc.id", "2 ./quorum other"],
    ["has no ID", "rm /srv/a/log/mesosc.id", "2 ./quorum"],
  ])("only changes a service whose data still has the probed ID: the data %s", async (_, change, expected) => {
    const steps = `data='log *'; directories=/srv/a; export data_id=ours; mkdir -p /srv/a/log; echo 1 >/srv/a/log/x; roll a quorum
directories=/srv/b; pack a port; export probed_id=$(bash /programs/a.sh probe a | sed -n 's/^report a data-id //p'); ${change}
roll a port; echo $? $(now) $(cat /srv/[ab]/log/mesosc.id 2>/dev/null)`;
    expect(await printedBy(steps)).toBe(expected);
  });

  test("flushes new and removed files to the disk before it reports success", async () => {
    const steps = `roll a quorum; echo 'echo $(ls /etc/t) >/flushed' >>/usr/local/sbin/sync
roll a port; cat /flushed; bash /node.sh stop 'c 1' a; echo "[$(cat /flushed)]"`;
    expect(await printedBy(steps)).toBe("port\n[]");
  });

  test("doesn't resync a member that is running but not responding", async () => {
    const steps = `data='log *'; directories=/srv/a; port=8098; roll a quorum; mkdir -p /srv/a/log; echo 1 >/srv/a/log/x
echo request=/health >>/var/lib/mesosc/a.facts; export fresh=True resync=True
roll a quorum; echo $?; ls /srv/a/log; service a stop; roll a quorum; echo $?; ls /srv/a/log`;
    expect(await printedBy(steps)).toBe("2\nx\n0");
  });

  test("undoes a successful change, with its data move and its records", async () => {
    const steps = `data='log *'; directories=/srv/a; roll a quorum; mkdir -p /srv/a/log; echo 1 >/srv/a/log/x; cp /programs/a.tar /first
directories=/srv/b; roll a port; grep -c revertible /reply; bash /programs/a.sh revert | grep -v ^report
now; find /srv/[ab] -type f; cp /first /programs/a.tar; gather a`;
    expect(await printedBy(steps)).toBe("1\nRolled back; the service is healthy.\n./quorum\n/srv/a/log/x\nsame a");
  });

  test.each([
    ["is in place", "true", "present"],
    ["has vanished", "echo /srv/a/log >/var/lib/mesosc/a.data; rm /srv/a/log/*", "lost /srv/a/log"],
    ["was never seen", "rm -r /srv/a", "none /srv/a/log"],
    ["is on a missing disk", "echo '/dev/none /srv/a ext4 nofail 0 0' >/etc/fstab", "unmounted /srv/a"],
  ])("reports data that %s", async (_, change, state) => {
    const steps = `data='log *'; directories=/srv/a; roll a quorum; mkdir -p /srv/a/log; echo 1 >/srv/a/log/x; ${change}
bash /programs/a.sh probe a | sed -n 's/^report a data //p'`;
    expect(await printedBy(steps)).toBe(state);
  });

  test("doesn't mistake the leftovers of a failed resync for its data", async () => {
    const steps = `data='log *'; directories=/srv/a; roll a quorum; echo /srv/a/log >/var/lib/mesosc/a.data; service a stop; touch /broken
sed -i 's|^  start)|& mkdir -p /srv/a/log; touch /srv/a/log/mesosc.id;|' /usr/local/sbin/service
fresh=True resync=True roll a quorum; bash /programs/a.sh probe a | sed -n 's/^report a data //p'`;
    expect(await printedBy(steps)).toBe("lost /srv/a/log");
  });

  test("reports an unmanaged process that holds the service's port, and never mistakes it for the service", async () => {
    const steps = `port=8098; python3 -m http.server 8098 --bind 127.0.0.1 >/dev/null 2>&1 & server=$!
until exec 3<>/dev/tcp/127.0.0.1/8098; do /bin/sleep 0.1; done 2>/dev/null; exec 3>&-
pack a port; bash /programs/a.sh probe a | grep -E 'status|intruder'; roll a port; echo $?; kill $server`;
    expect(await printedBy(steps)).toMatch(
      /^report a status unknown\nreport a intruder port 8098 is held by PID \d+ \(python3\)\n3$/,
    );
  });

  test("doesn't report the service's own process as unmanaged if it exits during the check", async () => {
    const script = joinedScripts
      .replace("is_port_taken() {", "$& [ -e /listening ]; return;")
      .replace("\nis_running() {", '$& [ "${FUNCNAME[1]}" != report_intruder ] || rm -f /listening;');
    const steps =
      "port=8098; pack a port; touch /listening; bash /programs/a.sh probe a | grep -c intruder; ls /listening 2>&-";
    expect(await printedBy(steps, "", script)).toBe("0");
  });

  test("shows the first errors since the restart, without the health checks", async () => {
    const steps = `roll a quorum; echo 'ERROR from yesterday' >/var/log/a.log; touch /broken
sed -i '/start)/s|start)|start) { echo "Processing failed srvr"; echo "ERROR no such option"; seq 30; } >>/var/log/a.log;|' /usr/local/sbin/service
roll a port; sed -n 2,3p /changed`;
    expect(await printedBy(steps)).toMatch(/^logged ERROR no such option\nRolled back/);
  });

  test("queries the SysV script and reads its log if a systemd unit only starts that script", async () => {
    const steps = `mkdir -p /run/systemd/system /etc/init.d; pack a port
printf '#!/bin/sh\\necho ActiveState=active; echo MainPID=0\\n' >/usr/local/sbin/systemctl
printf '#!/bin/sh\\n. /answer\\n    supervise\\n' >/etc/init.d/a; chmod +x /usr/local/sbin/systemctl /etc/init.d/a
for answer in 'echo "(process 7)"; exit 0' 'echo starts it again; exit 1' 'exit 3'; do
  echo "$answer" >/answer; bash /programs/a.sh process
done
echo 'ERROR in the file' >/var/log/a.log; bash /programs/a.sh first_errors $'0\\n0'`;
    expect(await printedBy(steps)).toBe("running 7\nrestarting\nstopped\nERROR in the file");
  });

  test("finishes an interrupted change whose start time was lost in a power cut", async () => {
    const steps = `roll a quorum; cd /var/lib/mesosc; mkdir a.change; cp a.tar a.change/former.tar; : >a.change/began
roll a port; echo $?; gather a`;
    expect(await printedBy(steps)).toBe("0\nsame a");
  });

  test("keeps a new member running if it reports the wrong version, but may already be serving", async () => {
    const script = joinedScripts
      .replace("\nstate() {", "$& echo refused; return;")
      .replace("\nis_port_taken() {", "$& [ -e /running-a ]; return;")
      .replace("\nquery() {", "$& echo version: 1.0.0; return;");
    const steps = `data='log *' directories=/srv/a; export expects=runs; roll a quorum; service a stop
release=1.1.0 fresh=True roll a port; echo $?; now; service a status && echo running`;
    expect(await printedBy(steps, "", script)).toBe("5\n./port\nrunning");
  });

  test("moves the data aside again when it repeats an interrupted resync", async () => {
    const steps = `pack a port; mkdir -p /etc/d/data; cd /etc/d
for file in first second; do touch data/$file; bash /programs/a.sh empty_data_dir "" /etc/d/data "" DATE; done; echo data/ */*`;
    expect((await printedBy(steps)).split(" ").toSorted()).toEqual([
      "data.DATE-unused/second",
      "data.DATE/first",
      "data/",
    ]);
  });

  test("finds an error after many warnings", async () => {
    const steps = `pack a port
printf '%s\\n' 'WARN failed '{a..t} 'ERROR exiting' 'its cause' 'INFO' | bash /programs/a.sh errors_in 0 | tail -n 3`;
    expect(await printedBy(steps)).toBe("WARN failed h\nERROR exiting\nits cause");
  });

  test.each([124, 127])(
    "doesn't treat a SysV status command that exits with %i as a stopped service",
    async (status) => {
      const steps = `roll a port; sed -i '2i exit ${String(status)}' /usr/local/sbin/service
bash /programs/a.sh probe a | grep status`;
      expect(await printedBy(steps)).toBe("report a status unknown");
    },
  );

  test("hides the new and the deployed secrets in those errors", async () => {
    const steps = `secrets=me:old*; roll a quorum; touch /broken
sed -i '/start)/s|start)|start) echo "--failover --new me:new me:newer --old me:old* {}" >>/var/log/a.log;|' /usr/local/sbin/service
secrets=$'me:new\\nme:newer\\n{'; roll a port; sed -n 's/^logged --/--/p' /changed`;
    expect(await printedBy(steps)).toBe("--failover --new (not shown) (not shown) --old (not shown) {}");
  });

  test("redacts content that mesosc didn't write from a diff, except numeric values of its own keys", async () => {
    const steps = `with_lines=yes winning=/etc/t/extra.conf content=limit=1; roll a main
printf '%s\\n' limit=2 limit=hunter2 pin=1234 hunter2 >>/etc/t/main; echo Environment=PASSWORD=hunter2 >/etc/t/extra.conf
bash /programs/a.sh lines`;
    expect(await printedBy(steps)).toBe(`old /etc/t/extra.conf: (not shown)
old /etc/t/main: limit=1
old /etc/t/main: limit=2
old /etc/t/main: limit=(not shown)
old /etc/t/main: pin=(not shown)
old /etc/t/main: (not shown)
new /etc/t/main: limit=1`);
  });

  test("compares secrets with the deployed ones", async () => {
    const steps = `secret_digests=$'users 11\\npassword 22'; roll a main
secret_digests=$'users 33\\npassword 22'; pack a main; bash /programs/a.sh compare_secrets`;
    expect(await printedBy(steps)).toBe("equal password");
  });

  test("deployed by version 0.4.0 keeps its records, compares its secrets, and accepts a change", async () => {
    const folder = temporaryFolder();
    run("tar", [
      "-xzf",
      join(import.meta.dirname, "../../../../fixtures/released/9857d54/outputs.tar.gz"),
      "-C",
      folder,
    ]);
    // With Java 11, Marathon's private file differs from that of version 0.4.0 only in its header.
    const source = join(folder, "secrets.mesos");
    writeFileSync(source, readFileSync(source, "utf8").replace("debian12", "debian11"));
    addRequiredSettings(folder);
    const compile = (out: string, TOKEN: string) =>
      mesosc(["compile", "secrets.mesos", "-o", out, "--format", "ansible"], {
        folder,
        environment: { AGENT_PASSWORD: "opensesame", TOKEN },
      });
    await Promise.all([compile("same", "swordfish"), compile("other", "marlin")]);
    const steps = `cd /given; unchecked=True bash /given/secrets-ansible/m1/.services/marathon.sh change 'c 1' >/dev/null
export unchecked=marathon
eval "bash same/tasks/host.sh gather $(<same/m1/.services/gather)" | grep -E '^(same|changed|record) marathon|^report marathon status'
for each in same other; do bash $each/m1/.services/marathon.sh compare_secrets; done
bash /given/other/m1/.services/marathon.sh change 'c 1' | grep status; grep -c marlin /etc/default/marathon
echo 'TOKEN is marlin' | bash other/m1/.services/marathon.sh hide_secrets`;
    expect((await printedBy(steps, folder)).split("\n")).toEqual([
      "changed marathon",
      "record marathon c 1",
      "report marathon status working",
      "all-equal",
      "incomparable",
      "report marathon status working",
      "1",
      "TOKEN is (not shown)",
    ]);
  });
});
