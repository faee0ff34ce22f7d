// Advice that has to work as it is printed.
import { expect } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
const baseline = clusterFile({ settings });

scenario("two of three servers can't parse an edited setting, and a backup fails", { baseline }, async (run) => {
  const { checkout, hosts } = run;
  /** Waits until the status advises such a command, and runs it. */
  async function follow(advice: RegExp, flags = ""): Promise<string> {
    let command: string | undefined;
    await waitFor(`the advice ${advice}`, async () => {
      command = advice.exec(unwrapped((await checkout.run(`mesosc status --ssh ${ssh}`)).output))?.[1];
      return command !== undefined;
    });
    const result = await checkout.run(`${command} ${flags} ${ssh}`);
    assertSucceeded(result);
    return result.output;
  }

  const edit = "sed -i 's/^syncLimit=.*/syncLimit=10 # more/' /etc/zookeeper/conf/zoo.cfg";
  for (const host of [hosts.z1, hosts.z2]) await shell(host, `${edit}; systemctl restart zookeeper || true`);
  await shell(hosts.z2, "! MESOSC_BACKUP_PATIENCE=1 /etc/mesosc/zookeeper-backup.sh run");

  const refused = await checkout.run(`mesosc apply --yes ${ssh}`);
  expect.soft(refused.output).toContain("full_restart=zookeeper");
  expect.soft(refused.output).not.toContain("passed");
  const applied = await follow(/remedy +Run `(mesosc apply[^`]*)` to undo/, "--yes");
  expect.soft(applied).not.toMatch(/passed[^]*is healthy after/);
  expect.soft(applied).toContain("health check: passed");
  await untilServing(run, run.servers);

  expect.soft(await follow(/`(mesosc backups --take[^`]*)`/)).toContain("Saved and verified z2:");
  expect.soft((await checkout.run(`mesosc status --ssh ${ssh}`)).output).not.toContain("backup failed");
});
