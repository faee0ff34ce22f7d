// Effects of Mesos agent options on the agent, its tasks and other services.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../../../src/compiler/diagnostics/describe.ts";
import { specificDiagnosticsOf } from "../../../../helpers/analyze.ts";
import { planBetween } from "../../../../helpers/plan.ts";

const cluster = (
  settings: string,
  release = "1.11.0",
): string => `cluster c { os = centos7  versions { mesos = ${release} } }
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
ensemble main on m*
masters on m*
agents on a* { ${settings} }
`;

function found(settings: string, release?: string): string {
  return specificDiagnosticsOf(cluster(settings, release))
    .map((diagnostic) => inWords(diagnostic).message)
    .join("\n");
}

const images = "isolation = [filesystem/linux, docker/runtime]  launcher = linux  executor_registration_timeout = 5min";
const docker = "containerizers = docker  executor_registration_timeout = 5min";
const disk = (source: string): string =>
  `resources = [{ name: disk, type: SCALAR, scalar: { value: 5 }, disk: { source: ${source} } }]`;
const dns = (mode: string): string =>
  `default_container_dns = { mesos: [{ ${mode} dns: { nameservers: ["10.0.0.9"] } }] }`;
const features = (...types: readonly string[]): string =>
  `agent_features = { capabilities: [${types.map((type) => `{ type: ${type} }`).join(", ")}] }`;
const needed = ["MULTI_ROLE", "HIERARCHICAL_ROLE", "RESERVATION_REFINEMENT", "AGENT_OPERATION_FEEDBACK"];

test.each([
  [`${docker}  docker_mesos_image = "mesosphere/mesos-slave:1.7.1"`, "if the image has an entrypoint"],
  [`${docker}  docker_socket = "unix:///var/run/docker.sock"`, "expected a path such as /var/run/docker.sock"],
  ['resources = "x:{a,b,a}"', 'invalid resource `x`: `"a"` is listed twice'],
  ["resources { x = [a, a] }", "invalid resource `x`: `a` is listed twice"],
  [disk("{ type: PATH }"), "the disk source has no `path`"],
  [disk("{ type: PATH, path: {} }"), "`resources[0].disk.source.path` is missing `root`"],
  [disk("{ type: RAW }"), "invalid value for `resources[0].disk.source.type`: `RAW`"],
  ['attributes { zone = ")(" }', "the agent aborts on unbalanced parentheses"],
  ['attributes { offset = "-5" }', "the agent aborts on negative numbers"],
  [dns("network_mode: HOST,"), "invalid value for `default_container_dns.mesos[0].network_mode`: `HOST`"],
  [dns(""), "`default_container_dns.mesos[0]` is missing `network_mode`"],
  [features(...needed, "AGENT_DRAINING"), "`agent_features.capabilities` is missing RESOURCE_PROVIDER", "1.9.0"],
  ['cgroups_net_cls_secondary_handles = "0x0000,0xffff"', "expected two 16-bit hexadecimal numbers"],
])("agents reject %s", (settings, message, release?: string) => {
  expect(found(settings, release)).toContain(message);
});

test.each([
  ["resources { gpus = 1 }", "`resources` with GPUs requires `gpu/nvidia` in `isolation`"],
  [`${docker}  gc_non_executor_container_sandboxes = true`, "it requires `mesos` in `containerizers`"],
  [`${docker}  http_heartbeat_interval = 10s`, "it requires `mesos` in `containerizers`"],
  ["http_heartbeat_interval = 0s", "sends heartbeats continuously"],
  ['containerizer_path = "/usr/bin/deimos"', "it requires `external` in `containerizers`", "0.22.1"],
  ["executor_reregistration_retry_interval = 5s", "must not be greater than executor_reregistration_timeout"],
  ["gc_disk_headroom = 1", "`gc_disk_headroom = 1` deletes the sandboxes of finished tasks"],
  ["registration_backoff_factor = 0s", "makes the agent send requests to the master continuously"],
  ["checkpoint = false", "`checkpoint = false` kills all tasks whenever the agent restarts", "0.21.2"],
  [`${images}  image_providers = docker  docker_registry = "registry:5000"`, "the value must be a URL such as"],
  ['docker_registry = "https://registry.example.com"', "it requires `docker` in `image_providers`"],
  ['docker_store_dir = "/srv/images"', "it requires `docker` in `image_providers`"],
  ['appc_store_dir = "/srv/images"', "it requires `appc` in `image_providers`"],
  ["image_provisioner_backend = copy", "it requires `image_providers`"],
  ['docker_socket = "/run/docker.sock"', "it requires `docker` in `containerizers`"],
  ["network_cni_metrics = false", "it requires `network_cni_config_dir`"],
  [`${docker}  launcher = posix`, "only the `mesos` containerizer uses it"],
  ["resource_monitoring_interval = 5s", "these agents measure usage only on request", "0.23.0"],
  ['hostname = "${node.name}"  hostname_lookup = true', "it applies only if `hostname` is not set"],
  ["initialize_driver_logging = false", "only frameworks and executors use it"],
  ["revocable_cpu_low_priority = false", "it requires `cgroups/cpu` in `isolation`"],
])("agents accept %s", (settings, message, release?: string) => {
  expect(found(settings, release)).toContain(message);
});

