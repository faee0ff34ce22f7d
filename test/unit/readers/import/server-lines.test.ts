// Tests that every form of a `server.N` line survives an import, and is compared.
import { expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { compare } from "../../../../src/readers/records/compare.ts";
import { isSameValue } from "../../../../src/readers/records/compare-values.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { parseServerAddress } from "../../../../src/compiler/record/server-address.ts";
import { readService, storedService } from "../../../../src/compiler/record/stored.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { targets } from "../../../helpers/init.ts";
import { importHosts, zooKeeperHost } from "./hosts.ts";

const multiAddress = "-Dzookeeper.multiAddress.enabled=true";
const javaOptions = { "/etc/zookeeper/conf/java.env": `SERVER_JVMFLAGS=${multiAddress}\n` };

const ids = [1, 2, 3];
const linesFor = (form: string): string =>
  ids.map((id) => `server.${id}=${form.replaceAll("#", String(id))}`).join("\n");

/** `#` is the server's ID. The second form is the generated one, if it differs. */
const forms: readonly (readonly string[])[] = [
  ["10.0.0.#:2888:3888;2181"],
  ["10.0.0.#:2888:3888:participant;0.0.0.0:2181", "10.0.0.#:2888:3888;2181"],
  ["10.0.0.#:2888:3888:PARTICIPANT", "10.0.0.#:2888:3888"],
  ["10.0.0.#:2888:3888;10.0.0.#:2181"],
  ["10.0.0.#:2888:3888;10.9.0.#:2181"],
  ["[2001:db8::#]:2888:3888;[2001:db8::#]:2181"],
  ["10.0.0.#:2888:3888|10.1.0.#:2888:3888"],
  ["10.0.0.#:2888:3888|10.1.0.#:2889:3889|[2001:db8::#]:2888:3888;2181"],
];

test.each(forms)("%s", async (given = "", generated = given) => {
  const lines = `initLimit=5\nsyncLimit=2\n${linesFor(given)}`;
  const hosts = Object.fromEntries(ids.map((id) => [`z${id}`, { ...zooKeeperHost(lines, { id }), ...javaOptions }]));
  const { text, comparison, questions, deployed } = await importHosts(hosts);
  expect(text).not.toContain("allow");
  expect([...questions, ...(comparison ?? []).flatMap(({ differences }) => differences)], text).toEqual([]);

  const { checked } = analysisOf(text);
  const [tree] = checked === undefined ? [] : generate(checked).nodes();
  const file = tree?.files.find(({ path }) => path.endsWith("/zoo.cfg"));
  expect(file?.kind === "file" && reveal(file.content), text).toContain(`${linesFor(generated)}\n`);

  const service = deployed?.nodes[0]?.services[0];
  const stored: unknown = service && JSON.parse(JSON.stringify(storedService(service, () => "")));
  expect(readService(stored).options).toEqual(service?.options);
});

test("the order of a server's addresses doesn't matter", () => {
  const [given, rewritten] = ["b:1:2|a:1:2;3", "a:1:2|b:1:2:participant;0.0.0.0:3"];
  expect(isSameValue(parseServerAddress(given), parseServerAddress(rewritten))).toBe(true);
});

const clusterWith = (settings: string): string =>
  `cluster c { os = debian12 }  node z[1..3] at 10.0.0.[1..3]  ensemble main on z* { packaging = tarball  ${settings} }`;

test.each(["advertiseClientPort = true", 'otherPeerAddresses = ["${node.name}b"]'])("%s is a change", (setting) => {
  const [before, after] = ["", setting].map(
    (own) => analysisOf(clusterWith(`jvm { options = ["${multiAddress}"] }  ${own}`)).checked,
  );
  const services = before && after && compare(recordOf(before), recordOf(after), targets).services;
  expect(services?.[0]?.changes.map(({ name }) => name)).toEqual(["server.1", "server.2", "server.3"]);
});

test.each([
  "version = 3.4.14  advertiseClientPort = true",
  "version = 3.5.10  otherPeerAddresses = [b]",
  "multiAddress.enabled = true  otherPeerAddresses = [b]",
  "clientPort = 0  advertiseClientPort = true",
])("%s is an error", (settings) => {
  expect(analysisOf(clusterWith(settings)).diagnostics.map(({ code }) => code.code)).toContain("server-line-invalid");
});
