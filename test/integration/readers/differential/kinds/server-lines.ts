// Mistakes and oddities in the keys and the values of server lines.
import { all, append, harmless, kind, remove, replace, replaceInDynamic, set, type Edit, type Kind } from "../kind.ts";

/** Replaces the value of `server.2`. */
const second = (value: string): Edit => replace("zk2:2888:3888", value);
/** Appends text to the value of `server.2`. */
const after = (text: string): Edit => replace(/^server\.2=.*/m, `$&${text}`);
const fourth = (value: string): Edit => append(`server.4=${value}`);
const only = (value: string): Edit => append(`server.1=${value}`);

const wrong = (name: string, edit: Edit, more?: Partial<Kind>): Kind =>
  kind(`server line: ${name}`, "three", edit, more);
const fine = (name: string, edit: Edit): Kind => harmless(`server line: ${name}`, "three", edit);

const keys: readonly Kind[] = [
  wrong("a letter as the ID", replace("server.3", "server.c")),
  wrong("letters as all IDs", replace(/server\.(\d)/g, "server.zk$1")),
  wrong("no ID", replace("server.3", "server.")),
  wrong("the N of the manual as the ID", append("server.N=zk4:2888:3888")),
  wrong("a blank before the ID", replace("server.3", "server. 3")),
  wrong("two dots before the ID", replace("server.3", "server..3")),
  wrong("an IP address as the ID", replace("server.3", "server.10.0.0.3")),
  wrong("an ID above 64 bits", replace("server.3", "server.9223372036854775808")),
  wrong("a negative ID", replace("server.3", "server.-3")),
  wrong("`server.01` beside `server.1`", append("server.01=zk4:2888:3888"), {
    harm: "one of the two servers is ignored",
  }),
  wrong("a system property that starts with `server.`", append("server.realm=EXAMPLE.COM")),
  wrong("a setting of Spring Boot", append("server.port=8080")),
  fine("leading zeros in the IDs", replace(/server\./g, "server.0")),
  fine("a plus sign in an ID", replace("server.3", "server.+3")),
];

const blanks: readonly Kind[] = [
  kind("server line: a trailing blank", "ensemble", after(" ")),
  kind("server line: a trailing tab", "ensemble", after("\t")),
  kind("server line: a trailing blank in a dynamic file", "dynamic", replaceInDynamic(/^server\.2=.*/m, "$& ")),
  wrong("a trailing blank after the client port", after(";2181 ")),
  wrong("a trailing blank after the role", fourth("zk4:2888:3888:observer ")),
  wrong("a blank before the role", fourth("zk4:2888:3888: observer")),
  wrong("a blank between the role and `;`", fourth("zk4:2888:3888:observer ;2181")),
  wrong("a blank before a port", second("zk2: 2888:3888")),
  wrong("a blank between the ports", second("zk2:2888 :3888")),
  wrong("a blank before `;`", after(" ;2181")),
  wrong("a blank after `;`", after("; 2181")),
  wrong("a blank after the host", second("zk2 :2888:3888")),
];

const ports: readonly Kind[] = [
  wrong("no value", second("")),
  wrong("no ports", second("zk2")),
  wrong("a colon without ports", second("zk2:")),
  wrong("only the client port", second("zk2:2181")),
  wrong("one port and a role", fourth("zk4:2888:observer")),
  wrong("one port with `electionAlg=0`", all(replace(/:3888/g, ""), set("electionAlg=0"))),
  wrong("an empty port", second("zk2::3888")),
  wrong("a third port", replace(/:3888/g, "$&:2181")),
  wrong("the client port first", second("zk2:2181:2888:3888")),
  wrong("a third port and a role", fourth("zk4:2888:3888:2181:observer")),
  wrong("equal ports", second("zk2:2888:2888")),
  wrong("a port above 65535", second("zk2:2888:388888")),
  wrong("a negative port", second("zk2:-2888:3888")),
  wrong("the quorum port 0", second("zk2:0:3888")),
  wrong("the election port 0", second("zk2:2888:0")),
  wrong("a letter in a port", second("zk2:2888:388B")),
  wrong("the names of the manual as ports", second("zk2:peer_port:leader_port")),
  wrong("a range of ports", second("zk2:2888-3888")),
  wrong("a comma between the ports", second("zk2:2888,3888")),
  wrong("a semicolon between the ports", second("zk2:2888;3888")),
  wrong("two colons between the ports", second("zk2:2888::3888")),
  wrong("blanks instead of colons", second("zk2 2888 3888")),
  fine("leading zeros in a port", second("zk2:02888:3888")),
  fine("a final colon", after(":")),
];

