// Paths and other strings in manifests. The tags become constraints in the schemas (scripts/schemas.ts).

/**
 * A string that can contain placeholders such as `{prefix}` and `{setting:work_dir}`.
 * @minLength 1
 * @pattern ^[^\p{Cc}\p{Noncharacter_Code_Point}]*$
 * @expects a single-line string
 * @refersTo placeholders
 */
export type LineWithPlaceholders = string;

/**
 * A path, or an option whose value is a path.
 * @minLength 1
 * @pattern ^[^\p{Cc}\p{Noncharacter_Code_Point}]*$
 * @expects a single-line string
 * @refersTo directory
 */
export type DirectoryOrOption = string;

/**
 * The source of a template value, such as `setting:port` or `servers`.
 * @minLength 1
 * @pattern ^[^\p{Cc}\p{Noncharacter_Code_Point}]*$
 * @expects a single-line string
 * @refersTo view
 */
export type ViewPath = string;

/**
 * @pattern ^(/|\{(prefix|config_file|setting:[^{}]+)\}(/|$))
 * @expects an absolute path such as "/etc/mesos-master"
 * @refersTo placeholders
 */
export type FilePath = string;

/**
 * @pattern ^(/|\{prefix\}(?=/|$))([^\s\\{}]|\{(service|instance|node|release|prefix|role|user)\})*$
 * @expects an absolute path without whitespace or settings, such as "/etc/default/marathon"
 * @refersTo placeholders
 */
export type PlainPath = string;

/**
 * @pattern ^(/|\{prefix\}/)
 * @expects "an absolute path such as \"/etc/marathon/conf/*\/*\""
 * @refersTo placeholders
 */
export type PathGlob = string;

/**
 * @pattern ^/
 * @expects "an absolute path such as \"/etc/marathon/conf/*\/*\""
 */
export type AbsoluteGlob = string;

/**
 * @pattern ^[^ /]+$
 * @expects a name without spaces and slashes
 */
export type FileName = string;

/**
 * @pattern ^[A-Z_][A-Z0-9_]*\*?$
 * @expects an environment variable such as "MARATHON_APP*"
 */
export type VariablePattern = string;

/**
 * @pattern ^[^\p{Cc}\p{Noncharacter_Code_Point}]*$
 * @expects a single-line string
 * @refersTo placeholders
 */
export type VariableValue = string;
