// class-unknown: a Java class name that looks like one of the daemon's own, but that its version doesn't have.
import type { ClassFacts } from "../../catalog/option.ts";
import { describeAvailability } from "../../catalog/shape.ts";
import { inVersionRange, type Version } from "../../catalog/version.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { isIneffective, settingsWith } from "../../model/option-relations.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { spellWritten } from "../../model/spans.ts";
import { declareRoleCheck } from "../check.ts";
import { changeSetting } from "../fixes.ts";

export default declareRoleCheck({
  code: "class-unknown",
  severity: "warning",
  existingFiles: {},
  title: "unknown Java class",
  why: `Some options name a Java class, which the daemon loads when it starts. If the class doesn't exist, ZooKeeper usually exits with "ClassNotFoundException". For an authentication provider, it only logs a warning, and the clients that need this provider can't authenticate.

mesosc reports a class in the daemon's own Java package that its version doesn't have, and a name that resembles a built-in class but has a misspelled package or none. Classes in other packages are custom, and aren't checked.`,
  bad: `
ensemble main on m[1..3] {
  serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxFactory
                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ did you mean \`org.apache.zookeeper.server.NettyServerCnxnFactory\`?
}`,
  good: ["CnxFactory", "CnxnFactory"],
  *checkRole(role) {
    for (const { setting, members, span } of settingsWith(role, "classes")) {
      const { classes } = setting.option.facts;
      if (classes === undefined || setting.secret !== undefined) continue;
      const affected = members.filter((member) => !isIneffective(setting, member));
      for (const member of firstOfEach(affected, ({ release }) => release)) {
        const missing = missingClass(setting.text, classes, member.version);
        if (missing === undefined) continue;
        const { meant, availability, builtIn } = missing;
        // A version that is newer than the data may have added the class.
        if (member.release !== member.version && (meant ?? availability) === undefined) continue;
        const choices = meant === undefined && builtIn.length > 0 ? `; built in: ${formatList(builtIn)}` : "";
        yield {
          span,
          severity: classes.isFatal === true && existingFilesAt(span) !== undefined ? "error" : undefined,
          message: `${daemonTitle(member)} has no class \`${setting.text}\` for ${spellWritten(setting)}`,
          label: availability ?? didYouMean(meant, "unknown class"),
          help: `without the class, ${classes.otherwise}${choices}`,
          fix: meant === undefined ? undefined : changeSetting(setting, meant),
        };
      }
    }
  },
});

interface MissingClass {
  /** The classes of this version. */
  readonly builtIn: readonly string[];
  readonly meant: string | undefined;
  /** The other versions that have the class. */
  readonly availability: string | undefined;
}

/** Undefined for a built-in or custom class. */
function missingClass(name: string, classes: ClassFacts, version: Version): MissingClass | undefined {
  const all = (classes.builtIn ?? []).map((each) => ({ ...each, name: `${classes.package}.${each.name}` }));
  const builtIn = all.filter((each) => inVersionRange(each, version)).map((each) => each.name);
  if (builtIn.includes(name)) return undefined;
  const availability = describeAvailability(all, name);
  // Implementations of one interface differ only in their first word, so the beginning must be similar too.
  const own = simpleName(name);
  const candidates = builtIn.map(simpleName).filter((each) => nearest(own.slice(0, 6), [each.slice(0, 6)]));
  const near = nearest(own, candidates);
  const meant = availability === undefined ? builtIn.find((each) => simpleName(each) === near) : undefined;

  const root = name.split(".", classes.package.split(".").length).join(".");
  const isMistyped = meant !== undefined && (!name.includes(".") || nearest(root, [classes.package]) !== undefined);
  return root === classes.package || isMistyped ? { builtIn, meant, availability } : undefined;
}

function simpleName(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}
