// Compiles the load check into a shell function, because hosts may have no Java compiler.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

const root = join(import.meta.dirname, "..");
const source = join(root, "targets/runtime/host/lib/LoadCheck.java");

/** Needs `javac` from a JDK up to version 19, but only after the source has changed. */
function printLoadClass(list) {
  const digest = createHash("sha256").update(readFileSync(source, "utf8").replaceAll("\r\n", "\n")).digest("hex");
  const header = `# LoadCheck.java (${digest.slice(0, 16)}), compiled by \`npm run generate\`.\n`;
  const current = existsSync(join(root, list)) ? readFileSync(join(root, list), "utf8") : "";
  if (current.startsWith(header)) return current;
  const folder = mkdtempSync(join(tmpdir(), "mesosc-"));
  try {
    execFileSync("javac", ["--release", "7", "-Xlint:-options", "-g:none", "-d", folder, source], { stdio: "inherit" });
    const encoded = gzipSync(readFileSync(join(folder, "LoadCheck.class")), { level: 9 }).toString("base64");
    return `${header}
print_load_class() {
  printf %s '${encoded.replaceAll(/.{120}/g, "$&\n")}' | base64 -d | gzip -d
}
`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const loadClassFiles = { "targets/runtime/host/lib/load-class.generated.sh": printLoadClass };
