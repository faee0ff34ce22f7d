// Inventories as people keep them: with their own server IDs, stray blanks, templates, and hosts that come and go.
import { describe, expect, test } from "vitest";
import type { Analysis } from "../../../../src/compiler/analysis.ts";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { specificAnalysisOf, type Files } from "../../../helpers/analyze.ts";
import { analyze } from "../../../../src/compiler/analysis.ts";

const servers = {
  ash: { ip: "10.0.0.1", groups: ["zk"], zoo_id: 7, site: "Zürich" },
  elm: { ip: "10.0.0.2", groups: ["zk"], zoo_id: "8", site: "Bern" },
  oak: { ip: "10.0.0.3", groups: ["zk"], zoo_id: 9, site: "Genf" },
};
const head = 'cluster prod { os = debian12 }\nnode * from json("h.json")\n';
const ensemble = (selector = "groups = zk", more = "") =>
  `ensemble main on ${selector} { ids = "\${node.zoo_id}"  ${more} }\n`;

function analyzed(files: Files, data: object | string = servers): Analysis {
  const text = typeof data === "string" ? data : JSON.stringify(data, undefined, 2);
  return specificAnalysisOf(files, {
    otherFiles: { "h.json": text, "staging.json": text.replaceAll("10.0.", "10.1.") },
  });
}

const codesOf = ({ diagnostics }: Analysis) => diagnostics.map(({ code }) => `${code.severity}[${code.code}]`);
const withOak = (fields: object) => ({ ...servers, oak: { ...servers.oak, ...fields } });

function serversOf(analysis: Analysis): string {
  expect(codesOf(analysis)).toEqual([]);
  return analysis.cluster?.ensembles[0]?.servers.map(({ id, host }) => `${id}@${host}`).join(" ") ?? "";
}

const usual = "7@10.0.0.1 8@10.0.0.2 9@10.0.0.3";

describe("IDs from a label", () => {
  test.each([9, "9", " 9\r"])("accept %j", (zoo_id) => {
    expect(serversOf(analyzed(head + ensemble(), withOak({ zoo_id })))).toBe(usual);
  });

  test.each([
    [7, "error[myid-duplicate]"],
    [0, "warning[myid-zero]"],
    [300, "warning[myid-range]"],
    [-1, "error[myid-range]"],
    ["nine", "error[wrong-type]"],
    [null, "error[unknown-name]"],
  ])("report %j in the data", (zoo_id, expected) => {
    const analysis = analyzed(head + ensemble(), withOak({ zoo_id }));
    expect(codesOf(analysis)).toEqual([expected]);
    expect(analysis.diagnostics[0]?.span.source.uri).toBe("h.json");
  });

  test.each(["10.0.0.N", "18N.0.0.1", "ip-10-0-0-N", "ip-10-0-0-N.ec2.internal", "ec2-3-4-5-N.example.com"])(
    "are proposed for names like %s, after the myid files",
    (form) => {
      const data = Object.fromEntries(
        Object.values(servers).map((host, index) => [form.replace("N", `${index + 1}`), host]),
      );
      const [diagnostic] = analyze({
        ...analyzed(`${head}ensemble main on *`, data).input,
        mayBeDeployed: true,
      }).diagnostics;
      expect(diagnostic?.code.code).toBe("myid-missing");
      expect(diagnostic && inWords(diagnostic).help).toMatch(
        /^if the servers.*myid files.*`ids = "\$\{node.zoo_id\}"`/,
      );
    },
  );
});

describe("values", () => {
  const blanks = [" ", "\t", "\r", "\n", "\u00a0", "\u200b", "\ufeff", "\u3000", "\u200e "];

  test.each(blanks)("are the same with %j around them, as are keys", (blank) => {
    const text = JSON.stringify(servers).replaceAll(/"([^"]*)"/g, (_, word: string) =>
      JSON.stringify(blank + word + blank),
    );
    expect(serversOf(analyzed(head + ensemble('site = "Zürich", elm, site = Genf'), text))).toBe(usual);
  });

  test.each([
    ["NFD", "NFC"],
    ["NFC", "NFD"],
  ])("in %s match a selector in %s", (ofData, ofSource) => {
    const source = (head + ensemble('site = "Zürich", elm, oak')).normalize(ofSource);
    expect(serversOf(analyzed(source, JSON.stringify(servers).normalize(ofData)))).toBe(usual);
  });

  const templates = ["{{ x }}", "r{{x}}", "{% if a %}b{% endif %}", "${var.x}", "<%= x %>"];

  test.each(templates.flatMap((text) => [{ rack: text }, { ip: text }, { os: text }, { groups: ["zk", text] }]))(
    "with a template are errors: %j",
    (fields) => expect(codesOf(analyzed(head + ensemble(), withOak(fields)))).toEqual(["error[json-invalid]"]),
  );

  test.each([false, true, 0, "None", "null", "undefined", "False"])("such as %j are no address", (ip) => {
    expect(codesOf(analyzed(head + ensemble(), withOak({ ip })))).toEqual(["error[wrong-type]"]);
  });

  test.each(["[null]", '"{{ x }}"', '{ "a": [null], "a": 1 }', '1, "other": 2'])(
    "of an ignored field can be %s",
    (value) => {
      const text = JSON.stringify(servers).replace('"zoo_id":9', () => `"zoo_id":9,"other":${value}`);
      expect(serversOf(analyzed(head + ensemble(), text))).toBe(usual);
      const withVariable = head.replace('json("h.json")', '$hosts\nlet hosts = json("h.json")');
      expect(serversOf(analyzed(withVariable + ensemble(), text))).toBe(usual);
    },
  );

  test.each([{ firewall: "none" }, { firewall: "ufw" }, { source_addresses: ["0.0.0.0/0"] }])(
    "can't set %j",
    (fields) => {
      expect(codesOf(analyzed(head + ensemble(), withOak(fields)))).toEqual(["error[unknown-setting]"]);
    },
  );
});

