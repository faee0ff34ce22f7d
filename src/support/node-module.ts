// For the modules of Node.js that most commands don't need: an `import` would load them at every start.
import { createRequire } from "node:module";

export function nodeModule(name: `node:${string}`): unknown {
  return createRequire(`${import.meta.dirname}/`)(name);
}
