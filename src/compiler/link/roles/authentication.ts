// Combines the sections `users`, `peer_users` and `kerberos` into one JAAS file, and derives the options that enable it.
import { joinTexts, mapText, type Text } from "../../../support/secret.ts";
import { optionIn } from "../../catalog/option.ts";
import { digestModule } from "../../catalog/types/users.ts";
import { inVersionRange } from "../../catalog/version.ts";
import { advise, assignment, either, removal, removeUnderlined } from "../../diagnostics/advice.ts";
import { diagnose, type Words } from "../../diagnostics/code.ts";
import type { Member, Origin, Setting } from "../../model/cluster.ts";
import {
  assignmentsIn,
  jaasOption,
  parsePrincipal,
  sectionName,
  sectionsIn,
  type LoginPurpose,
} from "../../model/java/jaas.ts";
import { effectiveText, optionOf } from "../../model/member-settings.ts";
import { hasTrait } from "../../model/abilities.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { isNameSet } from "../../model/option-values.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { passedText } from "../../model/secret-settings.ts";
import { isWithin, type Span } from "../../text/source.ts";
import { authenticationInvalid } from "../codes.ts";
import type { NodeDraft } from "../nodes/nodes.ts";
import { makeSetting } from "../values/read-setting.ts";
import { assignSection } from "./assign-options.ts";
import type { EffectiveSection, EffectiveSettings } from "./cascade.ts";
import type { RoleContext } from "./context.ts";
import { literalFor } from "./derive.ts";
import { findOption } from "./option-lookup.ts";

/** The sections of one server. */
interface Sources {
  readonly peerUsers: EffectiveSection | undefined;
  readonly kerberos: EffectiveSection | undefined;
  /** The same section as `kerberos`, if it applies to that party. */
  readonly clientKerberos: EffectiveSection | undefined;
  readonly peerKerberos: EffectiveSection | undefined;
}

/** With `users` alone, the member is unchanged: the value of that option is already a JAAS file. */
export function withAuthentication(
  member: Member,
  { sections }: EffectiveSettings,
  node: NodeDraft,
  context: RoleContext,
): Member {
  const [peerUsers, kerberos] = [sections.get("peer_users"), sections.get("kerberos")];
  if (peerUsers === undefined && kerberos === undefined) return member;
  const kerberosFor = (party: string) => (member.kerberos?.get(party)?.text === "false" ? undefined : kerberos);
  const sources = { peerUsers, kerberos, clientKerberos: kerberosFor("clients"), peerKerberos: kerberosFor("peers") };
  const passwords = peerUsers && readPasswords(peerUsers, node, context);
  const isRead = kerberos?.entries.size === member.kerberos?.size && !member.invalidOptions.has("users");
  const problems = isRead
    ? [
        ...incomplete(sources),
        ...unsupported(member, sources),
        ...conflicts(member, sources),
        ...unmountedKeytab(member),
      ]
    : [];
  for (const { span, ...words } of problems) context.report(diagnose(authenticationInvalid, span, words));
  const option = optionOf(member, jaasOption);
  if (!isRead || problems.length > 0 || passwords === "invalid" || option === undefined)
    return { ...member, invalidOptions: new Set([...member.invalidOptions, jaasOption]) };

  const users = member.settings.get("users");
  const names = [users?.option.name, peerUsers?.area, kerberos?.area].filter((name) => name !== undefined);
  const from = [
    ...new Set([users?.keySpan ?? [], ...[sections.get("users"), peerUsers, kerberos].map(keySpansOf)].flat()),
  ];
  const origin: Origin = { kind: "derived", how: `generated from \`${names.join("` and `")}\``, from };
  const text = jaasFile(member, sources, passwords);
  const userNames = users?.value.kind === "content" ? (users.value.users ?? []) : [];
  const settings = withDerivedOptions(member, sources, context);
  settings.delete("users");
  settings.set(jaasOption, makeSetting(option, { kind: "content", text, users: userNames, sections: names }, origin));
  return { ...member, settings };
}

/** The key of a section, and those of the entries that it inherits from other blocks. */
function keySpansOf(section: EffectiveSection | undefined): readonly Span[] {
  if (section === undefined) return [];
  const keys = [...section.entries.values()].map(({ entry }) => entry.keySpan);
  return [section.keySpan, ...keys.filter((key) => !isWithin(key, section.span))];
}

