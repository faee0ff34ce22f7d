// zk-credentials: credentials in a ZooKeeper URL for a daemon that only accepts a server list.
import { showCredentials } from "../../catalog/zk-reference.ts";
import { advise, assignment, either } from "../../diagnostics/advice.ts";
import { type Member, type Setting, settingOf } from "../../model/cluster.ts";
import { launchPackaging } from "../../model/launch.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { optionOf } from "../../model/member-settings.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { settingSpan, writtenKey } from "../../model/spans.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { definitionOf } from "./keep-credentials.ts";

export default declareCheck({
  code: "zk-credentials",
  severity: "error",
  appliesDuringRollout: true,
  allowable: false,
  existingFiles: { help: "remove the credentials from the URL; Chronos 3.0 and later take them in `zk_auth`" },
  title: "unsupported credentials in a ZooKeeper URL",
  why: `Chronos gets its ZooKeeper servers as a plain list. The package's wrapper creates that list from /etc/mesos/zk, which contains the masters' ZooKeeper URL. Any credentials in it (\`zk://user:password@…\`) end up in front of the first server. Chronos rejects that and exits, with the password on its command line. Credentials in Chronos's own ZooKeeper URL cannot be part of the list, so Chronos would connect without them, and ZooKeeper would deny access to its state. Since version 3.0, Chronos takes them in \`zk_auth\`.`,
  bad: `
cluster c { os = centos7 }
let ZK = secret("env:ZK")
masters on m[1..3] { zk = $ZK }
framework chronos on m[1..2] { zk_path = "/chronos" }
^^^^^^^^^^^^^^^^^ /etc/mesos/zk contains credentials`,
  good: ["zk_path", "packaging = tarball  zk_path"],
  context: { environment: { ZK: "zk://u:p@10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos" } },
  *run({ frameworks }) {
    for (const role of frameworks) {
      const subject = roleTitle(role);
      for (const member of role.members) {
        const others = Object.keys(role.target.packagings).filter(
          (name) => name !== member.packaging && name !== launchPackaging(role.target.packagings),
        );
        const shared = fromSharedFiles(member);
        // In existing files, the server list comes from that same shared file.
        const own = shared.length > 0 && existingFilesAt(role) !== undefined ? [] : fromOwnUrl(member);
        for (const { setting, file } of [...shared, ...own]) {
          const isOwn = file === undefined;
          yield {
            span: settingSpan(setting, role),
            message: isOwn
              ? `${writtenKey(setting)} of ${subject} contains credentials, but ${subject} only accepts a plain server list`
              : `${subject} would read the credentials in ${file} as part of a server name`,
            label: `${isOwn ? "" : `${file} `}contains credentials`,
            help:
              isOwn || others.length === 0
                ? moveCredentials(member, setting)
                : advise`use a packaging without this problem: ${either(
                    others.map((name) => assignment(role, "packaging", name)),
                    " or ",
                  )}`,
          };
        }
      }
    }
  },
});

/** The option in which a daemon with a plain server list takes its credentials. */
const credentialsOption = "zk_auth";

function moveCredentials(member: Member, setting: Setting): string {
  const { title, options } = member.role.target;
  const moved = `move the credentials to \`${credentialsOption} = "${showCredentials(definitionOf(setting))}"\``;
  if (optionOf(member, credentialsOption) !== undefined) return moved;
  const since = options.get(credentialsOption)?.since;
  const otherwise = `${title} ${member.release} can't authenticate to ZooKeeper, so it needs a path without an ACL`;
  return since === undefined ? otherwise : `with ${title} ${since} or later, ${moved}; ${otherwise}`;
}

/** URLs in shared files from which the wrapper also reads the servers, with the path of the file. */
function fromSharedFiles(member: Member) {
  return (layoutOf(member)?.files ?? []).flatMap(({ path, setting: key, alsoRead = [] }) => {
    const setting = key === undefined || alsoRead.length === 0 ? undefined : settingOf(member, key);
    return setting !== undefined && hasCredentials(setting) ? [{ setting, file: path }] : [];
  });
}

/** Server lists, whether they are written or derived from a URL. */
function fromOwnUrl({ settings }: Member) {
  const lists = [...settings.values()].filter(({ option }) => option.type === "zk-hosts");
  return lists.filter(hasCredentials).map((setting) => ({ setting, file: undefined }));
}

function hasCredentials({ value }: Setting): boolean {
  return value.kind === "zk" && value.credentials !== undefined;
}
