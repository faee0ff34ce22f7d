// client-incomplete: a client that doesn't specify what it connects to.
import { declareError, fromWords } from "../../diagnostics/code.ts";

export default declareError({
  code: "client-incomplete",
  title: "incomplete client",
  why: `A known product, such as Kafka, uses the only ensemble by default. Any other client must specify what it connects to: \`zk\` for a ZooKeeper session, or \`uses\` for the ports of roles. Otherwise, mesosc would check nothing for the client, and the firewall would block it.`,
  bad: `
client billing at 10.32.0.7
^^^^^^^^^^^^^^ requires \`zk\` or \`uses\``,
  good: ["10.32.0.7", "10.32.0.7 { zk = main/billing }"],
  ...fromWords,
});
