// amend-invalid: an `amend` or `drop` that matches nothing in the included files, or is ambiguous.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "amend-invalid",
  title: "invalid `amend` or `drop`",
  why: `\`amend\` and \`drop\` change a declaration of an included file. If that declaration or setting is renamed or removed, the change no longer applies. Ignoring it would give this cluster the values that the change was meant to replace.`,
  bad: {
    "cluster.mesos": `
include "common.mesos"
cluster staging
node zk[1..3] at 10.1.0.[1..3]
amend ensemble mian { tickTime = 3000 }
               ^^^^ did you mean \`main\`?`,
    "common.mesos": `
ensemble main on zk*`,
  },
  good: ["mian", "main"],
  complete: true,
  ...fromWords,
});
