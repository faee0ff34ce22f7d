// `plan --since` reads what the old cluster names from real Git repositories, and prints no plan if it can't.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { mesosc, type Outcome } from "../../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";

const head = "cluster c { os = ubuntu26.04  firewall = none }\n";
const nodes = "node z[1..3] at 10.0.0.[1..3]\n";
const ensemble = "ensemble main on z* { tickTime = 2s }\n";
const including = (path: string): string => `${head}include "${path}"\n${nodes}`;
const reading = (value: string): string => `${head}${nodes}ensemble main on z* { environment { A = ${value} } }\n`;

const functions = `git() { command git -c user.name=a -c user.email=a@example.com -c protocol.file.allow=always "$@"; }
commit() { git add -A; git commit -qm change; }
create() { (cd "$1"; git init -q; git config uploadpack.allowFilter true; git config uploadpack.allowAnySHA1InWant true; commit); }
edit() { sed -i.old s/2s/3s/ "$1"; rm "$1.old"; }
`;

interface Project {
  readonly base: string;
  /** Runs in `repo`. */
  sh(script: string): string;
  plan(words?: string, directory?: string): Promise<Outcome>;
}

/** `script` runs in `repo`, which starts as a repository with one commit. */
function project(files: Readonly<Record<string, string | Uint8Array>>, script = ""): Project {
  const base = temporaryFolder(files);
  const sh = (text: string): string =>
    execFileSync("sh", ["-ec", functions + text], { cwd: join(base, "repo"), encoding: "utf8", stdio: "pipe" });
  sh(`create .\n${script}`);
  const plan = (words = "--since HEAD", directory = "repo"): Promise<Outcome> =>
    mesosc(["plan", ...words.split(" ")], { folder: join(base, directory) });
  return { base, sh, plan };
}

function expectEdit({ results, messages }: Outcome): void {
  expect(results, messages).toMatch(/^z\[1\.\.3\] +zookeeper +tickTime \S+ → \S+ +restart$/m);
  expect(results).toContain("0 nodes to add, 3 to change, 0 to remove");
}

function expectNoChanges({ results, messages }: Outcome): void {
  expect(results, messages).toMatch(/^no changes/);
}

