// Versions of daemons that are bundled with another product, such as Confluent Platform.
import type { LayoutFacts, BundledVersion, DaemonTarget } from "../target.ts";

/** The daemon version in each version of the product. Undefined if the daemon is installed on its own. */
export function productVersions(
  { images }: DaemonTarget,
  { partOf }: LayoutFacts,
): readonly BundledVersion[] | undefined {
  return typeof partOf === "string" ? images.find(({ names }) => names.includes(partOf))?.partOf : partOf;
}
