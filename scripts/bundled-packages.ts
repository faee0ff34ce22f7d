// Lists the packages in the bundles: their licenses, which must accompany them, and a bill of materials.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Metafile } from "esbuild";
import { groupBy } from "../src/support/group-by.ts";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string | undefined;
}

interface BundledPackage extends Manifest {
  /** The path of the bundle. */
  readonly location: string;
}

interface InstalledPackage extends BundledPackage {
  readonly folder: string;
}

interface Component {
  readonly name: string;
  readonly version: string;
  readonly licenses: readonly [{ readonly expression?: string; readonly license?: { readonly id: string } }];
}

interface BillOfMaterials {
  readonly components: readonly (Component & { evidence: { occurrences: readonly { location: string }[] } })[];
}

/** One entry for each package and bundle. A package counts only if esbuild has kept some of its code. */
export function bundledPackages(root: string, metafile: Metafile): readonly InstalledPackage[] {
  return Object.entries(metafile.outputs).flatMap(([location, { inputs }]) => {
    const paths = Object.keys(inputs).filter((path) => inputs[path]?.bytesInOutput !== 0);
    const folders = new Set(paths.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
    return [...folders].map((folder) => {
      const { name, version, license } = JSON.parse(
        readFileSync(join(root, folder, "package.json"), "utf8"),
      ) as Manifest;
      return { name, version, license, location, folder: join(root, folder) };
    });
  });
}

/** The text of a file with the licenses of the packages. */
export function licensesOf(packages: readonly InstalledPackage[]): string {
  const texts = groupByUrl(packages).map(([, [{ name, version, license, folder }]]) => {
    const file = readdirSync(folder).find((each) => /^(?:licen[cs]e|copying)\b/i.test(each));
    // A few packages only name their license.
    const text = file === undefined ? `License: ${license}` : readFileSync(join(folder, file), "utf8").trim();
    return `${name} ${version}\n\n${text}\n`;
  });
  return ["mesosc contains these packages.\n", ...texts].join(`\n${"-".repeat(80)}\n\n`);
}

/** A CycloneDX document for the product of a manifest. It has no timestamp or serial number, so that it is reproducible. */
export function billOfMaterials(manifest: Manifest, packages: readonly BundledPackage[]): string {
  const components = groupByUrl(packages).map(([purl, entries]) => ({
    type: "library",
    "bom-ref": purl,
    ...describe(entries[0]),
    purl,
    evidence: { occurrences: entries.map(({ location }) => ({ location })) },
  }));
  const document = {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: { type: "application", "bom-ref": manifest.name, ...describe(manifest) } },
    components,
    dependencies: [{ ref: manifest.name, dependsOn: components.map(({ purl }) => purl) }],
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** The packages from which `billOfMaterials` made a document. */
export function packagesIn(document: string): readonly BundledPackage[] {
  return (JSON.parse(document) as BillOfMaterials).components.flatMap(
    ({ name, version, licenses: [{ license, expression }], evidence }) =>
      evidence.occurrences.map(({ location }) => ({ name, version, license: expression ?? license?.id, location })),
  );
}

function describe({ name, version, license }: Manifest): Component {
  if (typeof license !== "string") throw new Error(`${name} ${version} declares no license`);
  return { name, version, licenses: [license.includes(" ") ? { expression: license } : { license: { id: license } }] };
}

/** Groups the entries by their package URL, in its order. */
function groupByUrl<T extends Manifest>(packages: readonly T[]): readonly (readonly [string, readonly [T, ...T[]]])[] {
  const urlOf = ({ name, version }: Manifest): string =>
    `pkg:npm/${name.replace("@", "%40")}@${encodeURIComponent(version)}`;
  return [...groupBy(packages, urlOf)].sort(([left], [right]) => (left < right ? -1 : 1));
}
