// Defines the order of the layers, and enforces it along with the invariants in ARCHITECTURE.md.
import { readFileSync, readdirSync } from "node:fs";
import { builtinModules } from "node:module";
import { dirname, join, relative } from "node:path";
import { describe, expect, test } from "vitest";
import ts from "typescript";

const root = join(import.meta.dirname, "../../..");

const inside = (parent: string, names: string): readonly string[] =>
  names.split(" ").map((name) => `${parent}/${name}`);

/** A layer imports only from itself and from layers before it. */
const layers = [
  "grammar",
  "src/support",
  ...inside("src/compiler", "text diagnostics syntax catalog targets settings model link record checks generate"),
  ...inside("src/compiler", "codes.generated.ts reporting.ts analysis.ts workspace emit cli-context.ts output"),
  "src/formatter",
  ...inside("src/readers", "records hosts import lint"),
  ...inside("src/operations", "runtime-files.ts state clients certs ports export preflight plan deploy backup logs"),
  ...inside("src/operations/status", "codes.ts counter-codes.ts probe status.ts settings members problems"),
  ...inside("src/operations/status", "probe-cluster.ts hosts counters events causes check-status.ts output monitoring"),
  ...inside("src/operations", "output ssh rollout restore"),
  ...inside("src/surfaces", "explain graph library lsp cli"),
];

/** Layers that must not import each other, although one comes before the other. */
const apart: readonly { readonly from: string; readonly to: string; readonly why: string }[] = [
  { from: "src/surfaces/cli", to: "src/surfaces/lsp", why: "only `mesosc lsp` may load the language server" },
  {
    from: "src/compiler/generate",
    to: "src/compiler/checks",
    why: "files are generated from a checked cluster, not from checks",
  },
  {
    from: "src/operations/plan",
    to: "src/readers/import",
    why: "plans are made from records, regardless of their source",
  },
  {
    from: "src/compiler/emit",
    to: "src/compiler/model",
    why: "the writers don't depend on the meaning of their output",
  },
];

