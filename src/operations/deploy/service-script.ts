// Generates the script that the executor runs for each service and each bundle of node-level files: its variables, and a
// reference to the code in src/runtime/host/rollout.
//
// The script for a ZooKeeper server begins like this, shortened:
//
//     #!/bin/bash
//     # Rolls out zookeeper on z1, for rollout.yml.
//     service=zookeeper
//     port=2181
//     record='{"node":"z1",…}'
//     # End of the facts
import { bundleRecord, bundlesOn } from "../../compiler/generate/bundles.ts";
import type { Bundle, Command } from "../../compiler/generate/tree.ts";
import { servicesOn, type InstalledService } from "../../compiler/generate/node-drafts.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import { isList } from "../../compiler/record/value.ts";
import { joinTexts, mapText, Secret, type Text } from "../../support/secret.ts";
import type { AnsibleParts, ServiceScript } from "./ansible.ts";
import { sha256 } from "../../compiler/emit/digest.ts";
import { withFileDigests } from "../../compiler/emit/service-files.ts";
import { loggedSecrets } from "./logged-secrets.ts";
import { nodeRecord } from "../../compiler/record/record-of.ts";
import type { DigestOf } from "../../compiler/record/stored.ts";
import {
  bundleId,
  type FileDigests,
  type NodeRecord,
  type RecordValue,
  type ServiceRecord,
} from "../../compiler/record/record.ts";
import { factsOf } from "./service-facts.ts";
import { bundleLine, serviceLine } from "../state/lines.ts";

/** The executor replaces this line with the file when it sends the script (mesosc_rollout/inputs/scripts.py). */
const commonCode = '. "${0%.services/*}../tasks/host.sh"\n';

/** The scripts of a node's services and bundles. */
export function serviceScripts(cluster: CheckedCluster): AnsibleParts["scripts"] {
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  return (name, digestOf, files = new Map()) => {
    const node = nodes.get(name);
    if (node === undefined) return new Map();
    const running = servicesOn(cluster, node);
    const record = withFileDigests(nodeRecord(cluster, node), files);
    const context = { cluster, record, running, digestOf };
    return new Map([
      ...running.map((installed) => [installed.service.name, scriptOf(installed, context)] as const),
      ...bundlesOn(running).map((bundle) => [bundleId(bundle.name), bundleScript(bundle, files, context)] as const),
    ]);
  };
}

/** The context that the scripts of one node share. */
interface NodeContext {
  readonly cluster: CheckedCluster;
  readonly record: NodeRecord;
  readonly running: readonly InstalledService[];
  /** Hashes a secret with the output directory's random key, so that the digest can be stored in a record. */
  readonly digestOf: DigestOf;
}

function scriptOf(installed: InstalledService, context: NodeContext): ServiceScript {
  const { cluster, record: node, running } = context;
  const service = node.services.find(({ name }) => name === installed.service.name);
  const recordWith = (digest: DigestOf): string =>
    service === undefined ? "" : serviceLine(cluster.name, node, service, digest);
  const facts = factsOf(installed, running);
  return assemble({ name: installed.service.name, facts, recordWith, settings: settingsIn(service) }, context);
}

function bundleScript(bundle: Bundle, files: FileDigests, context: NodeContext): ServiceScript {
  const { name, onChange, settings } = bundle;
  const { activate = [], deactivate = [], verify = [] } = onChange.kind === "reload" ? onChange : {};
  const facts = {
    service: bundleId(name),
    activate: shellCode(activate),
    deactivate: shellCode(deactivate),
    verify: shellCode(verify),
    // A bundle has no daemon that changes its files (`rewritten`), and no unmanaged files that override them (`winning`).
    rewritten: "",
    winning: "",
  };
  const recordWith = (digest: DigestOf): string =>
    bundleLine(context.cluster.name, context.record, bundleRecord(bundle, files), digest);
  return assemble({ name, facts, recordWith, settings: Object.entries(settings) }, context);
}

function shellCode(commands: readonly Command[]): string {
  return commands.map((words) => words.map(quoteWord).join(" ")).join(" && ");
}

interface ScriptParts {
  readonly name: string;
  readonly facts: Readonly<Record<string, Text>> & { readonly rewritten: string; readonly winning: string };
  readonly recordWith: (digest: DigestOf) => string;
  readonly settings: Settings;
}

function assemble(
  { name, facts: own, recordWith, settings }: ScriptParts,
  { record: node, digestOf }: NodeContext,
): ServiceScript {
  const record = recordWith(digestOf);
  // Omits secrets, because a different key would change their digests on every host.
  const digest = sha256(recordWith(() => ""));
  const facts = {
    ...own,
    record,
    digest,
    // The host compares `secret_digests` with the deployed ones, and hides the strings in `secrets` when it quotes a log.
    secret_digests: secretDigests(withSecrets(settings)),
    secrets: joinTexts(loggedSecrets(settings), "\n"),
  };
  const header = `#!/bin/bash\n# Rolls out ${name} on ${node.name}, for rollout.yml.`;
  const assignments = Object.entries(facts).map(([variable, value]) =>
    mapText(value, (text) => `${variable}=${quoteWord(text)}`),
  );
  return {
    text: joinTexts([header, ...assignments, "# End of the facts", commonCode], "\n"),
    // The host's `gather` command runs without this script, so it gets the facts that it needs to detect drift as arguments.
    words: [quoteWord(facts.rewritten), quoteWord(facts.winning), digest].join(" "),
    record,
  };
}

type Settings = readonly (readonly [name: string, value: RecordValue])[];
type Secrets = readonly (readonly [setting: string, secrets: readonly Secret[]])[];

export function settingsIn(service: ServiceRecord | undefined): Settings {
  if (service === undefined) return [];
  return [...Object.entries(service.options), ...Object.entries(service.environment), ["jvm", service.jvm]];
}

function withSecrets(settings: Settings): Secrets {
  return settings.map(([name, value]) => [name, secretsIn(value)] as const).filter(([, secrets]) => secrets.length > 0);
}

/** A line for each setting with secrets. These digests need no key, so the host can compare those of different checkouts. */
function secretDigests(secrets: Secrets): Text {
  const lines = secrets.map(([name, values]) => mapText(joinTexts(values, "\0"), (text) => `${name} ${sha256(text)}`));
  return joinTexts(lines, "\n");
}

function secretsIn(value: RecordValue | undefined): readonly Secret[] {
  if (value instanceof Secret) return [value];
  if (value === undefined || typeof value === "string") return [];
  if (isList(value)) return value.flatMap(secretsIn);
  return "login" in value ? secretsIn(value.login) : [];
}

function quoteWord(text: string): string {
  return text === "" ? "''" : quoteShell(text);
}
