// The manual's commands that no test runs with `follow`. manual.ts describes the selectors.

/** Commands that can't run on a test machine, with the reason. */
export const untestable: Readonly<Record<string, string>> = {
  "docs/containers.md#check-kubernetes-manifests: helm template":
    "It needs Helm and a chart. A test checks manifests on standard input.",
  "docs/containers.md#check-kubernetes-manifests: kustomize build":
    "It needs Kustomize. A test checks manifests on standard input.",
  "docs/mesos/operate.md#upgrade-mesos-and-its-frameworks: install='yum":
    "It needs a Red Hat host, and a repository with Mesos.",
  "docs/reference/performance.md#run-the-benchmark: npm run bench":
    "Its results need an idle machine for ten minutes. A test runs two of its parts.",
  "docs/internals/new-releases.md#survey-the-real-daemons: npm run survey -- zookeeper":
    "It restarts ensembles for every option of three releases, for a person to judge. A test surveys two options.",
};

/** Commands that are the tests themselves. They can have variables and arguments. */
export const testSuites: readonly string[] = [
  "npm test",
  "npm run docs",
  "npm run test:integration",
  "npm run scenarios",
  ".ci/full",
];

/** Commands whose text is in `.ci/run`. */
export const runByCi: readonly string[] = ["README.md#quick-start: npm ci"];