describe("a term without a match", () => {
  const unmatched = ["warning[selector-unmatched]"];

  test.each([
    [ensemble("groups = zookeeper"), ["error[empty-selector]"]],
    [ensemble("* except groups = zk"), ["error[empty-selector]"]],
    [ensemble("groups = zk, site = Basel"), unmatched],
    [ensemble("groups = zk, fir"), unmatched],
    [ensemble("groups = zk, x*"), unmatched],
    [ensemble("groups = zk", "observers = site = Basel"), unmatched],
    [ensemble("groups = zk", "on site = Basel { maxClientCnxns = 9  on ash { maxClientCnxns = 8 } }"), unmatched],
    [`${ensemble()}amend node fir { site = Basel }`, unmatched],
    [`# mesosc: allow selector-unmatched Basel opens in May\n${ensemble("groups = zk, site = Basel")}`, []],
    [ensemble("groups = zk except state = maintenance"), []],
    [ensemble("groups = zk except site = Basel, fir, x*"), []],
    [`group down = state = maintenance\n${ensemble("* except down")}`, []],
    [ensemble("groups = zk except site = Benr"), unmatched],
    [ensemble("groups = zk except stie = Bern"), unmatched],
    [`${ensemble()}drop node fir`, []],
    [`${ensemble()}drop node state = retired, fir`, []],
    [`${ensemble()}drop node site = Benr`, unmatched],
  ])("%s", (source, expected) => expect(codesOf(analyzed(head + source))).toEqual(expected));
});

describe("`drop node`", () => {
  const company = {
    ...servers,
    "web 1!": { ip: false, groups: ["web"], rack: "{{ rack }}", user: "deploy" },
    web2: { ip: "10.0.0.1", groups: ["web"], firewall: "ufw" },
    db1: null,
  };

  test.each([
    "drop node * except groups = zk",
    "drop node * except groups = zk, departed",
    "drop node groups = web, db1",
    "drop node web*, db1",
    "group others = * except groups = zk\ndrop node others",
    "group own = groups = zk\ndrop node * except own",
  ])("leaves out the rest of an inventory, whatever it holds: %s", (line) => {
    expect(serversOf(analyzed(`${head}${line}\n${ensemble("*")}`, company))).toBe(usual);
  });

  test("keeps a host whose label is unknown, and reports the label", () => {
    const source = `${head}drop node * except groups = zk\n${ensemble("*")}`;
    expect(codesOf(analyzed(source, withOak({ groups: "{{ groups }}" })))).toEqual(["error[json-invalid]"]);
  });

  test("in a base applies its rules to the data of staging, but not its names", () => {
    const nodesAfter = (line: string) =>
      analyzed(
        {
          "s.mesos":
            'include "p.mesos"\namend cluster staging\namend node * from json("staging.json")\nnode own at 10.2.0.1',
          "p.mesos": `${head}${line}\n${ensemble()}`,
        },
        { ...servers, web: "10.0.0.8", db: "10.0.0.9" },
      ).cluster?.nodes.map(({ name }) => name);
    expect(nodesAfter("drop node * except groups = zk")).toEqual(["ash", "elm", "oak", "own"]);
    expect(nodesAfter("drop node w*, db")).toEqual(["ash", "db", "elm", "oak", "own"]);
  });
});

test.each([
  [ensemble().replace(" on ", " where "), "expected `on`, found `where`"],
  [ensemble("zoo_id > 6"), "compares a label only with `=`"],
  [ensemble("*", 'dataDir = "/data/${site}"'), "${node.site}"],
  [ensemble("*", "observers = oak, tickTime = 2s"), "unexpected `,`"],
  [`${ensemble()}drop node site != Bern`, "* except site = Bern"],
])("%s gets the advice %s", (source, advice) => {
  const [first, second] = analyzed(head + source).diagnostics;
  expect(second).toBeUndefined();
  expect(first && Object.values(inWords(first)).join(" ")).toContain(advice);
});

test("a client whose hosts have left gets a warning, and the firewall admits nobody for it", () => {
  const source = `${head.replace("}", " firewall = nftables }")}${ensemble()}client kafka at groups = kafka { zk = main/kafka }`;
  const analysis = analyzed(source);
  expect(codesOf(analysis)).toEqual(["warning[selector-unmatched]"]);
  expect(analysis.cluster?.clients[0]?.addresses).toEqual([]);
});
