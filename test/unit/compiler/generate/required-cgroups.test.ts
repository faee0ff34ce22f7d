// The root cgroup that ClusterD's agent requires. The README's scenario in mesos.scenario.ts runs a task in it.
import { expect, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

test.each([
  ["1.11.0-0.9.0", "", "/sys/fs/cgroup/mesos"],
  ["1.11.0-0.9.0", "cgroups_root = tasks  containerizers = [docker, mesos]", "/sys/fs/cgroup/tasks"],
  ["1.11.0-0.9.0", "launcher = posix", undefined],
  ["1.11.0-0.9.0", "containerizers = [docker]", undefined],
  ["1.11.0-0.9.0", "agent_subsystems = [cpu]", undefined],
  ["1.11.0", "", undefined],
])("the service of an agent %s with `%s` creates %s", (version, settings, expected) => {
  const { checked } = analysisOf(`cluster c { os = debian12  versions { mesos = ${version} } }
node m at 10.0.0.1
node a at 10.0.0.2
ensemble main on m
masters on m
agents on a { ${settings} }`);
  const files = [...generate(checked ?? expect.unreachable()).nodes()].flatMap((tree) => tree.files);
  const text = files.map((file) => (file.kind === "file" ? reveal(file.content) : "")).join("\n");
  expect(/own_directory (\/sys\/fs\/cgroup\S*)/.exec(text)?.[1]).toBe(expected);
});
