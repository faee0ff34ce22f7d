// Every supported version of Ansible accepts the playbook.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { ansibles } from "../../helpers/ansibles.ts";
import { runInBash } from "../../helpers/console.ts";
import { temporaryFolder } from "../../helpers/folder.ts";

const walkthrough = readFileSync(join(import.meta.dirname, "../../../fixtures/walkthrough/cluster.mesos"));

describe.each(ansibles)("$name", ({ name, isPresent, environment }) => {
  it.skipIf(!isPresent)("accepts the playbook", async () => {
    const session = { folder: temporaryFolder({ "c.mesos": walkthrough }), environment };
    await runInBash("mesosc compile c.mesos -o out/ --format ansible", session);
    const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";
    expect(await runInBash(`${playbook} --syntax-check`, session)).toBe("\nplaybook: out/rollout.yml\n");
    const release = /[\d.]+$/.exec(name)?.[0] ?? "";
    expect(await runInBash(`${playbook} --version`, session)).toContain(`[core ${release}`);
  });

  it.skipIf(!isPresent)("fails without the generated inventory, instead of matching no host", async () => {
    const session = { folder: temporaryFolder({ "c.mesos": walkthrough, "own.ini": "" }), environment };
    await runInBash("mesosc compile c.mesos -o out/ --format ansible", session);
    const output = await runInBash("ansible-playbook -i own.ini out/rollout.yml; echo status $?", session);
    expect(output.replace(/\s+/g, " ")).toMatch(/This playbook requires its own inventory.* status [1-9]/);
  });
});
