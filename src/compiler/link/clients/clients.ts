// Links the `client` declarations, after the roles that they refer to.
//
// A client is software outside the cluster that connects to it. For `client kafka at 198.51.100.0/24 { zk = main/kafka }`:
//
//     this file      looks up the product         `kafka`, whose requirements are in targets/clients
//     addresses.ts   reads what follows `at`      the network 198.51.100.0/24
//     session.ts     reads `zk` and its options   a session with the ensemble main, at the path /kafka
//     uses.ts        reads `uses`                 nothing here; `uses = [main]` would give access to that role's ports
//
// A product is a known kind of client. A session is its connection to ZooKeeper. Products have a session even without
// `zk`, except for Prometheus, which scrapes metrics. Any other client needs `zk` or `uses`, or else it connects to nothing.
import { advise, assignment, either, removal, together, type Owner } from "../../diagnostics/advice.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { Client, ClientUse } from "../../model/clients/client.ts";
import { findClientEndpoint } from "../../model/clients/client-endpoint.ts";
import { rejectsUser } from "../../model/clients/client-credentials.ts";
import type { Role } from "../../model/cluster.ts";
import { plainText } from "../../syntax/literal-value.ts";
import type { ClientSyntax, WordSyntax } from "../../syntax/syntax.ts";
import type { ClientFacts, Targets } from "../../targets/target.ts";
import { clientIncomplete, productUnknown, unknownSetting } from "../codes.ts";
import type { ClientContext } from "../context.ts";
import { roleSpan } from "../names/declarations.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { readBlock, type Block } from "../values/blocks.ts";
import { clientOptions } from "../values/language-settings.ts";
import { readAddresses, type AddressTotals } from "./addresses.ts";
import { readSession, readText, sessionKeys } from "./session.ts";
import { readUses, usesOf } from "./uses.ts";

/** The product that scrapes metrics instead of opening a session. */
export const scraper = "prometheus";

export interface LinkedClients {
  readonly clients: readonly Client[];
  /** The nodes that clients run on. */
  readonly hosts: ReadonlySet<NodeDraft>;
}

export function linkClients(context: ClientContext): LinkedClients {
  const totals: AddressTotals = { count: 0, hosts: new Set() };
  const clients = context.declarations.clients.flatMap((syntax) => linkClient(syntax, totals, context) ?? []);
  return { clients, hosts: totals.hosts };
}

/** Looks up a product by its name or an alias. */
export function findProduct(name: string, { clients }: Pick<Targets, "clients">): ClientFacts | undefined {
  return clients.get(name) ?? clients.values().find(({ aliases }) => aliases?.includes(name));
}

function linkClient(syntax: ClientSyntax, totals: AddressTotals, context: ClientContext): Client | undefined {
  const { target } = syntax;
  if (target === undefined) return undefined;
  const product = findProduct(target.text, context.targets);
  const header = { name: (syntax.name ?? target).text, span: roleSpan(syntax), product };
  const block = readClientBlock(syntax, header.name, context);
  const isScraper = target.text === scraper;
  const hasSession = block.settings.has("zk") || (product !== undefined && !isScraper);
  if (syntax.hasError !== true) {
    const near = product === undefined && !isScraper ? intendedProduct(syntax, target, context.targets) : undefined;
    if (!hasSession) checkWithoutSession(syntax, target, block, near, context);
    else if (near !== undefined) {
      const message = `unknown product \`${target.text}\`, so its requirements aren't checked`;
      const help = `if it is a different product, write \`client plain as ${header.name}\``;
      context.report(
        diagnose(productUnknown, target.span, { message, label: didYouMean(near, ""), help, nearest: near }),
      );
    }
  }
  const implied = isScraper ? usesOf(context.roles, "metrics", header.span) : [];
  const version = readText("version", block, context);
  const addresses = readAddresses(syntax, totals, context);
  // A node whose address has an error is listed by its name.
  const hasError = addresses.some(({ text }) => context.nodes.drafts.get(text)?.node.hasAddressError === true);
  return {
    ...header,
    ...(hasError && { hasError }),
    version,
    addresses,
    hasAt: syntax.addresses.length > 0,
    zk: hasSession ? readSession(header, block, context) : undefined,
    uses: writtenUses(block, context) ?? implied,
  };
}

function writtenUses({ settings }: Block, context: ClientContext): readonly ClientUse[] | undefined {
  const entry = settings.get("uses");
  const datum = entry && context.resolver.datum(entry.value, undefined);
  return datum && readUses(datum, context);
}

