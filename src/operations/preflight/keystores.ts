// Requires that the keystores and truststores on the host are usable. `check` inspects those that mesosc copies.
//
// The keys of `failures` are outcomes of the host's test.
import type { CertificateFacts } from "../../compiler/catalog/option.ts";
import { keystoreUnusable } from "./codes.ts";
import { settingOf, settingsOf, type Member } from "../../compiler/model/cluster.ts";
import { verifiesAddress } from "../../compiler/model/conditions.ts";
import { findEnabled, tlsVariablesOf } from "../../compiler/model/tls/libprocess-tls.ts";
import { effectiveText } from "../../compiler/model/member-settings.ts";
import { isIneffective } from "../../compiler/model/option-relations.ts";
import { passedText } from "../../compiler/model/secret-settings.ts";
import { settingSpan } from "../../compiler/model/spans.ts";
import type { Span } from "../../compiler/text/source.ts";
import { isKnown, mapText, Secret, type Text } from "../../support/secret.ts";
import { isHostPath } from "./paths.ts";
import {
  errorIf,
  failure,
  softwareFailure,
  type Failure,
  type ServiceContext,
  type ServiceRequirement,
} from "./requirement.ts";
import { writtenSpan } from "./software.ts";

/** A certificate that expires within this many days is a warning. */
const notice = 30;

/** The formats that the script reads. */
const formats = ["PEM", "JKS", "PKCS12"];

interface Keystore {
  readonly path: string;
  readonly span: Span;
  readonly facts: CertificateFacts;
  /** Whether the members of the role verify each other with it, so that none of them works without it. */
  readonly isBetweenPeers?: boolean;
}

export function keystoreRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { member } = context;
  return [...storesInOptions(member), ...storesInVariables(member)]
    .filter(({ path }) => isHostPath(path, context))
    .toSorted((left, right) => Number(right.isBetweenPeers === true) - Number(left.isBetweenPeers === true))
    .flatMap((store) => [
      store.facts.trusted === true ? trustRequirement(store, member) : keyRequirement(store, member),
      ...formatRequirements(store, member),
    ]);
}

function storesInOptions(member: Member): readonly Keystore[] {
  // `authorities` names the option with the CAs that the role's other members trust. Only a keystore for the members' connections
  // to each other has it, so that keystore and that truststore are the ones between peers.
  const ofPeers = settingsOf(member).flatMap((setting) => {
    const authorities = setting.option.facts.certificates?.authorities;
    return authorities === undefined || isIneffective(setting, member) ? [] : [setting.option.name, authorities];
  });
  return settingsOf(member).flatMap((setting) => {
    const facts = setting.option.facts.certificates;
    // A certificate file that has no private key, is no Java truststore and takes no password isn't a store.
    if (facts === undefined || (facts.keys ?? facts.trusted ?? facts.passwords) === undefined) return [];
    // `type` names the option that selects the format, and `format` is a fixed one. This only excludes the formats that the
    // script can't read, so any readable one will do as the default.
    const format = effectiveText(member, facts.type ?? "") ?? facts.format ?? "PEM";
    if (setting.value.kind !== "text" || isIneffective(setting, member) || !formats.includes(format)) return [];
    const isBetweenPeers = ofPeers.includes(setting.option.name);
    return { path: setting.text, span: settingSpan(setting, member.role), facts, isBetweenPeers };
  });
}

function storesInVariables(member: Member): readonly Keystore[] {
  const { environment } = member;
  const tls = tlsVariablesOf(member).filter((facts) => findEnabled(environment, [facts]) !== undefined);
  // A variable with `content` names a file that mesosc copies to the host, and that `check` has already inspected.
  return environment
    .filter(({ name, content }) => content === undefined && tls.some(({ certificate }) => certificate === name))
    .map(({ text, origin }) => ({ path: String(text), span: writtenSpan(origin, member), facts: {} }));
}

/** An error if the members need the store to connect to each other, and otherwise a warning. */
function unusable({ isBetweenPeers }: Keystore, { role }: Member, message: string, remedy: string): Failure {
  return softwareFailure(
    keystoreUnusable,
    errorIf(isBetweenPeers === true && role.members.length > 1),
    message,
    remedy,
  );
}

