// The clients' changes from each baseline of `mesosc plan`.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { cluster, changes, runIn } from "./client-changes.ts";

test.skipIf(lacks("git"))("every baseline shows whose password changes", async () => {
  const users = (password: string): string => `users { solr = "${password}"  kafka = "kafka-secret" }`;
  const folder = temporaryFolder({ "c.mesos": cluster(users("old-secret")) });
  for (const words of ["init", "add .", "-c user.name=t -c user.email=t@example.com commit -m first"])
    runIn(folder, "git", words);
  await mesosc(["compile", "c.mesos", "-o", "out"], { folder });
  expect(readFileSync(join(folder, "out/mesosc.json"), "utf8")).not.toMatch(/(old|kafka)-secret/);
  expect(await changes(folder)).toEqual([]);
  for (const node of ["z1", "z2", "z3"])
    cpSync(join(folder, "out", node), join(folder, "nodes", node), { recursive: true, verbatimSymlinks: true });

  writeCluster(
    join(folder, "c.mesos"),
    cluster(users("new-secret"), "zk = main/search  # mesosc: allow state-moved copied\n"),
  );
  expect(await changes(folder)).toEqual(["solr must credentials", "solr should path"]);
  expect(await changes(folder, "--since", "HEAD")).toEqual(["solr must credentials", "solr should path"]);
  expect(await changes(folder, "--from", "nodes")).toEqual([
    "solr must credentials",
    "solr verify earlier-settings",
    "kafka verify earlier-settings",
  ]);
});
