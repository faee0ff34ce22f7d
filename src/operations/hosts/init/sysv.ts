// Reads SysV scripts, which run on every init system.
import { serviceWith, type InitReader } from "./service-definition.ts";
import { readStartScript } from "./start-script.ts";

export const sysv: InitReader = {
  defined: (files) => files.list("/etc/init.d"),
  enabled: (files) =>
    ["/etc/rc2.d", "/etc/rc3.d", "/etc/rc5.d", "/etc/rc.d/rc3.d", "/etc/rc.d/rc5.d"]
      .flatMap((folder) => files.list(folder))
      .flatMap((name) => /^S\d\d(.+)$/.exec(name)?.[1] ?? []),
  read(files, name) {
    const path = ["/etc/init.d", "/etc/rc.d/init.d"]
      .map((folder) => `${folder}/${name}`)
      .find((each) => files.resolve(each));
    return serviceWith({ name, init: "sysv", ...(path === undefined ? {} : readStartScript(files, path)) });
  },
};
