// Generates questions about installations that import can't reproduce with certainty.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { launchPackaging } from "../../../compiler/model/launch.ts";
import { groupBy } from "../../../support/group-by.ts";
import { temporaryPath } from "../../hosts/read-launch.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ImportedMember } from "../roles/imported-role.ts";
import { nodeNames, type Question } from "./question.ts";

export function* aboutInstallations(members: readonly ImportedMember[]): Iterable<Question> {
  const assumed = members.filter(({ daemon }) => !daemon.fitsExactly && daemon.container === undefined);
  for (const own of groupBy(assumed, ({ daemon }) => `${daemon.target.name} ${daemon.packaging}`).values()) {
    const { target, packaging, layout, prefix } = own[0].daemon;
    const generic = launchPackaging(target.packagings);
    const place = layout.prefix !== undefined && prefix === undefined ? " in its default directory" : "";
    const settings = [
      ...(layout.prefix === undefined ? [] : ["`prefix`"]),
      generic === undefined ? "`packaging`" : `\`packaging = ${generic}\``,
    ];
    yield {
      text: `How is ${target.title} installed on ${nodeNames(own)}? No packaging matches the files exactly. Assumed packaging ${packaging}${place}, so the new service may not start.`,
      help: `Import again with \`mesosc import --ssh\` while it runs. Otherwise, set ${settings.join(" or ")}.`,
    };
  }
  const temporary = members.filter(({ daemon }) => temporaryPathsOf(daemon).length > 0);
  for (const [title, own] of groupBy(temporary, ({ daemon }) => daemon.target.title)) {
    const paths = temporaryPathsOf(own[0].daemon);
    const example = own.length > 1 ? ` on ${own[0].node.name}` : "";
    yield {
      text: `Does ${title} on ${nodeNames(own)} need files from a temporary directory? Its command refers to ${formatList(paths)}${example}, which a reboot can delete.`,
      help: "If it does, copy them to a permanent directory and change the paths. Otherwise, remove the paths.",
    };
  }
}

/** Leaves out options that name a file in /tmp, which is usually output such as a heap dump. */
function temporaryPathsOf({ launch, jvm, secrets, options, target }: ImportedDaemon): readonly string[] {
  if (launch === undefined) return [];
  const { classpath = "", jar = "", executable = "" } = launch;
  // The cluster file has its own copy of a file that was collected.
  const references = [...options]
    .filter(([name, { content }]) => target.options.get(name)?.file === true && content === undefined)
    .map(([, { text = "" }]) => text);
  const inOptions = [...references, ...(secrets.has("jvm") ? [] : jvm)].flatMap(
    (word) => /(?:^|[=:])\/*(\/(?:var\/)?run\/[^\s:,=]*)/.exec(word)?.[1] ?? [],
  );
  const paths = new Set([...classpath.split(":"), jar, executable, ...inOptions]);
  return [...paths].filter((path) => temporaryPath.test(path));
}
