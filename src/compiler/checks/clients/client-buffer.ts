// client-buffer: a client whose `jute.maxbuffer` differs from its ensemble's.
import { advise, assignment, either, removal } from "../../diagnostics/advice.ts";
import { effectiveValue, numericValue } from "../../model/member-settings.ts";
import { mayHideProperty } from "../../model/option-values.ts";
import { maxBufferOf } from "../../model/java/jvm-limits.ts";
import { declareCheck, type Finding } from "../check.ts";
import { inEachSession, ownerOf, relatedSetting, type Session } from "./client-sessions.ts";

export default declareCheck({
  code: "client-buffer",
  severity: "warning",
  // Only a cluster file declares clients.
  existingFiles: false,
  title: "client buffer size that differs from the servers'",
  why: `\`jute.maxbuffer\` limits the size of the packets that a server or a client accepts. If a request exceeds the server's limit, or a response exceeds the client's, the connection is closed, and every retry fails in the same way. Raising the limit on only one side doesn't allow larger znodes. \`max_buffer\` has no effect on a product that doesn't use ZooKeeper's Java library.

Allow this warning if the client needs a larger buffer only to list znodes with many children.`,
  bad: `
client kafka at 10.31.0.0/24 { max_buffer = 4MB }
                                            ^^^ larger than the servers' limit`,
  good: ["client", "ensemble main on m[1..3] { jute.maxbuffer = 4MB }\nclient"],
  run: inEachSession(differentBuffer),
});

function* differentBuffer({ client, zk: { maxBuffer }, ensemble, product }: Session): Iterable<Finding> {
  if (maxBuffer === undefined) return;
  const { value, span } = maxBuffer;
  const remove = removal(ownerOf(client), "max_buffer");
  if (client.product?.ignoresMaxBuffer === true) {
    const message = `\`max_buffer\` has no effect, because ${product} doesn't use ZooKeeper's Java library`;
    const help = advise`${remove}; the size of znodes is limited by \`jute.maxbuffer\` in the ensemble`;
    yield { span, message, label: "ignored", help };
    return;
  }
  // ZooKeeper's default is one byte less than 1MB.
  const limit = ensemble.members
    .filter((member) => !mayHideProperty(member, "jute.maxbuffer"))
    .flatMap((member) => maxBufferOf(member) ?? numericValue(effectiveValue(member, "jute.maxbuffer")) ?? [])
    .find((bytes) => Math.abs(bytes - value) > 1);
  if (limit === undefined) return;
  const words =
    value < limit
      ? {
          message: `client ${client.name} can read only ${value} bytes, but ensemble ${ensemble.name} accepts znodes of up to ${limit} bytes`,
          label: "smaller than the servers' limit",
          help: advise`${remove} to use the ensemble's limit`,
        }
      : {
          message: `client ${client.name} has a buffer of ${value} bytes, but ensemble ${ensemble.name} rejects writes of more than ${limit} bytes`,
          label: "larger than the servers' limit",
          help: either([advise`set ${assignment(ensemble, "jute.maxbuffer", String(value))} in the ensemble`, remove]),
        };
  yield { span, ...words, related: relatedSetting(ensemble, ["jute.maxbuffer"], "the servers' limit") };
}
