// Settings that make Mesos exit at startup or have no effect. From its sources; most were also tested with 1.11.0.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";

function found(role: string, settings: string, os = "debian10", mesos = "1.11.0") {
  const text = `cluster c { os = ${os}  versions { mesos = ${mesos} } }
node m[1..3] at 10.0.0.[1..3]
node a[1..20] at 10.0.1.[1..20]
ensemble main on m[1..3]
masters on m[1..3] { ${role === "masters" ? settings : ""} }
agents on a[1..20] { ${role === "agents" ? settings : ""} }
`;
  return specificDiagnosticsOf(text).map((each) => `${each.code.code}: ${inWords(each).message}`);
}

test.each([
  ["authenticate_http_readonly = true", "option-required", "http_credentials"],
  ["authenticate_http_readwrite = true", "option-required", "http_credentials"],
  ['authenticate_http_executors = true  jwt_secret_key = "/k"', "option-required", "http_credentials"],
  ["isolation = [linux/devices]", "option-required", "filesystem/linux"],
  ["isolation = [volume/host_path]", "option-required", "filesystem/linux"],
  ["isolation = [filesystem/linux, volume/csi]", "option-required", "csi_plugin_config_dir"],
  ['csi_plugin_config_dir = "/c"', "option-required", "volume/csi"],
  ['network_cni_config_dir = "/c"', "option-required", "network_cni_plugins_dir"],
  [
    "isolation = [filesystem/linux]  image_providers = [docker]  executor_registration_timeout = 5min",
    "option-required",
    "docker/runtime",
  ],
  ["seccomp_profile_name = x", "setting-risky", "--enable-seccomp-isolator"],
  ["isolation = [network/ports]", "setting-risky", "--enable-network-ports-isolator"],
  ["eth0_name = eth1", "setting-risky", "--with-network-isolator"],
  ["recover = cleanup", "setting-risky", "kills all tasks"],
  ["recovery_timeout = 0s", "setting-risky", "kills all tasks"],
  ["disk_watch_interval = 0s", "setting-risky", "`disk_watch_interval = 0s` repeats"],
  ["executor_registration_timeout = 0s", "out-of-range", "more than"],
  ["enforce_container_disk_quota = true", "setting-ineffective", "disk/du"],
  ["docker_mesos_image = mesos", "setting-ineffective", "`docker` in `containerizers`"],
  [
    "containerizers = [docker]  isolation = [linux/devices]  executor_registration_timeout = 5min",
    "setting-ineffective",
    "only the `mesos` containerizer",
  ],
])("agents with %s: %s", (settings, code, words) => {
  expect(found("agents", settings)).toEqual([expect.stringMatching(`^${code}: .*${words}`)]);
});

test.each([
  ['agent_removal_rate_limit = "0/10mins"', "wrong-type", "1/10mins"],
  ["registry_fetch_timeout = 0s", "out-of-range", "more than"],
  ["zk_session_timeout = 0s", "out-of-range", "more than"],
  ["max_executors_per_agent = 5", "setting-risky", "--with-network-isolator"],
  ["allocation_interval = 0s", "setting-risky", "keeps a CPU busy"],
  [
    "authenticate_http_frameworks = true  http_framework_authenticators = basic",
    "option-required",
    "requires `credentials`",
  ],
])("masters with %s: %s", (settings, code, words) => {
  expect(found("masters", settings)).toEqual([expect.stringMatching(`^${code}: .*${words}`)]);
});

test.each([
  ["isolation = [linux/capabilities]", "debian10", "1.11.0", 0],
  ["isolation = [linux/capabilities]", "rhel9", "1.11.0", 1],
  ["isolation = [linux/capabilities]", "debian12", "1.11.0-0.9.0", 0],
  ["isolation = [disk/xfs]", "centos7", "1.11.0", 1],
  ["isolation = [disk/xfs]  packaging = apache", "centos7", "1.11.0", 0],
])("agents with %s on %s, Mesos %s: %i", (settings, os, mesos, count) => {
  expect(found("agents", settings, os, mesos)).toHaveLength(count);
});

test.each([
  ["masters", 'min_allocatable_resources = ""'],
  ["masters", "roles = [prod, prod]"],
  ["agents", "perf_duration = 2min"],
  ["agents", "authenticatee = foo"],
  ["agents", "http_executor_domain_sockets = true"],
])("%s with %s start", (role, settings) => {
  expect(found(role, settings).filter((each) => !/^(?:setting-ineffective|option-deprecated):/.test(each))).toEqual([]);
});

const tls = 'LIBPROCESS_SSL_ENABLED = true  LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"';

test.each([
  [`${tls}  LIBPROCESS_SSL_VERIFY_SERVER_CERT = true`, ["setting-risky"]],
  [`${tls}  LIBPROCESS_SSL_VERIFY_SERVER_CERT = true  LIBPROCESS_SSL_VERIFY_IPADD = true`, []],
  [`${tls}  LIBPROCESS_SSL_VERIFY_SERVER_CERT = false`, []],
  ['LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"', ["setting-ineffective"]],
])("agents with the variables %s: %j", (variables, codes) => {
  const about = found("agents", `environment { ${variables} }`).filter((each) => each.startsWith("setting-"));
  expect(about.map((each) => each.replace(/:.*/, ""))).toEqual(codes);
});
