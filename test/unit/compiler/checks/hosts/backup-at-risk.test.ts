// Directories in which backups wouldn't last.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

function found(to: string, ensemble = "", agents = ""): string[] {
  return messages(
    "backup-at-risk",
    `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
node m at 10.0.0.9
ensemble main on z[1..3] { ${ensemble}  backup { to = "${to}" } }
masters on m { work_dir = "/data/master" }
agents on z1 { work_dir = "/data/agent"  ${agents} }
`,
  );
}

test.each(["/backup", "/data", "/var/backups/zookeeper", "/var/lib/zookeeper-backup", "/tmpfiles"])(
  "%s is safe",
  (to) => {
    expect(found(to)).toEqual([]);
  },
);

test.each([
  ["//var/lib/zookeeper/", "on z1, z2 and z3 are stored in dataDir of ensemble main (/var/lib/zookeeper)"],
  ["/data/agent/backup", "on z1 are stored in work_dir of agents"],
  ["/data/master/backup", "on m are stored in work_dir of masters"],
  ["/tmp/backup", "in /tmp, which the system cleans"],
  ["/var/tmp", "in /var/tmp"],
  ["/tmp/", "in /tmp"],
  ["/var//cache/zookeeper", "in /var/cache"],
  ["/run/backup", "in /run"],
  ["/dev/shm/backup", "is lost at a reboot"],
  ["/var/lib/docker/volumes/backup/_data", "Docker cleans"],
  ["/etc/zookeeper/backup", "in /etc"],
  ["/", "directly in the system directory /"],
])("%s is at risk", (to, message) => {
  expect(found(to)).toEqual([expect.stringContaining(message)]);
});

test("the transaction log's volume of a container is a data directory", () => {
  expect(found("/txlog/backup", 'packaging = container  dataLogDir = "/txlog"')).toEqual([
    expect.stringContaining("in dataLogDir of ensemble main (/txlog)"),
  ]);
});

test("another ensemble on the same host has data directories too", () => {
  const other = `}\nensemble other on z[1..3] { packaging = tarball  dataDir = "/other/"  clientPort = 2182  peerPort = 2889  electionPort = 3889`;
  expect(found("/other/backup", "", other)).toEqual([expect.stringContaining("in dataDir of ensemble other (/other)")]);
});

test("an agent empties its fetcher cache", () => {
  expect(found("/cache/backup", "", 'fetcher_cache_dir = "/cache"')).toEqual([
    "backups on z1 are stored in fetcher_cache_dir of agents (/cache), which is emptied at each start",
  ]);
});