const roles: readonly Kind[] = [
  fine("`:observer`", fourth("zk4:2888:3888:observer")),
  fine("`:OBSERVER`", fourth("zk4:2888:3888:OBSERVER")),
  fine("`:Participant`", after(":Participant")),
  wrong("a misspelled role", fourth("zk4:2888:3888:obsever")),
  wrong("the role `follower`", after(":follower")),
  wrong("the role `arbiter`", after(":arbiter")),
  wrong("a semicolon before the role", fourth("zk4:2888:3888;observer")),
  wrong("a blank instead of the colon before the role", fourth("zk4:2888:3888 observer")),
  wrong("the role before the ports", fourth("zk4:observer:2888:3888")),
  wrong("the role after the client port", fourth("zk4:2888:3888;2181:observer")),
  wrong("a colon between the role and the client port", after(":participant:2181")),
];

const clients: readonly Kind[] = [
  fine("`;PORT`", replace(/:3888/g, "$&;2181")),
  fine("`;HOST:PORT`", all(remove("clientPort"), replace(/:3888/g, "$&:participant;0.0.0.0:2181"))),
  fine("a final `;`", replace(/:3888/g, "$&;")),
  fine("a final `;` after the client port", replace(/:3888/g, "$&;2181;")),
  wrong("a blank after a final `;`", after("; ")),
  wrong("two client ports", after(";2181;2281")),
  wrong("only a TLS port", after(";;2281")),
  wrong("an invalid TLS port", after(";2181;tls")),
  wrong("a client host without a port", after(";0.0.0.0")),
  wrong("a client port above 65535", after(";218111")),
  wrong("a comma before the client port", after(",2181")),
  wrong("a client address with two ports", after(";zk2:2181:2281")),
];

const needsFlag = { dependsOnHost: "a JVM flag enables several addresses" };

const addresses: readonly Kind[] = [
  fine("IPv6 in brackets", second("[2001:db8::2]:2888:3888")),
  fine("an IPv6 client address", after(";[::]:2181")),
  wrong("IPv6 without brackets", second("2001:db8::2:2888:3888")),
  wrong("an IPv6 client address without brackets", after(";:::2181")),
  wrong("an unclosed bracket", second("[2001:db8::2:2888:3888")),
  wrong("several addresses", after("|zk5:2888:3888"), needsFlag),
  wrong(
    "several addresses with the option in zoo.cfg",
    all(after("|zk5:2888:3888"), set("multiAddress.enabled=true")),
    needsFlag,
  ),
  wrong("several addresses with different roles", after(":participant|zk5:2888:3888:observer")),
  wrong("several hosts before the ports", second("zk2|zk5:2888:3888"), { harm: "the host name can't be resolved" }),
  wrong("a final `|`", after("|")),
  wrong("an empty host", second(":2888:3888")),
  wrong("a user before the host", second("root@zk2:2888:3888")),
  wrong("a URL", second("tcp://zk2:2888:3888")),
  wrong("a final slash", after("/")),
  wrong("a loopback address among others", second("localhost:2888:3888")),
];

const notation: readonly Kind[] = [
  wrong("a comment", after(" # rack 2")),
  wrong("a comment after the role", fourth("zk4:2888:3888:observer # remote")),
  wrong("a comment with `//`", after(" // rack 2")),
  wrong("a comment with `;`", after(" ; rack 2")),
  wrong("double quotes", second('"zk2:2888:3888"')),
  wrong("single quotes", second("'zk2:2888:3888'")),
  wrong("quotes around the host", second('"zk2":2888:3888')),
  wrong("a final comma", after(",")),
  wrong("`==`", second("=zk2:2888:3888")),
  wrong("servers separated by commas", replace(/\nserver\.[23]=/g, ",")),
  wrong("servers separated by semicolons", replace(/\nserver\.[23]=/g, ";")),
  wrong("all servers on one line", replace(/\n(?=server\.[23])/g, " ")),
  wrong("a missing line break", replace(/\n(?=server\.3)/, "")),
  harmless("server line: a single line", "standalone", only("zk1:2888:3888")),
  kind("server line: a single line with one port", "standalone", only("zk1:2888")),
  kind("server line: a single line without ports", "standalone", only("zk1")),
  kind("server line: a single line with a trailing blank", "standalone", only("zk1:2888:3888 ")),
];

export const serverLines: readonly Kind[] = [
  ...keys,
  ...blanks,
  ...ports,
  ...roles,
  ...clients,
  ...addresses,
  ...notation,
];