function expectNoPlan({ exitCode, results, messages }: Outcome, message: string | RegExp): void {
  expect(messages).toMatch(message);
  expect({ exitCode, results }).toEqual({ exitCode: 2, results: "" });
}

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(lacks("git"))("submodules", () => {
  const withSubmodule = (path = "site/roles.mesos"): Project =>
    project(
      { "repo/c.mesos": including(path), "site/roles.mesos": ensemble },
      "create ../site; git submodule -q add ../site site; commit",
    );
  const advance = "edit site/roles.mesos; (cd site; commit); commit";

  test.each(["site/roles.mesos", "*/*.mesos"])("are read at the recorded commit: %s", async (path) => {
    const { base, sh, plan } = withSubmodule(path);
    expectNoChanges(await plan());
    sh(advance);
    const before = contentsOf(join(base, "repo"));
    expectEdit(await plan("--since HEAD~1"));
    expect(contentsOf(join(base, "repo"))).toEqual(before);
  });

  test.each([
    ["moved", "git mv site place; edit place/roles.mesos"],
    ["removed", "mkdir place; cp site/roles.mesos place; edit place/roles.mesos; git rm -q site"],
    ["deinitialized", "mkdir place; cp site/roles.mesos place; edit place/roles.mesos; git submodule -q deinit site"],
  ])("can be %s", async (_, script) => {
    const { sh, plan } = withSubmodule();
    sh(`${script}; sed s/site/place/ c.mesos >new; mv new c.mesos`);
    expectEdit(await plan());
  });

  test("can be nested", async () => {
    const { sh, plan } = project(
      { "repo/c.mesos": including("site/inner/roles.mesos"), "site/README": "", "inner/roles.mesos": ensemble },
      `create ../inner; create ../site; (cd ../site; git submodule -q add ../inner inner; commit)
       git submodule -q add ../site site; git submodule -q update --init --recursive; commit; edit site/inner/roles.mesos`,
    );
    expectEdit(await plan());
    sh("git mv site place; sed s/site/place/ c.mesos >new; mv new c.mesos");
    expectEdit(await plan());
  });

  test("are found with the variables of a hook", async () => {
    const { base, sh, plan } = withSubmodule();
    sh(advance);
    vi.stubEnv("GIT_DIR", join(base, "repo/.git"));
    vi.stubEnv("GIT_WORK_TREE", join(base, "repo"));
    expectEdit(await plan("--since HEAD~1"));
  });

  test("must be initialized", async () => {
    const { sh, plan } = withSubmodule();
    sh("git clone -q . ../clone");
    const message = "cannot read site/roles.mesos at git revision HEAD: submodule site isn't initialized";
    expectNoPlan(await plan("--since HEAD", "clone"), message);
  });

  test("must have the commit, and the message says how to fetch it", async () => {
    const { base, sh, plan } = withSubmodule();
    sh(`(cd ../site; edit roles.mesos; commit); git submodule -q update --remote; commit
        git clone -q . ../clone; cd ../clone; rmdir site; git clone -q --depth 1 "file://${base}/site" site`);
    const outcome = await plan("--since HEAD~1", "clone");
    expectNoPlan(outcome, /submodule site doesn't have commit \w{40}/);
    sh(/`(git -C .*)`/.exec(outcome.messages)?.[1] ?? "false");
    expectEdit(await plan("--since HEAD~1", "clone"));
  });

  test("aren't needed if they have only secrets, or nothing that the cluster names", async () => {
    const { plan } = project(
      {
        "repo/c.mesos": `include "*.mesos"\n${reading('secret("file:site/pw")')}`,
        "repo/a.mesos": "",
        "site/pw": "s3cret",
      },
      "create ../site; git submodule -q add ../site site; ln -s site/pw link; commit; git clone -q . ../clone",
    );
    const { exitCode, results, messages } = await plan("c.mesos --since HEAD", "clone");
    expect(exitCode, messages).toBe(0);
    expect(results).toMatch(/^no changes/);
  });
});

describe.skipIf(lacks("git")).each(["blob:none", "tree:0"])("a sparse clone with --filter=%s", (filter) => {
  /** HEAD changes the ensemble, deletes an unrelated file, and adds another. */
  function clone(change = "edit zk/parts/roles.mesos"): Project & { fetched(): readonly string[] } {
    const files = { "repo/zk/c.mesos": including("parts/*.mesos"), "repo/zk/parts/roles.mesos": ensemble };
    const unrelated = { "repo/other/a": "a", "repo/other/b.mesos": "b", "repo/zk/parts/notes": "notes" };
    const created = project(
      { ...files, ...unrelated },
      `${change}; git rm -q other/a zk/parts/notes; echo c >other/c.mesos; commit
       git clone -q --filter=${filter} --sparse "file://$PWD" ../clone; git -C ../clone sparse-checkout set zk`,
    );
    const blobs = (): readonly string[] =>
      created.sh("git -C ../clone cat-file --batch-all-objects --batch-check").match(/^\w+(?= blob)/gm) ?? [];
    const before = blobs();
    const fetched = (): readonly string[] =>
      blobs().flatMap((id) => (before.includes(id) ? [] : created.sh(`git cat-file blob ${id}`)));
    return { ...created, fetched };
  }

  test("fetches only the cluster's files, and then works without the remote", async () => {
    const { sh, plan, fetched } = clone();
    expectEdit(await plan("zk/c.mesos --since HEAD~1", "clone"));
    expect(fetched()).toEqual([ensemble]);
    sh("git -C ../clone remote set-url origin ../gone");
    expectEdit(await plan("zk/c.mesos --since HEAD~1", "clone"));
    expectNoChanges(await plan("zk/c.mesos --since HEAD", "clone"));
  });

  test("fetches no unrelated file to detect a rename", async () => {
    const { plan, fetched } = clone("edit zk/parts/roles.mesos; git mv zk/c.mesos zk/d.mesos; echo >>zk/d.mesos");
    expectEdit(await plan("zk/d.mesos --since HEAD~1", "clone"));
    expect(fetched().toSorted()).toEqual([including("parts/*.mesos"), ensemble]);
  });

  test("gives no plan if the remote is unreachable", async () => {
    const { sh, plan } = clone();
    sh("git -C ../clone remote set-url origin ../gone");
    expectNoPlan(
      await plan("zk/c.mesos --since HEAD~1", "clone"),
      /cannot read zk\/\S+ at git revision HEAD~1: git failed/,
    );
  });
});

describe.skipIf(lacks("git"))("the revision's files", () => {
  test.each([
    ["a link to a file", "roles.mesos", "ln -s a/roles.mesos roles.mesos"],
    ["a link to a directory", "b/*.mesos", "ln -s a b"],
    ["an absolute link", "b/roles.mesos", 'ln -s "$PWD/a" b'],
    ["`..` after a link", "c/roles.mesos", "mkdir a/in; touch a/in/keep; ln -s a/in b; ln -s b/.. c"],
    ["a path that leaves the repository", "../repo/a/roles.mesos", "touch keep"],
    ["a glob with loops of links", "**/r*.mesos", "ln -s . a/self; ln -s loop loop"],
    ["alternatives", "{a,b}/roles.mesos", "touch keep"],
  ])("are found through %s", async (_, path, script) => {
    const files = { "repo/c.mesos": including(path), "repo/a/roles.mesos": ensemble };
    expectEdit(await project(files, `${script}; commit; edit a/roles.mesos`).plan("c.mesos --since HEAD"));
  });

  test("include the former target of a linked cluster file", async () => {
    const { plan } = project(
      { "repo/a.mesos": head + nodes + ensemble },
      "cp a.mesos b.mesos; edit b.mesos; ln -s a.mesos c.mesos; commit; ln -sf b.mesos c.mesos",
    );
    expectEdit(await plan("c.mesos --since HEAD"));
  });

  test.each([
    ["line endings", "text eol=crlf"],
    ["an encoding", "working-tree-encoding=UTF-16"],
    ["a filter", "filter=f"],
  ])("are converted by the attributes of a deleted directory: %s", async (_, attributes) => {
    const { sh, plan } = project(
      { "repo/c.mesos": including("a b/roles.mesos"), "repo/a b/roles.mesos": ensemble },
      `git config filter.f.clean 'tr a-z n-za-m'; git config filter.f.smudge 'tr a-z n-za-m'`,
    );
    const encode = attributes.includes("UTF") ? "iconv -t UTF-16" : "cat";
    sh(`cp "a b/roles.mesos" roles.mesos; ${encode} <roles.mesos >"a b/roles.mesos"; edit roles.mesos
        echo '*.mesos ${attributes}' >"a b/.gitattributes"; git add --renormalize .; commit
        rm -r "a b"; sed 's,a b/,,' c.mesos >new; mv new c.mesos`);
    expectEdit(await plan("c.mesos --since HEAD"));
  });

  test("give no plan if a required filter fails", async () => {
    const { plan } = project(
      { "repo/c.mesos": head + nodes + ensemble, "repo/.gitattributes": "*.mesos filter=f" },
      "edit c.mesos; git config filter.f.smudge false; git config filter.f.required true",
    );
    expectNoPlan(await plan(), "cannot read c.mesos at git revision HEAD: git failed");
  });

  test("need as many Git processes for 40 changed files as for one", async () => {
    const count = async (length: number): Promise<number> => {
      const parts = Array.from({ length }, (_, index) => [`repo/parts/${index}.mesos`, "# 2s\n"] as const);
      const { base, plan } = project(
        { "repo/c.mesos": including("parts/*.mesos") + ensemble, ...Object.fromEntries(parts) },
        "for file in parts/*; do echo >>$file; done",
      );
      vi.stubEnv("GIT_TRACE", join(base, "trace"));
      expectNoChanges(await plan());
      vi.unstubAllEnvs();
      return readFileSync(join(base, "trace"), "utf8").split("built-in: git").length - 1;
    };
    expect([await count(1), await count(40)]).toEqual([6, 6]);
  });

  test("may lack a variable that -D sets", async () => {
    const { plan } = project(
      { "repo/c.mesos": head + nodes + ensemble },
      "sed 's/2s/$tick/' c.mesos >new; mv new c.mesos; echo 'let tick = 2s' >>c.mesos",
    );
    expectEdit(await plan("--since HEAD -D tick=3s"));
  });

  test("aren't in a shallow clone", async () => {
    const { plan } = project(
      { "repo/c.mesos": head + nodes + ensemble },
      'edit c.mesos; commit; git clone -q --depth 1 "file://$PWD" ../clone',
    );
    expectNoPlan(await plan("--since HEAD~1", "clone"), /unknown git revision\n.*this clone is shallow/);
  });
});

describe.skipIf(lacks("git"))("a file that the revision doesn't have", () => {
  const ignored = { "repo/.gitignore": "local/\n", "repo/local/roles.mesos": ensemble, "repo/local/a.json": '"a"' };

  test.each([
    [including("local/roles.mesos"), "local/roles.mesos at git revision HEAD: that revision doesn't have the file"],
    [including("local/*.mesos"), "local/roles.mesos at git revision HEAD: git ignores it"],
    [including("*/*.mesos"), "local/roles.mesos at git revision HEAD: git ignores it"],
    [reading('file("local/a.json")'), "local/a.json at git revision HEAD: that revision doesn't have the file"],
    [reading('json("local/a.json")'), "local/a.json at git revision HEAD: that revision doesn't have the file"],
    [including("../roles.mesos"), "roles.mesos at git revision HEAD: it is outside the repository"],
    [including("../*.mesos"), "roles.mesos at git revision HEAD: it is outside the repository"],
  ])("gives no plan: %j", async (text, message) => {
    const files = { ...ignored, "repo/c.mesos": text, "repo/parts/a.mesos": "", "roles.mesos": ensemble };
    expectNoPlan(await project(files).plan(), message);
  });

  test("gives no plan if it is in an ignored clone", async () => {
    const files = { ...ignored, "repo/c.mesos": including("*/*.mesos"), "repo/parts/a.mesos": "" };
    expectNoPlan(await project(files, "create local").plan(), "git ignores it");
  });

  test("gives no plan if it is an ignored cluster file", async () => {
    const { plan } = project({ ...ignored, "repo/local/c.mesos": head + nodes + ensemble });
    expectNoPlan(
      await plan("local/c.mesos --since HEAD"),
      "cannot read local/c.mesos at git revision HEAD: git ignores it",
    );
  });

  test.each(["cp local/roles.mesos parts", "git add -f local/roles.mesos"])("is new after `%s`", async (script) => {
    const files = { ...ignored, "repo/c.mesos": including("*/*.mesos"), "repo/parts/a.mesos": "" };
    const { results, messages } = await project(
      files,
      `${script}; git ls-files local | grep -q . || rm -r local`,
    ).plan();
    expect(results, messages).toMatch(/zookeeper +new +start/);
  });

  test.each([
    ['secret("file:local/a.json")', "local/a.json"],
    ['file("local/key")', "local/key"],
    ['json("../a.json")', "a.json"],
  ])("is read from the working tree, with a note: %s", async (value, name) => {
    const key = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
    const files = { ...ignored, "repo/local/key": key, "a.json": '"a"', "repo/c.mesos": reading(value) };
    const outcome = await project(files).plan();
    expectNoChanges(outcome);
    expect(outcome.messages).toContain(`${name} aren't compared, because git revision HEAD has no copy`);
  });

  test("is named in the comment of a pull request", async () => {
    const files = { ...ignored, "repo/c.mesos": reading('secret("file:local/a.json")') };
    const { results } = await project(files).plan("--since HEAD --format markdown");
    expect(results).toMatch(/^no changes.*\n\nNote: changes to `local\/a.json` aren't compared/s);
  });

  test("gets no note if it is the key of a committed certificate", async () => {
    const text = `${head}${nodes}ensemble main on z* { packaging = tarball  tls = true }`;
    const { base, sh, plan } = project({ "repo/c.mesos": text });
    await mesosc(["certs"], { folder: join(base, "repo") });
    expect((await plan()).messages).toMatch(/changes to certs\/c\/ca\.pem, .* aren't compared/);
    sh("commit");
    const outcome = await plan();
    expectNoChanges(outcome);
    expect(outcome.messages).not.toContain("aren't compared");
  });

  test("is found if it has moved with the cluster file", async () => {
    const files = { ...ignored, "repo/c.mesos": reading('secret("file:local/a.json")') };
    expectNoChanges(await project(files, "mkdir zk; git mv c.mesos zk; mv local zk").plan("zk/c.mesos --since HEAD"));
  });

  test("isn't quoted in a comment if a change replaces a committed file with a link to it", async () => {
    const { plan } = project(
      { "repo/c.mesos": reading('file("a")'), "repo/a": "a", token: "hunter2" },
      "ln -sf ../token a",
    );
    expect((await plan("--since HEAD --format markdown")).results).toContain("The details are omitted");
  });
});

describe.skipIf(lacks("git"))("an error in the revision", () => {
  const valid = head + nodes + ensemble;
  const planAfter = (text: string): Promise<Outcome> =>
    project({ "repo/c.mesos": text, "valid.mesos": valid }, "cp ../valid.mesos c.mesos").plan();

  test.each([
    `${valid}include "gone.mesos"`,
    `${valid}include "gone/*.mesos"`,
    `${valid}framework marathn on z1`,
    `${valid}agents on y*`,
    `${valid}agnets on z*`,
    `${valid}node y1 at json("gone.json")`,
    reading('file("gone")'),
    `${valid}amend ensemble other { tickTime = 3s }`,
    `${valid}agents on z* {`,
    valid.replace("0.[1..3]", "0.[1..2]"),
    nodes + ensemble,
  ])("gives no plan if a part of the cluster may be missing: %j", async (text) => {
    const outcome = await planAfter(text);
    expectNoPlan(outcome, "c.mesos has errors at git revision HEAD, so it can't be read completely");
    expect(outcome.messages).toContain("error[");
  });

  test("gets a note if it is in an option", async () => {
    const { exitCode, messages } = await planAfter(valid.replace("2s", "soon"));
    expect(exitCode, messages).toBe(0);
    expect(messages).toContain("the plan may show wrong earlier values for the invalid options");
  });
});
