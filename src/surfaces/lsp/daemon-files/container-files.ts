// Selects the YAML and `.env` files that may describe a daemon's container, without loading the readers.
// The VS Code extension uses these functions too, and editors/vim/lua/mesosc.lua has the same rules.

/** Compose files, manifests and their variables. Editors send all such files, and few of them concern a daemon. */
export function isContainerFormat(path: string, language = ""): boolean {
  return /^(?:yaml|dockercompose)/.test(language) || /\.(?:ya?ml|env)$/.test(path);
}

/**
 * An overlay or a `.env` has no image, but usually has the name of a service or a variable, such as `zk1` or `ZOO_TICK_TIME`.
 * A server with an unknown image has the port 2888.
 */
export function mayConcernDaemon(text: string): boolean {
  return /zookeeper|mesos|marathon|chronos|\b(?:zoo|zk|2888\b)/i.test(text);
}

/** Also works while the file isn't valid YAML. */
export function hasDaemonImage(text: string): boolean {
  return /^[ \t-]*image:[^#\r\n]*(?:zookeeper|mesos|marathon|chronos)/im.test(text);
}
