// A secret in a command or a JVM option is quoted for each shell that parses it, and reported for other interpreters.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { secretVariablesOf } from "../../../../src/compiler/model/unit-directives.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

/** `§` stands for the secret, which is missing if `password` is undefined. */
function analysisWith(settings: string, password: string | undefined) {
  const source = `cluster c { os = debian12 }
let p = secret("env:P")
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings.replaceAll("§", "${p}")} }`;
  return analysisOf(source, password === undefined ? { withoutSecrets: true } : { environment: { P: password } });
}

const unit = (command: string): string => `service { ExecStartPre = ${JSON.stringify(command)} }`;
const after = (command: string): string => `backup { to = "/backup"  after = ${JSON.stringify(command)} }`;

function variableFor(command: string, password: string): string {
  const member = analysisWith(unit(command), password).checked?.roles[0]?.members[0];
  return reveal((member && secretVariablesOf(member)[0]?.text) ?? "");
}

function severitiesFor(settings: string, password: string | undefined): readonly string[] {
  const { diagnostics } = analysisWith(settings, password);
  return diagnostics.filter(({ code }) => code.code === "secret-interpreted").map(({ code }) => code.severity);
}

const punctuation = Array.from("!\"#$%&'()*,:;<=>?@[\\]^`{|}~ ");
const passwords = [...punctuation.flatMap((each) => [`${each}a`, `a${each}`]), punctuation.join(""), "{a,b}", "$(id)"];

test.for(["§", "'§'", '"§"', '"$(printf %s §)"', '"`printf %s "§"`"'])("shells read any password in %s", (word) => {
  const command = `/bin/sh -c ${JSON.stringify(`echo ${word.replace("%", "%%")}`)}`;
  const lines = passwords.map((each) => `printf '%s\\n' ${word.replace("§", () => variableFor(command, each))}`);
  for (const shell of ["sh", "bash"])
    expect(spawnSync(shell, ["-c", lines.join("\n")], { encoding: "utf8" }).stdout).toBe(`${passwords.join("\n")}\n`);
});

test.for([
  "/bin/sh -c 'echo pw=§'",
  "-@/bin/bash name -euo pipefail -c 'echo §'",
  "/bin/true ; /usr/bin/env A=b dash -c echo\\x20§",
  "/usr/bin/sudo -u mysql sh -c 'echo §'",
  "/bin/su - zk -s /bin/sh -c 'echo §'",
  "/sbin/runuser -l zk '--command=echo §'",
  "/usr/bin/ssh -i /key host -T echo §",
  "/usr/bin/watch -g -n 5 'echo §'",
  "/usr/bin/watch -x sh -c 'echo §'",
  "/usr/bin/docker exec app sh -c 'echo §'",
  "/bin/bash +x --rcfile /etc/rc -c 'echo §'",
  "/opt/wrapper bash -lc 'echo §'",
  "/usr/sbin/gosu zk ssh host echo §",
  "/usr/bin/script -qec 'echo §' /dev/null",
])("%s quotes only a password that needs it", (command) => {
  expect(variableFor(command, "Xk7;Qm2")).toBe("'Xk7;Qm2'");
  expect(variableFor(command, "a+b/c=!#%@^,.-")).toBe("a+b/c=!#%@^,.-");
  expect(severitiesFor(unit(command), undefined)).toEqual([]);
});

test.for([
  "/usr/bin/curl -u zk:§ -c a§",
  "/bin/sh -c §",
  "/bin/sh /script -c a§",
  `/bin/sh -c 'echo "$1"' sh a§`,
  `/bin/sh -c "echo '§'"`,
  "/usr/bin/env PW=§ sh -c true",
  "/sbin/runuser -u zk -- curl -c a§",
  "/usr/bin/sshpass -p § ssh host true",
  "/usr/bin/python3 /script.py -c a§",
  "/usr/bin/mysql -ujoe -p§",
])("%s gets the password unchanged", (command) => {
  expect(variableFor(command, "Xk7;Qm2")).toBe("Xk7;Qm2");
  expect(severitiesFor(unit(command), "Xk7;Qm2")).toEqual([]);
});

test.for([
  [unit(`/usr/bin/python3 -c "login('§')"`), "a;$b", "it's"],
  [unit(`/bin/sh -c "perl -e 'login(\\"§\\")'"`), "it's", "a@b"],
  [unit("/usr/bin/env -S 'login §'"), "a-b", "a b"],
  [unit("/usr/bin/sudo -iu zk login §"), "a;b", "a$b"],
  [unit("/bin/sed -i s|PASSWORD|§| /etc/app"), "a/b", "a|b"],
  [unit("/bin/bash -c \"echo $'§'\""), "ab", "a\\b"],
  [after(`psql -h db -c "alter user zk password '§'"`), "a;\\b", "it's"],
  [after(`psql -c "alter user zk password E'§'"`), "a;b", "a\\b"],
  [after(`echo login § | sh`), "ab", "a;b"],
  [after(`printf "zk:§" >/file`), "a;b", "a%b"],
  [`software { command = "awk 'BEGIN { print \\"§\\" }'" }`, "a b", 'a"b'],
] as const)("%s is an error only for a password that breaks it", ([settings, harmless, harmful]) => {
  expect(severitiesFor(settings, harmful)).toEqual(["error"]);
  for (const password of [harmless, undefined]) expect(severitiesFor(settings, password)).toEqual(["information"]);
});

test.for([
  [`environment { JVMFLAGS = "-Da=§" }`, "it's;$", "a b"],
  [`environment { JAVA_TOOL_OPTIONS = "-Da=§" }`, "a;$b", "it's"],
  [`environment { JAVA_TOOL_OPTIONS = "-Da='§'" }`, "a b", "it's"],
] as const)("%s is an error for a password that would be split", ([settings, harmless, harmful]) => {
  expect([harmless, harmful, undefined].map((password) => severitiesFor(settings, password))).toEqual([
    [],
    ["error"],
    [],
  ]);
});

test("a secret can be a list of JVM options in a variable", () => {
  expect(severitiesFor(`environment { JVMFLAGS = "-Da=b §" }`, "-Dc=d -De=f")).toEqual([]);
});
