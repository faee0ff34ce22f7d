// From an empty file to the README's examples, with completions and quick fixes alone. `UPDATE=1` rewrites the recordings.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { tokenize } from "../../../../grammar/tokens.ts";
import { expectGolden } from "../../../helpers/golden.ts";
import { createWriter } from "./writer.ts";

type Writer = ReturnType<typeof createWriter>;

const readme = readFileSync(new URL("../../../../README.md", import.meta.url), "utf8");
const [ensemble = "", mesos = ""] = [...readme.matchAll(/```mesos\n([^`]*)```/g)].map(([, text]) => text);

const [ensembleStarter, mesosStarter] = ["cluster with a ZooKeeper ensemble", "cluster with Mesos"];

async function declareOperators(writer: Writer, uses: string): Promise<void> {
  writer.moveTo(/$/, "\n");
  await writer.complete("client", { 1: "operators", 0: "198.51.100.0/24 {}" });
  writer.moveTo(/client operators.*\{/);
  await writer.complete("uses", { 0: `[${uses}]` });
}

const steps: Readonly<Record<string, readonly [example: string, write: (writer: Writer) => Promise<unknown>]>> = {
  "ensemble-starter": [
    ensemble,
    (writer) => writer.complete(ensembleStarter, { 5: "192.0.2.[11..13]", 7: "203.0.113.0/24", 8: "198.51.100.0/24" }),
  ],
  "mesos-starter": [
    mesos,
    (writer) =>
      writer.complete(mesosStarter, {
        6: "192.0.2.[11..13]",
        8: "1..20",
        9: "192.0.2.[21..40]",
        10: "198.51.100.0/24",
      }),
  ],
  "ensemble-steps": [
    ensemble,
    async (writer) => {
      await writer.complete("ensemble", { 0: "zk*" });
      await writer.fix("Declare `cluster zk {}`");
      await writer.fix("Declare `node zk[1..3] at …`");
      writer.fill("192.0.2.[11..13]");
      writer.moveTo(/\{/);
      await writer.complete("os");
      await writer.complete("debian13");
      writer.moveTo(/debian13/, "  ");
      await writer.complete("firewall", { 0: "nftables" });
      writer.moveTo(/ensemble main.*/, " {}");
      writer.moveTo(/ensemble main.*\{/);
      await writer.complete("packaging", { 0: "tarball" });
      writer.moveTo(/tarball/, "  ");
      await writer.complete("version", { 0: "3.9.7" });
      writer.moveTo(/$/, "\n");
      await writer.complete("client", { 1: "app", 0: "203.0.113.0/24 {}" });
      writer.moveTo(/client app.*\{/);
      await writer.complete("zk", { 0: "main/app" });
      await declareOperators(writer, "main");
    },
  ],
  "mesos-steps": [
    mesos,
    async (writer) => {
      await writer.complete("cluster", { 1: "prod" });
      await writer.complete("os", { 0: "debian12" });
      writer.moveTo(/debian12/, "\n  ");
      await writer.complete("firewall", { 0: "nftables" });
      writer.moveTo(/nftables/, "\n  ");
      await writer.complete("mesos", { 0: "1.11.0-0.9.0" });
      writer.moveTo(/$/, "\n");
      await writer.complete("masters", { 0: "m*" });
      await writer.fix("Declare `node m[1..3] at …`");
      writer.fill("192.0.2.[11..13]");
      await writer.fix("Declare `ensemble main on m* { packaging = tarball  version = 3.9.7 }`");
      writer.moveTo(/node m.*/, "\n");
      await writer.complete("node", { 1: "a[1..20]", 0: "192.0.2.[21..40]" });
      writer.moveTo(/$/, "\n");
      await writer.complete("agents", { 0: "a*" });
      await declareOperators(writer, "main, masters, agents, tasks");
    },
  ],
};

test.each(Object.entries(steps))("%s", async (name, [example, write]) => {
  const tokensOf = (text: string): readonly string[] => tokenize(text).tokens.map(({ image }) => image);
  const writer = createWriter("|", { name: "zk.mesos" });
  await write(writer);
  expect(tokensOf(writer.text())).toEqual(tokensOf(example));
  expect(writer.errors()).toEqual([]);
  expectGolden(`editor/from-empty-file/${name}.txt`, writer.log.join("\n"));
});

async function startersOf(writer: Writer): Promise<readonly string[]> {
  return (await writer.completions()).filter(({ detail }) => detail === "starter").map(({ label }) => label);
}

test.each([
  "|",
  " \n\t|\n",
  "# Production.\n|",
  "|\n/* Later. */\n",
  "\uFEFF|",
  "\uFEFFclu|",
  "cl|u",
  "cluster|",
  "ens|",
])("%j gets the starters", async (text) => {
  expect(await startersOf(createWriter(text))).toEqual([ensembleStarter, mesosStarter]);
});

test.each(["# |", "let a = 1\n|", "|\nnode m1", "cluster |", "clu| prod"])("%j gets no starter", async (text) => {
  expect(await startersOf(createWriter(text))).toEqual([]);
});

test("an included file gets no starter", async () => {
  const others = { "cluster.mesos": 'cluster c\ninclude "nodes.mesos"\n' };
  expect(await startersOf(createWriter("|", { name: "nodes.mesos", others }))).toEqual([]);
});

test.each([ensembleStarter, mesosStarter])("without snippets, `%s` lacks only its addresses", async (label) => {
  const writer = createWriter("# Ours.\r\n|", { capabilities: {} });
  expect(await writer.complete(label)).not.toMatch(/\$|[^\r]\n/);
  expect(new Set(writer.errors())).toEqual(new Set(["syntax-error"]));
  writer.fill("192.0.2.[1..3]");
  writer.fill("10.0.1.[1..3]");
  writer.fill("10.0.2.[1..3]");
  expect(writer.errors()).toEqual([]);
});

test("the keyword `node` invents no address", async () => {
  expect(await createWriter("cluster c\n|").complete("node")).toBe("cluster c\nnode name[1..3] at |");
});
