// value-doubtful: an address or a path that is valid, but looks like a typo.
import { replaceText } from "../../diagnostics/code.ts";
import { settingsIn } from "../../model/transport.ts";
import { directives } from "../../targets/directives.ts";
import { spanText, type Span } from "../../text/source.ts";
import { declareCheck, type Finding } from "../check.ts";
import { booleanPrograms } from "./boolean-programs.ts";

export default declareCheck({
  code: "value-doubtful",
  severity: "warning",
  existingFiles: {},
  title: "address or path that looks mistyped",
  why: `An IP address with a letter in it, such as 10.0.0.l2, is a valid host name, so the mistake only shows when the name doesn't resolve. No host has an address that starts with 0, or a name with two dots in a row.

A path can contain spaces, but one next to a slash is usually a typo, or separates two paths in a setting that takes one. In a list of paths such as \`ReadWritePaths\`, systemd splits at every space that isn't in quotes of its own. It ignores the part that isn't absolute, and fails to start the service if the other part doesn't exist.

An option that names an executable isn't a switch. With \`docker = true\`, the agent runs a command called \`true\` instead of Docker.`,
  bad: `
cluster c { os = debian12 }
node z[1..3] at 10.0.0.1, 10.0.0.l2, 10.0.0.3
                          ^^^^^^^^^ a host name
ensemble main on z[1..3]`,
  complete: true,
  good: [".l2", ".12"],
  *run(cluster) {
    for (const { address, sourceAddresses } of cluster.nodes) {
      if (address !== undefined) yield* checkAddress(address);
      for (const source of sourceAddresses ?? []) yield* checkAddress(source);
    }
    for (const role of cluster.roles) yield* booleanPrograms(role, cluster, "run");
    for (const { addresses } of cluster.clients) for (const address of addresses) yield* checkAddress(address);
    for (const { option, value, text, secret, valueSpan: span } of settingsIn(cluster)) {
      if (span === undefined || secret !== undefined || value.kind === "content") continue;
      if (["host", "ip", "ipv4"].includes(option.type)) yield* checkAddress({ text, span });
      else if (option.type === "path") yield* checkPath(text, span);
      else if (directives.get(option.name)?.isPathList === true) yield* checkPathList(option.name, text, span);
    }
  },
});

/** Four short groups, of which the first and at least one more are numbers. */
const mistypedIpv4 = /^(?=.*\.)\d{1,3}(?=.*[._-]\d+(?:[._-]|$))(?:[._-]\d{0,3}[A-Za-z]?\d{0,3}){3}$/;

function* checkAddress({ text, span }: { readonly text: string; readonly span: Span }): Generator<Finding> {
  const help = "correct the address";
  if (/^0\.(?!0\.0\.0\b)[\d./]+$/.test(text)) {
    yield { span, message: `no host can have the address ${text}`, label: "starts with 0", help };
  } else if (/^\.|\.\./.test(text)) {
    yield { span, message: `the host name ${text} has an empty part`, label: "can't be resolved", help };
  } else if (/[A-Za-z_-]/.test(text) && mistypedIpv4.test(text)) {
    yield { span, message: `${text} resembles an IP address, but is a host name`, label: "a host name", help };
  }
}

function* checkPath(text: string, span: Span): Generator<Finding> {
  if (!text.startsWith("/") || !/\/ | \//.test(text)) return;
  const help = "remove the space; the setting takes a single path";
  const otherFix = replaceText(span, spanText(span).replaceAll(/ *\/ */g, "/"));
  yield { span, message: `the path "${text}" has a space next to a slash`, label: "contains a space", help, otherFix };
}

function* checkPathList(name: string, text: string, span: Span): Generator<Finding> {
  const stray = text.match(/(?:"[^"]*"|'[^']*'|\\.|\S)+/g)?.find((word) => !/^["']?[-+]*["']?[/%]/.test(word));
  if (stray === undefined) return;
  yield {
    span,
    message: `systemd splits \`${name}\` at spaces, and ignores \`${stray}\`, which isn't an absolute path`,
    label: "several paths",
    help: String.raw`give a path with spaces its own quotes: "\"/srv/my disk\""`,
  };
}
