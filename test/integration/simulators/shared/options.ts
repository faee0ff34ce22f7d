// The options of the simulated daemons, from mesosc's data, which test/unit/compiler/targets/upstream.test.ts compares with the
// sources.
import { optionIn } from "../../../../src/compiler/catalog/option.ts";
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { targets } from "../../../helpers/init.ts";

/** The definition of one option of a daemon. */
export interface KnownOption {
  readonly names: readonly [string, ...string[]];
  readonly type: string;
  /** The name that disables the option. */
  readonly off?: string | undefined;
  readonly fallback?: string | undefined;
  readonly isRequired: boolean;
}

export function optionsOf(daemon: string, version: string): readonly KnownOption[] {
  const target = targets.daemons.get(daemon);
  if (target?.releases.includes(version) !== true) throw new Error(`no facts about ${daemon} ${version}`);
  return [...target.options.values()].flatMap((facts): readonly KnownOption[] => {
    const option = optionIn(facts, version);
    if (option === undefined) return [];
    const aliases = (facts.aliases ?? []).filter((alias) => inVersionRange(alias, version)).map(({ name }) => name);
    const fallback = option.default === undefined ? undefined : String(option.default);
    const { type, off, required: isRequired } = option;
    return [{ names: [facts.name, ...aliases], type, off, fallback, isRequired }];
  });
}
