// Finds the variable that an unknown name refers to, including the names that Terraform and Ansible use.
import { passwordName } from "../../../support/password-patterns.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { spanText, type Span } from "../../text/source.ts";
import { unknownName } from "../codes.ts";
import type { Declarations } from "../names/declarations.ts";

export type Names = Pick<Declarations, "lets" | "nodeKeys">;

const terraformPrefix = /^(?:vars?|locals?)\./;

const otherNames: ReadonlyMap<string, string> = new Map([
  ["inventory_hostname", "node.name"],
  ["ansible_hostname", "node.name"],
  ["ansible_host", "node.address"],
  ["ansible_default_ipv4.address", "node.address"],
  ["each.key", "node.name"],
  ["self.private_ip", "node.address"],
]);

/** Whether `${path}` is a setting of the cluster or of a node. */
export function isSettingPath(path: string, { nodeKeys }: Names): boolean {
  return path === "cluster.name" || (path.startsWith("node.") && nodeKeys.has(path.slice("node.".length)));
}

/** The path that interpolates what a name refers to: `d` for `var.d`, `node.rack` for `rack`. */
export function intendedPath(name: string, names: Names): string | undefined {
  const variable = [name, name.replace(terraformPrefix, "")].find((each) => names.lets.has(each));
  return variable ?? [name, `node.${name}`].find((each) => isSettingPath(each, names)) ?? otherNames.get(name);
}

/** The error for `$NAME` or `${NAME}` without a `let`. */
export function unknownVariable(name: string, span: Span, names: Names): Diagnostic {
  const data = { what: "variable", names: [name] };
  const isInString = spanText(span).startsWith("${");
  const suggest = (text: string, advice?: string, safe = false): Diagnostic =>
    diagnose(unknownName, span, { ...data, nearest: text, advice }, { fix: { ...replaceText(span, text), safe } });
  const advise = (advice: string): Diagnostic => diagnose(unknownName, span, { ...data, nearest: undefined, advice });

  const path = intendedPath(name, names);
  if (path !== undefined && names.lets.has(path)) {
    return suggest(isInString ? `\${${path}}` : `$${path}`, "variables have no prefix", true);
  }
  if (path !== undefined) return suggest(isInString ? `\${${path}}` : `"\${${path}}"`);
  const near = nearest(name, names.lets.keys());
  const [, variable] = /^(?:env\.(?=\w+$)|(?=[A-Z][A-Z\d_]*$))(\w+)$/.exec(name) ?? [];
  if (near !== undefined) return diagnose(unknownName, span, { ...data, nearest: near });
  if (variable !== undefined) {
    const problem = "variables are not read from the environment";
    // Most settings reject a secret, so it is suggested only for the name of one.
    if (!passwordName.test(`_${variable}`))
      return advise(
        `${problem}; declare \`let ${variable} = …\` with a default, and pass \`-D ${variable}="$${variable}"\``,
      );
    const call = `secret("env:${variable}")`;
    return isInString ? advise(`${problem}; for a password, add \`let ${variable} = ${call}\``) : suggest(call);
  }
  const [head = ""] = name.split(/[.-]/, 1);
  // The name in `$zone.example.com` includes the dots.
  if (!isInString && names.lets.has(head)) return suggest(`"\${${head}}${name.slice(head.length)}"`);
  if (terraformPrefix.test(name)) {
    const own = name.replace(terraformPrefix, "");
    return advise(`variables have no prefix: declare \`let ${own} = …\`, and write \`\${${own}}\``);
  }
  if (/^(?:count\.index|each\.value|item)$/.test(name)) {
    return advise("there are no loops; for a value that differs by node, use `${node.name}` or a label of the node");
  }
  return diagnose(unknownName, span, { ...data, nearest: undefined });
}
