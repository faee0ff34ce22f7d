// Compiles the Java code that runs on hosts into shell functions, because hosts may have no Java compiler.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";

const root = join(import.meta.dirname, "..");

/**
 * Needs `javac` and `jar` from a JDK of version 17 to 19, but only after the source has changed. `pack` turns the class file into
 * the bytes that the shell function prints.
 */
function printFunction(generated: string, source: string, name: string, pack: typeof readClass): string {
  const text = readFileSync(join(root, source), "utf8").replaceAll("\r\n", "\n");
  const digest = createHash("sha256").update(text).digest("hex");
  const header = `# ${basename(source)} (${digest.slice(0, 16)}), compiled by \`npm run generate\`.\n`;
  const current = existsSync(join(root, generated)) ? readFileSync(join(root, generated), "utf8") : "";
  if (current.startsWith(header)) return current;
  const folder = mkdtempSync(join(tmpdir(), "mesosc-"));
  try {
    const options = ["--release", "7", "-Xlint:-options", "-g:none", "-d", folder];
    execFileSync("javac", [...options, join(root, source)], { stdio: "inherit" });
    const bytes = pack(folder, `${basename(source, ".java")}.class`);
    const encoded = gzipSync(bytes, { level: 9 }).toString("base64");
    return `${header}
${name}() {
  printf %s '${encoded.replaceAll(/.{120}/g, "$&\n")}' | base64 -d | gzip -d
}
`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function readClass(folder: string, file: string): Buffer {
  return readFileSync(join(folder, file));
}

/** A reproducible jar: uncompressed, with a fixed date, and without the JDK's name in its manifest. */
function packAgent(folder: string, file: string): Buffer {
  // ZooKeeper 3.4 runs on Java 6, which wouldn't start with a newer agent. This javac can't target it, but the formats are the same.
  const classFile = readClass(folder, file);
  classFile.writeUInt16BE(50, 6);
  writeFileSync(join(folder, file), classFile);
  mkdirSync(join(folder, "META-INF"));
  writeFileSync(join(folder, "META-INF/MANIFEST.MF"), `Premain-Class: ${basename(file, ".class")}\n`);
  const options = ["--create", "--no-manifest", "--no-compress", "--date=2020-01-01T00:00:00Z", "--file=agent.jar"];
  execFileSync("jar", [...options, "META-INF/MANIFEST.MF", file], { cwd: folder, stdio: "inherit" });
  return readFileSync(join(folder, "agent.jar"));
}

export const javaClassFiles = {
  "targets/runtime/host/lib/load-class.generated.sh": (path: string): string =>
    printFunction(path, "targets/runtime/host/lib/LoadCheck.java", "print_load_class", readClass),
  "targets/runtime/host/exit/jar.generated.sh": (path: string): string =>
    printFunction(path, "targets/runtime/host/exit/ExitOnLogError.java", "print_agent_jar", packAgent),
};
