// Decides how a client authenticates to ZooKeeper: with SASL if possible, otherwise with the `digest` scheme or not at all.
import { ifKnown, isKnown, matches } from "../../../support/secret.ts";
import type { ClientFacts } from "../../targets/target.ts";
import { settingOf, type Ensemble, type Member } from "../cluster.ts";
import { jaasOption, kerberosLogin, loginModuleIn, sectionOf } from "../java/jaas.ts";
import { effectiveText, effectiveValue, wordsOf } from "../member-settings.ts";
import { productAbilities } from "./product-abilities.ts";

export interface ClientCredentials {
  /** How the client authenticates with SASL, if it does. `unknown` if mesosc can't read the servers' JAAS file. */
  readonly login: "password" | "kerberos" | "unknown" | undefined;
  /** Whether the client uses the `digest` scheme instead, with a password that it chooses itself. */
  readonly digest: boolean;
  /** The names in the ensemble's `users`. */
  readonly users: readonly string[];
  /** Undefined without `login` or `digest`, or if the cluster file doesn't determine the user. */
  readonly user: string | undefined;
}

export interface CredentialsRequest {
  /** Undefined unless the cluster file declares the client. */
  readonly name?: string | undefined;
  readonly product?: ClientFacts | undefined;
  readonly version?: string | undefined;
  readonly user?: string | undefined;
  readonly tls?: boolean | undefined;
}

/** The client must authenticate with one of the `requiredSchemes`, unless the list is empty. */
export function chooseCredentials(
  ensemble: Ensemble,
  request: CredentialsRequest,
  requiredSchemes: readonly string[],
): ClientCredentials {
  const { name, product, user } = request;
  const users = [...new Set(ensemble.members.flatMap(listUsers))];
  // An external ensemble's settings are unknown, so a client that names a user is assumed to have a password.
  const login =
    ensemble.external && user !== undefined ? "password" : ensemble.members.map(findSaslLogin).find(Boolean);

  if (login !== undefined && canUseSasl(request, requiredSchemes)) {
    const defaultUser = login === "kerberos" ? name : findDefaultUser(request, users);
    return { login, digest: false, users, user: user ?? defaultUser };
  }
  if (ensemble.members.every(acceptsDigest) && shouldUseDigest(request, requiredSchemes))
    return { login: undefined, digest: true, users, user: user ?? name ?? product?.name };
  return { login: undefined, digest: false, users, user: undefined };
}

/** A product without data about its schemes is assumed to support SASL. */
function canUseSasl({ product, version }: CredentialsRequest, requiredSchemes: readonly string[]): boolean {
  const supportsSasl = productAbilities(product, version).schemes?.includes("sasl") ?? true;
  const requiresDigestInstead = requiredSchemes.includes("digest") && !requiredSchemes.includes("sasl");
  return supportsSasl && !requiresDigestInstead;
}

function shouldUseDigest(
  { name, product, version, user, tls }: CredentialsRequest,
  requiredSchemes: readonly string[],
): boolean {
  const supportedSchemes: readonly string[] = productAbilities(product, version).schemes ?? [];
  if (!supportedSchemes.includes("digest")) return false;
  if (requiredSchemes.includes("digest")) return true;
  // An optional `digest` is only for products without SASL, which need it to protect their znodes.
  if (supportedSchemes.includes("sasl")) return false;
  if (user !== undefined) return true;
  // The scheme sends the password itself, so it is the default only over TLS.
  const isDeclared = name !== undefined;
  return isDeclared && tls === true;
}

function acceptsDigest(member: Member): boolean {
  return effectiveText(member, "DigestAuthenticationProvider.enabled") !== "false";
}

/** Empty if authentication is optional. `sessionRequireClientSASLAuth` overrides `enforce.auth.*` (AuthenticationHelper.java). */
export function listRequiredSchemes(member: Member): readonly string[] {
  if (effectiveText(member, "sessionRequireClientSASLAuth") === "true") return ["sasl"];
  const isEnforced = effectiveText(member, "enforce.auth.enabled") === "true";
  return isEnforced ? wordsOf(effectiveValue(member, "enforce.auth.schemes")) : [];
}

/** Whether the servers certainly can't authenticate the user with SASL. An undefined `user` stands for any user. */
export function rejectsUser({ members }: Ensemble, user: string | undefined): boolean {
  const users = members.flatMap(listUsers);
  if (users.length > 0) return user !== undefined && !users.includes(user);
  return members.length > 0 && members.every((member) => findSaslLogin(member) === undefined);
}

/** The names in the ensemble's `users`. */
function listUsers(member: Member): readonly string[] {
  const value = (settingOf(member, "users") ?? settingOf(member, jaasOption))?.value;
  return value?.kind === "content" ? (value.users ?? []) : [];
}

/** How a server authenticates clients with SASL, which its JAAS file configures. Undefined if it doesn't. */
export function findSaslLogin(member: Member): ClientCredentials["login"] {
  if (listUsers(member).length > 0) return "password";
  if (member.invalidOptions.has(jaasOption)) return "unknown";
  // A JAAS file alone may be only for authentication between servers.
  if (!listRequiredSchemes(member).includes("sasl") && !hasSaslProvider(member)) return undefined;
  if (kerberosLogin(member, "clients") !== undefined) return "kerberos";
  const file = settingOf(member, jaasOption)?.value;
  if (file?.kind !== "content" || !isKnown(file.text)) return "unknown";
  const module = loginModuleIn(sectionOf(member, "clients"));
  if (module === undefined) return undefined;
  // Despite its name, this module checks SASL passwords. It is unrelated to the `digest` scheme.
  return module === "DigestLoginModule" ? "password" : "unknown";
}

const saslProviderClass = /\.SASLAuthenticationProvider$/;

function hasSaslProvider({ settings }: Member): boolean {
  return [...settings].some(
    ([key, { text }]) => key.startsWith("authProvider.") && ifKnown(() => matches(text, saslProviderClass)) === true,
  );
}

/** The only user, or the one that is named after the client or its product. */
function findDefaultUser({ name, product }: CredentialsRequest, users: readonly string[]): string | undefined {
  if (users.length === 1) return users[0];
  return users.find((user) => user === name) ?? users.find((user) => user === product?.name);
}
