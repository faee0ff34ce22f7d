// The libraries on a host that has an earlier version of them.
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { addRequiredSettings } from "../../../releases/old-defaults.ts";
import { printedBy } from "./host-scripts.ts";

/** `state OUT` prints how `gather` classifies the agent. */
const prelude = `cd /given
export unchecked=mesos-slave
cp -a same /earlier && LC_ALL=C sed -i 's/of all start guards/of all older guards/' /earlier/s1/.services/mesos-slave.sh
bash \${deployed:-/earlier}/s1/.services/mesos-slave.sh change 'c 1' >/reply || cat /reply >&2
: >/calls
state() {
  echo $(holder= eval "bash $1/tasks/host.sh gather $(<$1/s1/.services/gather)" | sed -n 's/^\\([a-z-]*\\) mesos-slave$/\\1/p')
}
agent() { bash "/given/$1/s1/.services/mesos-slave.sh" "\${@:2}"; }
update() { echo me >/var/lib/mesosc/rollout; holder=me agent same update_scripts 'c 1' >/dev/null; echo "status $?"; }
guard() { sh /etc/mesosc/mesos-slave-guard.sh 2>&1; echo "guard $?"; }
`;

describe.skipIf(lacks("namespaces", "iproute2"))("the scripts of a service", () => {
  const folder = temporaryFolder({}, afterAll);
  const linesOf = async (steps: string, variables = ""): Promise<readonly string[]> =>
    (await printedBy(`${variables}\n${prelude}${steps}`, folder)).split("\n");

  beforeAll(async () => {
    run("tar", [
      "-xzf",
      join(import.meta.dirname, "../../../../fixtures/released/3b8df33c/outputs.tar.gz"),
      "-C",
      folder,
    ]);
    addRequiredSettings(folder);
    for (const [out, AGENT_PASSWORD] of [
      ["same", "opensesame"],
      ["other", "rotated"],
    ] as const) {
      const environment = { AGENT_PASSWORD, TOKEN: "swordfish" };
      await mesosc(["compile", "secrets.mesos", "-o", out, "--format", "ansible"], { folder, environment });
    }
  });

  test("are replaced without a restart, unless any other file changes", async () => {
    const steps =
      "state other; state same; update; state same; guard; grep -cE 'start|stop' /calls; ls /etc/mesosc/lib";
    expect(await linesOf(steps)).toEqual([
      "changed",
      "same old-scripts",
      "status 0",
      "same",
      "guard 0",
      "0",
      "start-guard.sh",
    ]);
  });

  test.each(["lib/start-guard.sh", "mesos-slave.tar"])(
    "work, and need no restart, after an update that failed at %s",
    async (file) => {
      const steps = `printf '#!/bin/sh\\ncase $3 in *${file}) exit 1 ;; esac\\nexec /bin/mv "$@"\\n' >/usr/local/sbin/mv
chmod +x /usr/local/sbin/mv; update; rm /usr/local/sbin/mv; guard; state same; update; state same`;
      expect(await linesOf(steps)).toEqual(["status 4", "guard 0", "same old-scripts", "status 0", "same"]);
    },
  );

  test("are the earlier ones again after a rollback", async () => {
    const steps = `touch /broken; agent other change 'c 1' >/dev/null; state same; guard`;
    expect(await linesOf(steps)).toEqual(["same old-scripts", "guard 0"]);
  });

  test("of mesosc 0.5.0, which have no libraries, are replaced with a restart, and return after a rollback", async () => {
    const steps = `state same; touch /broken; agent same change 'c 1' >/dev/null; ls /etc/mesosc/lib; guard
rm /broken; agent same change 'c 1' >/dev/null; state same; guard`;
    const lines = await linesOf(steps, "deployed=/given/secrets-ansible");
    expect(lines).toEqual(["changed", "guard 0", "same", "guard 0"]);
  });

  test("accept the library of another cluster's version, and keep it for that cluster", async () => {
    const steps = `update; echo '# later' >>/etc/mesosc/lib/start-guard.sh; state same
(cd /var/lib/mesosc && tar -C / -cf other.tar etc/mesosc/lib/start-guard.sh && tar -tf other.tar >other.files && echo 'd 2' >other.owner)
state same; agent same clashes 'c 1'; agent same stop 'c 1' mesos-slave; ls /etc/mesosc /etc/mesosc/lib | grep guard`;
    expect(await linesOf(steps)).toEqual(["status 0", "changed drifted", "same", "start-guard.sh"]);
  });

  test("block the start if the library is empty, truncated or missing", async () => {
    const damage = ["sed -i '/^find_directories$/,$d'", "truncate -s 0", "rm"];
    const steps = damage.map((command) => `${command} /etc/mesosc/lib/start-guard.sh; guard`).join("\n");
    const refusal = [
      "mesosc: not starting mesos-slave: /etc/mesosc/lib/start-guard.sh is missing or damaged.",
      "guard 1",
    ];
    expect(await linesOf(`update\n${steps}`)).toEqual(["status 0", ...refusal, ...refusal, ...refusal]);
  });
});
