// Finds the Compose files that declare a network, a volume or a service, and that can therefore complete a fragment with `--file`.
import { groupBy } from "../../../support/group-by.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { fieldsOf, parseYaml } from "../../hosts/containers/compose/yaml.ts";
import type { ResolvedProject } from "./compose-projects.ts";
import { folderOf, joinPath } from "./paths.ts";
import { mayBeCompose } from "./recognize.ts";
import type { UserFiles } from "./user-files.ts";

export type DeclarationSearch = (project: ResolvedProject, section: string, name: string) => boolean;

/** Searches the candidates, the project's directory and its parent. No file is read until a declaration is missing. */
export function searchDeclarations(candidates: readonly string[], files: UserFiles): DeclarationSearch {
  const listYamlFiles = (folder: string): readonly string[] =>
    [...(tryTo(() => files.store.entries(folder)) ?? [])].flatMap(([name, kind]) =>
      kind === "file" && /\.ya?ml$/.test(name) ? joinPath(folder, name) : [],
    );
  // The empty string stands for the candidates.
  const indexOf = memoizeText((folder) =>
    groupBy(
      (folder === "" ? candidates : listYamlFiles(folder)).flatMap((path) =>
        listDeclarations(files.tryRead(path) ?? "").map((key) => ({ key, path })),
      ),
      ({ key }) => key,
    ),
  );
  return ({ folder, paths }, section, name) =>
    [folder, folderOf(folder), ""].some((each) =>
      indexOf(each)
        .get(`${section}.${name}`)
        ?.some(({ path }) => !paths.has(path)),
    );
}

/** Such as `networks.backend`. */
function listDeclarations(text: string): readonly string[] {
  const parsed = mayBeCompose(text) ? tryTo(() => parseYaml({ text })) : undefined;
  if (parsed === undefined || !("documents" in parsed)) return [];
  return parsed.documents.flatMap((document) =>
    ["networks", "volumes", "services"].flatMap((section) =>
      Object.keys(fieldsOf(document[section])).map((name) => `${section}.${name}`),
    ),
  );
}
