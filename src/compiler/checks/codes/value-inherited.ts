// value-inherited: an inherited value that refers to the base cluster's surroundings.
import { declare, fromWords } from "../../diagnostics/code.ts";

export default declare({
  code: "value-inherited",
  severity: "warning",
  title: "value specific to the base cluster",
  why: `Some values are rarely correct for two clusters. An inherited backup command copies staging's archives to production's destination. An inherited host name, address or alias sends staging's traffic to production. Inherited source addresses make the firewall admit production's nodes instead of staging's. Inherited client addresses admit production's applications to staging, and not staging's own.`,
  bad: {
    "cluster.mesos": `
include "prod.mesos"
amend cluster staging
      ^^^^^^^^^^^^^^^ inherited from prod.mesos
amend node zk[1..3] at 10.1.0.[1..3]`,
    "prod.mesos": `
cluster prod { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* { backup { to = "/backup"  after = "rsync $1 vault:prod/" } }`,
  },
  good: ["vault:prod", "vault:${cluster.name}"],
  complete: true,
  ...fromWords,
});
