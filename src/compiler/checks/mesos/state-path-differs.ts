// state-path-differs: a ZooKeeper path that mesosc selects by default, and that isn't the daemon's own default.
import { advise, assignment, either, type Advice } from "../../diagnostics/advice.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareRoleCheck } from "../check.ts";

export default declareRoleCheck({
  code: "state-path-differs",
  severity: "information",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "state path that differs from the daemon's default",
  why: `mesosc stores a framework's state under the framework's name, such as /chronos, while Chronos itself defaults to /chronos/state. If you describe a running Chronos by hand and leave out \`zk\`, it restarts without its jobs. \`mesosc import\` writes the path that is in use.

Setting \`zk\` to either path removes this diagnostic. It never fails \`--strict\`.`,
  bad: `
framework chronos on m[1..2] { jvm { version = 8 } }
^^^^^^^^^^^^^^^^^ no \`zk\``,
  good: ["jvm {", "zk = main/chronos  jvm {"],
  *checkRole(role, cluster) {
    for (const name of role.target.statePaths) {
      const text = `/${role.target.name}`;
      const settings = role.members.map((member) => member.settings.get(name));
      const option = settings.find((each) => each?.keySpan === undefined && each?.text === text)?.option;
      if (option?.type !== "zk-path") continue;
      const own = option.default;
      if (typeof own !== "string" || own === text) continue;
      const ensemble = cluster.ensembles.find((each) => usesEnsemble(role, each, cluster))?.name ?? "ENSEMBLE";
      const zk = (path: string): Advice => assignment(role, "zk", ensemble + path);
      yield {
        span: role.span,
        message: `${roleTitle(role)} stores its state in ${text}, not in ${own}, which is the default without mesosc`,
        label: "no `zk`",
        help: either(
          [advise`if it already runs with its own default, set ${zk(own)}`, advise`otherwise, set ${zk(text)}`],
          "; ",
        ),
      };
    }
  },
});
