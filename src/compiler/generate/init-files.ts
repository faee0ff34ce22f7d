// The files that make an init system run a service, or prevent it from running one.
import { stateDirectoriesOf } from "../model/state-directories.ts";
import { isOnCommandLine } from "../model/secret-settings.ts";
import { secretVariablesOf, secretVariablesPath } from "../model/unit-directives.ts";
import type { InitFile, Template } from "../targets/target.ts";
import { memoize, memoizeLast } from "../../support/memoize.ts";
import type { Text } from "../../support/secret.ts";
import { render } from "../targets/render.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";
import type { Installation } from "./installation.ts";
import { libraryDirectory } from "./library.ts";
import type { Quoter } from "./quoter.ts";
import { orderDigits, serviceView } from "./service-view.ts";
import type { Service } from "./tree.ts";
import { installDirectories } from "./unit-lines.ts";

/** "files" define a service and start it on boot; "switchedOff" are the files that prevent it from running. */
export type InitPart = "files" | "switchedOff";

export function initFiles(installation: Installation, service: Service, part: InitPart): Draft[] {
  const files = selectInitFiles(installation, part);
  if (part === "switchedOff") return draftInitFiles(installation, service, files);
  const links = installDirectories(installation.member).map((directory) => ({
    path: `${directory}/{service}.service`,
    link: "../{service}.service",
  }));
  return [...draftInitFiles(installation, service, [...files, ...links]), ...secretsFile(installation, service)];
}

export function selectInitFiles({ member, platform }: Installation, part: InitPart): readonly InitFile[] {
  const files = member.init.flavours[member.initFlavor]?.[part] ?? [];
  // `when` names another init system that would start the package's service, if the platform has that init system.
  return files.filter(({ when }) => when === undefined || Object.hasOwn(platform.inits, when));
}

export function draftInitFiles(installation: Installation, service: Service, files: readonly InitFile[]): Draft[] {
  const { member, platform } = installation;
  const { init, role } = member;
  const position = service.after.length;
  const { order, stopOrder } = orderDigits(position);
  const names: Readonly<Record<string, string>> = { service: service.name, order, stopOrder };
  const fill = (text: string): string =>
    text.includes("{") ? text.replace(/\{(\w+)\}/g, (written, name: string) => names[name] ?? written) : text;

  function createWriter({ path, link, reader, template: name = "" }: InitFile): Draft["write"] {
    const template = init.templates.get(name);
    if (path.startsWith(libraryDirectory)) return () => template?.text ?? "";
    return (quoter) => {
      quoter.addOrigin({ kind: "written", span: role.span });
      for (const { origin } of member.service.values()) quoter.addOrigin(origin);
      for (const { origin } of member.jvm.values()) quoter.addOrigin(origin);
      if (link !== undefined) return fill(link);
      quoter.addMoreOrigins(() => [
        member.userOrigin,
        ...stateDirectoriesOf(member).map(({ setting }) => setting?.origin),
      ]);
      for (const setting of member.settings.values())
        if (isOnCommandLine(installation, setting)) quoter.addOrigin(setting.origin);
      // A template without a reader contains no values.
      if (service.secret && reader !== undefined) quoter.addUnmarkedSecret();
      if (template === undefined) return "";
      const shown = quoter.hide === undefined ? service : withoutSecrets(service, quoter.hide);
      return serviceRenderer(template)(withOrigins(shown, quoter), platform, reader ?? "plain", position);
    };
  }

  return files.map((facts) => {
    const draft = createDraft(draftMetadata(facts, member, service.name, fill), createWriter(facts));
    return facts.isLibrary === true ? { ...draft, isLibrary: true } : draft;
  });
}

function secretsFile({ member }: Installation, { name: service }: Service): Draft[] {
  const variables = secretVariablesOf(member);
  if (variables.length === 0) return [];
  const facts = { path: secretVariablesPath(service), mode: "0600", reader: "envfile" } as const;
  const write: Draft["write"] = (quoter) => variables.map((each) => `${each.name}=${quoter.quote(each)}\n`).join("");
  return [createDraft(draftMetadata(facts, member, service, String), write)];
}

/** Most nodes have the same services as the previous node. */
const serviceRenderer = memoize((template: Template) =>
  memoizeLast((...inputs: Parameters<typeof serviceView>) => render(template, serviceView(...inputs))),
);

function withoutSecrets(service: Service, hide: (text: Text) => string): Service {
  const environment = service.environment.map(({ name, value }) => ({ name, value: hide(value) }));
  return { ...service, command: service.command.map(hide), environment };
}

function withOrigins(service: Service, quoter: Quoter): Service {
  const unitLines = service.unitLines?.map((line) => ({ ...line, text: quoter.mark(line.text, line.origin) }));
  return unitLines === undefined ? service : { ...service, unitLines };
}
