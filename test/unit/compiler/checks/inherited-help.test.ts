// The help for an inherited problem names an amendment that the file can have.
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";

const production = `cluster production { os = debian12  firewall = nftables }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*
client app at 10.30.0.0/24 { zk = main/app }`;

function diagnosticFor(code: string, cluster: string) {
  const staging = `include "production.mesos"\n${cluster}\namend node z[1..3] at 10.1.0.[1..3]`;
  const found = diagnosticsOf({ "staging.mesos": staging, "production.mesos": production });
  return found.filter((each) => each.code.code === code).map((each) => ({ ...describe(each), fix: each.fix }))[0];
}

test("an inherited setting of the cluster is changed in the existing amendment", () => {
  const { help } = diagnosticFor("firewall-unsupported", "amend cluster staging { os = centos6 }") ?? {};
  expect(help).toContain("edit this amendment: `amend cluster staging { firewall = … }`");
});

test("a cluster that repeats the included name is asked for a new one", () => {
  const { help, fix } = diagnosticFor("duplicate-name", "cluster production") ?? {};
  expect(help).toContain("`amend cluster NAME` with a new name");
  expect(fix).toBeUndefined();
});

function helpForChange(code: string, addresses: string): string | undefined {
  const previous = production.replace("cluster production", "cluster staging").replace("10.0.0.", "10.1.0.");
  const staging = `include "production.mesos"\namend cluster staging\namend node z[1..3] at ${addresses}`;
  const found = diagnosticsOf({ "staging.mesos": staging, "production.mesos": production }, { previous });
  return found.filter((each) => each.code.code === code).map((each) => describe(each).help)[0];
}

test("the amendment for a change has the setting that its help names", () => {
  expect(helpForChange("myid-changed", "10.1.0.[2..4]")).toContain("write `amend ensemble main { ids = … }`");
});

test("no amendment is suggested for a change whose cause is outside the declaration", () => {
  expect(helpForChange("way-unsafe", "10.2.0.[1..3]")).toMatch(/^keep .* for one more rollout$/);
});
