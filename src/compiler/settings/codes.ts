// The diagnostics about mesosc.json.
import { declareError } from "../diagnostics/code.ts";

export const settingsInvalid = declareError<{
  /** What is wrong, with the offending values and their path in the JSON. */
  readonly problem: string;
  readonly label?: string | undefined;
  /** What to do. */
  readonly help?: string | undefined;
}>({
  code: "settings-invalid",
  title: "invalid mesosc.json",
  why: `mesosc.json can be in the same directory as the cluster files or in any parent directory. "severities" changes the severity of a diagnostic or turns it off, and "exclude" skips files. mesosc validates the whole file, because a misspelled code would go unnoticed and have no effect, or affect the wrong diagnostic.

The severity of errors cannot be lowered, except for those that only ask for a statement, such as \`os-assumed\`. To allow an error in one place, write a comment with a reason there: \`# mesosc: allow CODE reason\`. The mesosc.json in an output directory is a different file: it is the manifest of a compile, and is never read as settings.`,
  bad: {
    "mesosc.json": `
{
  "severities": {
    "master-single": "off"
    ^^^^^^^^^^^^^^^ unknown code
  }
}`,
  },
  good: ["master-single", "masters-single"],
  complete: true,
  message: ({ problem }) => problem,
  label: ({ label }) => label,
  help: ({ help }) => help,
});