function readPasswords(section: EffectiveSection, node: NodeDraft, context: RoleContext): Setting | "invalid" {
  const option = optionIn({ name: section.area, type: "users", sensitive: true }, "0");
  return (option && assignSection(section, option, context).read(node, 1)) ?? "invalid";
}

type Problem = Words & { readonly span: Span };

function* incomplete({ kerberos, clientKerberos, peerKerberos }: Sources): Iterable<Problem> {
  if (kerberos === undefined) return;
  const span = kerberos.keySpan;
  const examples = { principal: "zookeeper/_HOST@EXAMPLE.COM", keytab: "/etc/zookeeper/zookeeper.keytab" };
  for (const [key, example] of Object.entries(examples)) {
    if (!kerberos.entries.has(key))
      yield {
        span,
        message: `\`kerberos\` requires \`${key}\``,
        help: `add a setting such as \`${key} = "${example}"\``,
      };
  }
  if (clientKerberos === undefined && peerKerberos === undefined)
    yield {
      span,
      message: "`kerberos` applies to neither clients nor servers",
      help: removeUnderlined("setting", "remove the section"),
    };
}

function* conflicts(member: Member, { peerUsers, kerberos, clientKerberos, peerKerberos }: Sources): Iterable<Problem> {
  const bothMechanisms = ({ keySpan }: EffectiveSection, other: string, party: string): Problem => ({
    span: keySpan,
    message: `ZooKeeper can't accept both Kerberos and passwords from its ${party}`,
    label: `conflicts with \`${other}\``,
    help: either([removal(member.role, other), advise`add ${assignment(member.role, ["kerberos", party], "false")}`]),
  });
  if (clientKerberos && member.settings.has("users")) yield bothMechanisms(clientKerberos, "users", "clients");
  if (peerKerberos && peerUsers) yield bothMechanisms(peerKerberos, "peer_users", "peers");
  const section = peerUsers ?? kerberos;
  if (section === undefined) return;
  const { area, keySpan: span } = section;
  if (member.settings.has(jaasOption) || isNameSet(member, jaasOption) === true) {
    const message = `\`${area}\` generates a JAAS file, but \`${jaasOption}\` specifies another one`;
    yield { span, message, help: "remove one of them: Java reads only one file" };
  }
  const names = (["clients", "peers", "learner"] as const)
    .map((purpose) => sectionName(member, purpose))
    .filter(Boolean);
  if (new Set(names).size < names.length || names.some((name) => !/^[A-Za-z][\w-]*$/.test(name))) {
    const message = `\`${area}\` requires a separate JAAS section with a simple name for each purpose`;
    yield { span, message, help: "remove `sasl.serverconfig` and the `saslLoginContext` options" };
  }
}

function* unsupported(member: Member, { peerUsers, clientKerberos, peerKerberos }: Sources): Iterable<Problem> {
  const daemon = daemonTitle(member);
  const needs = [
    [peerUsers ?? peerKerberos, "quorum.auth.enableSasl", "authenticate other servers"],
    [clientKerberos, "sessionRequireClientSASLAuth", "require clients to authenticate"],
  ] as const;
  for (const [section, option, ability] of needs) {
    if (section === undefined || optionOf(member, option) !== undefined) continue;
    const help = `upgrade to one of the versions that \`mesosc explain ${option}\` lists`;
    yield { span: section.keySpan, message: `${daemon} can't ${ability}`, help, missingOption: option };
  }
  const fips = member.settings.get("fips-mode");
  const span = fips?.valueSpan ?? member.unsetOptions.get("fips-mode")?.valueSpan;
  if (span === undefined || effectiveText(member, "fips-mode") !== "true") return;
  const usersConflict = member.settings
    .get("users")
    ?.option.facts.conflicts?.some((each) => each.option === "fips-mode" && inVersionRange(each, member.version));
  if (usersConflict === true || (peerUsers !== undefined && fipsRejectsPeers(member)))
    yield {
      span,
      message: `${daemon} rejects passwords in FIPS mode`,
      help: advise`${removal(member.role, "fips-mode")}, or use only \`kerberos\``,
    };
}

