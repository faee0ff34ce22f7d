// Validates a bill of materials with the schemas that the CycloneDX project publishes in its library.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { expect } from "vitest";

const root = join(import.meta.dirname, "../..");
const readJson = (file: string): object => JSON.parse(readFileSync(join(root, file), "utf8")) as object;
const schemaOf = (name: string): object => readJson(`node_modules/@cyclonedx/cyclonedx-library/res/schema/${name}`);

interface Component {
  readonly name: string;
  readonly version: string;
  readonly evidence: { readonly occurrences: readonly { readonly location: string }[] };
}

/** Checks the document and its versions, and returns the bundles that contain each library. */
export function validComponents(text: string): ReadonlyMap<string, readonly string[]> {
  const ajv = new Ajv({ strict: false, validateFormats: false });
  for (const name of ["spdx.SNAPSHOT.schema.json", "jsf-0.82.SNAPSHOT.schema.json"])
    ajv.addSchema(schemaOf(name), `http://cyclonedx.org/schema/${name}`);
  const validate = ajv.compile(schemaOf("bom-1.6.SNAPSHOT.schema.json"));
  const document = JSON.parse(text) as { components: readonly Component[] };
  expect(validate(document) ? [] : validate.errors).toEqual([]);
  // These would differ between builds.
  expect(document).not.toHaveProperty("serialNumber");
  expect(document).not.toHaveProperty("metadata.timestamp");

  const { packages } = readJson("package-lock.json") as { packages: Record<string, { version: string }> };
  const locked = Object.entries(packages).map(
    ([path, { version }]) => `${path.split("node_modules/").at(-1)}@${version}`,
  );
  const bundles = new Map<string, readonly string[]>();
  for (const { name, version, evidence } of document.components) {
    expect(locked).toContain(`${name}@${version}`);
    bundles.set(name, [...(bundles.get(name) ?? []), ...evidence.occurrences.map(({ location }) => location)]);
  }
  return bundles;
}
