// The advice for `server.N` lines that were copied from a zoo.cfg. Removing them would change the servers' IDs, so they become `ids`.
import type { Fix } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Ensemble, EnsembleServer, Setting } from "../../model/cluster.ts";
import { parseServerId, parseServerValue, type ServerValue } from "../../record/server-line.ts";
import { removeSetting } from "../fixes.ts";

interface PastedLine {
  readonly setting: Setting;
  readonly id: number;
  readonly value: ServerValue;
  readonly server: EnsembleServer;
  readonly node: string;
}

/** Undefined unless each line is that of a different member. There is a fix only if `ids` preserves all that the lines say. */
export function adviseOnServerLines(
  ensemble: Ensemble,
  settings: readonly Setting[],
): { readonly help: string; readonly fix: Fix | undefined } | undefined {
  const lines = settings.flatMap((setting) => matchLine(setting, ensemble) ?? []);
  if (new Set(lines.map(({ node }) => node)).size < settings.length) return undefined;

  const keepsIds = lines.every(({ id, server }) => id === server.id);
  const hasIds = ensemble.servers.some(({ idKey }) => idKey !== undefined);
  const entries = lines.map(({ node, id }) => `${node}: ${id}`).join(", ");
  const ids = keepsIds ? undefined : `ids = { ${entries} }`;
  const others = [...new Set(lines.flatMap(findOtherSettings))].map((key) => `\`${key}\``);
  const steps = [
    ...(keepsIds ? [] : [`to keep the servers' IDs, ${hasIds ? `put \`${entries}\` in \`ids\`` : `set \`${ids}\``}`]),
    ...(others.length === 0 ? [] : [`set ${formatList(others)} to match the lines`]),
    "remove the server lines",
  ];
  const isComplete = others.length === 0 && (keepsIds || !hasIds) && lines.every(({ value }) => isPlain(value));
  return { help: steps.join("; then "), fix: isComplete ? replaceLines(lines, ids) : undefined };
}

function matchLine(setting: Setting, { servers }: Ensemble): PastedLine | undefined {
  const id = parseServerId(setting.option.name);
  const value = parseServerValue(setting.text);
  const [server, other] = servers.filter(({ host, member }) => [host, member?.node.name].includes(value.host));
  if (id === undefined || server?.member === undefined || other !== undefined) return undefined;
  return { setting, id, value, server, node: server.member.node.name };
}

/** The settings in which the ensemble differs from a line. */
function findOtherSettings({ value: { addresses, role, client }, server }: PastedLine): readonly string[] {
  const [peerPort = server.peerPort, electionPort = server.electionPort] = addresses[0].ports.map(Number);
  return [
    ...(peerPort === server.peerPort ? [] : ["peerPort"]),
    ...(electionPort === server.electionPort ? [] : ["electionPort"]),
    ...(client === undefined || Number(client.port) === server.clientPort ? [] : ["clientPort"]),
    ...((role === "observer") === server.observer ? [] : ["observers"]),
  ];
}

function isPlain({ addresses, client, secureClient, faults }: ServerValue): boolean {
  const isOnAllAddresses = ["", "0.0.0.0"].includes(client?.host ?? "");
  return addresses.length === 1 && faults.length === 0 && secureClient === undefined && isOnAllAddresses;
}

/** `ids` takes the place of the first line. */
function replaceLines(lines: readonly PastedLine[], ids: string | undefined): Fix | undefined {
  const removals = lines.flatMap(({ setting }) => removeSetting(setting)?.edits ?? []);
  const { keySpan, valueSpan } = lines[0]?.setting ?? {};
  if (removals.length < lines.length || keySpan === undefined || valueSpan === undefined) return undefined;
  if (ids === undefined) return { title: "Remove the server lines", edits: removals };
  const first = { span: { ...keySpan, end: valueSpan.end }, text: ids };
  return { title: `Replace the server lines with \`${ids}\``, edits: [first, ...removals.slice(1)] };
}
