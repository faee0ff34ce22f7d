// Keeps the clients' PKCS#12 stores in step with their certificates.
import { randomBytes } from "node:crypto";
import type { Certificates } from "./assess.ts";
import { createKeyStore, createTrustStore, storeMatches } from "./containers.ts";
import type { Entry, Inventory } from "./inventory.ts";
import { companionsOf } from "./layout.ts";

/** Does nothing for a client that has no stores, unless they are requested. */
export async function updateStores(
  { directory }: Inventory,
  entry: Entry,
  trusted: Certificates,
  { isRequested, check }: { readonly isRequested: boolean; readonly check: boolean },
): Promise<void> {
  const { required, key, chain } = entry;
  const { keyStore, trustStore, password: passwordFile } = companionsOf(required.file);
  if (!directory.has(passwordFile)) {
    if (!isRequested && !directory.has(keyStore)) return;
    directory.write(passwordFile, randomBytes(18).toString("hex"));
  }
  if (key === undefined) return;
  const password = String(directory.read(passwordFile)).replace(/\r?\n$/, "");
  // Java rejects other passwords.
  if (!/^[ -~]+$/.test(password))
    throw directory.damaged(
      passwordFile,
      "is not one line of printable ASCII characters",
      "choose such a password, or remove the file to get a random one",
    );
  const isCurrent = async (file: string, certificates: Certificates): Promise<boolean> => {
    const content = directory.read(file);
    return content !== undefined && (await storeMatches(content, certificates, password));
  };
  const [hasChain, hasCas] = [await isCurrent(keyStore, chain), await isCurrent(trustStore, trusted)];
  if (!hasChain) directory.write(keyStore, await createKeyStore(required.name, key, chain, password));
  if (!hasCas) directory.write(trustStore, await createTrustStore(trusted, password));
  const changed = check ? "outdated" : "written";
  entry.stores = { keyStore, trustStore, passwordFile, state: hasChain && hasCas ? "current" : changed };
}
