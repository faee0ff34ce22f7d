// The script that builds a service's Java keystore. Init systems run it in place of a guard.
import { convertedKeystoreOf, keystoreScriptPath } from "../model/tls/converted-keystore.ts";
import { passedText } from "../model/secret-settings.ts";
import { render } from "../targets/render.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";
import type { InstalledService } from "./installation.ts";
import type { Quoter } from "./quoter.ts";

export function keystoreFiles({ member, service }: InstalledService): Draft[] {
  const keystore = convertedKeystoreOf(member);
  const template = keystore && member.role.target.templates.get(keystore.facts.template);
  if (keystore === undefined || template === undefined) return [];
  const { facts, path, key, certificate, authorities } = keystore;
  const password = member.settings.get(facts.password);
  const home = member.jvm.get("home") ?? member.environment.find(({ name }) => name === "JAVA_HOME");
  const write = (quoter: Quoter): string =>
    render(template, {
      store: quoter.quote({ text: path, origin: member.settings.get(facts.option)?.origin }),
      user: quoter.quote({ text: service.user }),
      key: quoter.quote(key),
      certificate: quoter.quote(certificate),
      authorities: quoter.quote(authorities ?? { text: "/dev/null" }),
      javaHome: quoter.quote(home ?? { text: "" }),
      password: quoter.quote({ text: password === undefined ? "" : passedText(password), origin: password?.origin }),
    });
  const file = { path: keystoreScriptPath(service.name), reader: "shell" } as const;
  const metadata = draftMetadata(file, member, service.name, (text) => text);
  return [createDraft(metadata, write)];
}
