// The plan for a CA rotation, with a CA that OpenSSL created.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { lacks } from "../../helpers/needs.ts";
import { rotating, oldCa, newCa } from "../../unit/operations/plan/tls-project.ts";

test.skipIf(lacks("openssl"))("a new CA is blocked if it has the subject of the old one", async () => {
  const project = await rotating();
  const namesake = execFileSync("openssl", ["x509", "-in", oldCa, "-signkey", "new/ca.key"], {
    cwd: project.folder,
    encoding: "utf8",
  });
  writeFileSync(project.path("certs/c/ca.pem"), project.read(newCa) + namesake);
  expect(await project.plan()).toContain("the old and the new CA have the same subject");
});
