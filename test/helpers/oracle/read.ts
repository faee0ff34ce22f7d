// Reads the services of a host from its generated files. It imports nothing, so it can't share a bug with the compiler.

/** By absolute path. */
export type HostFiles = ReadonlyMap<string, { readonly kind: "file" | "link"; readonly content: string }>;

export interface Service {
  /** The host's address. */
  readonly host: string;
  readonly daemon: "zookeeper" | "master" | "agent" | "marathon" | "chronos" | "mesos-dns" | "mesos-compose" | "m3s";
  /** The value of `ROLE_TAG` in its environment. */
  readonly tag: string;
  /** The keys of zoo.cfg and `myid`, or the flags of another daemon. */
  readonly options: ReadonlyMap<string, string>;
}

const daemons: readonly (readonly [RegExp, Service["daemon"]])[] = [
  [/^(confluent-)?zookeeper/, "zookeeper"],
  [/^mesos-master/, "master"],
  [/^mesos-(slave|agent)/, "agent"],
  [/^marathon/, "marathon"],
  [/^chronos/, "chronos"],
  [/^mesos-dns/, "mesos-dns"],
  [/^mesos-compose/, "mesos-compose"],
  [/^m3s/, "m3s"],
];

/** A systemd unit, an Upstart job or a SysV script. The first group that matches is the service's name. */
const definitionPath =
  /^\/etc\/(?:systemd\/system\/([^/]+)\.service|init\/([^/]+)\.conf|(?:rc\.d\/)?init\.d\/([^/]+))$/;

/** The start script of the Mesos packages. Its argument selects the files that it reads. */
const wrapper = /mesos-init-wrapper (\w+)/;

export function readServices(host: string, files: HostFiles): readonly Service[] {
  const services: Service[] = [];
  for (const path of files.keys()) {
    const name = definitionPath.exec(path)?.slice(1).find(Boolean);
    const daemon = daemons.find(([pattern]) => pattern.test(name ?? ""))?.[1];
    if (name === undefined || daemon === undefined) continue;
    const startup = readStartup(files, path);
    // Without a tag, the file only disables a package's own service. The test compares the tags with the declared roles.
    const tag = /ROLE_TAG=['"]?(\w+)/.exec(startup)?.[1];
    if (tag === undefined || services.some((service) => service.tag === tag)) continue;
    const options = readOptions(files, startup, daemon);
    services.push({ host, daemon, tag, options });
  }
  return services;
}

function readFile(files: HostFiles, path: string): string | undefined {
  const file = files.get(path);
  return file?.kind === "link" ? readFile(files, file.content) : file?.content;
}

/** The service's definition, followed by the files that it names, such as its environment file and its start script. */
function readStartup(files: HostFiles, definition: string): string {
  const paths = new Set([definition]);
  let startup = "";
  for (const path of paths) {
    const content = (readFile(files, path) ?? "").replace(/^\s*#.*$/gm, "");
    startup += `${content}\n`;
    const wrapped = wrapper.exec(content)?.[1];
    if (wrapped !== undefined) paths.add(`/etc/default/mesos-${wrapped}`);
    for (const [named] of content.matchAll(/\/[\w./-]+/g)) {
      // The guard's scripts only inspect the state.
      if (named.endsWith("guard.sh")) continue;
      paths.add(named);
      // The container mounts the directory of compose.yaml, and reads conf/zoo.cfg.
      if (named.endsWith("/compose.yaml")) {
        const config = named.replace(/compose\.yaml$/, "conf/zoo.cfg");
        startup += `${config}\n`;
        paths.add(config.replace(/zoo\.cfg$/, "zookeeper-env.sh"));
      }
      // zkServer.sh loads its environment from the directory of zoo.cfg.
      for (const sibling of ["environment", "zookeeper-env.sh"]) paths.add(named.replace(/zoo\.cfg$/, sibling));
    }
  }
  return startup;
}

function readOptions(files: HostFiles, startup: string, daemon: Service["daemon"]): Map<string, string> {
  if (daemon === "zookeeper") return readZooKeeper(files, startup);
  // Only the URL in config.json matters.
  if (daemon === "mesos-dns")
    return new Map([...startup.matchAll(/"(zk)": "(.*)"/g)].map(([, key = "", url = ""]) => [key, url]));
  return readFlags(files, startup, daemon);
}

function readZooKeeper(files: HostFiles, startup: string): Map<string, string> {
  const path = /\/[\w./-]+\/(?:zoo\.cfg|zookeeper[\w-]*\.properties)/.exec(startup)?.[0] ?? "";
  const lines = (readFile(files, path) ?? "").matchAll(/^([^#=\n]+)=(.*)$/gm);
  const options = new Map<string, string>();
  for (const [, key = "", value = ""] of lines) {
    if (options.has(key)) throw new Error(`${path} sets ${key} twice`);
    options.set(key, value);
  }
  return options.set("myid", readFile(files, `${options.get("dataDir")}/myid`)?.trim() ?? "");
}

/** Later sources override earlier ones: one file for each option, environment variables, and the command line. */
function readFlags(files: HostFiles, startup: string, daemon: Service["daemon"]): Map<string, string> {
  const options = new Map<string, string>();

  // The start scripts of the packages read these files.
  const wrapped = wrapper.exec(startup)?.[1];
  const isPackaged = wrapped !== undefined || startup.includes(`/usr/bin/${daemon}`);
  if (isPackaged) {
    const url = readFile(files, "/etc/mesos/zk")?.trim();
    if (url !== undefined) options.set(daemon === "master" ? "zk" : "master", url);
    if (url !== undefined && daemon === "chronos") options.set("zk_hosts", url.split("/")[2] ?? "");
    const directory = wrapped === undefined ? `/etc/${daemon}/conf/` : `/etc/mesos-${wrapped}/`;
    for (const [path, { content }] of files)
      if (path.startsWith(directory)) options.set(path.slice(directory.length), content.trim());
  }

  for (const [, key = "", value = ""] of startup.matchAll(/\b(?:MESOS|MARATHON)_([A-Z_]+)=['"]?([^\s'"]+)/g))
    options.set(key.toLowerCase(), value);
  for (const [, key = "", value = ""] of startup.matchAll(/--(\w+)(?:=|[\s\\]+)['"]?([^\s'"-][^\s'"]*)/g))
    options.set(key, value);
  return options;
}