/** Adds the store's password to the arguments of a test, and the failure if it is wrong. */
function withPassword(store: Keystore, member: Member, requirement: ServiceRequirement): ServiceRequirement {
  const option = store.facts.passwords?.findLast((name) => member.settings.has(name));
  const password = passwordOf(member, option);
  const wrong = unusable(store, member, `the password of ${store.path} is wrong`, `correct \`${option}\``);
  return {
    ...requirement,
    arguments: [...requirement.arguments, ...(password ?? ["", ""])],
    ...(password === undefined && { ifUnknown: `provide the secret of \`${option}\`` }),
    failures: { ...requirement.failures, password: wrong },
  };
}

function trustRequirement(store: Keystore, member: Member): ServiceRequirement {
  const { path, span } = store;
  const recreate = "create it with `keytool -importcert -file ca.pem -keystore FILE`, or use the CA's PEM file instead";
  return withPassword(store, member, {
    test: "truststore",
    arguments: [path],
    claim: `${path} has a trusted certificate`,
    failures: {
      empty: unusable(store, member, `${path} has no certificate`, "add the certificate of your CA"),
      unmarked: unusable(
        store,
        member,
        `Java ignores the certificates in ${path}, because none is marked as trusted`,
        recreate,
      ),
    },
    span,
  });
}

/** Java detects whether a store is JKS or PKCS#12, but an option or the extension decides whether it is read as PEM. */
function formatRequirements(store: Keystore, member: Member): readonly ServiceRequirement[] {
  const {
    path,
    span,
    facts: { type, format, keys },
  } = store;
  if ((type ?? format) === undefined) return [];
  const extension = /\.(pem|jks|p12)$/i.exec(path)?.[1]?.toUpperCase().replace("P12", "PKCS12");
  const expected = effectiveText(member, type ?? "") ?? format ?? extension;
  if (expected === undefined) return [];
  const remedy = type === undefined ? "convert it" : `convert it, or set \`${type}\` to its format`;
  const other = unusable(store, member, `${path} is read as ${expected}, but has a different format`, remedy);
  const addKey = "put the output of `openssl pkcs8 -topk8 -nocrypt -in KEY` and the certificate into the file";
  const noKey = unusable(store, member, `${path} has no private key in PKCS #8 format`, addKey);
  const failures =
    expected === "PEM" ? { binary: other, ...(keys && { pem: noKey }) } : { pem: other, "pem-with-key": other };
  return [{ test: "store_format", arguments: [path], claim: `${path} is in ${expected} format`, failures, span }];
}

function keyRequirement(store: Keystore, member: Member): ServiceRequirement {
  const { path, span, facts } = store;
  const { node } = member;
  const isVerified = verifiesAddress(facts, member);
  const address = node.address?.text ?? node.name;
  const kind = node.address === undefined || node.address.kind === "name" ? "DNS" : "IP";
  const certificate = `the certificate in ${path}`;
  const renew = "replace it with a new certificate";
  return withPassword(store, member, {
    test: "keystore",
    arguments: [path, String(notice), isVerified ? address : ""],
    claim: `${certificate} is valid`,
    failures: {
      invalid: unusable(
        store,
        member,
        `${path} has no certificate for a private key`,
        "replace it with a PEM, JKS or PKCS#12 file that has one",
      ),
      // These dates may be harmless, so they are always warnings: the host's clock may be wrong, and Java ignores the dates of a
      // self-signed certificate that is itself in the truststore.
      premature: failure(
        keystoreUnusable,
        "warning",
        `${certificate} is not valid before {detail}`,
        "check the host's clock",
      ),
      expired: unusable(store, member, `${certificate} expired on {detail}`, renew),
      "expired-self-signed": failure(keystoreUnusable, "warning", `${certificate} expired on {detail}`, renew),
      expiring: failure(keystoreUnusable, "warning", `${certificate} expires on {detail}`, renew),
      address: failure(
        keystoreUnusable,
        "warning",
        `${certificate} is for {detail}, not for ${address}`,
        `create one with \`subjectAltName = ${kind}:${address}\``,
      ),
    },
    span,
  });
}

/** The password, or the file on the host that contains it. Undefined if the secret is missing. */
function passwordOf(member: Member, option: string | undefined): readonly [password: Text, file: string] | undefined {
  const setting = settingOf(member, option ?? "");
  if (setting === undefined) return ["", ""];
  const { value, option: facts, text } = setting;
  if (facts.type === "path" && value.kind !== "content") return ["", text];
  const password =
    value.kind === "content" ? mapText(value.text, (line) => line.replace(/\r?\n$/, "")) : passedText(setting);
  if (!isKnown(password)) return undefined;
  return [typeof password === "string" ? new Secret(password) : password, ""];
}
