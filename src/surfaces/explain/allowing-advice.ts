// The last paragraph of a code's documentation, in `explain`, the editor and the website.
import type { Code } from "../../compiler/diagnostics/code.ts";

/** Instructions for suppressing a diagnostic, and the comment to add. */
export function allowingAdvice({ code, allowable }: Pick<Code, "code" | "allowable">) {
  return allowable === false
    ? { text: "This error cannot be allowed. mesosc writes no files until it is fixed." }
    : {
        text: "To allow it, add this comment and your reason to the line or above it:",
        comment: `# mesosc: allow ${code}`,
      };
}
