// Notices are ranked by harm, and only a real change or an `allow` comment removes one.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { entryForVersion } from "../../../../src/compiler/catalog/version.ts";
import { addSetting } from "../../../../src/compiler/checks/fixes.ts";
import { applyEdits } from "../../../../src/compiler/diagnostics/fixes.ts";
import type { Member } from "../../../../src/compiler/model/cluster.ts";
import { layoutOf } from "../../../../src/compiler/model/layout-of.ts";
import { serviceUser } from "../../../../src/compiler/model/service-user.ts";
import { defaultOf, printRecordValue } from "../../../../src/compiler/record/value.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { badExamples } from "../../../helpers/examples.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { fewOf } from "../../../helpers/fuzz.ts";

const read = (path: string): string => readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
const walkthrough = read("fixtures/walkthrough/cluster.mesos");
const servers = (settings: string): string =>
  `cluster c { os = debian12  firewall = none }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z* { packaging = tarball  ${settings} }`;

function run(words: string, cluster: string, severities: Readonly<Record<string, string>> = {}) {
  const folder = temporaryFolder({ "cluster.mesos": cluster, "mesosc.json": JSON.stringify({ severities }) });
  return mesosc(words.split(" "), { folder });
}

const headings = (messages: string): readonly string[] => messages.match(/^\w+\[.*?\]|^notice: .*/gm) ?? [];

describe("the ranking", () => {
  const versions = "ZooKeeper 3.4.6 (end of life, critical security advisories) and Mesos 0.23.0 (end of life)";

  test.each(["compile", "compile --format snapshot", "graph"])("%s folds the versions into one line", async (words) => {
    const { exitCode, messages } = await run(words, walkthrough);
    expect([exitCode, ...headings(messages)]).toEqual([
      0,
      "notice[tasks-unrestricted]",
      "notice[framework-single]",
      `notice: the cluster runs ${versions}; run \`mesosc check\` for details`,
    ]);
  });

  test("the picture has the same findings", async () => {
    const { results } = await run("graph", walkthrough);
    expect(results).toContain("3 findings");
    expect(results).toContain("1, notice: anyone who can connect");
    expect(results).toContain(`3, notice: the cluster runs ${versions}`);
  });

  test("security comes first, wherever it is in the file, and in a plan too", async () => {
    const cluster = `cluster c { os = debian12  firewall = none  init = sysv }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m*
masters on m*
agents on m1 { work_dir = "/srv/agent" }`;
    const folder = temporaryFolder({ "cluster.mesos": cluster });
    await mesosc(["compile"], { folder });
    expect(headings((await mesosc(["plan"], { folder })).messages).slice(0, 2)).toEqual([
      "notice[tasks-unrestricted]",
      "notice[service-not-enabled]",
    ]);
  });

  test("a raised notice is shown in full, and an allowed or disabled one isn't in the line", async () => {
    const cluster = servers("user = zookeeper  version = 3.7.2  forceSnapshotSync = true");
    const raised = await run("compile", cluster, { "version-end-of-life": "error" });
    expect([raised.exitCode, ...headings(raised.messages)]).toEqual([1, "error[version-end-of-life]"]);
    const allowed = `${cluster}  # mesosc: allow version-end-of-life until May`;
    expect((await run("compile", allowed, { "sync-unsafe": "off", "version-vulnerable": "off" })).messages).toBe("");
  });

  test("a sensible cluster compiles without a message", async () => {
    expect(await run("compile", read("site/first.mesos"))).toMatchObject({ exitCode: 0, messages: "" });
  });
});

