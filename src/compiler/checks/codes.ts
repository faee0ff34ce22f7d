// The diagnostics about allow comments, skipped comparisons, and differences between environments.
import { removeUnderlined } from "../diagnostics/advice.ts";
import { declare, declareError, fromWords } from "../diagnostics/code.ts";

export const allowMalformed = declareError({
  code: "allow-malformed",
  title: "invalid allow comment",
  why: `An allow comment must name a known code and give a reason, so that later readers know why the problem was allowed. The syntax is \`# mesosc: allow CODE reason\`.`,
  bad: `
masters on m[1..3]  # mesosc: allow masters-single
                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ add a reason`,
  good: "masters on m1  # mesosc: allow masters-single a laptop",
  ...fromWords,
});

export const allowUnused = declare<{ readonly code: string; readonly why: "no-finding" | "not-allowable" }>({
  code: "allow-unused",
  severity: "warning",
  title: "unused allow comment",
  why: `An allow comment that remains after its problem is fixed would hide the next occurrence without review. A comment applies to its own line or, if it is on a line by itself, to the next line. Errors that would prevent the cluster from running, such as unknown names or missing options, cannot be allowed.

A comment also becomes unused when a new version of mesosc corrects a check, which must not fail your pipeline. In a cluster file, the message is therefore only a notice, unless the comment is for a check of the number of servers, masters or instances, such as \`masters-single\`. To make it a warning for every code, set its severity in mesosc.json.`,
  bad: `
masters on m[1..3]  # mesosc: allow masters-single a laptop
                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ unused`,
  good: ["m[1..3]", "m1"],
  message: ({ code, why }) =>
    why === "not-allowable"
      ? `\`${code}\` cannot be allowed, because the cluster would not run`
      : `there is no \`${code}\` here to allow`,
  label: () => "unused",
  help: ({ why }) =>
    why === "not-allowable"
      ? "fix the error, and remove the comment"
      : removeUnderlined("comment", "remove the comment"),
});

export const clusterOverlap = declare({
  code: "cluster-overlap",
  severity: "error",
  title: "overlap with the base cluster",
  why: `A cluster that amends another one inherits everything that it doesn't change. With the same name, it can take over the other cluster's output directory and state file. With the same hosts, its rollout targets the other cluster's services. With the same path in the same ZooKeeper ensemble, its masters and frameworks join the other cluster's leader elections.`,
  bad: {
    "cluster.mesos": `
include "prod.mesos"
amend cluster staging
      ^^^^^^^^^^^^^^^ inherited from prod.mesos`,
    "prod.mesos": `
cluster prod { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*`,
  },
  good: ["cluster staging", "cluster staging\namend node zk[1..3] at 10.1.0.[1..3]"],
  complete: true,
  ...fromWords,
});

export const comparisonSkipped = declare({
  code: "comparison-skipped",
  severity: "information",
  title: "unreadable earlier state",
  why: `\`mesosc check\` and editors compare a cluster with its state file, out.deployed, or else with its snapshot, or else with its last compile in out/. That is how they find blocked changes, such as \`myid-changed\`. If a state can't be read, they use the next one, or run only the other checks, so the cluster file may still contain an unsafe change.

The usual causes are a merge conflict, a file that is cut off, an interrupted compile, and a compile by a different user or by a newer version of mesosc.

If a password's value is unknown, mesosc compares its reference instead, such as \`env:PASSWORD\`. A password in plain text has none, and a snapshot has no certificates. This is reported if a new value would block the rollout. \`mesosc apply\` has both values, and stops in that case.`,
  bad: {
    "cluster.mesos": `
cluster prod { os = debian12 }
        ^^^^ not compared with its earlier state
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*`,
    "out.deployed": "<<<<<<< HEAD\n",
  },
  good: ["<<<<<<< HEAD\n", ""],
  complete: true,
  ...fromWords,
});

