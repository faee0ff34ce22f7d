// Finds settings that do not do what they say, according to the data of their program.
import { type OptionFacts, optionIn } from "../catalog/option.ts";
import type { Member, Role, Setting } from "../model/cluster.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { writtenSettings } from "../model/member-settings.ts";
import { applies } from "../model/conditions.ts";
import { isIneffective, keysWith } from "../model/option-relations.ts";
import { spanKey } from "../model/spans.ts";
import type { Span } from "../text/source.ts";

type CautionKind = "ineffective" | "insecure" | "risky";
type CautionsOf<Kind extends CautionKind> = NonNullable<OptionFacts[Kind]>[number];

/** A caution, and one of the members that it applies to. */
interface Cautioned<Kind extends CautionKind> {
  readonly setting: Setting;
  readonly member: Member;
  readonly caution: CautionsOf<Kind>;
  readonly span: Span;
}

/** The written settings and variables of a role to which such a caution applies. */
export function* cautionsOf<Kind extends CautionKind>(role: Role, kind: Kind): Generator<Cautioned<Kind>> {
  for (const key of keysWith(role, kind)) {
    for (const { setting, members, span } of writtenSettings(role.members, key)) {
      const cautions: readonly CautionsOf<Kind>[] = setting.option.facts[kind] ?? [];
      for (const caution of cautions) {
        const member = members.find((each) => applies(caution, each, setting) && counts(kind, setting, each));
        if (member !== undefined) yield { setting, member, caution, span };
      }
    }
  }
  if (role.members.some(({ environment }) => environment.length > 0)) yield* cautionedVariables(role, kind);
}

/** Only for programs with the releases of the library that reads the variables. */
function cautionedVariables<Kind extends CautionKind>(role: Role, kind: Kind): readonly Cautioned<Kind>[] {
  const lists = role.target.variables.filter(({ program }) => program === role.target.program);
  const found = role.members.flatMap((member) =>
    member.environment.flatMap(({ name, text, origin, keySpan }) => {
      const option = lists.map(({ known }) => known.get(name)).find((facts) => facts?.[kind] !== undefined);
      const own = option && optionIn(option, member.release);
      if (own === undefined) return [];
      const setting: Setting = {
        option: own,
        value: { kind: "text", text },
        text: String(text),
        secret: undefined,
        origin,
        keySpan,
        valueSpan: keySpan,
      };
      const cautions: readonly CautionsOf<Kind>[] = counts(kind, setting, member) ? (own.facts[kind] ?? []) : [];
      return cautions
        .filter((caution) => applies(caution, member, setting))
        .map((caution) => ({ setting, member, caution, span: keySpan }));
    }),
  );
  return firstOfEach(found, ({ caution, span }) => `${spanKey(span)} ${caution.why}`);
}

/** What the program ignores does no harm. */
function counts(kind: CautionKind, setting: Setting, member: Member): boolean {
  return kind === "ineffective" || !isIneffective(setting, member);
}
