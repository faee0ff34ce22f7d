// os-assumed: nodes whose operating system the cluster file doesn't state.
import { advise, assignment, clusterOwner } from "../../diagnostics/advice.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { membersOn } from "../../model/cluster.ts";
import { declareCheck } from "../check.ts";
import { addClusterSetting } from "../fixes.ts";

export default declareCheck({
  code: "os-assumed",
  severity: "error",
  isAssumption: true,
  // Existing files have no such setting. The summary of `check` names what it assumed for them.
  existingFiles: false,
  title: "node without an operating system",
  why: `The operating system determines the init system, the paths of the generated files, and the version of ZooKeeper that the distribution packages. With the files for a different system, a service may not start, or may run a version that ignores some of its options. So \`os\` has no default.

Set \`os\` in the cluster block, and in the block of each node that differs. \`mesosc explain os\` lists the names. If the cluster was deployed without \`os\`, its files are those for Debian 12, and the quick fix keeps them. The commands that you may need in an outage, such as \`status\`, \`restart\` and \`restore\`, work in spite of this error.`,
  bad: `
cluster c { firewall = none }
        ^ no \`os\`
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { packaging = tarball  version = 3.9.7 }`,
  good: ["firewall = none", "os = debian12  firewall = none"],
  complete: true,
  *run(cluster) {
    // No files are generated for a node without a role, such as the host of a client.
    const nodes = cluster.nodes.filter((node) => node.lacksOs === true && membersOn(cluster, node).length > 0);
    const [first] = nodes;
    if (first === undefined) return;
    const { name } = first.platform;
    const isSetElsewhere = cluster.nodes.some(({ lacksOs }) => lacksOs !== true);
    const scope = isSetElsewhere ? ` for ${formatList(nodes.map((node) => node.name))}` : "";
    const help = "set `os` in the cluster block to one of the names that `mesosc explain os` lists";
    yield {
      span: isSetElsewhere ? first.span : cluster.span,
      message: `\`os\` isn't set${scope}`,
      label: "no `os`",
      help,
      helpIfDeployed: advise`${help};\nif the cluster was deployed without it, ${assignment(clusterOwner, "os", name)} keeps its files`,
      fix: addClusterSetting(cluster, `os = ${name}`),
    };
  },
});
