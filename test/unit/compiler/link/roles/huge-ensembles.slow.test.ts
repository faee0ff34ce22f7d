// Linking an ensemble succeeds, or reports an ordinary error, however many servers it has.
import { expect, it } from "vitest";
import { found, linkText } from "../linking.ts";

it("the list of servers can have any length", () => {
  const servers = Array.from({ length: 150_000 }, (_, index) => `z${index}:2181`).join(",");
  const { cluster } = linkText(`cluster c\nnode m1\nensemble e { servers = "${servers}" }\nmasters on m1`);
  expect(cluster?.ensembles[0]?.servers.length).toBe(150_000);
});

it("100,000 observers get the usual error for too many members", () => {
  const text = "cluster c\nnode n[1..100000]\nensemble e on n[1..3] { observers = n[4..100000] }\nmasters on n[1..3]";
  expect(found(text)).toContain("myid-range: n256 has ZooKeeper server ID 256, but IDs must be between 1 and 255");
});