function fipsRejectsPeers(member: Member): boolean {
  return hasTrait(member, "rejects-peer-passwords-in-fips-mode");
}

function* unmountedKeytab(member: Member): Iterable<Problem> {
  const [layout, keytab] = [layoutOf(member), member.kerberos?.get("keytab")];
  if (layout?.isImage !== true || keytab?.valueSpan === undefined) return;
  const directory = `/etc/${layout.service.name}/`;
  if (keytab.text.startsWith(directory)) return;
  const help = `put the keytab in ${directory}, which is mounted in the container`;
  yield { span: keytab.valueSpan, message: "the keytab is outside the container's configuration directory", help };
}

function withDerivedOptions(member: Member, sources: Sources, context: RoleContext): Map<string, Setting> {
  const { peerUsers, clientKerberos, peerKerberos } = sources;
  const settings = new Map(member.settings);
  const derive = (section: EffectiveSection | undefined, name: string, value: string | boolean): void => {
    const option = findOption(context.target, member.version, name);
    const isExplicit = settings.has(name) || member.unsetOptions.has(name) || member.invalidOptions.has(name);
    if (section === undefined || option === undefined || isExplicit) return;
    const origin: Origin = {
      kind: "derived",
      how: `set by mesosc together with \`${section.area}\``,
      from: [section.keySpan],
    };
    settings.set(name, makeSetting(option, literalFor(option, value, context), origin));
  };
  derive(clientKerberos, "authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
  derive(clientKerberos, "sessionRequireClientSASLAuth", true);
  // All hosts of a client need the same identity in ACLs.
  derive(clientKerberos, "kerberos.removeHostFromPrincipal", true);
  derive(clientKerberos, "kerberos.removeRealmFromPrincipal", true);
  // Each of these options requires the previous one.
  for (const name of ["quorum.auth.enableSasl", "quorum.auth.learnerRequireSasl", "quorum.auth.serverRequireSasl"]) {
    derive(peerUsers ?? peerKerberos, name, true);
    if (settings.get(name)?.text !== "true") break;
  }
  derive(peerKerberos, "quorum.auth.kerberos.servicePrincipal", `${parsePrincipal(principalOf(member)).service}/_HOST`);
  if (fipsRejectsPeers(member)) derive(peerUsers, "fips-mode", false);
  return settings;
}

/** ZooKeeper replaces `_HOST` in its own options, but Java doesn't replace it in the JAAS file. */
function principalOf({ kerberos, node }: Member): string {
  const host = (node.address?.text ?? node.name).toLowerCase();
  return (kerberos?.get("principal")?.text ?? "").replace("/_HOST@", () => `/${host}@`);
}

/** The sections for peers are written even if they aren't in use, because the phases that disable them need the same file. */
function jaasFile(member: Member, { clientKerberos }: Sources, passwords: Setting | undefined): Text {
  const section = (purpose: LoginPurpose, module: Text | undefined): readonly Text[] => {
    const name = sectionName(member, purpose);
    return module === undefined || name === "" ? [] : [`${name} {\n  `, module, ";\n};\n"];
  };
  const kerberos = [
    "com.sun.security.auth.module.Krb5LoginModule required",
    "useKeyTab=true",
    "storeKey=true",
    `keyTab="${member.kerberos?.get("keytab")?.text ?? ""}"`,
    `principal="${principalOf(member)}"`,
  ].join("\n  ");
  const users = member.settings.get("users");
  return joinTexts([
    ...section("clients", users === undefined ? clientKerberos && kerberos : passwordModule(users, "accept")),
    ...section("peers", passwords === undefined ? kerberos : passwordModule(passwords, "accept")),
    ...section("learner", passwords === undefined ? kerberos : passwordModule(passwords, "present")),
  ]);
}

/** A server accepts all users, and presents the first. The passwords are already escaped. */
function passwordModule(users: Setting, use: "accept" | "present"): Text {
  return mapText(passedText(users), (text) => {
    const accepted = assignmentsIn(sectionsIn(text).get("Server") ?? []);
    const [user = "", password = ""] = accepted[0] ?? [];
    const options = use === "accept" ? accepted : Object.entries({ username: user.slice("user_".length), password });
    return [digestModule, ...options.map(([name, value]) => `${name}="${value}"`)].join("\n  ");
  });
}
