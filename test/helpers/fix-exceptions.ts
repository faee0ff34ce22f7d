// The diagnostics that have no quick fix, grouped by the reason.

/** A code, and a part of the diagnostic's text if the reason applies only to some of the code's diagnostics. */
export type FixException = string | readonly [code: string, text: RegExp];

export const fixExceptions: Readonly<Record<string, readonly FixException[]>> = {
  // PENDING: delete this group once the fixes that declare a cluster, node or ensemble exist.
  "the fix has to add a declaration": [
    "ensemble-missing",
    "masters-missing",
    "missing-cluster",
    ["empty-selector", /no node matches/],
  ],

  "the help names several alternatives": [
    "address-unmapped",
    "certificates-invalid",
    "cluster-overlap",
    "credentials-mismatch",
    "duplicate-setting",
    "empty-value",
    "ensemble-external",
    "ensemble-observers",
    ["group-wrong", /to one of the groups/],
    "init-unsupported",
    "install-incomplete",
    "ip-missing",
    ["jvm-mismatch", /, or use IPv4/],
    ["jvm-refused", /increase `heap`, or/],
    ["not-in-enum", /valid values/],
    "null-literal",
    "option-conflict",
    "package-conflict",
    "packaging-unsupported",
    "prefix-release",
    "role-conflict",
    "secret-interpreted",
    "secret-shared",
    ["setting-fatal", /a power of two/],
    "unterminated-string",
    ["unused-declaration", /has no role/],
    "value-inherited",
    ["zk-session-timeouts", /, or raise/],
  ],

  "either of two places can be the mistake": [
    "duplicate-name",
    "duplicate-value",
    "gpus-mismatch",
    "limits-disagree",
    "masters-regions",
    "members-differ",
    "options-disagree",
    "peer-authentication",
    "peer-tls",
    "reference-cycle",
    "value-refused",
    ["zk-timing", /common values/],
  ],

  "only the user has the address or the host": [
    "address-duplicate",
    "address-loopback",
    "ensemble-single",
    "external-two-servers",
    "failure-domain",
    "firewall-no-clients",
    "firewall-source",
    "masters-single",
    "plaintext-port",
    "tasks-unrestricted",
    ["value-doubtful", /correct the address/],
    "zk-ipv6",
  ],

  "only the user has the credentials or the certificate": [
    "certificate-address",
    "client-authentication",
    "credentials-missing",
    "framework-insecure",
    ["option-required", /= …/],
    "requirement-unmet",
    "secret-exposed",
    "tls-incomplete",
  ],

  "only the user has the name, path, number or reason": [
    "account-missing",
    ["allow-malformed", /has no reason/],
    "attribute-altered",
    "backup-at-risk",
    "dns-invalid",
    "field-missing",
    "file-missing",
    "include-not-found",
    "installation-invalid",
    "limit-exceeded",
    "path-clash",
    "path-emptied",
    "path-system",
    "pattern-literal",
    "resources-shared",
    "version-newer",
  ],

  "the value is invalid, and the intended one is unknown": [
    "attributes-malformed",
    "myid-unknown",
    "name-malformed",
    "number-unsupported",
    "out-of-range",
    "pattern-malformed",
    "resources-malformed",
    "role-invalid",
    "value-too-long",
    "wrong-type",
    "zk-malformed",
  ],

  "the value has to be rewritten in another notation": ["environment-reserved", "section-replaced"],

  "the change is outside the cluster file": [
    "client-incompatible",
    "conflict-marker",
    "include-invalid",
    ["invisible-character", /\.txt contains/],
    "java-unsupported",
    "login-unusable",
    "service-not-enabled",
    "version-end-of-life",
  ],

  "the edit would hide a typo, as in `10.0.0.[1..13]` or `ports = [3000..32000]`": [
    ["address-count", /4 addresses for 3 nodes/],
    "resources-port-clash",
  ],

  "the help recommends allowing the diagnostic": ["myid-range", "myid-zero"],

  "the help names no edit": [
    "agents-outdated",
    ["field-unknown", /available up to/],
    ["module-missing", /available since/],
    "option-deprecated",
    "option-removed",
    "setting-ineffective",
    "setting-risky",
  ],

  "the fix would add an error, because the example already has the declaration": [["unknown-declaration", /`master`/]],
};
