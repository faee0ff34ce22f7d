// Validates the references in a target's files: options, placeholders, template values and other files.
//
// A schema marks the strings that are references. `{ to: "option", text: "zk_host" }` is reported as an unknown option.
// A reference's `path` and `part` locate the string in the JSON file, as a key or as a value.
import { familyOf } from "../../catalog/option.ts";
import { fieldKinds } from "../../catalog/shape.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { TargetInvalid } from "../codes.ts";
import { placeholders, placeholdersIn, secretFileNamed, settingNamed, viewPaths } from "../available-values.ts";
import { listText } from "../parse-json.ts";
import { targetError, type TargetFile } from "../parse-target-file.ts";

/** The definitions that a target can refer to. */
export interface KnownNames {
  readonly options: ReadonlySet<string>;
  /** `libprocess` for `variables/libprocess.json`. */
  readonly variables: ReadonlySet<string>;
  readonly shapes: ReadonlySet<string>;
}

export function* referenceErrors({ json, references }: TargetFile, known: KnownNames): Generator<Diagnostic> {
  for (const { to, text, path, part } of references)
    for (const problem of problemsWith(to, text, known)) yield targetError(json, path, problem, part);
}

/** `to` is a value of `refersTo` in a schema. */
function problemsWith(to: string, text: string, known: KnownNames): readonly TargetInvalid[] {
  switch (to) {
    case "option":
      // `*` stands for all options. The family of `authProvider.1` is the option `authProvider.N`.
      return text === "*" || known.options.has(text) || known.options.has(familyOf(text))
        ? []
        : [unknown(`option ${JSON.stringify(text)}: it is not in options/*.json`, text, known.options)];
    case "name":
      // Any variable such as `LIBPROCESS_PORT` is accepted, and any Java property such as `com.sun.management.jmxremote.port`.
      return /^([A-Z][A-Z0-9_]+$|com\.)/.test(text) ? [] : problemsWith("option", text, known);
    case "variables":
      return known.variables.has(text)
        ? []
        : [{ problem: `variables/${text}.json does not exist`, nearest: nearest(text, known.variables) }];
    case "shape":
    case "field": {
      // A shape lists the fields of a JSON value. The type of a field is another shape, or a simple kind such as `text`.
      const names = to === "shape" ? known.shapes : new Set([...fieldKinds, ...known.shapes]);
      return names.has(text) ? [] : [unknown(`shape ${JSON.stringify(text)}`, text, names)];
    }
    case "directory":
      return problemsWith(text.startsWith("/") ? "placeholders" : "option", text, known);
    case "placeholders":
      return placeholdersIn(text).flatMap((name) => {
        const setting = settingNamed(name);
        if (setting !== undefined) return problemsWith("option", setting, known);
        const available = `available: ${listText(placeholders)} and setting:NAME`;
        return placeholders.includes(name) ? [] : [unknown(`placeholder {${name}}; ${available}`, name, placeholders)];
      });
    case "view": {
      // A file's view maps each variable of its template to a source, such as `servers` or `setting:port`.
      const setting = settingNamed(text) ?? secretFileNamed(text);
      if (setting !== undefined) return problemsWith("option", setting, known);
      const available = `available: ${listText(viewPaths)}, setting:NAME and secret-file:NAME`;
      return viewPaths.includes(text) ? [] : [unknown(`value ${JSON.stringify(text)}; ${available}`, text, viewPaths)];
    }
    default:
      throw new Error(`a schema refers to ${to}, which has no validator`);
  }
}

function unknown(what: string, name: string, known: Iterable<string>): TargetInvalid {
  return { problem: `unknown ${what}`, nearest: nearest(name, known) };
}
