// Basic types for the files under targets/. The tags become schema constraints (scripts/schemas.ts).

/**
 * @minLength 1
 * @expects a string
 */
export type NonEmptyString = string;

/**
 * @minLength 1
 * @pattern ^[^\p{Cc}\p{Noncharacter_Code_Point}]*$
 * @expects a single-line string
 */
export type SingleLine = string;

/**
 * @minLength 1
 * @expects the name of an option
 * @refersTo option
 */
export type OptionName = string;

/**
 * An option, a variable such as `LIBPROCESS_PORT`, or a Java property that starts with `com.`.
 * @minLength 1
 * @expects the name of an option
 * @refersTo name
 */
export type SettingName = string;

/** @minItems 1 */
export type NonEmpty<Item> = readonly Item[];

/** @uniqueItems true */
export type Distinct<Item> = readonly Item[];

/** Where the facts were read: a URL, or a file on GitHub as `owner/name: path` or `owner/name@version: path`. */
export type Sources = NonEmpty<NonEmptyString>;

export type RoleKind = "ensemble" | "masters" | "agents" | "framework";
