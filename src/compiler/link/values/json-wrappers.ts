// Recognizes the objects in which Terraform and Ansible wrap a value.
import type { JsonNode } from "../../../support/locate-json.ts";

function fieldOf(node: JsonNode, key: string): JsonNode | undefined {
  return node.kind === "map" ? node.entries.find((entry) => entry.key === key)?.value : undefined;
}

/** The value in an output of `terraform output -json`: `{ "sensitive": false, "type": …, "value": … }`. */
export function outputOf(node: JsonNode): JsonNode | undefined {
  const isOutput = node.kind === "map" && node.entries.every(({ key }) => ["value", "type", "sensitive"].includes(key));
  return isOutput ? fieldOf(node, "value") : undefined;
}

export function isSensitive(node: JsonNode): boolean {
  const flag = outputOf(node) && fieldOf(node, "sensitive");
  return flag?.kind === "scalar" && flag.value === true;
}

/** The value in `{ "__ansible_unsafe": … }`, as `ansible-inventory` prints the strings from an inventory plugin. */
export function unsafeValueOf(node: JsonNode): JsonNode | undefined {
  return fieldOf(node, "__ansible_unsafe");
}
