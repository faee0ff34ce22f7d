// Prints the connection table as text or CSV.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { formatPorts } from "../../compiler/model/network/destinations.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import { groupBy } from "../../support/group-by.ts";
import type { PortJson, PortsJson } from "./ports-json.ts";
import { wrapText } from "../../support/wrap.ts";

export function printPorts({ ports, sources }: PortsJson, palette: Palette): string {
  if (ports.length === 0) return "No service listens on a port.\n";
  const section = (heading: string, rows: readonly (readonly string[])[]): string => {
    const lines = alignColumns(rows.map((row) => row.map((cell) => escapeControls(cell))));
    return `${palette.strong(escapeControls(heading))}\n${lines.map((line) => `  ${line}\n`).join("")}`;
  };
  const sections = Array.from(groupBy(ports, headingOf), ([heading, group]) => section(heading, portRows(group)));
  const addresses = sources.map((source) => [
    source.name,
    joinNames(source.addresses) || "unknown: declared without `at`",
  ]);
  return [...sections, ...(sources.length === 0 ? [] : [section("Sources", addresses)])].join("\n");
}

function headingOf({ destination, nodes, addresses }: PortJson): string {
  return `To ${destination}${nodes.length === 0 ? "" : ` on ${joinNames(nodes)}`} at ${joinNames(addresses)}`;
}

/** TCP and UDP share a row. */
function portRows(ports: readonly PortJson[]): readonly (readonly string[])[] {
  return Array.from(
    groupBy(ports, (port) => `${port.setting} ${rangeOf(port)} ${port.sources.join()}`).values(),
    (group) => {
      const [port] = group;
      const from = port.sources.length === 0 ? "no declared source" : `from ${port.sources.join(", ")}`;
      return [`${rangeOf(port)}/${group.map(({ protocol }) => protocol).join(",")}`, port.purpose, from];
    },
  );
}

function rangeOf({ firstPort: first, lastPort: last }: PortJson): string {
  return formatPorts(first === null || last === null ? undefined : { first, last });
}

/** What the operator has to add before the table can become rules. */
export function printPortAdvice({ ports }: PortsJson, hasClients: boolean): string {
  const notes = ports
    .filter(({ firstPort, sources, setting }) => firstPort === null && (sources.length > 0 || setting === "resources"))
    .map(({ destination, setting, purpose }) =>
      setting === "resources"
        ? `The task ports of ${destination} are unknown. To list them, write \`resources\` in the cluster file.`
        : `The port of ${destination} for ${purpose} changes at every start. For a fixed port, ${fixedPortAdvice(setting)}.`,
    );
  if (ports.some(({ firstPort, sources }) => firstPort === null && sources.length === 0))
    notes.push(
      "A dynamic port is one of the kernel's random ports, 32768 to 60999 by default. If it has no source, only its own host needs to connect.",
    );
  if (!hasClients) notes.push("The cluster file declares no clients; see `mesosc explain client`.");
  return [...new Set(notes)].map((note) => `\n${wrapText(escapeControls(note))}\n`).join("");
}

function fixedPortAdvice(setting: string): string {
  const isJavaProperty = setting.includes(".");
  return isJavaProperty
    ? `add \`-D${setting}=PORT\` to its JVM options`
    : `set \`${setting}\` in the role's \`environment\``;
}

const csvHeader = [
  "source",
  "source_addresses",
  "destination",
  "destination_addresses",
  "protocol",
  "first_port",
  "last_port",
  "purpose",
];

/** One record per connection, as in RFC 4180. A range has two columns, because spreadsheets read `1-12` as a date. */
export function portsCsv({ ports, sources }: PortsJson): string {
  const addressesOf = new Map(sources.map(({ name, addresses }) => [name, addressCell(addresses)]));
  const records = ports.flatMap(
    ({ sources: names, destination, addresses, protocol, firstPort, lastPort, purpose }) => {
      const to = [
        destination,
        addressCell(addresses),
        protocol,
        String(firstPort ?? "dynamic"),
        String(lastPort ?? "dynamic"),
        purpose,
      ];
      return names.map((name) => [name, addressesOf.get(name) ?? "", ...to]);
    },
  );
  return [csvHeader, ...records].map((record) => `${record.map(csvField).join(",")}\r\n`).join("");
}

/** Excel's limit. */
const maxCellLength = 32_767;

function addressCell(addresses: readonly string[]): string {
  const listed = addresses.join(" ");
  return listed.length <= maxCellLength ? listed : joinNames(addresses).replaceAll(",", "");
}

/** An apostrophe keeps a spreadsheet from evaluating the field as a formula. */
function csvField(value: string): string {
  const text = escapeControls(value).replace(/^(?=\s*[=+\-@])/, "'");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
