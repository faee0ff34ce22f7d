// For hosts that mesosc 0.5 deployed: reproduces their scripts, which contain the code that is now in libraries.
// Without this, those scripts would count as changed files, and upgrading mesosc would restart their services.
import { daemonFiles, type Draft } from "../../../compiler/generate/daemon-files.ts";
import { guardFiles } from "../../../compiler/generate/guard.ts";
import { draftInitFiles, selectInitFiles, type InitPart } from "../../../compiler/generate/init-files.ts";
import { isSourced } from "../../../compiler/generate/library.ts";
import { keystoreFiles, servicesOn, type InstalledService } from "../../../compiler/generate/node-drafts.ts";
import { renderFile } from "../../../compiler/generate/render-file.ts";
import type { NodeTree, Service, TreeFile } from "../../../compiler/generate/tree.ts";
import type { CheckedCluster, Node } from "../../../compiler/model/cluster.ts";
import { convertedKeystoreOf } from "../../../compiler/model/tls/converted-keystore.ts";

/** Converts the node's current tree to the one that mesosc 0.5 generated. Only the files of services are converted, not bundles. */
export function inlineLibraries(cluster: CheckedCluster, node: Node, tree: NodeTree): NodeTree {
  const scripts = servicesOn(cluster, node).flatMap((installed) => draftScripts(installed, tree));
  const convert = (file: TreeFile): TreeFile => {
    const script = scripts.find(({ path }) => path === file.path);
    return script === undefined ? file : renderFile({ ...script, services: file.services });
  };
  return { ...tree, files: tree.files.filter((file) => !isSourced(file)).map(convert) };
}

/** The scripts receive the same values as today. Only their templates differ: see the files `version-0.5.hbs` in targets/. */
function draftScripts(installed: InstalledService, tree: NodeTree): readonly Draft[] {
  const { member, service, layout } = installed;
  const disabled = (layout.switchedOff ?? []).filter((name) => tree.services.every((each) => each.name !== name));
  return [
    ...guardFiles(installed, service, daemonFiles(installed), member.init.guard.inlined),
    ...draftKeystoreScript(installed),
    ...draftInitScripts(installed, service, "files"),
    ...disabled.flatMap((name) => draftInitScripts(installed, { ...service, name, secret: false }, "switchedOff")),
  ];
}

function draftKeystoreScript(installed: InstalledService): readonly Draft[] {
  const { library, inlinedTemplate } = convertedKeystoreOf(installed.member)?.facts ?? {};
  return library === undefined || inlinedTemplate === undefined ? [] : keystoreFiles(installed, inlinedTemplate);
}

function draftInitScripts(installed: InstalledService, service: Service, part: InitPart): readonly Draft[] {
  const files = selectInitFiles(installed, part).flatMap(({ inlinedTemplate, ...facts }) =>
    inlinedTemplate === undefined || facts.isLibrary === true ? [] : { ...facts, template: inlinedTemplate },
  );
  return draftInitFiles(installed, service, files);
}
