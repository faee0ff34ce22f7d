// Locates a value of the built-in data in its YAML source.
import type { JsonPath } from "../../src/compiler/targets/parse-json.ts";
import { parseYaml, schemaName, wrappedSchemas } from "../../src/compiler/targets/parse-yaml.ts";

/** A YAML node. The children of a mapping are its keys and values, alternating. */
interface YamlNode {
  readonly value: unknown;
  /** Where the node starts, counted from 1. */
  readonly line: number;
  readonly children: readonly YamlNode[];
}

/**
 * The line that defines the value at `path` in the result of `parseYaml`, following aliases and merge keys. If there is no such
 * value, the line of the closest enclosing one.
 */
export function yamlLineAt(text: string, path: JsonPath): number {
  const stack: YamlNode[][] = [[]];
  const definitions = new Map<unknown, YamlNode>();
  parseYaml(text, "", (event, { line, result: value }) => {
    if (event === "open") return void stack.push([]);
    const children = stack.pop() ?? [];
    const node: YamlNode = { value, line: children[0]?.line ?? line + 1, children };
    if (typeof value === "object" && !definitions.has(value)) definitions.set(value, node);
    stack.at(-1)?.push(node);
  });

  function childOf(node: YamlNode, step: string | number): YamlNode | undefined {
    const { children = [] } = definitions.get(node.value) ?? {};
    if (typeof step === "number") return children[step];
    const entry = (key: string): YamlNode | undefined => {
      const index = children.findIndex(({ value }, at) => at % 2 === 0 && value === key);
      const [keyNode, valueNode] = [children[index], children[index + 1]];
      return keyNode && valueNode && { ...valueNode, line: keyNode.line };
    };
    const merged = entry("<<");
    return entry(step) ?? (merged && childOf(merged, step));
  }

  let node = stack[0]?.[0];
  for (const step of [...wrappedSchemas.filter((name) => name === schemaName(text)), ...path]) {
    const child = node && childOf(node, step);
    if (child === undefined) break;
    node = child;
  }
  return node?.line ?? 1;
}
