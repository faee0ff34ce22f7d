// The rollout lock, with CI jobs, concurrent runs and a full disk.
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertFailed, assertFinishes, assertNoOutage, assertSucceeded } from "./harness/assertions.ts";
import { assertUntouched, untilServing } from "./harness/assertions.ts";
import { brokenChange, clusterFile, harmlessChange, ignorePreflight } from "./harness/cluster-files.ts";
import { firstToStop, pids, shell } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const slowRestart = (): string => `--set restart=zookeeper --set pause=${scaledSeconds(15)}`;

scenario("a CI job fails, and the next one runs in another container", {}, async (run) => {
  const next = run.clone("next");
  assertFailed(await run.checkout.rollOut(brokenChange, ignorePreflight, { container: "job-1" }), "the first job");
  assertSucceeded(await next.rollOut(harmlessChange, "", { container: "job-2" }), "the next job");
  assertNoOutage(run);
});

scenario("two containers with the same host name and user run at once", {}, async (run) => {
  const second = run.clone("second");
  const job = run.checkout.rollOut(clusterFile(), slowRestart(), { container: "runner" });
  await firstToStop(run.servers);
  const secondResult = await second.rollOut(clusterFile(), "--set restart=zookeeper", { container: "runner" });
  const firstResult = await job;
  assertFailed(secondResult, "the second job");
  assertSucceeded(firstResult, "the first job");
  assertNoOutage(run);
});

scenario("a colleague takes the lock from a run in progress", {}, async (run) => {
  const colleague = run.clone("colleague");
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(clusterFile(), slowRestart());
  const { first, others } = await firstToStop(run.servers);
  await untilServing(run, [first]);
  const takeover = await colleague.rollOut(clusterFile(), "--set unlock=true", { container: "laptop" });
  const result = await job;
  await assertUntouched(others, before);
  assertFailed(result, "the run that lost its lock");
  assertSucceeded(takeover, "the colleague's run");
  await assertFinishes(run, clusterFile());
  assertNoOutage(run);
});

/** Moves mesosc's records to a small file system, and fills it. */
const fillDisk = `cp -a /var/lib/mesosc /root/records
mount -t tmpfs -o size=4m,mode=700 disk /var/lib/mesosc
cp -a /root/records/. /var/lib/mesosc/
! cat /dev/zero >/var/lib/mesosc/filler`;

scenario("a disk is full when the run takes the lock", {}, async (run) => {
  const { z1 } = run.hosts;
  await shell(z1, fillDisk);
  assertFailed(await run.checkout.rollOut(harmlessChange));
  await shell(z1, "rm /var/lib/mesosc/filler");
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});
