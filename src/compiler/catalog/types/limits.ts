// Checks values against the limits of their option.
import { diagnose } from "../../diagnostics/code.ts";
import { outOfRange } from "../codes.ts";
import { showDatum, type Datum } from "../datum.ts";
import { describeLimits, describeRange, overflows, type Limits } from "../number-range.ts";
import type { Option } from "../option.ts";
import type { Report } from "../value-type.ts";

/** Converts limits to the base unit of a type. */
export interface Scale {
  /** The unit of numeric limits, expressed in the base unit. */
  readonly unit: number;
  /** The unit of numeric limits in messages. */
  readonly name: string;
  /** Parses limits that are strings. */
  readonly parse: (text: string) => number | undefined;
}

/** For numbers without a unit. */
export const plainScale: Scale = { unit: 1, name: "", parse: () => undefined };

/** Reports an amount that is outside the limits. `amount` is in the base unit of the type. */
export function isWithin(
  amount: number,
  { minimum, maximum, above }: Limits,
  scale: Scale,
  datum: Datum,
  option: Option,
  report: Report,
): boolean {
  const amountOf = (limit: number | string | undefined): number =>
    (typeof limit === "number" ? limit * scale.unit : scale.parse(limit ?? "")) ?? Number.NaN;
  // Comparisons with NaN, a missing limit, are false.
  const isOutside = amount < amountOf(minimum) || amount > amountOf(maximum) || amount <= amountOf(above);
  if (!isOutside && !overflows(amount / scale.unit, option)) return true;
  const show = (limit: number | string): string => (typeof limit === "number" ? `${limit}${scale.name}` : limit);
  const range = describeRange(option, amount / scale.unit) ?? describeLimits({ minimum, maximum, above }, show);
  report(diagnose(outOfRange, datum.span, { key: option.name, found: showDatum(datum), range }));
  return false;
}
