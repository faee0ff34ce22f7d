// secret-interpreted: a secret in text that a program parses, and for which mesosc can't quote it.
import { isKnown, matches, PlainPassword, Secret, type Text } from "../../../support/secret.ts";
import type { Member, Setting } from "../../model/cluster.ts";
import { openQuoteIn, routesIn, type Limit, type Special } from "../../model/commands/nested-code.ts";
import { outlineOf } from "../../model/commands/outline.ts";
import { parseScript } from "../../model/commands/shell-script.ts";
import { unitRoutes } from "../../model/commands/unit-command.ts";
import { javaVariables, jvmVariables } from "../../model/option-values.ts";
import { itemSpan, settingSpan } from "../../model/spans.ts";
import { directivesOf, secretVariablesOf } from "../../model/unit-directives.ts";
import type { Span } from "../../text/source.ts";
import { declareRoleCheck, type Finding } from "../check.ts";

export default declareRoleCheck({
  code: "secret-interpreted",
  severity: "error",
  rank: "security",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "secret parsed as code",
  why: `A command can pass a secret to an interpreter that parses it again. mesosc quotes the secret if that interpreter is a shell, as in \`sh -c\`, \`su -c\` and \`ssh\`. It can't quote for other languages, such as Python, SQL or sed. There, a quotation mark in a password ends its string, the rest runs as code, and the error message can disclose it. Pass the secret in an environment variable instead. A separate argument works too, but every user of the host can see it.

Similarly, Java and its start scripts split JVM options at whitespace, so the rest of a password becomes another option.

This is an error if the secret contains such a character. If it doesn't, or if the secret is missing, the message for a command is only a notice.`,
  bad: `
let password = secret("env:PASSWORD")
ensemble main on m[1..3] {
  backup {
    to    = "/backup"
    after = "python3 -c \\"import vault; vault.login('\${password}')\\""
            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ the secret has a special character
  }
}`,
  good: [
    `python3 -c \\"import vault; vault.login('\${password}')`,
    `PASSWORD=\${password} python3 -c \\"import os, vault; vault.login(os.environ['PASSWORD'])`,
  ],
  context: { environment: { PASSWORD: "it's" } },
  *checkRole({ members }) {
    for (const member of members) {
      yield* inUnit(member);
      yield* inScript(member.backup?.written.get("after"), member);
      yield* inScript(member.software?.written.get("command"), member);
      yield* inJvmVariables(member);
    }
  },
});

function* inUnit(member: Member): Generator<Finding> {
  const variables = secretVariablesOf(member);
  for (const setting of variables.length === 0 ? [] : directivesOf(member)) {
    for (const [index, line] of setting.text.split("\n").entries()) {
      for (const [variable, { limit }] of unitRoutes(line)) {
        const [secret] = Secret.partsOf(variables.find(({ name }) => name === variable)?.text ?? "");
        if (limit !== undefined && secret !== undefined && !(secret instanceof PlainPassword))
          yield inCommand(secret, limit, setting, itemSpan(setting, member.role, index));
      }
    }
  }
}

function* inScript(setting: Setting | undefined, { role }: Member): Generator<Finding> {
  if (setting?.secret === undefined) return;
  const { text, secrets } = outlineOf(setting.secret);
  const routes = routesIn(parseScript(text).commands);
  for (const [hole, secret] of secrets) {
    const limit = routes.get(hole)?.limit;
    if (limit !== undefined) yield inCommand(secret, limit, setting, settingSpan(setting, role));
  }
}

function inCommand(secret: Text, { program, special }: Limit, { option }: Setting, span: Span): Finding {
  const isBroken = isKnown(secret) && matches(secret, special.pattern);
  return {
    span,
    severity: isBroken ? "error" : "information",
    message: `\`${program}\` parses a secret in \`${option.name}\` as part of its code`,
    label: isBroken ? "the secret has a special character" : "can't be quoted",
    help: `pass the secret to \`${program}\` in a variable or as a separate argument, or use a secret without ${special.words}`,
  };
}

const whitespace: Special = { pattern: /\s/, words: "whitespace" };

/** `jvm-refused` reports the same problem in `jvm { options }`. */
function* inJvmVariables(member: Member): Generator<Finding> {
  for (const { name, text, keySpan } of member.environment) {
    if (typeof text === "string" || !jvmVariables(member).includes(name)) continue;
    const isReadByJava = javaVariables.includes(name);
    const outline = outlineOf(text);
    for (const [hole, secret] of outline.secrets) {
      const before = outline.text.slice(0, outline.text.indexOf(hole));
      const quote = isReadByJava ? openQuoteIn(before) : undefined;
      // A secret that starts a word is meant as a list of options.
      if (quote === undefined && !/\S$/.test(before)) continue;
      const special = isReadByJava ? specialForJava(quote) : whitespace;
      if (!isKnown(secret) || !matches(secret, special.pattern)) continue;
      yield {
        span: keySpan,
        message: `${isReadByJava ? "Java" : "the start script"} would read part of a secret in \`${name}\` as another option`,
        label: "can't be quoted",
        help: `use a secret without ${special.words}`,
      };
    }
  }
}

/** Unlike the start scripts, Java honors quotation marks in its variables. */
function specialForJava(quote: string | undefined): Special {
  if (quote !== undefined) return { pattern: new RegExp(quote), words: quote };
  return { pattern: /[\s"']/, words: "whitespace or quotation marks" };
}
