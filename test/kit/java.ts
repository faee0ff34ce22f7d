// Java for programs that run for some seconds.

/** Options for `java` that save half of a start of ZooKeeper. */
export const quickJava = [
  "-XX:TieredStopAtLevel=1",
  "-XX:CompileThresholdScaling=10",
  "-XX:+UseSerialGC",
  "-XX:-UsePerfData",
  // Otherwise it says that the next one is deprecated.
  "-XX:-PrintWarnings",
  "-Xverify:none",
].join(" ");
