// The diagram shows the contents of a cluster, and is always valid SVG.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { clusterPage } from "../../../../src/surfaces/graph/cluster-page.ts";
import { drawCluster } from "../../../../src/surfaces/graph/draw-cluster.ts";
import { fonts, type TextClass } from "../../../../src/surfaces/graph/svg.ts";
import { textWidth } from "../../../../src/surfaces/graph/text-width.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { runs } from "../../../helpers/fuzz.ts";
import { hostileText } from "../../../helpers/hostile-text.ts";
import { literal } from "../../../helpers/valid-cluster.ts";

const small = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3]
`;

function draw(clusterFile: string): string {
  return drawCluster(analysisOf(clusterFile)) ?? "";
}

/** The visible text of each element. */
function textsOf(svg: string): string[] {
  return [...svg.matchAll(/<text[^>]*>(.*?)<\/text>/gs)].map(([, text = ""]) => text.replaceAll(/<.*?>|\n/g, ""));
}

/** The labels for screen readers and tooltips. */
function labelsOf(svg: string): string[] {
  return [...svg.matchAll(/<title>([^<]*)<\/title>/g)].map(([, text = ""]) => text);
}

test("shows quorums, ports and fault tolerance", () => {
  const texts = textsOf(draw(small));
  expect(texts).toEqual(expect.arrayContaining(["quorum 2 of 3", "tolerates losing 1 of m1–3", "10.0.0.2", "5050"]));
  expect(textsOf(draw(small.replaceAll("m[1..3]\n", "m1\n")))).toContain("fails if m1 is lost");
});

test("identical nodes form one stack, and different ones are drawn separately", () => {
  const agents = `node s[1..5000] at 10.1.[0..49].[1..100]\nagents on s* { on s7 { port = 5052 } }\n`;
  const texts = textsOf(draw(small + agents));
  expect(texts).toEqual(expect.arrayContaining(["4999 nodes", "s7", "5052"]));
  expect(texts.length).toBeLessThan(60);
});

describe("racks", () => {
  const racks = (of: (node: number) => string): string =>
    [1, 2, 3].map((node) => `node m${node} at 10.0.0.${node} { rack = ${of(node)} }\n`).join("");
  const roles = "ensemble main on m[1..3]\nmasters on m[1..3]\n";

  test("can be lost if a majority is elsewhere", () => {
    const texts = textsOf(draw(`cluster c\n${racks((node) => `r${node}`)}${roles}`));
    expect(texts).toEqual(expect.arrayContaining(["rack r1", "rack r2", "rack r3", "tolerates losing any one rack"]));
    expect(texts.filter((text) => text === "the cluster tolerates losing this rack")).toHaveLength(3);
  });

  test("have unknown fault tolerance if the voters may be in any of them", () => {
    const agents = "node a1 at 10.0.1.1 { rack = r1 }\nnode a2 at 10.0.1.2 { rack = r2 }\nagents on a*\n";
    const text = textsOf(draw(small + agents)).join(" ");
    expect(text).toContain("fault tolerance unknown: no rack for m1–3");
    expect(text).not.toContain("survives");
  });

  test("can't be lost if they hold the majority", () => {
    const texts = textsOf(draw(`cluster c\n${racks((node) => (node === 3 ? "r2" : "r1"))}${roles}`));
    expect(texts).toContain("fails if rack r1 is lost");
    expect(texts).toContain("single point of failure for ZooKeeper main and Mesos master");
  });

  test("share one box if many are identical", () => {
    const many = Array.from({ length: 40 }, (_, rack) => `node r${rack + 1}n[1..9] { rack = r${rack + 1} }\n`);
    expect(textsOf(draw(`${small}${many.join("")}agents on r*\n`))).toEqual(
      expect.arrayContaining(["rack r1–40", "40 racks", "360 nodes", "no rack"]),
    );
  });
});

describe("findings", () => {
  test("are listed, and marked at the role and the node", () => {
    const texts = textsOf(draw(`${small}framework chronos on m2 { zk_path = "/chronos"  http_port = 5050 }\n`));
    expect(texts.some((text) => text.startsWith("error: port 5050 on m2 is used by both"))).toBe(true);
    // In the list, at the framework, and at its service on m2.
    expect(texts.filter((text) => text === "1")).toHaveLength(3);
  });

  test("show code without backticks", () => {
    expect(draw(`${small}let spare = 1\n`)).toContain('unused variable <tspan class="code">spare</tspan>');
  });

  test("don't prevent the rest from being drawn", () => {
    const texts = textsOf(draw(`${small}agents on\n`));
    expect(texts).toContain("quorum 2 of 3");
    expect(texts.some((text) => text.startsWith("error: "))).toBe(true);
  });

  const fiveMasters = "cluster c\nnode m[1..5] at 10.0.0.[1..5]\nensemble main on m[1..3]\nmasters on";
  test.each([
    ["m* { quorum = 2 }", "not a majority, so a partition can lose data"],
    ["m* { quorum = 4 }", "fix the errors to see its fault tolerance"],
    ["m[1..4]", "fix the errors to see its fault tolerance"],
  ])("take the check mark from masters on %s", (masters, verdict) => {
    const svg = draw(`${fiveMasters} ${masters}\n`);
    expect(textsOf(svg).join(" ")).toContain(verdict);
    // The ensemble keeps its own.
    expect(svg.match(/class="to-good"/g)).toHaveLength(1);
  });

  test("without a cluster, there is no diagram", () => {
    expect(drawCluster(analysisOf("node m1\n"))).toBeUndefined();
  });
});

describe("connections", () => {
  const lines = (svg: string, to: string): number => svg.split(`class="to-${to}"`).length - 1;

  test("agents and frameworks find the masters through ZooKeeper", () => {
    const svg = draw(`${small}node s1\nagents on s1\nframework marathon on m[1..2]\n`);
    expect([lines(svg, "masters"), lines(svg, "ensemble")]).toEqual([2, 3]);
    expect(labelsOf(svg)).toContain("Mesos agent\ns1\nconnects to Mesos master and ZooKeeper main");
  });

  test("a standalone ensemble is shown as serving external clients", () => {
    const svg = draw(small.replace(/masters.*\n/, ""));
    expect(labelsOf(svg)).toContain("Clients, not declared in the cluster file");
    expect(lines(svg, "ensemble")).toBe(1);
  });

  test("declared clients have their own addresses, and an arrow to each role that they use", () => {
    const svg = draw(`${small}framework marathon on m[1..2]
