// A server that lacks 600 updates becomes the leader, and then all servers stop. Their files don't show which side is right.
import { expect, it } from "vitest";
import type { CopiesJson } from "../../src/operations/backup/restore/copies-json.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { diverge, elect, followAdvice, mesosc, open, serversOf } from "./harness/divergence.ts";
import { ssh, systemctl, unsafeFile, values } from "./harness/divergence.ts";
import { defaultTimeout, driver } from "./harness/driver.ts";
import { isListening, shell } from "./harness/hosts.ts";

const options = { timeout: scaledSeconds(1500) * 1000 };
const file = unsafeFile('backup { to = "/srv/backup"  every = 24h  keep = 1 }');

it.skipIf(lacks(...rollouts))("either side of a disagreement is saved and restored", options, async (test) => {
  const environment = await open(test);
  const { checkout } = environment;
  const servers = serversOf(environment);
  const backUp = (): Promise<string[]> =>
    Promise.all(
      servers.map((host) => shell(host, "/etc/mesosc/zookeeper-backup.sh run >/tmp/log && tail -n 1 /tmp/log")),
    );
  const list = async (): Promise<CopiesJson> =>
    JSON.parse((await checkout.run(`mesosc restore --dry-run --format json ${ssh} 2>/dev/null`)).output) as CopiesJson;
  const restore = async (copy: string, stale: number): Promise<void> => {
    const args = `restore ${copy} --confirm main ${ssh} ${driver.restoreArguments(defaultTimeout)}`;
    assertSucceeded(await mesosc(environment, args), args);
    for (const server of servers) expect(await values(environment, server, "stale")).toBe(stale);
  };

  assertSucceeded(await checkout.rollOut(file, defaultTimeout));
  const earlier = await backUp();
  const culprit = await diverge(environment);
  const good = servers.filter((each) => each !== culprit);
  await elect(environment, culprit);

  for (let count = 0; count < 3; count++) await backUp();
  const backups = (await mesosc(environment, `backups ${ssh}`)).output;
  for (const server of good) expect(backups).toContain(`yes ${server.name}:${earlier[servers.indexOf(server)]}`);
  for (const { name } of good) expect(backups).toContain(`disagrees ${name}:`);
  const status = (await mesosc(environment, `status --ssh ${ssh}`)).output;
  expect(status).toContain(`${culprit.name} has diverged`);
  expect(backups + status).not.toMatch(/corrupt|damaged|failed/);

  await systemctl("stop", ...servers);
  expect((await mesosc(environment, `restore --confirm main ${ssh}`)).exit).toBe(1);
  expect(servers.some(isListening)).toBe(false);
  const { copies, ...listing } = await list();
  expect(listing).toMatchObject({ health: "down", disagreement: true, recommended: null });
  expect(copies.filter(({ damage }) => damage !== null)).toEqual([]);
  const [wrong, right, alsoRight] = [culprit, ...good].map(({ name }) =>
    copies.find(({ host, kind }) => host === name && kind === "server"),
  );
  expect([wrong?.side, right?.side].toSorted()).toEqual(["A", "B"]);
  expect(alsoRight?.side).toBe(right?.side);

  // The operator chooses the wrong side first, and then returns to the data that this has moved aside.
  await restore(wrong?.copy ?? "", 600);
  const aside = (await list()).copies.find(({ host, kind }) => host === right?.host && kind === "aside");
  await restore(aside?.copy ?? "", 0);
  await backUp();
  expect((await mesosc(environment, `status --ssh ${ssh}`)).output).not.toMatch(/has diverged|corrupt/);
  await followAdvice(environment);
  expect(await list()).toMatchObject({ health: "healthy", disagreement: false });
});
