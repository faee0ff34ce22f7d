// Finds the declared client that an ensemble's X.509 superuser refers to.
import type { ClientAccess } from "./client-access.ts";
import { type Client, certificateSubject } from "./client.ts";

export const x509SuperuserOption = "X509AuthenticationProvider.superUser";

/** Whether the superuser is meant to be this client. A company's CA can add attributes to the requested subject. */
export function refersTo(superuser: string, { name }: Client, { subject }: ClientAccess): boolean {
  return superuser === subject || superuser.split(/\s*[,/]\s*/).includes(certificateSubject(name));
}

/** ZooKeeper compares whole subjects, so such a client is an ordinary user. */
export function isMisnamed(superuser: string, client: Client, access: ClientAccess): boolean {
  return access.subject !== undefined && access.subject !== superuser && refersTo(superuser, client, access);
}
