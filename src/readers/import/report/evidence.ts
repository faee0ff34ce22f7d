// Reports how well the hosts support an import: what no running process confirms, and what the readers couldn't settle.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../../support/group-by.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import type { Question } from "./question.ts";

/** One sentence for the report and the cluster file. Undefined if every daemon was running, or comes from compiled output. */
export function unconfirmedNote({ nodes }: ImportedCluster): string | undefined {
  const unconfirmed = nodes.filter(
    ({ isCompiled, daemons }) => isCompiled !== true && daemons.some(({ state }) => state !== "running"),
  );
  if (unconfirmed.length === 0) return undefined;
  const names = joinNames(unconfirmed.map(({ name }) => name));
  return `Unconfirmed: the settings of ${names} come from files, not from running processes.`;
}

/**
 * Questions about what collect.sh couldn't see, and about settings that the readers couldn't determine. Nodes with the same
 * question share one, such as:
 *
 *     Does /etc/zookeeper/conf/zoo.cfg still match ZooKeeper on m1? The file changed after the process started. …
 *
 * The part before " on m1" is `ask`, and the sentences after the question mark are `reason`.
 */
export function* askAboutEvidence({ nodes }: ImportedCluster): Iterable<Question> {
  // `groupBy` omits the nodes without a problem.
  for (const [collectionProblem, affectedNodes] of groupBy(nodes, (node) => node.collectionProblem)) {
    yield {
      text: `What runs on ${joinNames(affectedNodes.map(({ name }) => name))}? The collector's results are incomplete, because ${collectionProblem}. Assumed that all enabled services run.`,
      help: "Correct that, collect the files again, and import again.",
    };
  }
  const open = nodes.flatMap(({ name, daemons }) =>
    daemons
      .flatMap(({ importIssues }) => importIssues)
      .flatMap(({ names, reason, question }) =>
        question === undefined || names.length === 0
          ? []
          : [{ name, reason: withoutProcessFiles(reason), ...question }],
      ),
  );
  for (const same of groupBy(open, ({ ask, reason }) => `${ask}\0${reason}`).values()) {
    const [{ ask, reason, help }] = same;
    const text = `${ask} on ${joinNames([...new Set(same.map(({ name }) => name))])}? ${reason}`;
    // Names and paths come from the hosts, and a question is one line of a comment.
    yield { text: text.replaceAll(/\p{Cc}/gu, " "), help };
  }
}

/** The collector stores a command line as /mesosc/processes/PID, which is no file that the user knows. */
function withoutProcessFiles(text: string): string {
  return text.replaceAll(/\/mesosc\/processes\/\d+/g, "the running process");
}
