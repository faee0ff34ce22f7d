// Every command can still open the output directories that released versions of mesosc wrote.
import { appendFileSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { PlanJson } from "../../src/operations/plan/output/plan-json.ts";
import type { Outcome } from "../helpers/cli.ts";
import { changedSettings, hasOldDefaults, keepOldDefaults, withoutSetting } from "./old-defaults.ts";
import { outputPattern, releaseOf, releasesWith } from "./releases.ts";

interface Change {
  readonly node: string;
  readonly service: string;
  readonly kind: string;
  readonly files?: string;
  readonly differences: readonly { readonly name: string }[];
}

const unpacked = (version: string, only?: string) => releaseOf(version).unpack("outputs.tar.gz", only);

function unpackedWithOldDefaults(version: string, only?: string) {
  const project = unpacked(version, only);
  for (const file of ["secrets.mesos", "clients.mesos", "imported/cluster.mesos"])
    if (existsSync(join(project.folder, file))) keepOldDefaults(join(project.folder, file), version);
  return project;
}

const outputs = releasesWith("outputs.tar.gz").flatMap(([version, release]) =>
  release.list("outputs.tar.gz").flatMap((entry) => {
    const [, cluster, format] = outputPattern.exec(entry) ?? [];
    return cluster === undefined || format === undefined ? [] : [[version, cluster, format] as const];
  }),
);

test.each(releasesWith("outputs.tar.gz"))(
  "an upgrade from %s plans no unannounced restart",
  async (version, release) => {
    const { folder, call } = release.unpack();
    const plan = async (...words: string[]) =>
      JSON.parse((await call(["plan", ...words, "--format", "json"])).results) as PlanJson;
    const findings: string[] = [];
    for (const [, cluster, format] of outputs.filter(([own]) => own === version)) {
      const { changes, steps } = await plan(`${cluster}.mesos`, "--from", `${cluster}-${format}`);
      for (const { service, kind, differences, files = kind } of changes)
        findings.push(
          ...(differences.length > 0 ? differences.map(({ name }) => name) : [`files ${files}`]).map(
            (cause) => `${service}: ${cause}`,
          ),
        );
      findings.push(...steps.map(({ service, action }) => `${service}: ${action}`));
    }
    // The first rollout after an import always replaces the files, so only settings count.
    const imported = existsSync(join(folder, "imported")) ? (await plan("imported/cluster.mesos")).changes : [];
    findings.push(
      ...imported.flatMap(({ service, differences }) => differences.map(({ name }) => `${service}: ${name}`)),
    );
    release.expectOnlyExceptions("restarts", findings);
  },
);

// The archives have only the manifest of clients-ansible.
describe.each(outputs.filter(([, cluster]) => cluster !== "clients"))(
  "the output of %s for %s.mesos, as %s",
  (release, cluster, format) => {
    const [file, out] = [`${cluster}.mesos`, `${cluster}-${format}`];
    const compile = ["compile", file, "-o", out, "--format", format];

    test("plan finds the same nodes and versions, and import reads them", async () => {
      const { call } = unpacked(release, out);
      const plan = await call(["plan", file, "--from", out, "--format", "json"]);
      const { changes } = JSON.parse(plan.results) as { readonly changes: readonly Change[] };
      expect(changes.filter(({ kind }) => kind !== "changed")).toEqual([]);
      expect(changes.flatMap(({ differences }) => differences).filter(({ name }) => name === "release")).toEqual([]);
      expect(plan.messages.includes("warning: the installed versions")).toBe(release === "0.1.0");
      expect((await call(["import", out])).results).toMatch(/^framework marathon on m\[1\.\.2\]/m);
    });

    if (format === "tar") {
      test("adding backups only installs their files", async () => {
        const { folder, call } = unpacked(release, out);
        const plan = async (): Promise<PlanJson> =>
          JSON.parse((await call(["plan", file, "--from", out, "--format", "json"])).results) as PlanJson;
        const { changes } = await plan();
        const path = join(folder, file);
        writeFileSync(
          path,
          readFileSync(path, "utf8").replace(
            /^(ensemble [^{\n]*)(?:\{(.*)\})?/m,
            '$1 { backup { to = "/backup" } $2 }',
          ),
        );
        const withBackups = await plan();
        expect(withBackups.changes).toEqual(changes);
        const backups = withBackups.bundles?.filter(({ name }) => !name.endsWith("-scripts"));
        expect(backups?.map(({ kind }) => kind)).toEqual(Array.from({ length: 6 }, () => "added"));
      });
    }

    test("compile replaces it, a few nodes first, and then finds it up to date", async () => {
      const { call } = unpacked(release, out);
      expect((await call([...compile, "--check"])).messages).not.toContain("error[");
      // A playbook always covers all nodes.
      if (format !== "ansible") expect(await call([...compile, "--node", "m1"])).toMatchObject({ exitCode: 0 });
      expect(await call(compile)).toMatchObject({ exitCode: 0 });
      expect(await call([...compile, "--check"])).toMatchObject({ exitCode: 0, results: "" });
    });

    test("compile replaces it with a different format", async () => {
      const { folder, call } = unpacked(release, out);
      const other = format === "tar" ? "ansible" : "tar";
      expect(await call(["compile", file, "-o", out, "--format", other])).toMatchObject({ exitCode: 0 });
      expect(readdirSync(join(folder, out))).toContain(other === "tar" ? "m1.tar" : "rollout.yml");
    });

    if (cluster === "secrets") {
      test("compile writes a new secret, but not over an edited file", async () => {
        const [{ folder, call }, other] = [unpacked(release, out), unpacked(release, out)];
        const path = format === "tar" ? `${out}/m1.tar` : `${out}/m1/etc/default/marathon`;
        expect(await call(compile, { TOKEN: "marlin" })).toMatchObject({ exitCode: 0 });
        expect(readFileSync(join(folder, path), "utf8")).toContain("marlin");
        appendFileSync(join(other.folder, path), "# by hand\n");
        const { exitCode, messages } = await other.call(compile);
        expect(exitCode).toBe(2);
        expect(messages).toMatch(/^error\[output-edited\]: \S+ was edited/m);
        expect(messages).toContain(path);
      });
    }
  },
);

describe.each(["0.3.0", "0.4.0"])("the state files of %s", (release) => {
  const compile = ["compile", "secrets.mesos", "-o", "secrets-ansible", "--format", "ansible"];
  const plan = ["plan", "secrets.mesos", "--from", "secrets-ansible"];
  const changesIn = ({ results }: Outcome): readonly Change[] =>
    (JSON.parse(results) as { readonly changes: readonly Change[] }).changes;

  test.each([
    ["the playbook", plan],
    ["import", ["plan", "imported/cluster.mesos"]],
  ])(
    "written by %s: only Marathon's Java options and restart delay change, and the other deployed files are unknown",
    async (_, words) => {
      const outcome = await unpackedWithOldDefaults(release).call([...words, "--format", "json"]);
      expect(outcome.messages).toContain(".deployed");
      const summaries = changesIn(outcome).map(
        ({ files, differences }) => files ?? differences.map(({ name }) => name),
      );
      const marathon = ["restart_delay", "environment JDK_JAVA_OPTIONS"];
      expect(summaries).toEqual([...Array.from({ length: 7 }, () => "unknown"), marathon, marathon]);
    },
  );

  test("secrets are compared with the key of that version", async () => {
    const { results } = await unpacked(release).call(plan, { TOKEN: "marlin" });
    expect(results).toContain("environment TOKEN changed");
  });

  test("without one, plan predicts from the manifest which archives of the playbook change", async () => {
    const { folder, call } = unpackedWithOldDefaults(release);
    rmSync(join(folder, "secrets-ansible.deployed"));
    const changes = changesIn(await call([...plan, "--format", "json"]));
    const archive = (service: string): string =>
      readFileSync(join(folder, `secrets-ansible/m3/.services/${service}.sh`), "latin1").split(
        "\n# The archive\n",
      )[1] ?? "";
    const before = archive("zookeeper");
    expect(before).not.toBe("");
    await call(compile);
    const planned = changes.find(({ node, service }) => node === "m3" && service === "zookeeper");
    expect(planned?.files).toBe(archive("zookeeper") === before ? undefined : "changed");
    expect(changes.find(({ service }) => service === "mesos-master")?.files, "it has a secret").toBe("unknown");
  });
});

// These state files consist of the records that the playbooks deploy. clients.mesos has users, backups and a firewall.
const withRecords = outputs.filter(([, cluster]) => cluster === "clients").map(([version]) => version);

describe.each(withRecords)("the state files of %s", (release) => {
  test.each(["secrets", "clients"])("for %s.mesos: no setting changes unless a secret does", async (cluster) => {
    const { call } = unpackedWithOldDefaults(release, `${cluster}-ansible`);
    const words = ["plan", `${cluster}.mesos`, "--from", `${cluster}-ansible`, "--format", "json"];
    const { results, messages } = await call(words);
    expect(messages).toContain(".deployed");
    const { bundles = [] } = JSON.parse(results) as PlanJson;
    expect(changedSettings(results)).toEqual([]);
    expect(bundles.filter(({ kind }) => kind !== "changed")).toEqual([]);
    // The old defaults include local JMX, whose random port the firewall closes.
    const closesJmx = { name: "main local JMX", after: "dynamic/tcp from nowhere" };
    const newRules = cluster === "clients" && hasOldDefaults(release) ? [closesJmx, closesJmx, closesJmx] : [];
    expect(bundles.flatMap(({ differences }) => differences)).toEqual(newRules);
    expect(changedSettings((await call(words, { TOKEN: "marlin" })).results)).not.toEqual([]);
  });
});

test.each(["cluster-tree", "secrets-tar", "secrets-ansible", "clients-ansible"])(
  "the upgrade of %s from 0.5.0 restarts the services",
  async (out) => {
    const { results } = await unpacked("0.5.0", out).call(["plan", out.replace(/-.*/, ".mesos"), "--from", out]);
    expect(results).toMatch(/zookeeper: rolling restart of (?:m|zk)\[1\.\.3\]/);
  },
);

test("a change of the libraries restarts no service", async () => {
  const { folder, call } = unpacked("0.5.0");
  await call(["compile", "secrets.mesos", "-o", "new", "--format", "ansible"]);
  const records = ["m1", "m2", "m3", "s1"].map((node) =>
    readFileSync(join(folder, "new", node, ".services/records"), "utf8"),
  );
  writeFileSync(join(folder, "new.deployed"), records.join("").replaceAll(/("files":"[\da-f]{32}_)\w+/g, "$1former"));
  const { results } = await call(["plan", "secrets.mesos", "--from", "new"]);
  expect(results).toMatch(/^s1 +mesos-slave-scripts .*update, no restart\n.* No restarts\.\n$/ms);
});

test("`forceSnapshotSync = true` keeps every setting of a cluster that 0.12.0 deployed without it", async () => {
  const { folder, call } = unpacked("0.12.0", "secrets-ansible");
  const path = join(folder, "secrets.mesos");
  const upgraded = readFileSync(path, "utf8");
  writeFileSync(path, withoutSetting(upgraded, "forceSnapshotSync = true"));
  const plan = ["plan", "secrets.mesos", "--from", "secrets-ansible", "--format", "json"];
  expect(await call(["check", "secrets.mesos"])).toMatchObject({
    exitCode: 1,
    results: expect.stringContaining("error[sync-undecided]"),
  });
  writeFileSync(path, upgraded);
  expect(changedSettings((await call(plan)).results)).toEqual([]);
});

test("`mesos_user = root` keeps every setting of a Marathon that 0.12.0 deployed without it", async () => {
  const { folder, call } = unpacked("0.12.0", "cluster-tree");
  const plan = await call(["plan", "cluster.mesos", "--from", "cluster-tree", "--format", "json"]);
  const { changes } = JSON.parse(plan.results) as PlanJson;
  expect(changes.filter(({ service }) => service === "marathon").flatMap(({ differences }) => differences)).toEqual([]);
  const path = join(folder, "cluster.mesos");
  writeFileSync(path, withoutSetting(readFileSync(path, "utf8"), "mesos_user = root"));
  expect((await call(["check", "cluster.mesos"])).results).toMatch(/^error\[default-unsafe\].*`mesos_user`/m);
  expect(await call(["ports", "cluster.mesos"])).toMatchObject({ exitCode: 0 });
});
