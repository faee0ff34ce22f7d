// Generates the service and the files that a role's agents have in common once, instead of once per node.
//
// No list says which files are common, because it would become wrong with the next template. Instead, a member that
// differs from the previous one only in some settings is generated while its node and those settings are watched. If
// nothing reads them, the result applies to every such member.
import { membersOn, type Cluster, type Member, type Node, type Role, type Setting } from "../model/cluster.ts";
import { settingFiles, type Draft } from "./daemon-files.ts";
import { installationOf, type InstalledService } from "./installation.ts";
import { daemonDrafts, servicesOn } from "./node-drafts.ts";
import { Quoter } from "./quoter.ts";
import { serviceOf } from "./service.ts";
import type { Service } from "./tree.ts";

/** The last result for each role. */
export type CommonDrafts = Map<Role, Sample>;

interface Sample {
  readonly member: Member;
  /** The options whose values can differ from those of `member`. Undefined until a similar member follows. */
  readonly ownOptions: ReadonlySet<string> | undefined;
  /** Undefined if the result depends on the node or on those options. */
  readonly common: Common | undefined;
}

interface Common {
  readonly service: Service;
  readonly drafts: readonly Draft[];
}

/** The services of a node, and the files of their daemons. */
export function draftDaemons(
  cluster: Cluster,
  node: Node,
  samples: CommonDrafts,
): { readonly installed: readonly InstalledService[]; readonly drafts: readonly Draft[] } {
  const [member, other] = membersOn(cluster, node);
  const sample =
    member?.role.kind === "agents" && other === undefined ? sampleFor(cluster, member, samples) : undefined;
  if (member === undefined || sample?.common === undefined) {
    const installed = servicesOn(cluster, node);
    return { installed, drafts: daemonDrafts(installed) };
  }
  const installed = { service: sample.common.service, ...installationOf(cluster, member) };
  const own = [...(sample.ownOptions ?? [])].flatMap((name) => member.settings.get(name) ?? []);
  return { installed: [installed], drafts: [...sample.common.drafts, ...settingFiles(installed, own)] };
}

function sampleFor(cluster: Cluster, member: Member, samples: CommonDrafts): Sample {
  const last = samples.get(member.role);
  const different = last && differentOptions(last.member, member);
  let sample: Sample = { member, ownOptions: undefined, common: undefined };
  if (last !== undefined && different !== undefined) {
    const ownOptions = new Set([...(last.ownOptions ?? []), ...different]);
    if (ownOptions.size === last.ownOptions?.size) return last;
    sample = { member, ownOptions, common: findCommon(cluster, member, ownOptions) };
  }
  samples.set(member.role, sample);
  return sample;
}

/** Undefined if the members differ in more than their nodes and the values of options. */
function differentOptions(left: Member, right: Member): readonly string[] | undefined {
  const fields = Object.keys({ ...left, ...right }) as readonly (keyof Member)[];
  const isAlike = fields.every((key) => key === "settings" || isOfNode(key) || left[key] === right[key]);
  if (!isAlike || left.node.platform !== right.node.platform || left.settings.size !== right.settings.size)
    return undefined;
  const different: string[] = [];
  const names = left.settings.keys();
  for (const [name, setting] of right.settings) {
    const other = left.settings.get(name);
    if (name !== names.next().value || other?.option !== setting.option) return undefined;
    if (other !== setting) different.push(name);
  }
  return different;
}

function isOfNode(key: string | symbol): boolean {
  return key === "node" || key === "span";
}

function findCommon(cluster: Cluster, member: Member, ownOptions: ReadonlySet<string>): Common | undefined {
  const found = { isSpecific: false };
  const watch = <Target extends object>(target: Target, isSpecific: (key: string | symbol) => boolean): Target =>
    new Proxy(target, {
      get(_, key) {
        found.isSpecific ||= isSpecific(key);
        return Reflect.get(target, key);
      },
    });
  const settings = new Map<string, Setting>();
  for (const [name, setting] of member.settings)
    settings.set(name, ownOptions.has(name) ? watch(setting, (key) => key !== "option") : setting);
  const installation = { ...installationOf(cluster, member), member: watch({ ...member, settings }, isOfNode) };
  const service = serviceOf(installation, []);
  const drafts = daemonDrafts([{ service, ...installation }], ownOptions);
  for (const draft of drafts) draft.write(new Quoter(draft.reader, "unmarked"));
  return found.isSpecific ? undefined : { service, drafts };
}
