// The init systems and platforms that mesosc supports, and a small service to try on them.
import { listOf, type Condition } from "../../src/compiler/catalog/condition.ts";
import { optionKey } from "../../src/compiler/link/values/language-settings.ts";
import { linkedBuiltinTargets } from "../../src/compiler/workspace/workspace.ts";
import type { DaemonTarget, FileFacts, InitTarget, Platform } from "../../src/compiler/targets/target.ts";
import type { Service } from "../../src/compiler/generate/tree.ts";
import { render } from "../../src/compiler/targets/render.ts";
import { serviceView } from "../../src/compiler/generate/service-view.ts";
import type { ServiceLimits } from "../../src/compiler/targets/service-limits.ts";

export const targets = linkedBuiltinTargets();

const limits: Required<ServiceLimits> = {
  restart: "always",
  restartDelaySeconds: 20,
  stopTimeoutSeconds: 30,
  openFiles: 16384,
};

/** A minimal service, with `changes` applied. */
export function aService(changes: Partial<Service> = {}): Service {
  return {
    name: "probe",
    description: "Probe of the tests",
    role: "masters",
    command: ["/usr/bin/probe", "--port=80"],
    environment: [],
    environmentFile: undefined,
    user: "root",
    workingDirectory: undefined,
    directories: [],
    after: [],
    ...limits,
    kill: "group",
    successStatus: [],
    switchedOff: [],
    secret: false,
    ...changes,
  };
}

export function platformNamed(name: string): Platform {
  const platform = targets.platforms.get(name);
  if (platform === undefined) throw new Error(`no platform ${name}`);
  return platform;
}

export function initNamed(name: string): InitTarget {
  const init = targets.inits.get(name);
  if (init === undefined) throw new Error(`no init system ${name}`);
  return init;
}

/** The unit, job or script that defines a service. */
export function definition(init: string, platform: string, service: Service = aService(), position = 0): string {
  const flavour = initNamed(init).flavours[platformNamed(platform).inits[init] ?? ""];
  const facts = flavour?.files[0];
  if (facts === undefined) throw new Error(`${platform} has no ${init}`);
  return rendered(init, platform, facts, service, position);
}

export const logLibrary = initNamed("sysv").log.code;

export const sysvLibrary = initNamed("sysv").templates.get("library.hbs")?.text ?? "";

/** The content of one file of an init system. */
export function rendered(init: string, platform: string, facts: FileFacts, service: Service, position = 0): string {
  const template = initNamed(init).templates.get(facts.template ?? "");
  if (template === undefined) throw new Error(`${facts.path} has no template`);
  return render(template, serviceView(service, platformNamed(platform), facts.reader ?? "plain", position));
}

/** The oldest platform of each kind. Platforms with the same facts get the same definitions. */
export function platformsWith(init: string): readonly string[] {
  const kinds = new Map<string, string>();
  for (const { name, family, inits, facts } of targets.platforms.values()) {
    const { systemd: _, ...others } = facts;
    const kind = JSON.stringify([family, inits, others]);
    if (init in inits && !kinds.has(kind)) kinds.set(kind, name);
  }
  return [...kinds.values()];
}

/** Sets the options that have no safe default, unless `block` does. Skips those that only another setting requires. */
export function requiredSettings(target: DaemonTarget, block = ""): string {
  const { options, contracts } = target;
  const holdsByDefault = ({ option, is }: Condition): boolean =>
    option === undefined ||
    option === contracts.registration?.user ||
    (is !== undefined && String(options.get(option)?.default?.[0]?.value) === is);
  return [...options.values()]
    .flatMap(({ name, unsafeDefault }) =>
      unsafeDefault === undefined ||
      !listOf(unsafeDefault.when).every(holdsByDefault) ||
      block.includes(`${optionKey(target, name)} =`)
        ? []
        : [`${optionKey(target, name)} = ${unsafeDefault.keep}`],
    )
    .join("  ");
}

/** Selects a packaging in a role's block. A generic packaging also requires the paths of an installation. */
export function packagingSettings({ packagings, program }: DaemonTarget, packaging: string): string {
  const launch = packagings[packaging]?.[0]?.launch;
  if (launch === undefined) return `packaging = ${packaging}`;
  const [executable] = launch.executables ?? [];
  const paths =
    executable === undefined
      ? `jvm { classpath = ["/srv/${program}/lib/*"] }`
      : `service { executable = "/srv/bin/${executable}" }`;
  return `packaging = ${packaging}  ${paths}`;
}
