// npm builds the package when it installs it from Git.
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { run } from "../../helpers/installed.ts";
import { follow, shellIn } from "../../helpers/manual.ts";
import { downloadFailed, lacks } from "../../helpers/needs.ts";

const root = join(import.meta.dirname, "../../..");
const authorities = process.env["REGISTRY_CA_CERTS"] ?? "";
const hasRegistry = run("env", [`NODE_EXTRA_CA_CERTS=${authorities}`, "npm", "ping", "--fetch-retries=0"]).status === 0;
if (!hasRegistry) downloadFailed("npm ping");

// A local install is the same, minus the steps of scripts/prepare.mjs for `--global`. `npm ci` in a new clone covers
// that case.
test.skipIf(lacks("git") || !hasRegistry)("the command works from the global directory", async () => {
  const folder = temporaryFolder({ "cluster.mesos": "cluster c { os = debian12 }\n" });
  // A clone has only the committed files, and no dist/. npm would copy the whole history twice.
  const clone = join(folder, "clone");
  expect(run("git", ["clone", "--quiet", "--depth=1", `file://${root}`, clone]).status).toBe(0);
  const environment = {
    NODE_EXTRA_CA_CERTS: authorities,
    MESOSC_URL: `git+file://${clone}`,
    npm_config_prefix: folder,
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
  };
  const shell = shellIn({ folder, environment });
  await follow('docs/pipelines.md#check-pull-requests: npm install -g --allow-git=all "$MESOSC_URL"', shell);
  expect(run(join(folder, "bin/mesosc"), ["check", join(folder, "cluster.mesos")])).toMatchObject({
    status: 0,
    stdout: "",
  });
});