test.each([
  [disk('{ type: MOUNT, mount: { root: "/srv" } }')],
  [`${dns("network_mode: CNI,")}  network_cni_config_dir = "/etc/cni"  network_cni_plugins_dir = "/opt/cni"`],
  ["resources { gpus = 0 }"],
  [`${docker}  resources { gpus = 1 }`],
  [`${docker}  docker_socket = "/run/docker.sock"`],
  [`${images}  image_providers = docker  docker_registry = "https://registry.example.com"`],
  ['attributes { zone = "a(b(c))"  offset = "5" }'],
  ['attributes { offset = "-5" }', "1.7.3"],
  ["gc_disk_headroom = 0.2  hostname_lookup = true"],
])("%s has no diagnostics", (settings, release?: string) => {
  expect(found(settings, release)).toBe("");
});

const tls = 'http_credentials = "/etc/mesos/http"';
const cni = 'network_cni_config_dir = "/etc/cni"  network_cni_plugins_dir = "/opt/cni"';
const sockets = "http_executor_domain_sockets = true";
const executors = `${tls}  authenticate_http_executors = true`;

test.each([
  ["", "cgroups_root = tasks", "agents can neither limit nor kill containers"],
  ['runtime_dir = "/run/a"', 'runtime_dir = "/run/b"', "agents lose track of the containers of task groups"],
  ["launcher = posix", "launcher = linux", "agents can't kill containers that are already running"],
  [sockets, "", "agents kill tasks whose executors use the socket"],
  [
    sockets,
    `${sockets}  domain_socket_location = "/run/a.sock"`,
    "agents kill tasks whose executors use the old socket",
  ],
  [tls, `${executors}  jwt_secret_key = "/k"`, "agents kill running tasks whose executors have no token"],
  [
    `${executors}  jwt_secret_key = "/k"`,
    `${executors}  jwt_secret_key = "/l"`,
    "have a token signed with the old key",
  ],
  [cni, `${cni}  network_cni_root_dir_persist = true`, "agents never release the addresses of containers"],
])("running tasks don't survive the change from '%s' to '%s'", (before, after, problem) => {
  const { unsafe } = planBetween(cluster(before), cluster(after));
  expect(unsafe.map((diagnostic) => inWords(diagnostic).message).join("\n")).toContain(problem);
});

test.each([
  ['runtime_dir = "/run/a"', ""],
  ["", sockets],
  [`${tls}  jwt_secret_key = "/k"`, `${executors}  jwt_secret_key = "/k"`],
])("running tasks survive the change from '%s' to '%s'", (before, after) => {
  expect(planBetween(cluster(before), cluster(after)).unsafe).toEqual([]);
});

test.each([
  ["attributes { rack = r1 }", "review framework constraints that refer to attributes"],
  ["cgroups_enable_cfs = true  isolation = [cgroups/cpu]", "increase `cpus` for tasks that rely on idle CPU time"],
  ["enforce_container_disk_quota = true  isolation = [disk/du]", "set each task's `disk` to at least its actual usage"],
  ['frameworks_home = "/srv/frameworks"', "move the files that tasks fetch by a relative path"],
  ["switch_user = false", "new tasks run as a different user"],
  ["on a1 { advertise_ip = 10.0.9.9 }", "executors connect to it"],
  ['log_dir = "/srv/log"', "update the tools that collect or delete the agent's log files"],
  [
    `${tls}  authenticate_http_readonly = true`,
    "provide credentials to monitoring tools and to users who browse sandboxes in the web interface",
  ],
  [`${tls}  authenticate_http_readwrite = true`, "expect task groups, such as Marathon pods, to fail to start"],
  ['sandbox_directory = "/sandbox"', "check for tasks that use the old path instead of `$MESOS_SANDBOX`"],
])("%s requires action outside the cluster file", (settings, text) => {
  const { outside } = planBetween(cluster(""), cluster(settings));
  expect(outside.map((each) => each.text).join("\n")).toContain(text);
});

test.each([
  ["", "advertise_port = 5052", 1],
  ["advertise_port = 5051", "advertise_port = 5051  port = 5052", 0],
  ["", "advertise_port = 5051", 0],
  ["", "port = 5052", 1],
])("agents register with the port that they advertise: from '%s' to '%s'", (before, after, count) => {
  const refused = planBetween(cluster(before), cluster(after)).decisions.map(({ code }) => code.code);
  expect(refused.filter((code) => code === "identity-changed")).toHaveLength(count);
});

test("agents whose tasks don't survive a change are drained, and the change still requires manual action", () => {
  const { changes, steps, decisions } = planBetween(cluster(""), cluster("cgroups_root = other"));
  expect(changes.map(({ kind }) => kind)).toEqual(["refused", "refused"]);
  expect(steps.map(({ action }) => action)).toEqual(["replace"]);
  expect(decisions.map(({ code }) => code.code)).toEqual(["way-unsafe"]);
});

test("both of Marathon's timeouts must allow for pulling the image", () => {
  const withMarathon = (settings: string): string =>
    specificDiagnosticsOf(
      `${cluster("executor_registration_timeout = 10min", "0.24.1")}framework marathon on m* { version = 0.11.0  ${settings} }`,
    )
      .map((diagnostic) => inWords(diagnostic).message)
      .join("\n");
  expect(withMarathon("task_launch_timeout = 10min")).toContain("task_launch_confirm_timeout");
  expect(withMarathon("task_launch_timeout = 10min  task_launch_confirm_timeout = 10min")).toMatch(
    /^`task_launch_timeout` is deprecated[^\n]*$/,
  );
});
