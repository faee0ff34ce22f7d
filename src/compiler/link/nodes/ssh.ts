// Reads the cluster's `ssh` section. OpenSSH passes users and jump hosts to a shell, and Ansible treats them as templates.
import { plainText } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { SshSection } from "../../model/cluster.ts";
import type { LinkContext } from "../context.ts";
import { readOptions } from "../roles/sections.ts";
import { sectionOptions } from "../values/language-settings.ts";

/** A domain user has one backslash, `CORP\me`, which is harmless in a shell between two letters. */
export function isSshUser(text: string): boolean {
  return /^(?:\w[\w.-]*\\)?\w[\w.@-]*$/.test(text);
}

/** `[USER@]HOST[:PORT]`, or several of them with commas. */
export function isJump(text: string): boolean {
  return text.split(",").every((hop) => {
    const match = /^(?:\w[\w.@-]*@)?(?:\w[\w.-]*|\[[\da-f:.]+\])(?::([1-9]\d*))?$/i.exec(hop);
    return match !== null && Number(match[1] ?? 0) <= 65535;
  });
}

export function readSshSection(context: LinkContext): SshSection | undefined {
  const entries = context.cluster.block.sections.get("ssh")?.entries;
  if (entries === undefined) return undefined;
  const readName = (name: string, isValid: (text: string) => boolean): string | undefined => {
    const entry = entries.get(name);
    const datum = entry && context.resolver.datum(entry.value, undefined);
    if (datum === undefined) return undefined;
    const text = plainText(datum) ?? "";
    if (isValid(text)) return text;
    return rejectValue(datum, { name }, sectionOptions.ssh.get(name)?.facts.expects ?? "", context.report);
  };
  const others = [...entries.values()].filter(({ key }) => key !== "user" && key !== "jump");
  const written = readOptions("ssh", others, undefined, context);
  const [sudo, port] = [written.get("sudo"), written.get("port")];
  return {
    user: readName("user", isSshUser),
    sudo: sudo === undefined ? undefined : sudo.text === "true",
    jump: readName("jump", isJump),
    port: port && Number(port.text),
  };
}
