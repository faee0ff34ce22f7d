// The settings of the `service` section that apply with every init system. Records, the variables of templates and `mesosc export`
// derive their lists from this file. targets/language.yaml has each setting's type and default.

// This type is public, as part of the library's `Service` and of the JSON of `export`, so declare any new property as optional.
export interface ServiceLimits {
  readonly openFiles: number;
  readonly restart: "always" | "on-failure" | "no";
  readonly restartDelaySeconds: number;
  readonly stopTimeoutSeconds: number;
}

export type LimitName = keyof ServiceLimits;

/** The key of each limit in a cluster file and in a record. Records store the limits in this order. */
export const limitKeys: Readonly<Record<LimitName, string>> = {
  openFiles: "open_files",
  restart: "restart",
  restartDelaySeconds: "restart_delay",
  stopTimeoutSeconds: "stop_timeout",
};

export const limitNames = Object.keys(limitKeys) as readonly LimitName[];

/** The limits that the template of an init system can print, as in `{{openFiles}}`. For `restart`, it has conditions instead. */
export const templateLimitNames = limitNames.filter((name) => name !== "restart");
