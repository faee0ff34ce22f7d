// secret-shared: a secret that is inherited from the base cluster.
import { declare, fromWords } from "../../diagnostics/code.ts";

export default declare({
  code: "secret-shared",
  severity: "warning",
  title: "secret shared with the base cluster",
  why: `An inherited \`secret(…)\` reads the same variable or file as in the base cluster, because a path is relative to the file that contains it. Anyone with access to a staging host then has a password or a private key for production.`,
  bad: {
    "cluster.mesos": `
include "prod.mesos"
amend cluster staging
      ^^^^^^^^^^^^^^^ inherited from prod.mesos
amend node zk[1..3] at 10.1.0.[1..3]`,
    "prod.mesos": `
cluster prod { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { users { app = secret("file:prod/app") } }`,
  },
  good: ["prod/app", "${cluster.name}/app"],
  context: { otherFiles: { "prod/app": "Zr8kq2LmX4", "staging/app": "Hw3nb7TcV9" } },
  complete: true,
  ...fromWords,
});
