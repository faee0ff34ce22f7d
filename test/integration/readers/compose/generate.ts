// Generates Compose projects that combine includes, `extends`, overrides, tags, profiles and variables.
import * as fc from "fast-check";
import type { Files } from "../../../helpers/daemon-files.ts";

export interface GeneratedProject {
  readonly files: Files;
  /** The values of `--file`. */
  readonly named: readonly string[];
}

const oneOf = (...choices: readonly string[]): fc.Arbitrary<string> => fc.constantFrom(...choices);
const someOf = (...choices: string[]): fc.Arbitrary<string[]> => fc.shuffledSubarray(choices, { minLength: 1 });
const sometimes = (line: fc.Arbitrary<string>): fc.Arbitrary<string> => fc.oneof(fc.constant(""), line);
const list = (...items: string[]): fc.Arbitrary<string> => someOf(...items).map((own) => `[${own.join(", ")}]`);

const value = oneOf(
  "1",
  "two words",
  "",
  "${ID}",
  "$TAG-x",
  "${EMPTY:-d}",
  "${EMPTY-d}",
  "${NONE:-${ID}}",
  "${ID:+set}",
  "$$ID",
  "${DERIVED}",
);

function environment(hasTags: boolean): fc.Arbitrary<string> {
  const pairs = fc.uniqueArray(fc.tuple(oneOf("A", "B", "C"), value), { minLength: 1, selector: ([name]) => name });
  const inMap = oneOf(
    "",
    "ID: , ",
    "D: 5, ",
    "D: true, ",
    "<<: *shared, ",
    ...(hasTags ? ["D: !reset null, ", "D: !override 7, "] : []),
  );
  return fc.oneof(
    fc
      .tuple(pairs, oneOf("", "ID, ", "D=6, "))
      .map(([own, first]) => `[${first}${own.map(([name, text]) => `"${name}=${text}"`).join(", ")}]`),
    fc
      .tuple(pairs, inMap)
      .map(([own, first]) => `{${first}${own.map(([name, text]) => `${name}: "${text}"`).join(", ")}}`),
  );
}

/** The lines of a service, except its image. */
function keys(hasTags: boolean): fc.Arbitrary<string> {
  const key = (name: string, own: fc.Arbitrary<string>): fc.Arbitrary<string> => {
    // Inside `!override`, Compose ignores a `!reset`, and reads its `null` as a string.
    const overriding = own.filter((text) => !text.includes("!")).map((text) => `!override ${text}`);
    const tagged = hasTags ? fc.oneof(own, own, overriding, fc.constant("!reset null")) : own;
    return sometimes(tagged.map((text) => `    ${name}: ${text}\n`));
  };
  const lines = [
    key("environment", environment(hasTags)),
    key("env_file", oneOf("[one.env]", "[one.env, two.env]", "[{path: none.env, required: false}]")),
    key("command", oneOf("run --id=${ID}", `sh -c 'echo $$A "b"'`, '[run, "${TAG}", "a b"]', "[]")),
    key("ports", list("2181", '"2181:2181"', '"218${ID}:2181/tcp"', "{target: 8080, published: '80'}")),
    key(
      "volumes",
      fc
        .tuple(oneOf("./a", "data", "/srv/${ID}"), oneOf("/data", "/datalog", "/data/:ro"))
        .map(([from, to]) => `["${from}:${to}"]`),
    ),
    fc.oneof(fc.constant(""), key("profiles", list("a", "b"))),
  ];
  return fc.tuple(...lines).map((own) => `    stop_signal: SIGTERM\n${own.join("")}`);
}

const image = oneOf("zookeeper:3.9", "zookeeper:${TAG}", "${NONE:-zookeeper}:3.7").map(
  (name) => `    image: ${name}\n`,
);
const extension = oneOf("", "", "    extends: z1\n", "    extends: {file: common/base.yaml, service: base}\n");
const header = "x-shared: &shared {A: shared, E: '${ID}'}\nvolumes: {data: {}}\nservices:\n";

const main = fc
  .tuple(image, keys(false), extension, image, keys(false))
  .map(
    ([first, firstKeys, base, second, secondKeys]) =>
      `${header}  z1:\n${first}${firstKeys}  z2:\n${base || second}${secondKeys}`,
  );

const overlay = fc
  .tuple(sometimes(image), keys(true), fc.oneof(keys(true), keys(true), keys(true), fc.constant("    !reset null\n")))
  .map(([own, first, second]) => `${header}  z1:\n${own}${first}  z2:\n${second}`);

const variables = fc
  .tuple(
    oneOf("ID=2", "export ID=3", "ID='4' # four"),
    oneOf("DERIVED=${ID}0", 'DERIVED="${NONE:-d} x"'),
    oneOf("", "COMPOSE_PROFILES=a", "COMPOSE_PROFILES=a,b"),
  )
  .map((lines) => `TAG=3.8\nEMPTY=\n${lines.join("\n")}\n`);

const layouts: readonly ((base: string, over: string, env: string) => GeneratedProject)[] = [
  (base, _, env) => ({ files: { "docker-compose.yml": base, ".env": env }, named: [] }),
  (base, over, env) => ({ files: { "compose.yaml": base, "compose.override.yml": over, ".env": env }, named: [] }),
  (base, over, env) => ({ files: { "compose.yaml": `${base}---\n${over}`, ".env": env }, named: [] }),
  (base, over, env) => ({
    files: { "compose.yaml": base, "compose.prod.yaml": over, ".env": env },
    named: ["compose.yaml", "compose.prod.yaml"],
  }),
  (base, over, env) => ({
    files: { "zk/a.yaml": base, "b.yaml": over, ".env": `${env}COMPOSE_FILE=zk/a.yaml:b.yaml\n` },
    named: [],
  }),
  (base, _, env) => ({
    files: { "compose.yaml": "include: [zk/a.yaml]\n", "zk/a.yaml": base, "zk/.env": env, ".env": "TAG=3.6\n" },
    named: [],
  }),
  (base, over, env) => ({
    files: {
      "compose.yaml": "include: [{path: [zk/a.yaml, zk/b.yaml]}]\n",
      "zk/a.yaml": base,
      "zk/b.yaml": over,
      ".env": env,
    },
    named: [],
  }),
  (base, over, env) => ({
    files: { "compose.yaml": "include: [zk/a.yaml]\n", "zk/a.yaml": base, "compose.override.yaml": over, ".env": env },
    named: [],
  }),
];

export const generatedProject: fc.Arbitrary<GeneratedProject> = fc
  .tuple(fc.constantFrom(...layouts), main, overlay, variables, image, keys(false))
  .map(([layout, base, over, env, commonImage, commonKeys]) => {
    const { files, named } = layout(base, over, env);
    const common = `${header}  base:\n${commonImage}${commonKeys}`;
    const shared = ["", "zk/", "common/", "zk/common/"].flatMap((folder) => [
      [`${folder}one.env`, `A=from ${folder}\nF='$ID'\nG="\${ID}" # comment\nTAG\n`] as const,
      [`${folder}two.env`, "B=two\nH=${G}\n"] as const,
    ]);
    return {
      files: { ...Object.fromEntries(shared), "common/base.yaml": common, "zk/common/base.yaml": common, ...files },
      named,
    };
  });
