// Recognizes the files in a daemon's configuration directory that hold none of the operator's settings for it.
import type { Targets } from "../../../compiler/targets/target.ts";
import { memoize } from "../../../support/memoize.ts";
import { nameOf, type NodeFiles } from "../../hosts/files/node-files.ts";
import { parseProperties } from "../../hosts/syntax/properties.ts";

/** `zoo_sample.cfg`, `acls.json.template`, `conf_example/`, `conf.dist/` */
const sample = /[/._-](?:samples?|examples?|templates?|dist|orig)(?:[/.]|$)/i;

/** Copies that editors, package managers and configuration management leave behind. */
const backup = /(?:~|\.(?:bak|old|save|swp|rpm(?:new|save|orig)|(?:dpkg|ucf)-\w+))$/i;

const documentation = /\/(?:README|LICENSE|NOTICE)[^/]*$|\.(?:md|xsl|dtd|xsd)$/i;

/** For a file that no daemon reads. */
export function isStockFile(path: string, files: NodeFiles, targets: Targets): boolean {
  if (sample.test(path) || backup.test(path) || documentation.test(path)) return true;
  const text = files.read(path);
  if (text === undefined) return false;
  const { names, packaged } = knownFiles(targets);
  if (packaged.has(`${path}\0${text}`)) return true;
  // An empty file can be a flag of Mesos.
  if (text.trim() !== "" && !/^\s*[^\s#]/m.test(text)) return true;
  return /\.(?:cfg|properties)$/.test(path) && !names.has(nameOf(path)) && isForOtherSoftware(text, targets);
}

/** For example, the broker's files next to ZooKeeper's in `/etc/kafka`. */
function isForOtherSoftware(text: string, { daemons }: Targets): boolean {
  const servers = [...daemons.values()].filter(({ role }) => role === "ensemble");
  const isOption = (key: string): boolean =>
    /^server\.\d+$/.test(key) || servers.some(({ options }) => options.has(key));
  const keys = [...parseProperties(text).keys()];
  // Other software can have a few options with the same names.
  return keys.filter(isOption).length * 2 <= keys.length;
}

/** The names of all layouts' files, and the paths and contents of the files that packages install. */
const knownFiles = memoize(({ daemons }: Targets) => {
  const layouts = [...daemons.values()].flatMap(({ packagings }) => Object.values(packagings).flat());
  return {
    names: new Set(layouts.flatMap(({ files }) => files.map(({ path }) => nameOf(path).replace("{instance}", "")))),
    packaged: new Set(layouts.flatMap(({ packaged = {} }) => Object.entries(packaged).map((file) => file.join("\0")))),
  };
});