/** The paths that may import each third-party package or Node module. */
const allowedImports: readonly { readonly name: RegExp; readonly may: RegExp; readonly why: string }[] = [
  {
    name: /^js-yaml$/,
    may: /^src\/\w+\/(hosts\/|status\/monitoring\/alert-rules\.ts|targets\/parse-yaml\.ts)/,
    why: "only Compose files, alert rules and the sources of the built-in data are YAML",
  },
  {
    name: /^chevrotain$/,
    may: /^(grammar|src\/compiler\/syntax)\//,
    why: "only the parser may depend on the parser library",
  },
  {
    name: /^ajv(\/|$)/,
    may: /^src\/\w+\/(targets\/|settings\/validator\.generated\.ts)/,
    why: "manifests and settings are validated where they are loaded",
  },
  {
    name: /^fast-glob$/,
    may: /^src\/\w+\/workspace\/glob\.ts/,
    why: "globbing reads the disk",
  },
  {
    name: /^handlebars(\/|$)/,
    may: /^src\/\w+\/targets\/compile-template\.ts$/,
    why: "templates are read and rendered in one place",
  },
  {
    name: /^picomatch$/,
    may: /^src\/\w+\/library\/memory-disk\.ts$/,
    why: "files on a disk are found by fast-glob",
  },
  { name: /^minimatch$/, may: /^src\/\w+\/settings\/exclude\.ts$/, why: "`check` loads it only for `exclude`" },
  { name: /^jsonc-parser$/, may: /^src\/support\/locate-json\.ts$/, why: "JSON is located in one place" },
  { name: /^leven$/, may: /^src\/\w+\/diagnostics\/nearest\.ts$/, why: "typos are counted in one place" },
  { name: /^p-limit$/, may: /^src\/operations\//, why: "only the commands that contact hosts run tasks in parallel" },
  { name: /^@exodus\/bytes\//, may: /^src\/\w+\/(text|hosts)\//, why: "only readers of files see byte order marks" },
  {
    name: /^(diff|tar-stream)$/,
    may: /^src\/\w+\/(emit\/|hosts\/stores\/|backup\/(read-backup|tar-entries)|restore\/plain-archive)/,
    why: "archives and differences are output",
  },
  {
    name: /^vscode-languageserver(\/|$)/,
    may: /^src\/\w+\/lsp\//,
    why: "only the language server may depend on the protocol",
  },
  {
    name: /^(@peculiar\/x509|reflect-metadata|pkijs|asn1js)$/,
    may: /^src\/\w+\/certs\/(x509|containers)\.ts$/,
    why: "only `mesosc certs` may load the libraries that issue certificates",
  },
  {
    name: /^@peculiar\/asn1-/,
    may: /^src\/support\/certificate-issuer\.ts$/,
    why: "only the ID of an issuer's key needs an X.509 parser that also runs in browsers",
  },
  { name: /^commander$/, may: /^src\/\w+\/cli\//, why: "only the CLI parses arguments" },
  {
    name: /^(node:)?(fs|fs\/promises|os|child_process|process|tty|readline|net|http|https)$/,
    may: /^src\/\w+\/(git\.ts|emit\/|hosts\/stores\/|backup\/read-backup|certs\/(directory|exposure|journal|stray-keys)|workspace\/(real-disk|glob|builtin-targets)|runtime-files\.ts|status\/probe\/connection|lsp\/temporary-files|(state|output|ssh|rollout|restore|cli)\/)/,
    why: "the stages between parsing and emitting must not use the disk, clock, environment or console",
  },
  {
    name: /^(node:)?crypto$/,
    may: /^src\/\w+\/((emit|output|ssh|rollout|restore|cli|certs)\/|pem\.ts|backup\/read-backup\.ts|diagnostics\/formats\/gitlab\.ts)/,
    why: "only output, reports and backups are hashed, and only `pem.ts` and `certs` read keys",
  },
  {
    name: /^(node:)?(path|path\/posix|stream|stream\/promises|url|util|events|buffer)$/,
    may: /^src\/\w+\/(git|emit|hosts\/stores|backup\/(read-backup|tar-entries)|status\/probe\/connection|runtime-files|certs|targets|settings|workspace|state|output|ssh|rollout|restore|cli|lsp|library)[/.]/,
    why: "only the outer layers may handle local paths",
  },
];

interface Import {
  readonly from: string;
  readonly line: number;
  readonly specifier: string;
  /** Erased when compiled. */
  readonly kind: "type" | "value" | "dynamic";
}

const files = ["src", "grammar"].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((path) => join(folder, path))
    .filter((path) => path.endsWith(".ts")),
);
const imports = files.flatMap(importsOf);

function importsOf(from: string): Import[] {
  const file = ts.createSourceFile(from, readFileSync(join(root, from), "utf8"), ts.ScriptTarget.ES2022);
  const found: Import[] = [];
  const add = (node: ts.Node, specifier: ts.Node, kind: Import["kind"]) => {
    if (ts.isStringLiteral(specifier)) {
      found.push({
        from,
        line: file.getLineAndCharacterOfPosition(node.getStart(file)).line + 1,
        specifier: specifier.text,
        kind,
      });
    }
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node))
      add(
        node,
        node.moduleSpecifier,
        node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword ? "type" : "value",
      );
    if (ts.isExportDeclaration(node) && node.moduleSpecifier)
      add(node, node.moduleSpecifier, node.isTypeOnly ? "type" : "value");
    if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) add(node, node.argument.literal, "type");
    if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword && node.arguments[0]) {
      add(node, node.arguments[0], "dynamic");
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

/** The file that a relative import refers to, relative to the repository root. */
function targetOf({ from, specifier }: Import): string | undefined {
  return specifier.startsWith(".") ? relative(root, join(root, dirname(from), specifier)) : undefined;
}

/** A `compat` folder mirrors its parent: the rules for `compiler/emit` also apply to `compiler/compat/emit`. */
function withoutCompat(path: string): string {
  return path.replace("/compat/", "/");
}

function layerOf(file: string): string {
  const path = withoutCompat(file);
  return layers.find((layer) => path === layer || path.startsWith(`${layer}/`)) ?? "";
}

function place({ from, line, specifier }: Import): string {
  return `${from}:${line} imports ${specifier}`;
}

describe("the compiler's commands", () => {
  const cli = "src/surfaces/cli";

  /** Follows the imports of a command, including type imports and dynamic ones, and stops at the readers and the operations. */
  function followImports(
    command: string,
    except?: string,
  ): { reached: ReadonlySet<string>; stoppedAt: readonly string[] } {
    // The entry point loads the other commands only when they run.
    const loaders = [`${cli}/mesosc.ts`, `${cli}/commands.generated.ts`];
    const reached = new Set([...loaders, `${cli}/commands/${command}`]);
    const stoppedAt: string[] = [];
    for (const file of reached) {
      for (const each of imports.filter(({ from }) => from === file)) {
        const target = targetOf(each);
        if (target === undefined || target === except || (each.kind === "dynamic" && loaders.includes(file))) continue;
        if (/^src\/(?:readers|operations)\//.test(target)) stoppedAt.push(`${each.kind} import of ${target}`);
        else reached.add(target);
      }
    }
    expect(reached).toContain(`${cli}/input-files.ts`);
    return { reached, stoppedAt };
  }

  test("every file in src/compiler is used by `check` of a cluster file, or by `compile`", () => {
    const used = new Set([
      ...followImports("check.ts", `${cli}/check-daemon-files.ts`).reached,
      ...followImports("compile.ts").reached,
    ]);
    expect(files.filter((file) => file.startsWith("src/compiler/") && !used.has(file))).toEqual([]);
  });

  const forEarlierStates = [
    "dynamic import of src/operations/plan/verdict.ts",
    "dynamic import of src/operations/output/node-trees.ts",
    "dynamic import of src/readers/hosts/stores/snapshot-state.ts",
    "dynamic import of src/readers/compat/hosts/stores/recover-node.ts",
  ];

  test("check.ts loads the readers and the planner on demand, for the files of daemons and for an earlier state", () => {
    expect(followImports("check.ts", `${cli}/check-daemon-files.ts`).stoppedAt).toEqual(forEarlierStates);
    const uses = imports.filter((each) => targetOf(each) === `${cli}/check-daemon-files.ts`);
    expect(new Set(uses.map(({ kind }) => kind))).toEqual(new Set(["dynamic"]));
  });

  test.each(["fmt.ts", "why/why.ts"])("%s needs no code of the readers or the operations", (command) => {
    expect(followImports(command).stoppedAt).toEqual([]);
  });

  test("compile.ts loads the readers and the operations on demand, for a playbook and for an earlier state", () => {
    expect(new Set(followImports("compile.ts").stoppedAt)).toEqual(
      new Set(["dynamic import of src/operations/output/compile-playbook.ts", ...forEarlierStates]),
    );
  });
});

test.each(["api.ts", "browser.ts"])("the library's %s loads the readers on demand", (entry) => {
  const loaded = new Set([`src/surfaces/library/${entry}`]);
  for (const file of loaded) {
    const own = imports.filter(({ from, kind }) => from === file && kind === "value");
    for (const target of own.flatMap((each) => targetOf(each) ?? [])) loaded.add(target);
  }
  expect(loaded).toContain("src/compiler/analysis.ts");
  expect([...loaded].filter((file) => file.startsWith("src/readers/"))).toEqual([]);
});

describe("layers", () => {
  test("every file is in a layer", () => {
    expect(files.filter((file) => layerOf(file) === "")).toEqual([]);
  });

  test("a layer imports only from layers before it", () => {
    const wrong = imports.flatMap((each) => {
      const target = targetOf(each);
      if (target === undefined || target === "package.json") return [];
      const [from, to] = [layerOf(each.from), layerOf(target)];
      return layers.indexOf(to) > layers.indexOf(from) ? [`${place(each)}, but ${to} comes after ${from}`] : [];
    });
    expect(wrong).toEqual([]);
  });

  test("the grammar imports nothing from the compiler", () => {
    const wrong = imports.filter((each) => each.from.startsWith("grammar/") && targetOf(each)?.startsWith("src/"));
    expect(wrong.map(place)).toEqual([]);
  });

  test("independent layers do not import each other", () => {
    const wrong = imports.flatMap((each) => {
      const target = targetOf(each);
      const rule = apart.find(
        ({ from, to }) => layerOf(each.from) === from && target !== undefined && layerOf(target) === to,
      );
      return rule === undefined || each.kind !== "value" ? [] : [`${place(each)}, but ${rule.why}`];
    });
    expect(wrong).toEqual([]);
  });

  test("packages and Node modules are imported only where it is allowed", () => {
    const builtin = new Set(builtinModules);
    const wrong = imports.flatMap((each) => {
      if (each.specifier.startsWith(".")) return [];
      const rule = allowedImports.find(({ name }) => name.test(each.specifier));
      if (rule === undefined)
        return builtin.has(each.specifier.replace(/^node:/, ""))
          ? []
          : [`${place(each)}, which has no entry in \`allowedImports\``];
      return rule.may.test(withoutCompat(each.from)) ? [] : [`${place(each)}, but ${rule.why}`];
    });
    expect(wrong).toEqual([]);
  });

  test("nothing between parsing and writing uses the clock, the environment or the console", () => {
    const forbidden =
      /\b(process\.(?!getBuiltinModule\("node:crypto"\))|console\.|Date\.now|new Date\b|Math\.random|performance\.)/;
    const pure = files.filter(
      (file) =>
        !/^src\/\w+\/(git\.ts|emit|hosts\/stores|certs|output|ssh|rollout|restore|cli|lsp|workspace\/real-disk|library\/api)/.test(
          file,
        ),
    );
    const wrong = pure.flatMap((file) => {
      const lines = readFileSync(join(root, file), "utf8").split("\n");
      return lines.flatMap((line, index) =>
        forbidden.test(line) && !/^\s*(\*|\/\/|\/\*)/.test(line) ? [`${file}:${index + 1} ${line.trim()}`] : [],
      );
    });
    expect(wrong).toEqual([]);
  });

  test("no code names a daemon, a platform or a version", () => {
    const targets = readdirSync(join(root, "targets"), { recursive: true, encoding: "utf8" });
    const names = targets.flatMap((path) => /^(?:platforms\/(.*)\.yaml|(.*)\/options)$/.exec(path)?.slice(1) ?? []);
    const known = names.filter(Boolean).join("|").replaceAll(".", "\\.");
    const forbidden = new RegExp(
      `\\b(since|until): "\\d|compareVersions\\([^)]*"|[=!]== "(${known})"|get\\("(${known})"\\)`,
    );
    const wrong = files.flatMap((file) => {
      const lines = readFileSync(join(root, file), "utf8").split("\n");
      return lines.flatMap((line, index) => (forbidden.test(line) ? [`${file}:${index + 1} ${line.trim()}`] : []));
    });
    expect(wrong).toEqual([]);
  });

  test("there are no import cycles, including type imports and dynamic ones", () => {
    // Shell completion is a command that reads the list of all commands.
    const commandList = "src/surfaces/cli/commands.generated.ts";
    const next = new Map<string, string[]>();
    for (const each of imports) {
      const target = targetOf(each);
      if (target !== undefined && !(target === commandList && each.kind === "dynamic"))
        next.set(each.from, [...(next.get(each.from) ?? []), target]);
    }
    const cycles: string[] = [];
    const done = new Set<string>();
    const walk = (file: string, path: readonly string[]): void => {
      if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(" → "));
      if (path.includes(file) || done.has(file)) return;
      for (const target of next.get(file) ?? []) walk(target, [...path, file]);
      done.add(file);
    };
    for (const file of files) walk(file, []);
    expect(cycles).toEqual([]);
  });

  test("secrets are only revealed by the code that validates or writes them", () => {
    const allowed =
      /^src\/\w+\/(secret\.ts|pem\.ts|catalog\/types|link\/(values\/size-limit|roles\/sections)\.ts|generate\/(quoter|service-view)\.ts|hosts\/files\/node-files\.ts|import\/settings\/extracted-files\.ts|model\/(java\/jaas|commands\/outline)\.ts|checks\/zookeeper\/quorum-rules\.ts|deploy\/logged-secrets\.ts|record\/(access-parts|peer-credentials|tls-stores)\.ts|status\/probe\/(host-)?connection\.ts|ssh\/(run-scripts|host-reports|restart-checks)\.ts|emit\/output\.ts|hosts\/stores\/(create-files|snapshot-(masks|services))\.ts|certs\/match-secrets\.ts|preflight\/software\.ts)/;
    const revealing = files.filter((file) => /\breveal(Outline)?\b/.test(readFileSync(join(root, file), "utf8")));
    expect(revealing.filter((file) => !allowed.test(file))).toEqual([]);
  });

  test("only one module parses the keys and values of `server.N`", () => {
    const owners = /^src\/compiler\/record\/server-(?:line|address)\.ts$/;
    // A message can quote a key or a role, but no literal is one, and no regular expression contains one.
    const literal = /^server\.\d*$|^:(?:observer|participant)$|(?<![a-z])server\\\./;
    const pattern = /(?:\\b|[^a-z])server\\\.|:[(?:|a-z]*(?:observer|participant)/;
    const wrong: string[] = [];
    for (const path of files.filter((file) => !owners.test(file))) {
      const text = readFileSync(join(root, path), "utf8");
      const visit = (node: ts.Node): void => {
        const isString = ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node);
        const written = isString ? ((ts.isStringLiteral(node) ? undefined : node.rawText) ?? node.text) : "";
        if (literal.test(written)) wrong.push(`${path}: ${written}`);
        if (ts.isRegularExpressionLiteral(node) && pattern.test(node.text)) wrong.push(`${path}: ${node.text}`);
        ts.forEachChild(node, visit);
      };
      if (/server(?:\\|\.\d*["`$])|:\S*(?:observer|participant)/.test(text))
        visit(ts.createSourceFile(path, text, ts.ScriptTarget.ES2022));
    }
    expect(wrong).toEqual([]);
  });
});
