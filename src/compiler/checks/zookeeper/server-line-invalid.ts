// server-line-invalid: a `server.N` line that ZooKeeper rejects.
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { hasTrait } from "../../model/abilities.ts";
import type { Cluster, EnsembleServer, Member } from "../../model/cluster.ts";
import { optionsMissingFrom } from "../../model/java/java-environment.ts";
import { optionOf } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { mayHide } from "../../model/java/jvm-words.ts";
import { jvmWords } from "../../model/option-values.ts";
import { jvmArguments } from "../../model/service-settings.ts";
import { declareEnsembleCheck, type Finding } from "../check.ts";
import { addSetting } from "../fixes.ts";
import { suggestVersion } from "../member-advice.ts";

export default declareEnsembleCheck({
  code: "server-line-invalid",
  severity: "error",
  // The readers judge the lines as they are written.
  existingFiles: false,
  title: "invalid server line",
  why: `\`advertiseClientPort\` and \`otherPeerAddresses\` extend the \`server.N\` lines in zoo.cfg. Every server parses all of these lines, and exits if it doesn't support one.

In an existing zoo.cfg, a line has the form \`server.ID=HOST:QUORUM_PORT:ELECTION_PORT[:ROLE][;[HOST:]CLIENT_PORT]\`. Everything up to the end of the line is part of the value, including blanks, quotes and comments. If only some of the possible versions reject a line, the finding is a warning that names them.

The client port requires ZooKeeper 3.5, and a plaintext port. Multiple addresses require ZooKeeper 3.6 and the JVM option \`-Dzookeeper.multiAddress.enabled=true\`.`,
  bad: `
ensemble main on m[1..3] {
  otherPeerAddresses = ["\${node.name}.backup"]
  ^^^^^^^^^^^^^^^^^^ requires a JVM option
}`,
  good: ["otherPeerAddresses", 'jvm { options = ["-Dzookeeper.multiAddress.enabled=true"] }\n  otherPeerAddresses'],
  *checkEnsemble({ servers, members }, cluster) {
    for (const server of servers) {
      yield* clientPortProblems(server, members, cluster);
      yield* addressProblems(server, members, cluster);
    }
  },
});

function* clientPortProblems(
  { advertised, member }: EnsembleServer,
  members: readonly Member[],
  cluster: Cluster,
): Iterable<Finding> {
  if (advertised === undefined) return;
  const { span } = advertised;
  const hasPort = (each: Member): boolean => !hasTrait(each, "has-no-client-port-in-server-lines");
  const old = members.find((each) => !hasPort(each));
  if (old !== undefined) {
    const message = `${daemonTitle(old)} does not start with a client port in its server lines`;
    const version = suggestVersion(cluster, old, hasPort);
    const help = either(["remove it", version && advise`use version ${version}`]);
    yield { span, message, label: "requires a newer version", help };
  } else if (member?.settings.get("clientPort")?.text === "0") {
    const message = "`advertiseClientPort` requires a plaintext port, but `clientPort` is 0";
    yield { span, message, label: "no port to advertise", help: "remove one of the two settings" };
  }
}

const enabling = "multiAddress.enabled";

/** ZooKeeper 3.8.0 parses the lines before it applies `multiAddress.enabled` from zoo.cfg, so only the system property counts. */
function* addressProblems(
  { otherAddresses }: EnsembleServer,
  members: readonly Member[],
  cluster: Cluster,
): Iterable<Finding> {
  if (otherAddresses === undefined) return;
  const { span } = otherAddresses;
  for (const member of members) {
    const property = `-D${member.role.target.propertyPrefix ?? ""}${enabling}=true`;
    const message = `${daemonTitle(member)} does not start with multiple addresses for a server`;
    const hasOption = (each: Member): boolean => optionOf(each, enabling) !== undefined;
    if (!hasOption(member)) {
      const version = suggestVersion(cluster, member, hasOption);
      const enable = assignment(member.role, ["jvm", "options"], `["${property}"]`);
      const help = either(["remove it", version && advise`use version ${version}, and add ${enable}`]);
      yield { span, message, label: "requires a newer version", help };
    } else if (!passesToJava(member, property)) {
      const section = `jvm { options = ["${property}"] }`;
      yield {
        span,
        message: `${message}, unless a system property enables them`,
        label: "requires a JVM option",
        help: advise`add ${assignment(member.role, ["jvm", "options"], `["${property}"]`)} for all servers; \`${enabling}\` in zoo.cfg is not enough`,
        fix: member.jvm.size > 0 ? undefined : addSetting(member.role, section),
      };
    }
  }
}

function passesToJava(member: Member, option: string): boolean {
  const texts = [...jvmArguments(member), ...member.environment.map(({ text }) => text)];
  return optionsMissingFrom(texts, [option]).length === 0 || jvmWords(member).some((word) => mayHide(word, option));
}
