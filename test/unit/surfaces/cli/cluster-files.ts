// Cluster files for tests of the command line.

export const validCluster = `cluster c { os = debian12  firewall = none }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3]
`;

/** Has no diagnostics at all. Masters would have a notice about their log files. */
export const currentCluster = validCluster.replace("\nmasters on m[1..3]", " { packaging = tarball  version = 3.9.7 }");

/** Has an error: the quorum is not a majority. */
export const invalidCluster = validCluster.replace(
  "masters on m[1..3]",
  'masters on m[1..3] { quorum = 1  log_dir = "/var/log/mesos" }',
);

/** Has a warning: an unused group. */
export const clusterWithWarning = `${currentCluster}group unused = m1\n`;
