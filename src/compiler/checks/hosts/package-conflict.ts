// package-conflict: two services on a node that need different versions of the same package.
import { formatList } from "../../diagnostics/wording.ts";
import { type Member, membersOn, multiServiceNodes } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { roleWithVerb, roleTitle } from "../../model/role-title.ts";
import type { Span } from "../../text/source.ts";
import { declareCheck, mergeNodes } from "../check.ts";
import { groupBy } from "../../../support/group-by.ts";
import { spanKey } from "../../model/spans.ts";

export default declareCheck({
  code: "package-conflict",
  severity: "error",
  allowable: false,
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "package conflict on a node",
  why: `The master and the agent are in the same package, and a host can have only one version of it installed. The Mesosphere and Apache packages also contain the same files, including /usr/bin/mesos-init-wrapper, but read their configuration from different directories. The package that was installed last determines the configuration of both services, so one service starts without its options. With two different versions, one service gets options that the installed daemon does not support.`,
  bad: `
cluster c { os = centos7  versions { mesos = 1.11.0 } }
agents on m[1..3] { packaging = apache }
                                ^^^^^^ masters use mesosphere 1.11.0`,
  good: ["agents", "masters on m[1..3] { packaging = apache }\nagents"],
  *run(cluster) {
    const conflicts = multiServiceNodes(cluster).flatMap((node) => {
      const packaged = membersOn(cluster, node).filter(isPackaged);
      return [...groupBy(packaged, ({ role }) => role.target.program).values()].flatMap(([first, ...others]) => {
        const second = others.find((other) => packageOf(first) !== packageOf(other));
        if (second === undefined) return [];
        return [{ member: first, second, span: deploymentSpan(second) ?? deploymentSpan(first) ?? second.role.span }];
      });
    });
    for (const { member: first, second, span, nodes } of mergeNodes(conflicts, ({ span }) => spanKey(span))) {
      const [one, other] = [roleTitle(first.role), roleTitle(second.role)];
      yield {
        span,
        nodes,
        message: `${one} and ${other} on ${formatList(nodes)} share a package, but require ${packageOf(first)} and ${packageOf(second)}`,
        label: `${roleWithVerb(first.role, "use")} ${packageOf(first)}`,
        help: "use the same package for both, or run one of them from a tarball",
      };
    }
  },
});

/** Tarballs and container images allow any number of versions side by side. */
function isPackaged(member: Member): boolean {
  const layout = layoutOf(member);
  return layout?.prefix === undefined && layout?.isImage !== true;
}

/** Where the member's packaging or version was set. */
function deploymentSpan({ packagingOrigin, versionOrigin }: Member): Span | undefined {
  const written = [packagingOrigin, versionOrigin].find(({ kind }) => kind === "written");
  return written?.kind === "written" ? written.span : undefined;
}

function packageOf({ packaging, release }: Member): string {
  return `${packaging} ${release}`;
}
