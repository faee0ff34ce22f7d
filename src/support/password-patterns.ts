// What a password looks like if nothing declares it as a secret. plain-passwords.ts applies these patterns.
//
// `npm run generate` copies them to the executor, so they must also be valid in Python, whose lookbehinds have a fixed width.

const password = "(?:passw(?:or)?ds?|passphrase)";
const word = String.raw`(?:${password}|(?<!by)(?<!com)(?<!ask)pass|(?<!old)pwd|(?<=[._])pw|secret|token|credentials?|superdigest|(?:api|access|private|secret|encryption|license)[._-]?key)`;

/** The last word of a name whose value describes a password, such as `PASSWORD_FILE`. */
const attribute =
  "(?:file|path|dir|directory|location|ur[il]|endpoint|host|port|name|user|username|id|arn|env|var|command|cmd|helper|provider|class|generator|resolver|store|type|format|encoding|algorithm|policy|mode|scope|audience|issuer|header|length|size|ttl|timeout|interval|lifetime|expiry|age|retries|role|backend|source|required|enabled|count|limit|rate|threshold|delay|period|duration|version|method|days|hours|minutes|seconds|millis|ms)s?";

/** The end of a name, such as `Password` in `keyStorePassword`, or `SECRET_KEY_BASE`. */
const name = String.raw`${word}(?![\w.-]{0,60}[._-]${attribute}(?![\w.-]))\d{0,3}(?:[._-][a-z\d]{1,20}){0,3}`;

/** A flag such as `--no-ask-password` takes no value. */
const flag = String.raw`(?<![^\s"'])--?(?![\w-]{0,40}?(?<![a-z])(?:no|ask|prompt|skip|use|with|without|require)-)[\w-]{0,40}?${word}`;

const doubleQuoted = String.raw`"(?:[^"\\\n]|\\.)*"`;
/** JSON inside a quoted string. */
const escapedQuoted = String.raw`\\"(?:[^"\\\n]|\\\\\\.|\\[^"\n])*\\"`;
const singleQuoted = String.raw`'(?:'\\''|[^'\n])*'`;
const unquoted = String.raw`(?:\(secret[^)\n]{0,200}\)|\\[^"\n]|[^\s"'\x60\\])+`;
const quoted = `${doubleQuoted}|${escapedQuoted}|${singleQuoted}`;
const value = `(${quoted}|${unquoted})`;
const quote = String.raw`\\?["']`;
const user = String.raw`(?:${quote})?[\w.@-]{1,64}:`;
/** A program's options, each with at most one value. */
const options = String.raw`(?: -[^\s;&|]{1,99}(?: [^\s;&|-][^\s;&|]{0,99})?){0,9}?`;

