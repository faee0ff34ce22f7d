// user-required: a service without `user` that may depend on something that only root can use.
import { advise, assignment } from "../../diagnostics/advice.ts";
import { roleTitle } from "../../model/role-title.ts";
import { specialNeedOf } from "../../model/service-user.ts";
import { declareEnsembleCheck } from "../check.ts";
import { addSetting } from "../fixes.ts";

export default declareEnsembleCheck({
  code: "user-required",
  severity: "error",
  isAssumption: true,
  // The files don't show the users of the hosts.
  existingFiles: false,
  title: "no safe default for the user",
  why: `Without a package, ZooKeeper runs as the user \`zookeeper\`. Its service creates that user, and makes it the owner of the data, the logs and the generated files with secrets.

The service changes nothing else, so there is no default if the server needs more: a custom installation, a keystore or another file that mesosc doesn't deploy, a path in a home directory, a port below 1024, or a command such as \`ExecStartPre\`, which runs as the service's user. A server that has run as root could fail to start.

Set \`user = zookeeper\` if that user has the access that the server needs; \`mesosc preflight\` tests the files. Otherwise, set \`user = root\`, as the quick fix does. Commands that deploy nothing, such as \`status\`, assume root in spite of this error.`,
  bad: `
cluster c { os = debian12  firewall = none }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z[1..3] { packaging = tarball  version = 3.9.7  prefix = "/root/zookeeper" }
^^^^^^^^^^^^^ no \`user\``,
  good: ["/root/", "/opt/"],
  complete: true,
  *checkEnsemble(role) {
    const [need] = role.members.flatMap((member) => specialNeedOf(member) ?? []);
    if (need === undefined) return;
    yield {
      span: role.span,
      message: `${roleTitle(role)} requires \`user\`, because it ${need}`,
      label: "no `user`",
      help: advise`set ${assignment(role, "user", "zookeeper")} if that user has access, or else ${assignment(role, "user", "root")}`,
      helpIfDeployed: advise`set ${assignment(role, "user", "zookeeper")} if that user has access, or ${assignment(role, "user", "root")} for servers that already run as root`,
      fix: addSetting(role, "user = root"),
    };
  },
});