export const portShared = declare({
  code: "port-shared",
  severity: "warning",
  title: "address and port used by two clusters",
  why: `If two cluster files place services on the same address and port, only one of the services can listen there, and the other cluster's members and clients connect to the wrong one. The usual cause is a copied file that still has the original's addresses.

\`mesosc check\` compares all cluster files that it checks in one run. It treats files with the same cluster name as alternatives for one cluster, and clusters with different SSH jump hosts as separate networks. \`cluster-overlap\` compares a cluster with the base that it amends.`,
  bad: {
    "cluster.mesos": `
cluster solr { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk*
^^^^^^^^^^^^^ also used by cluster kafka`,
    "brokers.mesos": `
cluster kafka { os = debian12 }
node k[1..3] at 10.0.0.[1..3]
ensemble main on k*`,
  },
  good: ["zk[1..3] at 10.0.0", "zk[1..3] at 10.0.1"],
  complete: true,
  ...fromWords,
});

export const secretShared = declare({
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
ensemble main on zk* { peer_users { app = secret("file:prod/app") } }`,
  },
  good: ["prod/app", "${cluster.name}/app"],
  context: { otherFiles: { "prod/app": "Zr8kq2LmX4", "staging/app": "Hw3nb7TcV9" } },
  complete: true,
  ...fromWords,
});

export const stateShared = declare({
  code: "state-shared",
  severity: "warning",
  title: "ZooKeeper path used by two clusters",
  why: `Masters that use the same path in the same ZooKeeper ensemble take part in one election, so the agents of both clusters register with one leader, which may belong to either cluster. Two Marathons or two Chronos instances with the same path also share their apps or jobs, and two declared clients that store data, such as Kafka clusters, become one. Two declarations of a product with the same addresses are the same client. The usual cause is a copied file that uses the same external ensemble.

\`mesosc check\` compares all cluster files that it checks in one run. Two files are alternatives for one cluster if they run masters or frameworks on a common host, or if they have the same cluster name and any common host. Clusters with different SSH jump hosts are in separate networks. Change the path of a cluster that isn't running yet, because a framework or a client with a new path starts without its state.`,
  bad: {
    "cluster.mesos": `
cluster staging { os = debian12  versions { mesos = 1.11.0 } }
node m[1..3] at 10.1.0.[1..3]
ensemble main { servers = ["10.9.0.1:2181", "10.9.0.2:2181", "10.9.0.3:2181"] }
masters on m* { zk = main/mesos }
                     ^^^^^^^^^^ also used by cluster apps`,
    "apps.mesos": `
cluster apps { os = debian12  versions { mesos = 1.11.0 } }
node m[1..3] at 10.0.0.[1..3]
ensemble main { servers = ["10.9.0.1:2181", "10.9.0.2:2181", "10.9.0.3:2181"] }
masters on m*`,
  },
  good: ["main/mesos", "main/mesos-staging"],
  complete: true,
  ...fromWords,
});

export const valueInherited = declare({
  code: "value-inherited",
  severity: "warning",
  title: "value specific to the base cluster",
  why: `Some values are rarely correct for two clusters. An inherited backup command copies staging's archives to production's destination. An inherited host name, address or alias sends staging's traffic to production. Inherited source addresses make the firewall admit production's nodes instead of staging's. Inherited client addresses admit production's applications to staging, and not staging's own.

It is an error to read a node's values from the JSON file that has the address of production's node, if the node is a different host in staging. The racks and sizes in that file are those of production's hosts.`,
  bad: {
    "cluster.mesos": `
include "prod.mesos"
amend cluster staging
      ^^^^^^^^^^^^^^^ inherited from prod.mesos
amend node zk[1..3] at 10.1.0.[1..3]`,
    "prod.mesos": `
cluster prod { os = debian12 }
node zk[1..3] at 10.0.0.[1..3]
ensemble main on zk* {
  packaging = tarball  version = 3.9.7
  backup { to = "/backup"  after = "rsync $1 vault:prod/" }
}`,
  },
  good: ["vault:prod", "vault:${cluster.name}"],
  complete: true,
  ...fromWords,
});
