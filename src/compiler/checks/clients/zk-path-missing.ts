// zk-path-missing: a zk:// URL without a path.
import type { Fix } from "../../diagnostics/code.ts";
import type { Cluster } from "../../model/cluster.ts";
import { roleTitle } from "../../model/role-title.ts";
import { spanText } from "../../text/source.ts";
import { declareCheck } from "../check.ts";
import { isWritten, settingSpan, writtenKey } from "../../model/spans.ts";
import { type ZkUse, usualStatePath, zkUses } from "../../model/clients/zk-uses.ts";
import { either, forClusterFiles } from "../../diagnostics/advice.ts";
import { showReference } from "./keep-credentials.ts";

export default declareCheck({
  code: "zk-path-missing",
  severity: "error",
  allowable: false,
  existingFiles: {},
  title: "missing path in a ZooKeeper URL",
  why: `A ZooKeeper URL contains the servers and then the path under which a daemon stores its data. Masters and agents refuse to start without a path or with just \`/\`: "Expecting a (chroot) path for ZooKeeper ('/' is not supported)". Marathon rejects it too. The path is also the only thing that separates two clusters on the same ensemble.`,
  bad: `
masters on m[1..3] { zk = zk://10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181 }
                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ missing path, such as /mesos`,
  good: ["10.0.0.3:2181", "10.0.0.3:2181/mesos"],
  *run(cluster) {
    for (const role of cluster.roles) {
      for (const use of zkUses(role)) {
        if (use.path !== "" || !isWritten(use.setting)) continue;
        const path = usualPath(use, cluster);
        yield {
          span: settingSpan(use.setting, role),
          message: `${writtenKey(use.setting)} of ${roleTitle(role)} has no path after its servers`,
          label: `missing path, such as ${path}`,
          help: either([
            `add ${path} after the last server`,
            forClusterFiles(
              role,
              `write \`${showReference(use.setting, `ENSEMBLE${path}`)}\` to let mesosc generate the URL`,
            ),
          ]),
          fix: append(use, path),
        };
      }
    }
  },
});

/** The masters' path for a URL that locates the masters, otherwise the role's usual path. */
function usualPath({ role, purpose }: ZkUse, { masters }: Cluster): string {
  if (purpose === "state") return usualStatePath(role);
  const used =
    masters === undefined ? undefined : zkUses(masters).find(({ path }) => path !== undefined && path !== "");
  return used?.path ?? "/mesos";
}

function append({ setting }: ZkUse, path: string): Fix | undefined {
  const span = setting.valueSpan;
  const match = span === undefined ? null : /^("?zk:\/\/[^/"]*)\/?("?)$/.exec(spanText(span));
  if (span === undefined || match === null) return undefined;
  return { title: `Add \`${path}\``, edits: [{ span, text: `${match[1]}${path}${match[2]}` }] };
}
