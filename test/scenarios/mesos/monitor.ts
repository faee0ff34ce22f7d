// Observes the masters and Marathon continuously, and measures their outages.
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import type { Lab } from "../../e2e/boot/lab.ts";
import { waitFor } from "../harness/hosts.ts";
import { scriptCommand, startInLab } from "../harness/scripts.ts";
import type { Endpoints, Observation } from "../scripts/watch-mesos.ts";
import { credentials, marathonAddresses, masterAddresses } from "./cluster-files.ts";

export interface Outages {
  readonly leaderSeconds: number;
  readonly marathonSeconds: number;
}

export interface Monitor {
  /** The first observation that starts after this call. */
  observe(): Promise<Observation>;
  /** The longest outages between a time and now. */
  outagesSince(time: number): Outages;
}

const endpoints: Endpoints = {
  masters: masterAddresses.map((address) => [`http://${address}:5050`, `https://${address}:5050`]),
  // A Marathon without credentials ignores them.
  marathons: marathonAddresses.map((address) =>
    Object.values(credentials).flatMap((user) => [`http://${user}@${address}:8080`, `https://${user}@${address}:8443`]),
  ),
};

/** Starts a monitor that ends with the lab. */
export function startMonitor(lab: Lab): Monitor {
  const watcher = startInLab(lab, [...scriptCommand("watch-mesos"), JSON.stringify(endpoints)]);
  const observations: Observation[] = [];
  createInterface(watcher.stdout ?? Readable.from([])).on("line", (line) =>
    observations.push(JSON.parse(line) as Observation),
  );
  const since = (start: number): Observation[] => observations.filter(({ time }) => time >= start);

  return {
    async observe() {
      const start = Date.now();
      await waitFor("the monitor", () => since(start).length > 0);
      return since(start)[0] as Observation;
    },
    outagesSince: (start) => ({
      leaderSeconds: longestOutage(since(start), ({ leader }) => leader !== undefined),
      marathonSeconds: longestOutage(since(start), ({ marathons }) => marathons.includes(true)),
    }),
  };
}

/** The longest time from a failed observation to the next successful one, or to the last one. */
function longestOutage(observations: readonly Observation[], isUp: (observation: Observation) => boolean): number {
  let longest = 0;
  let downSince: number | undefined;
  for (const observation of observations) {
    if (downSince !== undefined) longest = Math.max(longest, observation.time - downSince);
    downSince = isUp(observation) ? undefined : (downSince ?? observation.time);
  }
  return longest / 1000;
}
