// Input limits. Each is far above real use, and stops a mistake before it exhausts memory or runs for hours.

/** In bytes. Applies to each file that mesosc reads: cluster files, what they refer to, and the configuration of nodes. */
export const maxFileSize = 64e6;
/** In bytes: the state file, and any other file of mesosc's own that is read as one string. state_file.py has the same limit. */
export const maxOwnFileSize = 500e6;
/** In bytes: the output's manifest, which is read line by line. An agent with a firewall takes about 6 kB. */
export const maxOutputManifestSize = 2e9;
/** Files in one cluster, counting all includes. */
export const maxFiles = 20_000;
/** Includes that match no file. */
export const maxMissingFiles = 1000;
/** Stars and groups in the glob of an include. */
export const maxWildcards = 8;
/** Alternatives that the braces in a glob expand to. */
export const maxAlternatives = 1000;
/** The patterns of all `exclude` globs, after their braces are expanded. Each is matched against every file. */
export const maxExcludePatterns = 5000;
/** How often the search for one glob may reach a directory again through symbolic links. */
export const maxRevisits = 10_000;
export const maxIncludeDepth = 100;
/** Nodes in a cluster, and names that one pattern expands to. */
export const maxNodes = 100_000;
/** Addresses and networks of all clients together. */
export const maxClientAddresses = 100_000;
/** The nesting depth of brackets. The parser is recursive, so deeper nesting could overflow the stack. */
export const maxBrackets = 64;
/** The nesting depth of JSON in a value. */
export const maxJsonDepth = 100;
/** The nesting depth of JSON in `mesosc.json` and target files. */
export const maxJsonFileDepth = 1000;
/** Characters and items of one value, and characters of `mesosc.json` and of a target's JSON. */
export const maxValueSize = 4_000_000;
/** The length of a chain of variables, or of groups, that refer to each other. */
export const maxReferences = 200;
/** The entries of all directories that are searched for the configuration of daemons. */
export const maxSearchedFiles = 200_000;
/** In bytes: the largest file that is recognized as the configuration of a daemon. */
export const maxDaemonFileSize = 1e6;
/** In characters: the largest Kubernetes manifest that is checked if the user names it. */
export const maxManifestSize = 10e6;
/** The characters that variables add to one value, or YAML aliases to one file. Linux limits a variable to 131,072 bytes. */
export const maxExpansionSize = 1_000_000;
/** The characters that the profiles and overlays of a Compose project can repeat, beyond ten times the size of its files. */
export const maxRepeatedSize = 300_000;
export const maxArchiveFiles = 1_000_000;
/** In bytes: the total size of the text files in a node's archive. Binary files and files over `maxFileSize` are skipped. */
export const maxArchiveSize = 512e6;