client kafka as events at 10.30.0.0/24, 10.31.0.[1..6]
client haproxy at 10.8.0.1 { uses = [marathon] }`);
    expect(labelsOf(svg)).toEqual(
      expect.arrayContaining([
        "Kafka events\nat 10.30.0.0/24 and 10.31.0.[1..6]\nZooKeeper main: 2181\npath /kafka, plaintext",
        "haproxy\nat 10.8.0.1\nMarathon: 8080",
      ]),
    );
    expect([lines(svg, "framework"), lines(svg, "ensemble")]).toEqual([1, 3]);
    expect(textsOf(svg)).toContain("libprocess port: dynamic");
  });
});

test("the same cluster gives the same diagram", () => {
  expect(draw(small)).toBe(draw(small));
});

/** Tags with quoted attributes, and text with nothing but known entities. */
const wellFormed =
  /^(?:<\/?[\w:]+(?: [\w:-]+="(?:[^"<&]|&(?:amp|lt|gt|quot|#39);)*")*\/?>|[^<>&]|&(?:amp|lt|gt|quot|#39);)*$/u;

test("no text breaks out of its element", async () => {
  await fc.assert(
    fc.property(
      hostileText((text) => text !== ""),
      (text) => {
        const value = literal(text);
        const clusterFile = `cluster c\nnode m1 at 10.0.0.1 { rack = ${value} }\nnode m2 { rack = r2 }
ensemble main on m1 { dataDir = ${value} }\nmasters on m1 { quorum = ${value} }\n`;
        const analysis = analysisOf(clusterFile);
        expect(drawCluster(analysis)).toMatch(wellFormed);
        const page = clusterPage(analysis) ?? "";
        expect(page.match(/<script/g)).toHaveLength(1);
      },
    ),
    runs(400),
  );
});

test.each([780, 980])("text fits on its card in a diagram of %d pixels", (width) => {
  const name = "a-name-that-somebody-made-up-for-their-machines";
  const clusterFile = `cluster c
node ${name}[1..7] at ${name}[1..7].internal.example.com
node s[1..99]
ensemble ${name} on ${name}[1..7]
masters on ${name}[1..3]
framework marathon as ${name}-too on ${name}[1..2] { http_port = 8081 }
agents ${name}-also on s*
`;
  const svg = drawCluster(analysisOf(clusterFile), { width }) ?? "";
  const cards = (svg.match(/<g role="img">[^]*?<\/g>/g) ?? []).filter((card) => card.includes('class="card'));
  expect(cards.length).toBeGreaterThan(10);
  for (const card of cards) {
    // The last sheet of a stack is the one in front.
    const sheets = [...card.matchAll(/<rect class="card[^"]*" x="([\d.]+)" y="[\d.]+" width="([\d.]+)"/g)];
    const [left = 0, size = 0] = (sheets.at(-1) ?? []).slice(1).map(Number);
    const texts = card.matchAll(/<text class="(\w+)[^"]*" x="([\d.]+)" y="[\d.]+"( text-anchor="end")?>([^<]*)/g);
    for (const [, style = "", x = "", atEnd, text = ""] of texts) {
      const length = textWidth(text, fonts[style as TextClass]);
      const start = Number(x) - (atEnd === undefined ? 0 : length);
      expect(start, text).toBeGreaterThan(left);
      expect(start + length, text).toBeLessThan(left + size);
    }
  }
});

test("an ensemble shows its backup intervals", () => {
  const withBackups = (more: string): string[] =>
    textsOf(draw(small.replace("main on m[1..3]", `$& { backup { to = "/b" } ${more} }`)));
  expect(withBackups("")).toContain("backup every 1h");
  expect(withBackups("on m3 { backup { every = 1d } }")).toContain("backup every 1d: m3");
});

test("roles show their encryption and authentication", () => {
  expect(draw(small)).not.toMatch(/TLS|authenticates/);
  const labels = labelsOf(
    draw(`cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m* { sslQuorum = true  users { app = "x" }  on m1 { secureClientPort = 2281 } }
masters on m* { authenticate_agents = true  environment { LIBPROCESS_SSL_ENABLED = true } }`),
  ).join("\n");
  expect(labels).toContain("TLS: port 2281 on m1, between servers\nauthenticates: clients");
  expect(labels).toContain("TLS: Mesos traffic\nauthenticates: agents");
});

test("service names and ports inside zones are complete", () => {
  const nodes = [1, 2, 3].map((node) => `node z${node} at 10.0.0.${node} { zone = z${node} }`).join("\n");
  const ensemble = "ensemble coordination on z* { secureClientPort = 12281  admin.serverPort = 18080 }";
  const texts = textsOf(draw(`cluster c { os = debian12 }\n${nodes}\n${ensemble}`));
  expect(texts.filter((text) => text === "ZooKeeper coordination")).toHaveLength(4);
  expect(texts.filter((text) => text === "2181 12281 18080 2888 3888")).toHaveLength(3);
});
