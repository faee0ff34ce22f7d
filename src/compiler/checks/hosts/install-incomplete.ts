// install-incomplete: software that `install = true` can't install as declared.
import { advise, assignment, clusterOwner, removal } from "../../diagnostics/advice.ts";
import type { Member } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { blockSetting } from "../../model/member-settings.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { daemonSoftware, type Tarball } from "../../model/software.ts";
import { settingSpan } from "../../model/spans.ts";
import { declareCheck, type Finding } from "../check.ts";
import { currentVersion } from "../versions/lifecycle.ts";

export default declareCheck({
  code: "install-incomplete",
  severity: "warning",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "software that mesosc can't install as declared",
  why: `With \`install = true\`, a rollout installs ZooKeeper from Apache's tarball, or from the package of Debian or Ubuntu. Operating systems have no packages of Mesos and its frameworks, so those roles must name \`packages\` from a repository that you have added, or a \`command\`. For \`packaging = aventer\`, the repositories are at https://rpm.aventer.biz, and Mesos is \`aventer-mesos\` with apt and \`mesos\` with dnf. If you install a daemon by other means, allow this warning with a comment.

A tarball without an explicit \`version\` is an error, because the default version is old. Each version needs its own directory, so that the previous one stays for a rollback.`,
  bad: `
cluster c { os = debian12  install = true }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] {
^^^^^^^^^^^^^ not installed by mesosc
  packaging = confluent  version = 3.8.4  forceSnapshotSync = true
}`,
  good: ["\n}", "\n  software { packages = [confluent-kafka] }\n}"],
  complete: true,
  *run({ install, roles }) {
    for (const { members } of roles) {
      for (const member of members) {
        if (install === true) yield* sourceProblems(member);
        else if (member.software !== undefined) {
          const help = advise`add ${assignment(clusterOwner, "install", "true")} to the cluster block`;
          yield { span: member.software.span, message: "`software` has no effect without `install = true`", help };
        }
      }
    }
  },
});

function* sourceProblems(member: Member): Iterable<Finding> {
  const { role, node, software } = member;
  const { packages, command, tarball } = daemonSoftware(member);
  for (const key of unusedKeys(tarball)) {
    const span = software?.written.get(key)?.keySpan;
    const reason = tarball === undefined ? `mesosc installs no tarball of ${daemonTitle(member)}` : "`tarball` is set";
    const help =
      tarball === undefined
        ? "it requires an ensemble with `packaging = tarball`, and no `command`"
        : "remove one of them";
    if (span !== undefined) yield { span, message: `\`${key}\` has no effect, because ${reason}`, help };
  }
  if (tarball !== undefined) yield* tarballProblems(tarball, member);
  else if (packages.length === 0 && command === "") {
    yield {
      span: role.span,
      message:
        layoutOf(member)?.isImage === true
          ? `mesosc doesn't choose a container runtime for ${daemonTitle(member)}`
          : `${node.platform.title} has no package of ${daemonTitle(member)} for \`packaging = ${member.packaging}\``,
      label: "not installed by mesosc",
      help: "add `software { packages = […] }` or `software { command = … }`; if you install it yourself, add the comment `# mesosc: allow install-incomplete`, followed by your reason",
    };
  }
}

function unusedKeys(tarball: Tarball | undefined): readonly string[] {
  if (tarball === undefined) return ["mirror", "tarball", "sha512"];
  return tarball.url === "" ? ["mirror"] : [];
}

function* tarballProblems({ url, sha512, prefix }: Tarball, member: Member): Iterable<Finding> {
  const { role, release, versionOrigin, software } = member;
  if (versionOrigin.kind === "default") {
    yield {
      span: role.span,
      severity: "error",
      message: `installing the tarball of ${role.target.title} requires an explicit version`,
      label: "no `version`",
      help: advise`choose the version to install, such as ${assignment(role, "version", currentVersion(role.target) ?? release)}`,
      helpIfDeployed: advise`choose the version to install; if the cluster is already deployed, set ${assignment(role, "version", release)}`,
    };
  } else if (!prefix.includes(release)) {
    yield {
      span: blockSetting(role, "prefix")?.value?.span ?? role.span,
      message: `mesosc can't upgrade ${role.target.title} in ${prefix}, because it never overwrites an installation`,
      label: `doesn't contain ${release}`,
      help: advise`${removal(role, "prefix")}, or put the version in its name`,
    };
  }
  const host = /^http:\/\/([^/:]+)/.exec(url)?.[1];
  if (host !== undefined && !isLoopback(host) && sha512 === "") {
    yield {
      span: settingSpan(software?.written.get("mirror"), role),
      message: "the tarball and its checksum are downloaded without TLS, so both could be replaced in transit",
      help: "use an https URL, or set `sha512`",
    };
  }
}
