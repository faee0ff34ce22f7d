// credentials-plaintext: a framework that sends its password over HTTP to masters that also accept HTTPS.
import { listOf } from "../../catalog/condition.ts";
import { advise, assignment, together, type Advice } from "../../diagnostics/advice.ts";
import { settingOf, type Cluster, type Role } from "../../model/cluster.ts";
import { findKnownEnabled, tlsVariablesOf } from "../../model/tls/libprocess-tls.ts";
import { optionsWith } from "../../model/option-relations.ts";
import { hasValue } from "../../model/option-values.ts";
import { roleTitle } from "../../model/role-title.ts";
import { declareCheck } from "../check.ts";
import { targetAdvice } from "../member-advice.ts";

export default declareCheck({
  code: "credentials-plaintext",
  severity: "warning",
  existingFiles: {},
  title: "password in plaintext despite TLS",
  why: `Mesos-DNS, mesos-compose and M3s use HTTP Basic authentication, and have their own TLS options. With LIBPROCESS_SSL_SUPPORT_DOWNGRADE, the masters also accept plaintext. A framework without TLS then works, but anyone on the network can read its password.`,
  bad: `
cluster c { os = debian12  versions { mesos = 1.11.0 } }
masters on m[1..3] {
  environment {
    LIBPROCESS_SSL_ENABLED           = true
    LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true
    LIBPROCESS_SSL_KEY_FILE          = "/etc/mesos/key.pem"
    LIBPROCESS_SSL_CERT_FILE         = "/etc/mesos/cert.pem"
    LIBPROCESS_SSL_CIPHERS           = "ECDHE-RSA-AES128-GCM-SHA256:AES128-SHA"
  }
}
framework mesos-compose on m1 {
  MESOS_MASTER   = "m1:5050"
  MESOS_USERNAME = compose
  MESOS_PASSWORD = secret("env:PASSWORD")
  ^^^^^^^^^^^^^^ sent in plaintext
}`,
  good: ["= compose", "= compose\n  MESOS_SSL      = true\n  SKIP_SSL       = false"],
  context: { environment: { PASSWORD: "moon-42" } },
  *run(cluster) {
    const { masters, frameworks } = cluster;
    // If the masters accept only TLS, the framework gets `tls-mismatch`.
    const acceptsBoth = masters?.members.some((master) =>
      (["if", "unless"] as const).every((by) => findKnownEnabled(master.environment, tlsVariablesOf(master), by)),
    );
    if (acceptsBoth !== true) return;
    for (const role of frameworks) {
      const { tls, registration: { credential = "", secrets = [] } = {} } = role.target.contracts;
      if (tls === undefined) continue;
      const [password] = role.members
        .filter((member) => hasValue(member, tls, "true") === false)
        .flatMap((member) => [credential, ...secrets].flatMap((name) => settingOf(member, name)?.keySpan ?? []));
      if (password === undefined) continue;
      yield {
        span: password,
        message: `${roleTitle(role)} sends its password in plaintext, although the masters have TLS`,
        label: "sent in plaintext",
        help: together(
          [advise`set ${assignment(role, tls, "true")}`, ...requiredWith(tls, role, cluster)],
          ", and then ",
        ),
      };
    }
  },
});

/** The advice for the options that have no safe default once `option` is set, such as `SKIP_SSL`. */
function requiredWith(option: string, role: Role, cluster: Cluster): readonly Advice[] {
  return optionsWith(role.target, "unsafeDefault").flatMap(({ name, unsafeDefault }) => {
    const member = role.members.find(({ settings }) => !settings.has(name));
    const isAffected = listOf(unsafeDefault?.when).some((condition) => condition.option === option);
    return (isAffected && member !== undefined ? targetAdvice(cluster, member, unsafeDefault?.help) : undefined) ?? [];
  });
}
