// Filters suggestions down to the keys and values that the compiler would accept, using the same data as its checks.
import { plainText, type Datum } from "../../../compiler/catalog/datum.ts";
import type { Option } from "../../../compiler/catalog/option.ts";
import { readValue } from "../../../compiler/catalog/types.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { referenceIn } from "../../../compiler/catalog/zk-reference.ts";
import { packagingsIn, userName } from "../../../compiler/link/roles/deployment.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import {
  isFeature,
  isOwnOption,
  languageSetting,
  levelNames,
} from "../../../compiler/link/values/language-settings.ts";
import { backupIntervals } from "../../../compiler/model/backup.ts";
import type { Member } from "../../../compiler/model/cluster.ts";
import { featureLimit } from "../../../compiler/model/conditions.ts";
import { directives, readDirective } from "../../../compiler/targets/directives.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { ifKnown } from "../../../support/secret.ts";
import { areaOf, daemonOf, roleOf, scopeAt } from "../block-context.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";

/** An ensemble without `on` runs outside the cluster. It has only these keys, and no other role has them. */
const externalEnsembleKeys = ["servers", "alias_of"];

/** A key must be valid on every node that the block applies to. Unknown keys are accepted. */
export function createKeyFilter(position: FilePosition, { declaration, section }: Cursor): (key: string) => boolean {
  const role = roleOf(position.analysis, declaration);
  if (role === undefined || section !== undefined) return () => true;
  if (role.kind === "ensemble" && role.syntax.selector === undefined)
    return (key) => externalEnsembleKeys.includes(key);
  const { target } = role;
  const { members } = scopeAt(position);
  const versions = [...new Set(members.map(({ version }) => version))];
  return (key) => {
    if (isFeature(key) && !isOwnOption(key, target)) return members.every((member) => !featureLimit(member, key));
    if (languageSetting(key, role.kind) !== undefined) return !externalEnsembleKeys.includes(key);
    return !target.options.has(key) || versions.every((version) => canUserSetOption(target, version, key));
  };
}

function canUserSetOption(target: DaemonTarget, version: Version, name: string): boolean {
  const option = findOption(target, version, name);
  if (option === undefined) return false;
  const { managed } = option.facts;
  return managed === undefined || !inVersionRange(managed, version);
}

type ValueFilter = (value: Datum) => boolean;

/** Tests whole values of the setting at the cursor. A value that depends on a missing secret is accepted. */
export function createValueFilter(position: FilePosition, cursor: Cursor, option: Option | undefined): ValueFilter {
  const accepts = chooseFilter(position, cursor, option);
  return (value) => ifKnown(() => accepts(value)) ?? true;
}

function chooseFilter(position: FilePosition, cursor: Cursor, option: Option | undefined): ValueFilter {
  const { declaration, section, setting } = cursor;
  const key = setting?.key.text ?? "";
  const area = areaOf(section);

  const directive = area === "service" ? directives.get(key) : undefined;
  if (directive !== undefined) return (value) => readDirective(directive, value, ignoreErrors) !== undefined;

  const daemon = area === "resources" ? daemonOf(position.analysis, declaration) : undefined;
  const resources = daemon && findOption(daemon.target, daemon.version, "resources");
  if (resources !== undefined) return (value) => isValidResource(key, value, resources);

  // Without an option, the type is unknown, except that a user's password is a single value.
  if (option === undefined) return area?.endsWith("users") ? isScalar : () => true;

  const accepts =
    section === undefined ? chooseTopLevelFilter(position, cursor, option) : chooseSectionFilter(cursor, option);
  return (value) => (value.kind === "secret" ? takesSecret(option) : accepts(value));
}

/** Outside sections, some of mesosc's own settings have rules beyond their type. */
function chooseTopLevelFilter(position: FilePosition, { declaration, setting }: Cursor, option: Option): ValueFilter {
  const { nodes, members } = scopeAt(position);
  return (value) => {
    const text = plainText(value) ?? "";
    switch (setting?.key.text) {
      case "ids":
        return value.kind === "map";
      case "zk":
      case "master": {
        const reference = referenceIn(value);
        if (reference === undefined) return matchesType(value, option);
        if (reference.hasCredentials && declaration?.kind === "client") return false;
        return startsWithEnsemble(reference.location, position);
      }
      case "user":
        // A client's user is one of ZooKeeper, not of the operating system.
        return declaration?.kind === "client" ? matchesType(value, option) : userName.test(text);
      case "init":
        return matchesType(value, option) && nodes.every(({ platform }) => Object.hasOwn(platform.inits, text));
      case "packaging":
        return matchesType(value, option) && isPackagingAvailable(text, members);
      default:
        return matchesType(value, option);
    }
  };
}

function chooseSectionFilter({ section }: Cursor, option: Option): ValueFilter {
  return (value) => {
    const parsed = readValue(value, option, ignoreErrors);
    const isBackupInterval = areaOf(section) === "backup" && parsed?.kind === "duration";
    return isBackupInterval ? backupIntervals.includes(parsed.milliseconds / 1000) : parsed !== undefined;
  };
}

const ignoreErrors = (): undefined => undefined;

function matchesType(value: Datum, option: Option): boolean {
  return readValue(value, option, ignoreErrors) !== undefined;
}

function isScalar({ kind }: Datum): boolean {
  return kind !== "list" && kind !== "map";
}

/** The option's type describes the whole section, so one resource is tested as a map with a single entry. */
function isValidResource(key: string, value: Datum, resources: Option): boolean {
  const { span } = value;
  return matchesType({ kind: "map", entries: [{ key, keySpan: span, value }], span }, resources);
}

/** Whether the cluster declares the ensemble in a path such as `main/mesos`. */
function startsWithEnsemble(path: string, { analysis }: FilePosition): boolean {
  const [ensemble] = path.split("/");
  return analysis.cluster?.ensembles.some(({ name }) => name === ensemble) === true;
}

function isPackagingAvailable(packaging: string, members: readonly Member[]): boolean {
  if (members.length === 0) return true;
  // Outside a role, the setting applies only to the daemons that have this packaging.
  const affected = members.filter(({ role }) => Object.hasOwn(role.target.packagings, packaging));
  if (affected.length === 0) return false;
  return affected.every(({ role, version, node }) =>
    packagingsIn(role.target, version, node.platform).includes(packaging),
  );
}

/** The values of these settings appear in messages and paths. */
const publicSettings = [...levelNames, "os", "alias_of"];
const typesWithSecrets = ["string", "url", "json", "credentials", "users", "list", "attributes", "zk", "master"];

/** Whether `secret(…)` or `file(…)` is plausible as the value. */
export function takesSecret(option: Option | undefined): boolean {
  if (option === undefined || option.facts.sensitive === true || option.facts.file === true) return true;
  if (publicSettings.includes(option.name) || option.values !== undefined) return false;
  return typesWithSecrets.includes(option.type);
}
