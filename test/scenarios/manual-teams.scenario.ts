// The commands in the guide for teams, and the deploy jobs, for a cluster from `init --production`.
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { follow, type Shell } from "../helpers/manual.ts";
import { mirror, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { shell } from "./harness/hosts.ts";
import { labVariable, manualScenario } from "./harness/reader.ts";

const version = "3.9.7";
const zooCfg = "/etc/zookeeper/conf/zoo.cfg";

manualScenario("the manual: a team, and its deploy jobs", {}, async (reader) => {
  const { terminal, servers, hosts, checkout, edit, run, variables } = reader;
  await serveRepository(reader, servers);
  await serveTarballs(reader, [version]);
  await run(`mesosc init --production --nodes '${network}.[1..3]' --clients ${controllerAddress} -o cluster.mesos`);
  edit(
    checkout
      .read("cluster.mesos")
      .replace("sudo = true", "user = deploy  sudo = true")
      .replace(/version += .*/, `version = ${version}  software { mirror = "${mirror}" }  maxClientCnxns = 60`)
      .replace("heap = 1GB", "heap = 96MB")
      .replace("packaging = tarball", `environment { ${labVariable} }  $&`),
  );
  await run(`mesosc certs; mesosc apply
git config --global user.name Operator; git config --global user.email operator@lab.test
git config --global init.defaultBranch main; git config --global push.autoSetupRemote true
git init --quiet --bare ~/origin; git init --quiet; git remote add origin ~/origin`);
  await follow("docs/teams.md#what-to-commit", terminal);
  variables["SECRETS_PASSPHRASE"] = "correct horse";
  await follow("docs/teams.md#share-the-secrets", terminal);
  await follow("docs/production.md#connect-your-application", terminal);

  const setLimit = (limit: number): string => `sed -i -E 's/(maxClientCnxns += )[0-9]+/\\1${limit}/' cluster.mesos`;
  const limitOn = async (host: (typeof servers)[number]): Promise<string> =>
    (await shell(host, `sed -n s/^maxClientCnxns=//p ${zooCfg}`)).trim();
  const expectLimits = async (...limits: readonly number[]): Promise<void> =>
    expect(await Promise.all(servers.map(limitOn))).toEqual(limits.map(String));

  // A second operator, in a fresh clone.
  const bob: Shell = (script) => terminal(`cd ~/bob\n${script}`);
  await run("git clone --quiet ~/origin ~/bob");
  await follow("docs/teams.md#make-a-change", bob, { values: { "mesosc apply": `${setLimit(70)}; mesosc apply` } });
  await expectLimits(70, 70, 70);

  // The first operator's checkout is now stale.
  const stale = await run("mesosc apply --dry-run");
  expect(stale).toMatch(/This checkout is stale.*Read 3 hosts/s);
  expect(stale).not.toContain("healthy");
  await follow("docs/teams.md#make-a-change: git pull", terminal);
  expect(await run("mesosc apply")).toContain("No changes");

  /** A job has a fresh clone, and neither a login nor a terminal. */
  const job: Shell = (script) => terminal(`(cd ~/job\n${script}\n) </dev/null 2>&1 | cat; exit "\${PIPESTATUS[0]}"`);
  const merge = (limit: number): Promise<string> =>
    run(`${setLimit(limit)}; git commit --quiet -am Change; git push --quiet
rm -rf ~/job ~/.ssh; git clone --quiet ~/origin ~/job`);
  const keyFile = variables["ANSIBLE_PRIVATE_KEY_FILE"] ?? "";
  const addresses = servers.map(({ address }) => address).join(" ");
  const knownHosts = await run(`ssh-keyscan ${addresses} 2>&- | tee ~/known_hosts`);
  const temporary = (await run("mktemp -d -p ~")).trim();

  // GitHub's job refuses to overwrite a hotfix, until the cluster file has it.
  await shell(hosts.z2, `sed -i s/^maxClientCnxns=.*/maxClientCnxns=90/ ${zooCfg}`);
  await merge(80);
  const key = readFileSync(keyFile, "utf8").trim();
  Object.assign(variables, { SSH_KEY: key, SSH_KNOWN_HOSTS: knownHosts.trim(), RUNNER_TEMP: temporary });
  await follow("docs/pipelines.md#deploy: umask", (script) => job(`cd "$RUNNER_TEMP"\n${script}`));
  await follow("docs/pipelines.md#deploy: openssl", job);
  const refusal = await follow("docs/pipelines.md#deploy: mesosc apply cluster.mesos --yes --ssh-config", job, {
    exit: 1,
  });
  expect(refusal).toContain("--set keep_drift=false");
  await expectLimits(70, 90, 70);
  await follow("docs/pipelines.md#deploy: git clean", job);
  await run("test ! -e ~/job/secrets");

  await merge(90);
  Object.assign(variables, { SSH_KEY: keyFile, SSH_KNOWN_HOSTS: `${variables["HOME"]}/known_hosts` });
  await follow("docs/pipelines.md#deploy: install", job);
  await follow("docs/pipelines.md#deploy: echo", job);
  await follow("docs/pipelines.md#deploy: openssl", job);
  await follow("docs/pipelines.md#deploy: mesosc apply cluster.mesos --yes --set", job);
  await expectLimits(90, 90, 90);

  // The variable in group_vars/ also protects a hotfix from operators.
  await follow("docs/teams.md#protect-hotfixes", terminal);
  await shell(hosts.z2, `sed -i s/^maxClientCnxns=.*/maxClientCnxns=99/ ${zooCfg}`);
  expect(await terminal("mesosc apply --yes")).toMatchObject({ exit: 1 });
  await expectLimits(90, 99, 90);
  await run("mesosc apply --yes --set keep_drift=false");
  await expectLimits(90, 90, 90);
});
