// The files that make an init system run a service, or prevent it from running one.
//
// For ZooKeeper under systemd, those are zookeeper.service and its link in multi-user.target.wants. Each is a draft, whose
// `write` renders the content later. It gets a `Quoter`, which quotes values, notes secrets, and records origins: the places in
// the cluster file that `mesosc why` shows. `addMoreOrigins` is for those that only `why` computes.
import { stateDirectoriesOf } from "../model/state-directories.ts";
import { isOnCommandLine } from "../model/secret-settings.ts";
import { secretVariablesOf, secretVariablesPath } from "../model/unit-directives.ts";
import type { InitFile, LogSource, Template } from "../targets/target.ts";
import { memoize, memoizeLast } from "../../support/memoize.ts";
import type { Text } from "../../support/secret.ts";
import { render } from "../targets/render.ts";
import { generatedHeader } from "../text/generated-header.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";
import type { Installation } from "./installation.ts";
import { libraryDirectory, libraryDraft } from "./library.ts";
import type { Quoter } from "./quoter.ts";
import { orderDigits, serviceView } from "./service-view.ts";
import type { Service } from "./tree.ts";
import { installDirectories } from "./unit-lines.ts";

/** "files" define a service and start it on boot; "switchedOff" are the files that prevent it from running. */
type InitPart = "files" | "switchedOff";

export function initFiles(installation: Installation, service: Service, part: InitPart): Draft[] {
  const files = selectInitFiles(installation, part).filter(({ createsUser }) => !createsUser || service.createsUser);
  if (part === "switchedOff") return draftInitFiles(installation, service, files);
  // `WantedBy` or `RequiredBy` in the `service` section takes effect only through a link, as in /etc/systemd/system/UNIT.wants.
  const links = installDirectories(installation.member).map((directory) => ({
    path: `${directory}/{service}.service`,
    link: "../{service}.service",
  }));
  return [
    ...draftInitFiles(installation, service, [...files, ...links]),
    ...secretsFile(installation, service),
    ...logLibrary(installation, service),
  ];
}

function selectInitFiles({ member, platform }: Installation, part: InitPart): readonly InitFile[] {
  const files = member.init.flavours[member.initFlavor]?.[part] ?? [];
  // `when` names another init system that would start the package's service, if the platform has that init system.
  return files.filter(({ when }) => when === undefined || Object.hasOwn(platform.inits, when));
}

/** Turns the init system's descriptions of files, such as `/etc/rc3.d/S8{order}{service}`, into drafts for this service. */
function draftInitFiles(installation: Installation, service: Service, files: readonly InitFile[]): Draft[] {
  const { member, platform } = installation;
  const { init, role } = member;
  // SysV starts scripts in the order of their links' names, so a service's digit is the number of services that it must follow.
  const position = service.after.length;
  const { order, stopOrder } = orderDigits(position);
  const names: Readonly<Record<string, string>> = { service: service.name, order, stopOrder };
  const fill = (text: string): string =>
    text.includes("{") ? text.replace(/\{(\w+)\}/g, (written, name: string) => names[name] ?? written) : text;

  function createWriter({ path, link, reader, template: name = "" }: InitFile): Draft["write"] {
    const template = init.templates.get(name);
    // Code that other scripts source is the same for all services, and is copied as it is.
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
      // The service's values don't pass through this quoter, so a secret among them has to be noted separately.
      // `reader` is the syntax for which values are quoted, and a template without one contains no values.
      if (service.secret && reader !== undefined) quoter.addUnmarkedSecret();
      if (template === undefined) return "";
      // `hide` is set if the content is rendered without its secrets, for a digest or a snapshot.
      const shown = quoter.hide === undefined ? service : withoutSecrets(service, quoter.hide);
      return serviceRenderer(template)(withOrigins(shown, quoter), platform, reader ?? "plain", position);
    };
  }

  return files.map((facts) => {
    const draft = createDraft(draftMetadata(facts, member, service.name, fill), createWriter(facts));
    // `isLibrary` marks any script with no values other than the service's name. A snapshot omits its content.
    return facts.isLibrary === true ? { ...draft, isLibrary: true } : draft;
  });
}

function logLibrary({ member }: Installation, { name }: Service): Draft[] {
  const { flavours, log } = member.init;
  return flavours[member.initFlavor]?.logLibrary === true ? [libraryDraft("log.sh", codeOf(log), member, name)] : [];
}

/** Cached, because `code` is a getter that assembles the library on each access. */
const codeOf = memoize(({ code }: LogSource) => code);

function secretsFile({ member }: Installation, { name: service }: Service): Draft[] {
  const variables = secretVariablesOf(member);
  if (variables.length === 0) return [];
  const facts = { path: secretVariablesPath(service), mode: "0600", reader: "envfile" } as const;
  const write: Draft["write"] = (quoter) =>
    [`# ${generatedHeader}\n`, ...variables.map((each) => `${each.name}=${quoter.quote(each)}\n`)].join("");
  // The last argument fills placeholders, and this path has none.
  const metadata = draftMetadata(facts, member, service, (text) => text);
  return [createDraft(metadata, write)];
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
