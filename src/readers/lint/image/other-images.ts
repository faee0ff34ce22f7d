// Advises on a service whose image was changed, but whose list of servers or whose volumes are still those of the earlier image.
//
// From Bitnami's image to the official one, `zk1:2888:3888,zk2:2888:3888` becomes `server.1=zk1:2888:3888;2181 server.2=…`, and a
// volume at /bitnami/zookeeper stays in use with `ZOO_DATA_DIR=/bitnami/zookeeper/data`.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { ImageFacts } from "../../../compiler/targets/target.ts";
import type { Mount } from "../../hosts/containers/container-spec.ts";
import { ignoresVariable } from "../../hosts/containers/container-images.ts";
import { unknownMarker } from "../../hosts/syntax/shell-words.ts";
import { listVariableOf } from "../../import/loose-files/recognized-service.ts";
import type { CheckedDaemon } from "../locate.ts";
import { spellVariable } from "../spelling.ts";
import { imageOf, imageVariables } from "../variables.ts";
import { parseServerList, serverKey, usualPorts } from "../../../compiler/record/server-line.ts";

/** Empty unless the whole text is a list of servers without unknown parts. */
export function parseAnyList(text: string): ReturnType<typeof parseServerList> {
  return text.includes(unknownMarker) ? [] : parseServerList(text);
}

/** The same servers with the same IDs, as the image reads them. Undefined if its list can't express them. */
export function translateList(text: string, image: ImageFacts): string | undefined {
  const entries = parseAnyList(text);
  const { line, separators = "", numberAfter } = image.lists?.[listVariableOf(image) ?? ""] ?? {};
  if (entries.length < 2 || separators === "") return undefined;
  const separator = separators.includes(",") ? "," : separators.charAt(0);
  if (line === undefined) {
    const suffix = defaultOf("clientPort", image) === undefined ? ";2181" : "";
    return entries.map(({ id, host, rest }) => `${serverKey(id)}=${host}${rest}${suffix}`).join(separator);
  }
  const isNumbered = entries.some(({ id }, index) => id !== String(index + 1));
  const addsPorts = line.endsWith(usualPorts);
  if ((isNumbered && numberAfter === undefined) || (addsPorts && entries.some(({ rest }) => rest !== usualPorts)))
    return undefined;
  return entries
    .map(({ id, host, rest }) => host + (addsPorts ? "" : rest) + (isNumbered ? `${numberAfter}${id}` : ""))
    .join(separator);
}

/** The value that an image writes for an option without any variable of the user's. */
function defaultOf(option: string, { writes = {}, environment = {} }: ImageFacts): string | undefined {
  const line = Object.values(writes)[0]?.find((each) => each.startsWith(`${option}=`));
  const value = line?.slice(option.length + 1).replace(/^\$(\w+)$/, (_, name: string) => environment[name] ?? "");
  return value === "" ? undefined : value;
}

/** How to keep the data in a volume at another image's data directory. Undefined if there is no such volume. */
export function adviseOnOtherLayout(server: CheckedDaemon, volumes: readonly Mount[]): string | undefined {
  const image = imageOf(server.daemon);
  const mountAround = (path = ""): Mount | undefined =>
    volumes.find(({ target }) => target.text.length > 1 && `${path}/`.startsWith(target.text.replace(/\/?$/, "/")));
  const other = server.daemon.target.images.find(
    (each) => each.names[0] !== image?.names[0] && mountAround(defaultOf("dataDir", each)) !== undefined,
  );
  if (image === undefined || other === undefined || server.host.container?.mountsConfiguration === true)
    return undefined;
  const oldData = defaultOf("dataDir", other) ?? "";
  const oldLog = defaultOf("dataLogDir", other) ?? oldData;
  const [dataVariable, logVariable] = ["dataDir", "dataLogDir"].map((option) =>
    imageVariables(image, option).find((name) => !ignoresVariable(image, name)),
  );
  const data =
    dataVariable === undefined ? (server.daemon.traced.properties.get("dataDir")?.at(-1)?.text ?? "") : oldData;
  const log = defaultOf("dataLogDir", image) ?? data;
  const sourceOf = (path: string): string => {
    const { source = "", target, kind } = mountAround(path) ?? {};
    const rest = path.slice(target?.text.replace(/\/$/, "").length);
    return kind === "volume" && rest !== ""
      ? `the directory \`${rest.slice(1)}\` of \`${source}\``
      : `\`${source}${rest}\``;
  };
  const keepLog = (): readonly string[] => {
    const isSeparate = oldLog !== oldData && mountAround(oldLog) !== undefined;
    if (logVariable !== undefined)
      return isSeparate || log !== data
        ? [`set ${spellVariable(server, logVariable, isSeparate ? oldLog : data)}`]
        : [];
    if (isSeparate === (log !== data)) return isSeparate ? [`mount ${sourceOf(oldLog)} at ${log}`] : [];
    const move = `move \`version-2/log.*\` from ${sourceOf(isSeparate ? oldLog : oldData)} to \`version-2\` in ${log}`;
    return isSeparate ? [move] : [`mount a new volume at ${log}`, move];
  };
  const keepData =
    dataVariable === undefined
      ? `mount ${sourceOf(oldData)} at ${data}`
      : `set ${spellVariable(server, dataVariable, oldData)}`;
  return `to keep the data that \`${other.names[0]}\` has written, ${formatList([keepData, ...keepLog()])}`;
}
