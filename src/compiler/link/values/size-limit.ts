// Limits the size of values. Variables that each use another one twice could otherwise expand to gigabytes.
import { outOfRange } from "../../catalog/codes.ts";
import type { Datum } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { maxValueSize } from "../../../support/limits.ts";
import { revealOutline } from "../../../support/secret.ts";
import { diagnose } from "../../diagnostics/code.ts";

export function valueSizeRange(): string {
  return `at most ${maxValueSize.toLocaleString("en-US")} characters`;
}

/** The returned function passes a datum through, or reports that it is too large. */
export function createSizeLimiter(report: Report): (datum: Datum) => Datum | undefined {
  const sizes = new WeakMap<Datum, number>();
  const sum = (parts: readonly Datum[]): number => parts.reduce((total, part) => total + sizeOf(part), 1);

  function sizeOf(datum: Datum): number {
    if (datum.kind !== "list" && datum.kind !== "map") return revealOutline(datum.text).length + 1;
    const size =
      sizes.get(datum) ??
      sum(datum.kind === "list" ? (datum.nested ?? datum.items) : datum.entries.map(({ value }) => value));
    sizes.set(datum, size);
    return size;
  }

  return (datum) => {
    if (sizeOf(datum) <= maxValueSize) return datum;
    const data = { key: "value", found: "too large", range: valueSizeRange() };
    return report(diagnose(outOfRange, datum.span, data));
  };
}
