// Reads the cluster's `certificates` section, and applies its defaults.
import { secretsDirectory } from "../../../support/secret.ts";
import { plainText } from "../../catalog/datum.ts";
import { parseDuration } from "../../catalog/types/amount.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { isCertificateName } from "../../model/tls/certificates.ts";
import { featureOf, membersOf, type CertificateSettings, type Role, type Setting } from "../../model/cluster.ts";
import type { Source } from "../../text/source.ts";
import { certificatesInvalid } from "../codes.ts";
import type { LinkContext } from "../context.ts";
import { readOptions } from "../roles/sections.ts";
import type { Entry } from "../values/blocks.ts";
import type { CompilerHost } from "../values/compiler-host.ts";
import { sectionOptions } from "../values/language-settings.ts";
import type { NodeView } from "../values/node-view.ts";
import { viewOf, type Nodes } from "./nodes.ts";

type Context = Pick<LinkContext, "cluster" | "resolver" | "report">;

/** The omitted fields are read later, because they depend on the roles and the clients. */
export function readCertificateSettings(
  main: Source,
  host: CompilerHost,
  context: Context,
): Omit<CertificateSettings, "names" | "subjects" | "unissued"> {
  const { cluster, resolver, report } = context;
  const section = cluster.block.sections.get("certificates");
  const span = section?.keySpan ?? cluster.span;
  const entries = [...(section?.entries.values() ?? [])].filter(({ key }) => key !== "names" && key !== "directory");
  const written = readOptions("certificates", entries, undefined, context);

  const entry = section?.entries.get("directory");
  const datum = entry && resolver.datum(entry.value, undefined);
  const given = ((datum && plainText(datum)) ?? "").replace(/\/+$/, "");
  // mesosc doesn't expand `~`, so the keys would end up in a directory of that name.
  const isUsable = given !== "" && !given.startsWith("~");
  if (datum !== undefined && !isUsable)
    rejectValue(datum, { name: "directory" }, 'a directory such as "certs/prod" or "/srv/pki", without `~`', report);
  const usual = `certs/${cluster.name}`;
  const directory = isUsable ? given : usual;
  const keys = `${secretsDirectory}/${usual}`;
  const from = entry?.keySpan.source ?? main;

  const validitySeconds = secondsOf("validity", written);
  const longest = written.has("renew_before") ? Infinity : Math.floor(validitySeconds / 3);
  const renewBeforeSeconds = Math.min(secondsOf("renew_before", written), longest);
  if (renewBeforeSeconds >= validitySeconds) {
    const message = "`renew_before` must be shorter than `validity`";
    const words = { message, label: "new certificates would be due at once", help: "remove it, or raise `validity`" };
    report(diagnose(certificatesInvalid, written.get("renew_before")?.valueSpan ?? span, words));
  }
  return {
    directory,
    from,
    root: host.resolvePath?.(directory, from) ?? directory,
    keys: isUsable ? undefined : { directory: keys, root: host.resolvePath?.(keys, from) ?? keys },
    unusedRoots: isUsable
      ? [keys, usual].map((shown) => ({ root: host.resolvePath?.(shown, main) ?? shown, shown }))
      : [],
    validitySeconds,
    renewBeforeSeconds,
    issuer: written.get("issuer")?.text === "external" ? "external" : "mesosc",
    written,
    span,
  };
}

function secondsOf(key: string, written: ReadonlyMap<string, Setting>): number {
  const value = written.get(key)?.value;
  if (value?.kind === "duration") return value.milliseconds / 1000;
  return (parseDuration(String(sectionOptions.certificates.get(key)?.default)) ?? 0) / 1000;
}

export function readCertificateNames(
  { drafts }: Nodes,
  roles: readonly Role[],
  context: Context,
): CertificateSettings["names"] {
  const { cluster, resolver } = context;
  const names = new Map<string, readonly string[]>();
  const entry = cluster.block.sections.get("certificates")?.entries.get("names");
  if (entry === undefined) return names;
  const shared = resolver.dependsOnNode(entry.value) ? undefined : readNames(entry, undefined, context);
  for (const member of membersOf(roles)) {
    const draft = featureOf(member, "tls") && drafts.get(member.node.name);
    if (draft !== undefined) names.set(member.node.name, shared ?? readNames(entry, viewOf(draft, resolver), context));
  }
  return names;
}

function readNames(entry: Entry, view: NodeView | undefined, { resolver, report }: Context): readonly string[] {
  const datum = resolver.datum(entry.value, view);
  if (datum === undefined) return [];
  return (datum.kind === "list" ? datum.items : [datum]).flatMap((item) => {
    const text = plainText(item) ?? "";
    if (isCertificateName(text)) return [text];
    rejectValue(item, { name: "names" }, "a DNS name or an IP address, without a port", report);
    return [];
  });
}
