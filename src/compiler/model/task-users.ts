// The users that tasks run as. An agent can start a task only if its user exists on the host.
import { memoize } from "../../support/memoize.ts";
import { meets } from "./conditions.ts";
import { type Cluster, type Member, membersOn, settingOf } from "./cluster.ts";
import { effectiveText } from "./member-settings.ts";
import { layoutOf } from "./layout-of.ts";
import { serviceUser } from "./service-user.ts";

/** The task users that may be missing on an agent's host, because neither the system nor a package creates them. */
export function requiredTaskUsers(agent: Member, cluster: Cluster) {
  const users = taskUsers(cluster).filter(({ name }) => name !== "root");
  if (users.length === 0 || !switchesUser(agent)) return [];
  const created = membersOn(cluster, agent.node).map(packageUser);
  return users.filter(({ name }) => !created.includes(name));
}

/** The frameworks' default task users. Empty if the agent runs all tasks as its own user. */
export function usersToSwitchTo(agent: Member, cluster: Cluster) {
  const users = taskUsers(cluster);
  return users.length > 0 && switchesUser(agent) ? users : [];
}

function switchesUser(agent: Member): boolean {
  return meets(agent, { option: "switch_user", is: "true" }) === true;
}

/** The user that the service's package creates. */
export function packageUser(member: Member): string | undefined {
  return layoutOf(member)?.service.user;
}

/** Each task user, with a member of the framework that uses it and the option that sets it. */
const taskUsers = memoize(({ frameworks }: Cluster) =>
  frameworks.flatMap(({ members: [member] }) => {
    const option = member?.role.target.contracts.registration?.user;
    if (member === undefined || option === undefined) return [];
    const layout = layoutOf(member);
    const isKnown =
      meets(member, { option, not: "root" }) !== undefined && settingOf(member, option)?.secret === undefined;
    if (layout === undefined || !isKnown) return [];
    return [{ name: effectiveText(member, option) ?? serviceUser(member, layout), member, option }];
  }),
);
