// Reads the commands that a host runs at the end of boot: `rc.local`, and cron's `@reboot` entries.
import { memoizeFiles } from "../files/memoize-files.ts";
import type { NodeFiles } from "../files/node-files.ts";
import { readShell } from "../syntax/shell.ts";
import { serviceWith, type ServiceDefinition } from "./service-definition.ts";
import { readStartScript } from "./start-script.ts";
import { indexByName, matchAll, setting, toTexts, type TracedSetting, type Traced } from "../syntax/traced.ts";

export const bootCommands = memoizeFiles((files: NodeFiles): readonly ServiceDefinition[] => {
  const path = ["/etc/rc.local", "/etc/rc.d/rc.local"].find((each) => files.resolve(each) !== undefined);
  const local = path === undefined ? [] : [serviceWith({ name: "", init: "other", ...readStartScript(files, path) })];
  return [...local, ...cronCommands(files)];
});

/** Reads the users' crontabs, and the system crontabs, which name a user on each line. */
function cronCommands(files: NodeFiles): readonly ServiceDefinition[] {
  const userCommands = ["/var/spool/cron/crontabs", "/var/spool/cron"].flatMap((folder) =>
    files.list(folder).flatMap((user) => rebootLines(files, `${folder}/${user}`, user)),
  );
  // Like cron, ignore files such as `zookeeper.bak`.
  const names = files.list("/etc/cron.d").filter((name) => /^[\w-]+$/.test(name));
  const systemFiles = ["/etc/crontab", ...names.map((name) => `/etc/cron.d/${name}`)];
  return [...userCommands, ...systemFiles.flatMap((file) => rebootLines(files, file))];
}

/** Reads the `@reboot` lines. If `user` is undefined, each line names its user. */
function rebootLines(files: NodeFiles, file: string, user?: string): readonly ServiceDefinition[] {
  const table = files.trace(file);
  if (table?.text.includes("@reboot") !== true) return [];
  const variables = cronVariables(table);
  const environment = toTexts(variables);
  const services: ServiceDefinition[] = [];
  for (const [, line = table] of matchAll(table, /^[ \t]*@reboot[ \t]+(.*)/dgm)) {
    const [[, namedUser, afterUser = ""] = []] = matchAll(line, /^(\S+)[ \t]+(.*)$/dg);
    const { commands, traced } = readShell(user === undefined ? afterUser : line, files, {
      given: indexByName(variables),
    });
    services.push(
      serviceWith({ name: "", init: "other", file, commands, user: user ?? namedUser?.text, environment, traced }),
    );
  }
  return services;
}

const cronVariable = /^(?:MAILTO|MAILFROM|SHELL|HOME|LOGNAME|CRON_TZ|CONTENT_\w+)$/;

/** Reads the `NAME = value` lines, except those that configure cron itself. */
function cronVariables(table: Traced): readonly TracedSetting[] {
  return [...matchAll(table, /^[ \t]*(\w+)[ \t]*=[ \t]*(["']?)(.*?)\2[ \t]*$/dgm)]
    .map(([, name = "", , value = ""]) => setting("variable", name, value))
    .filter(({ origin }) => !cronVariable.test(origin.name.text));
}

const startingService =
  /(?:^|[/ ])(?:(?:service|invoke-rc\.d) |init\.d\/)(\S+) start$|^(?:(?:\S*\/)?(?:systemctl|initctl) )?start (\S+)$/;

/** The service that a command starts: `service NAME start`, `/etc/init.d/NAME start`, `systemctl start NAME`, `start NAME`. */
export function startedService(words: readonly string[]): string | undefined {
  const [, name, other] = startingService.exec(words.join(" ")) ?? [];
  return (name ?? other)?.replace(/\.service$/, "");
}
