// Reports a version or another deployment setting that an inner block overrides for every service.
import { plainText } from "../../catalog/datum.ts";
import { diagnose, type Fix } from "../../diagnostics/code.ts";
import { removeItem } from "../../syntax/edits.ts";
import { settingOverridden } from "../codes.ts";
import type { LinkContext, Precedence } from "../context.ts";
import type { Entry } from "../values/blocks.ts";
import type { LevelEntry } from "./cascade.ts";

/** `entries` start with the one that a service uses, and continue outward. */
export function recordPrecedence(entries: readonly LevelEntry[], precedence: Precedence): void {
  const [used] = entries;
  if (used === undefined) return;
  for (const { entry } of entries)
    precedence.set(entry, (precedence.get(entry) ?? new Map()).set(used.entry, used.level));
}

export function reportOverridden({ precedence, resolver, report }: LinkContext): void {
  const readText = ({ value }: Entry): string | undefined => {
    const datum = resolver.dependsOnNode(value) ? undefined : resolver.datum(value, undefined);
    return datum && plainText(datum);
  };
  for (const [entry, used] of precedence) {
    const winners = [...used.keys()];
    // A file that others include or amend provides defaults, which they override on purpose.
    if (used.has(entry) || winners.some(({ keySpan }) => keySpan.source !== entry.keySpan.source)) continue;
    const [text, texts] = [readText(entry), winners.map(readText)];
    if (text === undefined || texts.some((each) => each === undefined || each === text)) continue;

    const isVersion = entry.area === "versions" || entry.key === "version";
    // At the end of a staged upgrade, node blocks or `on` blocks cover all nodes.
    const isEvident = isVersion && used.values().every((level) => level === "role");
    const others = winners.length === 1 ? "the other setting" : "the other settings";
    const words = {
      message: `\`${entry.key} = ${text}\` has no effect, because it is overridden everywhere with ${[...new Set(texts)].map((each) => `\`${each}\``).join(" or ")}`,
      label: "no service uses this value",
      help: `remove it, or remove ${others} to use \`${text}\``,
    };
    report(
      diagnose(
        isEvident ? settingOverridden : { ...settingOverridden, severity: "information" },
        entry.keySpan,
        words,
        {
          related: winners.slice(0, 3).map(({ keySpan }) => ({ span: keySpan, message: "takes precedence" })),
          fix: removeEntries(`Remove \`${entry.key} = ${text}\``, [entry]),
          otherFix: removeEntries(`Remove ${others} to use \`${text}\``, winners),
        },
      ),
    );
  }
}

function removeEntries(title: string, entries: readonly Entry[]): Fix {
  return {
    title,
    edits: entries.map(({ keySpan, value }) => removeItem({ span: { ...keySpan, end: value.span.end } })),
  };
}
