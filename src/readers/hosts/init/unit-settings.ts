// Finds the settings of a systemd unit that the generated unit lacks. It uses an allowlist, so unknown settings are reported.
import { runsGuard } from "../../../compiler/model/state-directories.ts";
import { showCommand } from "./other-commands.ts";
import { splitWords, type UnitSetting } from "../syntax/unit.ts";

/** Settings that are imported into the service definition. */
const imported = [
  "ExecStart Environment EnvironmentFile User LimitNOFILE RestartSec TimeoutSec TimeoutStopSec",
  "WantedBy RequiredBy",
];

/** Settings that only affect how systemd monitors and displays the service. */
const forSystemd = [
  "Description Documentation SourcePath Alias Also DefaultDependencies Before ExecReload",
  "Type PIDFile GuessMainPID RemainAfterExit NotifyAccess SuccessExitStatus PermissionsStartOnly TimeoutStartSec",
  "StartLimitInterval StartLimitIntervalSec StartLimitBurst",
  "MemoryAccounting CPUAccounting IOAccounting BlockIOAccounting TasksAccounting Delegate",
];

const understood = new Set([...imported, ...forSystemd].flatMap((line) => line.split(" ")));

/** Matches a command that only stops the daemon or its container, or removes its PID file. */
const stopping =
  /^-?(?:\S*\/)?(?:p?kill|killall|sleep|rm (?:-f )?\S+\.pid$)\b|[ -]stop(?:\.sh)?\b|(?:docker|podman|compose)\b.* (?:kill|rm|down)\b/;

const inJournal = /^(?:journal|syslog|null|inherit)/;

/** With these values, the generated unit behaves the same. */
const equivalentValues = new Map(
  Object.entries({
    Restart: /^(?:always|on-failure|no)$/,
    ExecStartPre: /^[-+]*\S*(?:(?:docker|podman) (?:rm|kill|stop|pull)|mkdir|chown|chmod(?= -f o= )|install)\b/,
    ExecStop: stopping,
    ExecStopPost: stopping,
    KillMode: /^(?:process|none)$/,
    KillSignal: /^(?:(?:SIG)?TERM|15)$/,
    SendSIGKILL: /^(?:yes|true|on|1)$/,
    StandardOutput: inJournal,
    StandardError: inJournal,
  }),
);

/** Units that are available on every host by the time the generated services start. */
const systemUnit =
  /^(?:(?:network|network-online|remote-fs|local-fs|multi-user|basic|nss-lookup|time-sync|syslog)\.target|(?:docker|syslog)\.(?:service|socket))$/;

/** The generated unit that creates a service's user. */
const userUnit = /^mesosc-.+-user\.service$/;

export interface UnitFacts {
  readonly user: string | undefined;
  /** Units that start at boot anyway: `zookeeper.service`. */
  readonly enabled: readonly string[];
}

/** Returns names such as `PAMName`. A value that matters and can't be secret is included: `Restart=on-abnormal`. */
export function unhandledSettings(settings: readonly UnitSetting[], unit: UnitFacts): readonly string[] {
  const names: string[] = [];
  for (const { key, value } of settings) {
    const name = key.replace(/^.*\./, "");
    if (isUnderstood(name, value, unit)) continue;
    if (name.startsWith("Exec")) names.push(`${name}=${showCommand(splitWords(value))}`);
    else if (equivalentValues.has(name) || showsValue.has(name)) names.push(`${name}=${value}`);
    else names.push(name);
  }
  return names;
}

const showsValue = new Set(["WorkingDirectory", "After", "Wants", "Requires", "RequiresMountsFor"]);

function isUnderstood(name: string, value: string, { user, enabled }: UnitFacts): boolean {
  if (understood.has(name) || value === "") return true;
  if (name === "ExecStartPre" && runsGuard(splitWords(value.replace(/^\+/, "")))) return true;
  const units = value.split(/\s+/);
  // Generated services restart until their dependencies are up. Mounts are different: a service would start without its data.
  if (name === "After") return !units.some((unit) => /\.(?:mount|automount|device)$/.test(unit));
  if (name === "Wants")
    return units.every((unit) => systemUnit.test(unit) || userUnit.test(unit) || enabled.includes(unit));
  if (name === "Requires") return units.every((unit) => systemUnit.test(unit));
  if (name === "Group") return value === user;
  if (/^(?:Memory|CPU|IO|Tasks)/.test(name)) return value === "infinity";
  return equivalentValues.get(name)?.test(value) === true;
}
