// Packages the VS Code extension with the built mesosc: `npm run extension` writes editors/vscode/dist/mesosc.vsix.
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import esbuild from "esbuild";
import { strToU8, zipSync } from "fflate";
import extension from "../editors/vscode/package.json" with { type: "json" };
import project from "../package.json" with { type: "json" };
import { billOfMaterials, bundledPackages, licensesOf, packagesIn } from "./bundled-packages.ts";

type Entry = readonly [path: string, content: Uint8Array];

const root = join(import.meta.dirname, "..");
const read = (path: string): Buffer => readFileSync(join(root, path));
const manifest = { ...extension, version: project.version };

/** Files in the extension, and their paths in the project. */
const copies = {
  "README.md": "editors/vscode/README.md",
  "CHANGELOG.md": "CHANGELOG.md",
  "SECURITY.md": "SECURITY.md",
  "LICENSE.txt": "LICENSE",
  "language-configuration.json": "editors/vscode/language-configuration.json",
  "snippets.json": "editors/vscode/snippets.json",
  "mesos.tmLanguage.json": "grammar/mesos.tmLanguage.json",
  "schemas/mesosc-json.json": "editors/vscode/mesosc-json.schema.json",
  "schemas/settings.json": "dist/schemas/settings.json",
};

const serverFiles = ["mesosc.js", "package.json", "program.cjs", "LICENSES.txt"];

/** Returns the package. The build is reproducible. */
export async function packageExtension(): Promise<Uint8Array> {
  const targets = readdirSync(join(root, "targets"), { recursive: true, encoding: "utf8" })
    .filter((path) => /\.(json|hbs|sh)$/.test(path))
    .map((path) => `targets/${path.replaceAll("\\", "/")}`)
    .filter((path) => !path.startsWith("targets/schemas/yaml/"))
    .sort();
  const files = [
    ...Object.entries(copies).map(([name, path]): Entry => [name, read(path)]),
    ...serverFiles.map((name): Entry => [`server/${name}`, read(`dist/${name}`)]),
    ...targets.map((path): Entry => [path, read(path)]),
  ];
  const { code, packages } = await bundle();
  const serverPackages = packagesIn(String(read("dist/bom.cdx.json")))
    .filter(({ location }) => location === "dist/program.cjs")
    .map((each) => ({ ...each, location: "server/program.cjs" }));
  const entries: readonly Entry[] = [
    ["[Content_Types].xml", strToU8(contentTypes)],
    ["extension.vsixmanifest", strToU8(packageManifest())],
    ["extension/package.json", strToU8(`${JSON.stringify(manifest, null, 2)}\n`)],
    ["extension/extension.cjs", code],
    ["extension/LICENSES.txt", strToU8(licensesOf(packages))],
    ["extension/bom.cdx.json", strToU8(billOfMaterials(manifest, [...packages, ...serverPackages]))],
    ...files.map(([name, bytes]): Entry => [`extension/${name}`, new Uint8Array(bytes)]),
  ];
  // The earliest date in a zip file, in local time, so that the output doesn't depend on the clock.
  return zipSync(Object.fromEntries(entries), { level: 9, mtime: new Date(1980, 0, 1) });
}

/** Bundles the extension with the language client. Returns its packages as well. */
async function bundle(): Promise<{ code: Uint8Array; packages: ReturnType<typeof bundledPackages> }> {
  const { outputFiles, metafile } = await esbuild.build({
    absWorkingDir: root,
    entryPoints: ["editors/vscode/extension.mts"],
    bundle: true,
    platform: "node",
    target: "node24",
    format: "cjs",
    external: ["vscode"],
    minify: true,
    legalComments: "none",
    logLevel: "warning",
    metafile: true,
    outfile: "extension.cjs",
    write: false,
  });
  return {
    code: Buffer.concat(outputFiles.map(({ contents }) => contents)),
    packages: bundledPackages(root, metafile),
  };
}

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
  <Default Extension=".vsixmanifest" ContentType="text/xml"/>
  <Default Extension=".json" ContentType="application/json"/>
  <Default Extension=".js" ContentType="application/javascript"/>
  <Default Extension=".cjs" ContentType="application/javascript"/>
  <Default Extension=".md" ContentType="text/markdown"/>
  <Default Extension=".hbs" ContentType="text/plain"/>
  <Default Extension=".sh" ContentType="text/plain"/>
  <Default Extension=".txt" ContentType="text/plain"/>
</Types>
`;

function packageManifest(): string {
  const { name, displayName, version, publisher, description, categories, keywords, engines } = manifest;
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${displayName}</DisplayName>
    <Description xml:space="preserve">${description}</Description>
    <Tags>${keywords.join(",")}</Tags>
    <Categories>${categories.join(",")}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>
      <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value="workspace"/>
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation>
    <InstallationTarget Id="Microsoft.VisualStudio.Code"/>
  </Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Changelog" Path="extension/CHANGELOG.md" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}

if (import.meta.main) {
  const path = join(root, "editors/vscode/dist/mesosc.vsix");
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, await packageExtension());
  console.log(path);
}
