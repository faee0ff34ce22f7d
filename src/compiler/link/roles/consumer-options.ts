// Derives the options of an ensemble that depend on its consumers, which are linked after it.
import { formatList } from "../../diagnostics/wording.ts";
import type { Client } from "../../model/clients/client.ts";
import { featureOf, type Cluster, type EnsembleServer, type Member, type Origin } from "../../model/cluster.ts";
import { effectiveValue, numericValue, optionOf, wordsOf } from "../../model/member-settings.ts";
import { isWritten } from "../../model/spans.ts";
import { clientsOf, plaintextUses, type PlaintextUse } from "../../model/tls/plaintext-port.ts";
import { makeSetting } from "../values/read-setting.ts";
import { valueFor } from "./derive.ts";
import { isExplicit } from "./features.ts";

/** Replaces members and servers in the ensembles' own lists. */
export function deriveConsumerOptions(cluster: Cluster): void {
  for (const ensemble of cluster.ensembles) {
    const clients = clientsOf(ensemble, cluster);
    const hasTls = ensemble.members.some((member) => featureOf(member, "tls"));
    if (!hasTls && clients.length === 0) continue;
    const uses = hasTls ? plaintextUses(ensemble, cluster) : [];
    const [members, servers] = [ensemble.members as Member[], ensemble.servers as EnsembleServer[]];
    const replaced = new Map<Member | undefined, Member>();
    for (const [index, original] of members.entries()) {
      members[index] = clients.reduce(withRequiredItems, withClientPort(original, uses));
      replaced.set(original, members[index]);
    }
    for (const [index, server] of servers.entries()) {
      const member = replaced.get(server.member);
      const portOf = (key: string): number | undefined => numericValue(member?.settings.get(key)?.value);
      const tlsPort = portOf("clientPort") === 0 ? portOf("secureClientPort") : undefined;
      servers[index] = { ...server, member, clientPort: tlsPort ?? server.clientPort };
    }
  }
}

function withClientPort(member: Member, uses: readonly PlaintextUse[]): Member {
  const [tls, port] = [featureOf(member, "tls"), member.settings.get("clientPort")];
  if (tls === undefined || port === undefined || !member.settings.has("secureClientPort")) return member;
  if (isExplicit(member, "clientPort")) return port.text === "0" ? withAddressOnTlsPort(member) : member;
  if (uses.length === 0) {
    const how = "no plaintext port: with `tls = true`, nothing in the cluster file requires one";
    return withOption(withAddressOnTlsPort(member), "clientPort", "0", { kind: "derived", how, from: [tls.span] });
  }
  const how = `a plaintext port for ${formatList(uses.map(({ title }) => title))}`;
  return withOption(member, "clientPort", port.text, { kind: "derived", how, from: uses.map(({ span }) => span) });
}

/**
 * ZooKeeper doesn't start with the address of a closed port, so `clientPortAddress` becomes `secureClientPortAddress`. If the
 * cluster file gives the two ports different addresses, both stay, and `setting-fatal` asks for a `clientPort`.
 */
function withAddressOnTlsPort(member: Member): Member {
  const [plain, secure] = [member.settings.get("clientPortAddress"), member.settings.get("secureClientPortAddress")];
  if (plain === undefined || (isWritten(plain) && plain.text !== secure?.text)) return member;
  const settings = new Map(member.settings);
  settings.delete("clientPortAddress");
  // The checks of an address point to the line that has it.
  if (secure !== undefined && secure.keySpan === undefined && isWritten(plain))
    settings.set("secureClientPortAddress", { ...plain, option: secure.option });
  return { ...member, settings };
}

/** Adds the items that a client's product requires in a list, such as four-letter words. */
function withRequiredItems(original: Member, { name, span, product }: Client): Member {
  let member = original;
  for (const { option, items = [] } of product?.settings ?? []) {
    const value = effectiveValue(member, option);
    const present = wordsOf(value);
    const missing = items.filter((item) => !present.includes(item));
    if (value === undefined || missing.length === 0 || present.includes("*")) continue;
    const how = `the default and ${formatList(missing)}, which client ${name} requires`;
    member = withOption(member, option, [...present, ...missing].join(), { kind: "derived", how, from: [span] });
  }
  return member;
}

function withOption(member: Member, key: string, text: string, origin: Origin): Member {
  const option = optionOf(member, key);
  if (option === undefined || isExplicit(member, key)) return member;
  const setting = makeSetting(option, valueFor(option, text), origin);
  return { ...member, settings: new Map(member.settings).set(key, setting) };
}
