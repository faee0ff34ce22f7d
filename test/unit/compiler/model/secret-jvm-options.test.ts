// A secret among the JVM options changes nothing but its own option, whether it is available or missing.
import { expect, test } from "vitest";
import { portsOf } from "../../../../src/compiler/model/network/ports.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const forms = {
  options: (words: readonly string[]) => `jvm { options = ${JSON.stringify(words)} }`,
  JVMFLAGS: (words: readonly string[]) => `environment { JVMFLAGS = "${words.join(" ")}" }`,
  JAVA_TOOL_OPTIONS: (words: readonly string[]) => `environment { JAVA_TOOL_OPTIONS = "${words.join(" ")}" }`,
};

function resultOf(settings: string, environment: Record<string, string>, firewall = "nftables") {
  const source = `cluster c { os = debian12  firewall = ${firewall} }
let p = secret("env:P")
node z[1..3] at 10.0.0.[1..3]
client app at 10.1.0.0/24 { zk = main/app }
ensemble main on z* { ${settings} }`;
  const { cluster, diagnostics } = analysisOf(source, { environment, withoutSecrets: !("P" in environment) });
  const member = cluster?.roles[0]?.members[0];
  return {
    ports: member && portsOf(member).map(({ port }) => port),
    settings: member && [...member.settings.keys()],
    codes: diagnostics.filter(({ code }) => !/^(?:secret-|.*unused)/.test(code.code)).map(({ code }) => code.code),
  };
}

const jmx = "-Dcom.sun.management.jmxremote";

test.for(Object.entries(forms))("a secret in %s is treated like a harmless property", ([, form]) => {
  const others = [[], [`${jmx}.port=9010`, `${jmx}.rmi.port=9011`], ["-Dzookeeper.admin.enableServer=false"]];
  for (const more of ["", "metrics = true"]) {
    for (const words of others) {
      const expected = resultOf(`${form([...words, "-Da=b"])} ${more}`, {});
      expect(expected.ports).toContain(2181);
      for (const environment of [{ P: "-Da=b" }, {}]) {
        expect(resultOf(`${form([...words, "-Da=${p}"])} ${more}`, environment)).toEqual(expected);
        // A secret that is a whole option can make a warning uncertain.
        const { codes, ...whole } = resultOf(`${form([...words, "${p}"])} ${more}`, environment);
        expect(expected).toMatchObject({ ...whole, codes: expect.arrayContaining(codes) });
      }
    }
  }
});

test("a property with a secret or a different value isn't taken for an enabled one", () => {
  const codesWith = (value: string) => resultOf(forms.options([`-Dzookeeper.ssl.ocsp=${value}`]), { P: "false" }).codes;
  expect(codesWith("${p}").filter((code) => !codesWith("false").includes(code))).toEqual([]);
});

test("a property that a secret may set isn't reported as missing", () => {
  const codesWith = (...words: string[]) => resultOf(forms.options([`${jmx}.port=9010`, ...words]), {}, "none").codes;
  expect(codesWith("-Da=${p}")).toContain("firewall-jmx");
  expect(codesWith("${p}")).not.toContain("firewall-jmx");
  expect(codesWith(`${jmx}.rmi.port=\${p}`)).not.toContain("firewall-jmx");
});
