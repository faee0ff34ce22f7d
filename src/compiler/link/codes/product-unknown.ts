// product-unknown: a client whose product is probably misspelled.
import { declare, fromWords } from "../../diagnostics/code.ts";

export default declare({
  code: "product-unknown",
  severity: "warning",
  title: "unknown client product",
  why: `A client can have any name, but mesosc checks the requirements of known products only, and \`mesosc client-config\` prints only a connection string for the others. A misspelled product would silently lose both. To name a client of a known product, write \`client PRODUCT as NAME\`.`,
  bad: `
client kafak at 10.31.0.0/24 { zk = main/kafka }
       ^^^^^ did you mean \`kafka\`?`,
  good: ["kafak", "kafka"],
  ...fromWords,
});
