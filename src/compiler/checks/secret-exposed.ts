// secret-exposed: a secret on the command line of a program, or on a page that anybody can open.
import { isUnknown } from "../catalog/value.ts";
import type { Role, Setting } from "../model/cluster.ts";
import { formatCondition } from "../catalog/condition.ts";
import { optionOf } from "../model/effective-text.ts";
import { programTitle } from "../model/role-title.ts";
import { type Finding, declareRoleCheck } from "./check.ts";
import { meets } from "../model/conditions.ts";
import { settingSpan, writtenKey } from "../model/spans.ts";
import { distinctSettings, passedSettings } from "../model/transport.ts";

export default declareRoleCheck({
  code: "secret-exposed",
  severity: "warning",
  title: "secret that others can read",
  why: `mesosc writes secrets to files that only the program's user can read. Some programs then get them as command-line arguments, because of the package's wrapper or because they support nothing else. The command line of a running program is visible in the process list, to every user on the node and to every task that Mesos runs there. This affects all options of Chronos, and most start scripts of Marathon up to 1.5.9. Mesos can read secrets from a file, and mesosc makes it do so: the ZooKeeper URL since Mesos 0.20.0, and everything else since 0.22.0.

Masters and agents show their options at /flags. What they have read from a file is there too, such as the passwords for registries in \`docker_config\`. Since Mesos 1.0, \`authenticate_http_readonly\` makes visitors log in.

If an option also accepts a file path, the secret stays in the file: write it as \`secret("env:…")\`. Otherwise, do not let anyone else use the node, and document that in an allow comment.`,
  bad: `
cluster c { versions { chronos = 3.0.2 } }
framework chronos on m[1..2] { http_credentials = secret("env:OPERATOR") }
                                                  ^^^^^^^^^^^^^^^^^^^^^^ visible in the process list`,
  good: 'framework marathon on m[1..2] { http_credentials = secret("env:OPERATOR") }',
  context: { environment: { OPERATOR: "operator:s3cr3t" } },
  *checkRole(role) {
    for (const { setting, member, transport } of passedSettings(role, ({ secret }) => secret !== undefined)) {
      if (transport.by !== "command-line" || mayBePublic(setting)) continue;
      yield {
        span: settingSpan(setting, role),
        message: `${programTitle(member)} (${member.packaging}) gets \`${writtenKey(setting)}\` on its command line, which every user on the node can read`,
        label: "visible in the process list",
      };
    }
    yield* shownSecrets(role);
  },
});

/** Secrets on the page where a program shows its options. Of credentials it shows only the path of their file. */
function* shownSecrets(role: Role): Generator<Finding> {
  const { shows } = role.target.status;
  if (shows === undefined) return;
  for (const { setting, member } of distinctSettings(role)) {
    const { secret, value, option } = setting;
    const isSecret = secret !== undefined || option.facts.sensitive === true;
    const isShown = isSecret && value.kind !== "content" && value.kind !== "zk" && !mayBePublic(setting);
    if (!isShown || meets(member, shows.unless) !== false) continue;
    const canAuthenticate = optionOf(member, shows.unless.option) !== undefined;
    yield {
      span: settingSpan(setting, role),
      message: `${programTitle(member)} shows \`${writtenKey(setting)}\` at ${shows.at} to everybody who can reach its port`,
      label: `visible at ${shows.at}`,
      help: canAuthenticate ? `add \`${formatCondition(shows.unless)}\`` : undefined,
    };
  }
}

/** Of a ZooKeeper URL, only the login is secret. If the whole URL is missing, nobody knows whether the program gets that part. */
function mayBePublic({ value, option }: Setting): boolean {
  return isUnknown(value) && ["zk", "zk-hosts", "zk-path", "master"].includes(option.type);
}
