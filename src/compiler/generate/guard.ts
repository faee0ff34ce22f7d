// The script that prevents a service from starting without its data. All init systems run it; its source is in targets/runtime/host/guard.
import { memoize } from "../../support/memoize.ts";
import { guardPath, stateDirectoriesOf, type StateDirectory } from "../model/state-directories.ts";
import { render, type View } from "../targets/render.ts";
import type { GuardSource, Template } from "../targets/target.ts";
import type { Installation } from "./installation.ts";
import { libraryDraft } from "./library.ts";
import { fillPath } from "./placeholders.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";
import { Quoter } from "./quoter.ts";
import type { Service } from "./tree.ts";

interface Context {
  readonly installation: Installation;
  /** The daemon's files. */
  readonly drafts: readonly Draft[];
  readonly directories: readonly StateDirectory[];
  readonly quoter: Quoter;
}

/** The guard and its library, if the service has state. `drafts` are the daemon's files. `template` overrides the guard's own. */
export function guardFiles(
  installation: Installation,
  service: Service,
  drafts: readonly Draft[],
  template?: Template,
): Draft[] {
  if (service.stateDirectories === undefined) return [];
  const { member } = installation;
  const { guard, start = "service {service} start" } = member.init;

  function write(quoter: Quoter): string {
    quoter.addOrigin({ kind: "written", span: member.role.span });
    const directories = stateDirectoriesOf(member);
    const context = { installation, drafts, directories, quoter };
    return render(template ?? guard.values, {
      name: service.name,
      user: quoter.quote({ text: service.user }),
      startCommand: quoter.quote({ text: start.replaceAll("{service}", service.name) }),
      directories: directories.map((directory, index) => directoryView(directory, index, context)),
      files: directories.flatMap((directory, index) => fileViews(directory, index, context)),
    });
  }

  const facts = { path: guardPath(service.name), reader: "shell" } as const;
  const metadata = draftMetadata(facts, member, service.name, (text) => text);
  return [createDraft(metadata, write), libraryDraft("guard.sh", codeOf(guard), member, service.name)];
}

/** `code` reads the files on each access. */
const codeOf = memoize(({ code }: GuardSource) => code);

function variableOf(index: number): string {
  return `directory_${index + 1}`;
}

/** A shell word for a path in the directory with this index. `rest` is empty, or starts with a slash. */
function pathIn(index: number, rest: string, quoter: Quoter): string {
  return `"$${variableOf(index)}"${rest === "" ? "" : quoter.quote({ text: rest })}`;
}

function directoryView(directory: StateDirectory, index: number, context: Context): View {
  const { fallback, setting, base, below, files } = directory;
  const { directories, quoter } = context;
  const source = sourceOf(directory, context);
  const earlier = directories.slice(0, index).findIndex(({ option }) => option === fallback);
  const fallsBack = earlier >= 0 && (source !== undefined || setting === undefined);
  return {
    variable: variableOf(index),
    otherwise: fallsBack ? pathIn(earlier, "", quoter) : quoter.quote({ text: base, origin: setting?.origin }),
    file: source === undefined ? "" : quoter.quote({ text: source.path, origin: setting?.origin }),
    key: source?.key === undefined ? "" : quoter.quote({ text: source.key }),
    path: pathIn(index, below, quoter),
    patterns: quoter.quote({ text: files.join(" ") }),
  };
}

/**
 * The file from which the guard reads the option at each start, so that it follows manual edits: a properties file with its key, or
 * a file for this option alone. Undefined for a value that is relative or would be escaped there.
 */
function sourceOf(
  { option, setting }: StateDirectory,
  { installation, drafts }: Context,
): { readonly path: string; readonly key?: string } | undefined {
  if (setting !== undefined && !/^\/[\w./@+-]*$/.test(setting.text)) return undefined;
  const own = drafts.find((draft) => setting !== undefined && draft.setting === setting);
  if (own !== undefined) return { path: own.path };
  const properties = installation.layout.files.find(
    ({ reader, view = {} }) => reader === "properties" && Object.values(view).includes("settings"),
  );
  return properties && { path: fillPath(properties.path, installation), key: option };
}

/** The generated files next to the data, such as ZooKeeper's `myid`: links, and single lines without a secret. */
function fileViews({ option, files }: StateDirectory, index: number, context: Context): View[] {
  const { installation, drafts, quoter } = context;
  if (files.length === 0) return [];
  const prefix = `{setting:${option}}`;
  return installation.layout.files.flatMap(({ path }): View[] => {
    if (!path.startsWith(`${prefix}/`)) return [];
    const draft = drafts.find((each) => each.path === fillPath(path, installation));
    if (draft === undefined) return [];
    const own = new Quoter(draft.reader, "unmarked");
    const text = draft.write(own).replace(/\n$/, "");
    if (own.hasSecret || text.includes("\n")) return [];
    const rest = fillPath(path.slice(prefix.length), installation);
    const content = quoter.quote({ text, origin: own.origins[0] });
    return [{ kind: draft.kind, path: pathIn(index, rest, quoter), content }];
  });
}
