// Hover texts that show how to connect to an ensemble. They contain no credentials.
import { referenceIn } from "../../../compiler/catalog/zk-reference.ts";
import { connectString, declaredSettings } from "../../../operations/clients/connection-settings.ts";
import { clientAccess, ensembleAccess, type ClientAccess } from "../../../compiler/model/clients/client-access.ts";
import type { Client } from "../../../compiler/model/clients/client.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { ifKnown } from "../../../support/secret.ts";
import { clientOf, scopeAt, type BlockContext } from "../block-context.ts";
import { evaluate } from "../evaluate.ts";
import type { FilePosition } from "../session.ts";
import { codeBlock, codeSpan } from "../../../support/markdown.ts";

/** The connection string that a value such as `main/kafka` stands for. */
export function connectionText(position: FilePosition, context: BlockContext): string | undefined {
  const { declaration, section, setting } = context;
  const { analysis } = position;
  const { cluster } = analysis;
  if (cluster === undefined || section !== undefined || setting?.value === undefined) return undefined;
  if (setting.key.text !== "zk" && setting.key.text !== "master") return undefined;
  const datum = evaluate(analysis, setting.value, scopeAt(position).nodes[0]);
  const written = datum && referenceIn(datum)?.location;
  const ensemble = cluster.ensembles.find(({ name }) => written?.startsWith(`${name}/`));
  if (written === undefined || ensemble === undefined) return undefined;
  const client = clientOf(analysis, declaration);
  // Roles use the plaintext port.
  const access = ifKnown(() =>
    client === undefined ? ensembleAccess(ensemble, cluster, { tls: false }) : clientAccess(client, cluster),
  );
  if (!isComplete(access)) return undefined;
  return `connection string: ${codeSpan(connectString(access, written.slice(ensemble.name.length).replace(/\/$/, "")))}`;
}

/** The output of `mesosc client-config` as a code block. */
export function clientSettingsText(client: Client, cluster: Cluster): string | undefined {
  if (client.hasError === true) return undefined;
  return ifKnown(() => {
    const access = clientAccess(client, cluster);
    return isComplete(access) ? codeBlock(declaredSettings(client, access).trimEnd()) : undefined;
  });
}

function isComplete(access: ClientAccess | undefined): access is ClientAccess {
  return access !== undefined && access.servers.length > 0 && access.withoutPort.length === 0;
}