/** Advice for the keys that users expect a client to have. */
const otherKeys: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/^(?:path|chroot|ensemble|zookeeper)$/, "write `zk = ENSEMBLE/PATH`"],
  [/^(?:at|address(?:es)?|hosts?|networks?)$/, "write addresses before the block: `client NAME at 10.30.0.0/24 { … }`"],
  [/^password$/, "passwords belong in the ensemble's `users`; select one with `user = …`"],
  // The products' own properties, such as `zookeeper.session.timeout.ms`, `hbase.zookeeper.quorum` and `zkHost`.
  [
    /(?:session|zk|zk.?client).?timeout.+|.session.?timeout|^zk.?(?:client.?)?timeout$/i,
    "write `session_timeout = DURATION`; `mesosc client-config` prints the client's own properties",
  ],
  [
    /(?:zookeeper|zk|metadata.?store).?(?:service.)?(?:connect(?:ion)?(?:.?string)?$|quorum|host|server|url|addr|path|root|znode)|^connect.?string$|^namespace$/i,
    "write `zk = ENSEMBLE/PATH`; `mesosc client-config` prints the client's own properties",
  ],
];

function readClientBlock(syntax: ClientSyntax, name: string, context: ClientContext): Block {
  const { report } = context;
  const title = `client ${name}`;
  const place = { title, sections: [], settings: clientOptions, narrowings: "refused", wholeRole: new Set() } as const;
  const block = readBlock(syntax.block, place, context);
  const known = [...clientOptions.keys()];
  for (const { key, keySpan } of block.settings.values()) {
    if (clientOptions.has(key)) continue;
    const advice = otherKeys.find(([pattern]) => pattern.test(key))?.[1];
    const accepted = `available settings: ${known.join(", ")}`;
    report(diagnose(unknownSetting, keySpan, { key, place: title, nearest: nearest(key, known), advice, accepted }));
  }
  return block;
}

/** The replacement for a name that resembles a product: `kafka` for `kafak`, and `kafka as kafka2` for `kafka2`. */
function intendedProduct({ name }: ClientSyntax, { text }: WordSyntax, { clients }: Targets): string | undefined {
  const stem = /^([a-z]+)[-_]?\d+$/.exec(text)?.[1];
  if (stem !== undefined && clients.has(stem)) return name === undefined ? `${stem} as ${text}` : stem;
  return nearest(text, [...clients.keys(), scraper]);
}

/** The settings of a client with which it couldn't connect to the ensemble. */
function rejectedKeys(settings: Block["settings"], ensemble: Role | undefined): readonly string[] {
  if (ensemble?.kind !== "ensemble") return [];
  const [user, tls] = [settings.get("user"), settings.get("tls")];
  const keys: string[] = [];
  if (user !== undefined && rejectsUser(ensemble, plainText(user.value))) keys.push("user");
  const usesTls = tls !== undefined && plainText(tls.value) === "true";
  if (usesTls && ensemble.servers.some((server) => !server.observer && findClientEndpoint(server, true) === undefined))
    keys.push("tls");
  return keys;
}

/** Reports a client that connects to nothing, or that has the settings of a session. */
function checkWithoutSession(
  syntax: ClientSyntax,
  target: WordSyntax,
  { settings }: Block,
  near: string | undefined,
  context: ClientContext,
): void {
  const { ensembles, roles, report } = context;
  // An unknown key is already reported, and may be meant as `zk` or `uses`.
  if (settings.keys().some((key) => !clientOptions.has(key))) return;
  const name = (syntax.name ?? target).text;
  const [ensemble = "main"] = ensembles.keys();
  const owner: Owner = { kind: "client", name };
  const addSession = advise`add ${assignment(owner, "zk", `${ensemble}/${name}`)}`;
  const rejected = rejectedKeys(
    settings,
    roles.find((role) => role.kind === "ensemble" && role.name === ensemble),
  );
  const removals = rejected.map((key) => removal(owner, key));
  if (settings.has("uses") || target.text === scraper) {
    for (const { key, keySpan } of sessionKeys.flatMap((each) => settings.get(each) ?? [])) {
      const message = `\`${key}\` applies to a ZooKeeper session, but client ${name} has none`;
      report(
        diagnose(clientIncomplete, keySpan, {
          message,
          label: "requires `zk`",
          help: either([!rejected.includes(key) && together([addSession, ...removals]), removal(owner, key)]),
        }),
      );
    }
    return;
  }
  const words = {
    message: `client ${name} connects to nothing, because \`${target.text}\` is not a known product`,
    label: didYouMean(near, "requires `zk` or `uses`"),
    help: either([
      together([advise`${addSession} for a ZooKeeper session`, ...removals]),
      !sessionKeys.some((key) => settings.has(key)) &&
        advise`${assignment(owner, "uses", `[${roles.at(-1)?.name ?? ensemble}]`)} for access to a role's ports`,
    ]),
    nearest: near,
  };
  report(diagnose(clientIncomplete, near === undefined ? roleSpan(syntax) : target.span, words));
}