describe("a setting that changes nothing", () => {
  /** These notices only ask the author to state a value that mesosc would otherwise assume. */
  const answers: Readonly<Record<string, string>> = { "version-unpinned": "version" };

  /** The value that each setting already has, whether mesosc derived it or it is the daemon's default. */
  function currentValues(member: Member): ReadonlyMap<string, string> {
    const { role, version, release, packaging, settings } = member;
    const values = new Map([
      ["version", release],
      ["packaging", packaging],
    ]);
    const layout = layoutOf(member);
    if (layout !== undefined) values.set("user", serviceUser(member, layout));
    const prefix = entryForVersion(layout?.prefix ?? [], version)?.path;
    if (prefix !== undefined) values.set("prefix", prefix.replaceAll("{release}", release));
    for (const name of role.target.options.keys()) {
      const fallback = defaultOf(role.target, version, name);
      const text = settings.get(name)?.text ?? (fallback === undefined ? undefined : printRecordValue(fallback));
      if (text !== undefined) values.set(name, text);
    }
    return values;
  }

  const notices = [
    ...badExamples
      .filter(({ code }) => code.severity === "information")
      .map(({ code, texts, given }) => ({ code: code.code, texts, given })),
    {
      code: "version-vulnerable",
      texts: { "cluster.mesos": servers("") },
      given: {},
    },
  ];

  test.each(fewOf(notices))("doesn't silence $code", ({ code, texts, given }) => {
    const files: Readonly<Record<string, string>> = texts;
    const original = analysisOf(files, given);
    expect(original.diagnostics.map((each) => each.code.code)).toContain(code);
    const silencers: string[] = [];
    for (const role of original.cluster?.roles ?? []) {
      for (const [name, text] of role.members[0] === undefined ? [] : currentValues(role.members[0])) {
        // The first notation that is valid counts. The last one is for a path in an ensemble.
        for (const value of [text, JSON.stringify(text), `main${text}`]) {
          const edited = applyEdits(role.span.source, addSetting(role, `${name} = ${value}`).edits);
          const { checked, diagnostics } = analysisOf({ ...files, [role.span.source.name]: edited }, given);
          if (checked === undefined) continue;
          if (!diagnostics.some((each) => each.code.code === code)) silencers.push(name);
          break;
        }
      }
    }
    expect(silencers.join()).toBe(answers[code] ?? "");
  });

  test("doesn't fail a pipeline that raised the severity, and accepted the notice with that setting", async () => {
    const severities = { "runs-as-root": "error" };
    expect((await run("check --strict", servers("version = 3.9.7"), severities)).exitCode).toBe(0);
    const { exitCode, results } = await run("check --strict", servers("version = 3.9.7  user = root"), severities);
    expect([exitCode, ...headings(results)]).toEqual([0, "notice[runs-as-root]"]);
  });
});

describe("in text", () => {
  const withWarning = `${walkthrough}\nlet spare = 1\n`;

  test("each notice takes one line, after the frames of the warnings", async () => {
    const [frame = "", notices = "", summary] = (await run("check", withWarning)).results.split("\n\n");
    expect(frame).toMatch(/^warning\[.*\n.*┌─ cluster.mesos/);
    expect(notices.split("\n")).toHaveLength(5);
    for (const line of notices.split("\n")) expect(line).toMatch(/^notice\[[a-z-]+\]: .* \(cluster.mesos:\d+:\d+\)$/);
    expect(summary).toBe(
      "1 warning, 5 notices; for details, run a command such as `mesosc explain version-end-of-life cluster.mesos`\n",
    );
  });

  test("`explain` shows the source line and the help for a cluster file", async () => {
    const { results } = await run("explain framework-single cluster.mesos", walkthrough);
    expect(results).toMatch(/In cluster.mesos:\n\n.*\n.*\n21│ framework chronos.*\n.*\n.*= help: .*master2/);
    expect((await run("explain quorum-wrong cluster.mesos", walkthrough)).results).toContain(
      "doesn't report quorum-wrong",
    );
  });

  test("`explain` does the same for a zoo.cfg", async () => {
    const folder = temporaryFolder({
      "zoo.cfg": "dataDir=/var/lib/zookeeper\nclientPort=2181\nreconfigEnabled=true\n",
    });
    const [, code = ""] = /^notice\[(.*?)\]/m.exec((await mesosc(["check", "zoo.cfg"], { folder })).results) ?? [];
    expect((await mesosc(["explain", code, "zoo.cfg"], { folder })).results).toMatch(/In zoo.cfg:[^]*┌─ zoo.cfg/);
  });
});
