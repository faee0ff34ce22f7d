import { expect, test } from "vitest";
import type { HostCopies } from "../../../../src/operations/backup/restore/find-copies.ts";
import type { ServerHost } from "../../../../src/operations/backup/restore/server-hosts.ts";
import { adviceFor } from "../../../../src/operations/backup/restore/copy-advice.ts";
import { buildCopyInventory } from "../../../../src/operations/backup/restore/copy-inventory.ts";

function server(host: string, state: HostCopies["state"], zxid: bigint): HostCopies {
  const copy = { host, path: "/data/version-2", kind: "server", zxid, dataId: "a" } as const;
  return { serverHost: { host, membership: "voter" } as ServerHost, state, problems: [], copies: [copy] };
}

test.each([
  ["behind", 0x100000002n, /resync=NODE/],
  ["read a moment later", 0x100000005n, /resync=NODE/],
  ["in a later epoch", 0x200000025n, /^No copy is recommended: the data on z1 is from a later epoch(?!.*resync=)/],
])("the advice for a serving ensemble, if a waiting server is %s", (_, zxid, advice) => {
  const serving = ["z2", "z3"].map((host) => server(host, "serving", 0x100000004n));
  expect(adviceFor(buildCopyInventory([server("z1", "waiting", zxid), ...serving]), "zookeeper").join(" ")).toMatch(
    advice,
  );
});

test("an ensemble with two leaders isn't healthy", () => {
  const hosts = ["z1", "z2", "z3"].map((host) => ({ ...server(host, "serving", 0x100000004n), leads: host !== "z2" }));
  const inventory = buildCopyInventory(hosts);
  expect(inventory).toMatchObject({ health: "split", recommended: undefined });
  expect(adviceFor(inventory, "zookeeper")[0]).toContain("z1 and z3 are leaders");
});