/** Each form captures the text before a password, and the password with its quotes. */
export const forms: readonly RegExp[] = [
  // In `docker://zookeeper:3.9@sha256:…`, a tag precedes the `@`.
  /(:\/\/)([^\s/:"',]*:(?!\d+[?#])[^\s/"]*)(?=@(?!sha\d+:))/g,
  // A reference to an ensemble in the source of a cluster file. The quotes distinguish it from a value such as `team:ops@dc1/row2`.
  /((?:^|\b(?:zk|master|let [\w.-]{1,200}) *= *)"[^\s/:"]{1,64}:)(?!\/\/)((?:[^\n"\\]|\\.){1,200})(?=@[\w.${}-]+[/"])/g,
  // A user in a JAAS file. `USER_NAME` is only a variable.
  new RegExp(String.raw`((?<![\w.-])user_[\w.@-]{1,200} ?= ?)(${doubleQuoted})`, "g"),
  ...[
    // In a unit, the quotes enclose the name too.
    String.raw`(Environment="\w{0,80}?${name}=)((?:[^"\\\n]|\\.)+)`,
    String.raw`(${name}(?:=|[\t ]+=[\t ]+))${value}`,
    String.raw`(${name}(?:${quote})?:\s?)(${quoted})`,
    // Mesos joins attributes as `NAME:VALUE;NAME:VALUE`.
    String.raw`((?<![\w./:@-])[\w.-]{0,40}?${name}:)(?![\d.]{1,5}(?!\w))([\w-][\w./-]*)`,
    // Mesos lists variables and parameters as pairs.
    String.raw`(${name}${quote},\s*(?:${quote})?value(?:${quote})?:\s?)(${quoted})`,
    String.raw`(${flag} +)(?!-)${value}`,
    String.raw`(\bcurl [^\n;|]{0,500}?(?<= )(?:-[a-z]{0,5}u ?|--(?:proxy-)?user[ =])${user})${value}`,
    // The patterns ignore case, and `-P3306` is a port.
    String.raw`(\b(?:mysql|mariadb)[\w-]{0,9}${options} -p)(?!\d{2,5}(?!\w))${value}`,
    String.raw`(\b(?:sshpass -p ?|(?:docker|podman) login${options} -p |redis-cli${options} -a |addauth digest ${user}))${value}`,
    // For other commands, a name or a number after the user is a group.
    String.raw`( (?:-u|--user) ${user})(?!(?:[a-z_-]+|\d+)(?![^\s"'\\]))${value}`,
    String.raw`(Authorization: (?:Bearer|Basic|Token) |(?:-H|--header) ${quote}[\w-]{0,40}?${name}: )${value}`,
  ].map((form) => new RegExp(form, "gi")),
];

/** Every form contains one of these. Most texts have none, which is much faster to test. */
export const cue = new RegExp(`${word}|@|user|curl | -[upa]|authorization|addauth`, "i");

/** A name whose whole value is a password. */
export const passwordName = new RegExp(`${name}$`, "i");

const reference = String.raw`\$\$?(?:[({].*|[A-Z_][A-Z\d_]*|[a-z_][a-z\d_]*|\d)|\(secret[^)]*\)|env:\w+|fd:\d|stdin|%s`;
const path = String.raw`(?:@|file:(?://)?|[\w.-]+:(?=/))?(?:(?:/[a-z][a-z\d._-]*|~|\.\.?|%[a-zA-Z])(?:/[\w.-]+)+|/[a-z]+|[\w./-]+\.(?:json|ya?ml|toml|xml|txt|ini|cfg|conf|env|properties|pem|key|p12|jks|keytab))`;
/** `changeit` is the published password of the trust store that comes with Java. */
const setting = String.raw`\d{0,2}|\d{1,3}(?:ms|[smhd])|(?:sha|SHA|aes|AES)-?\d{1,3}|md5|MD5|[Tt]rue|[Ff]alse|TRUE|FALSE|yes|no|on|off|none|null|unset|changeit`;
/** The start of a list, a map or a function call. */
const syntax = String.raw`[\[{](?:\s*["\[{].*)?|(?:secret|file|json)\(.*`;

/** A value that isn't a password, whatever precedes it. It can have punctuation after it. */
export const harmless = new RegExp(
  String.raw`^(?:(?:\$?[\w.@-]*[: ])?(?:${reference})|[\w.@-]*:|${path}|${setting}|${syntax})[;,&|)\]}]*$`,
);

/** Text before a value that leaves no doubt, unlike `token=` or `--secret`, which can also precede a name. */
export const explicitStart = new RegExp(
  String.raw`${password}(?:\s*=|${quote}:|: )\s*$|^--password |^curl |^Authorization`,
  "i",
);

/** For data that is only shown if it is known to be harmless: any word that is related to passwords. */
export const relatedWord =
  /pass|pwd|secret|token|key|cred|digest|account|user_|pin(?!g)|hook|auth(?:orization|(?![.a-z]))/i;

/** For text in an unknown syntax, in which no form would match. */
export const mention = new RegExp(String.raw`${word}|\buser_\S+\s*=|:[^\s@]*@`, "i");
