// Directories that an agent empties when it starts.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

function found(release: string, agents: string): string[] {
  return messages(
    "path-emptied",
    `cluster c { versions { mesos = ${release} } }
node m[1..3] at 10.0.0.[1..3]
node s at 10.0.0.9
ensemble main on m[1..3]
masters on m[1..3]
agents on m1, s { work_dir = "/data/mesos"  ${agents} }
`,
  );
}

test.each([
  ["1.11.0", "/data/mesos/", 1],
  ["1.11.0", "/data", 1],
  ["1.11.0", "/home", 1],
  ["1.11.0", "/data/mesos/fetch", 0],
  ["1.11.0", "/data/mesos2", 0],
  // This version only deletes its own subdirectory.
  ["1.3.2", "/data/mesos", 1],
  ["1.3.2", "/data", 0],
  ["1.3.2", "/home", 0],
])("%s: fetcher_cache_dir = %s: %i", (release, path, count) => {
  expect(found(release, `fetcher_cache_dir = "${path}"`)).toHaveLength(count);
});

test("the message names the service whose files would be deleted", () => {
  expect(found("1.11.0", 'fetcher_cache_dir = "/var/lib/zookeeper"')).toEqual([
    "fetcher_cache_dir of agents is emptied at each start, but /var/lib/zookeeper is also used for dataDir of ensemble main",
  ]);
});
