// Java for servers that a test starts again and again.
import { quickJava } from "../../kit/java.ts";

/** Options for `java` that save a third of a start of ZooKeeper: it verifies no classes, counts nothing, and compiles later. */
export const quickStart = `${quickJava} -Xverify:none -XX:-UsePerfData -XX:CompileThresholdScaling=10`;
