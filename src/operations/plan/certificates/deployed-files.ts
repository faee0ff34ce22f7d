// Finds the deployed keys and truststores in the certificate directory, because the state file has only their digests.
//
// The digests of secrets are computed with a random key, which a checkout may lack. With `tls = true`, `ServiceRecord.ca` also
// has IDs of the trusted CAs, which need no key. Commas separate the CAs of one truststore, and spaces separate truststores that
// differ.
import type { CompilerHost } from "../../../compiler/link/values/compiler-host.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import type { ServiceChange } from "../../../readers/records/compare.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import { certificateId, storeFiles, storesOf } from "../../../compiler/record/tls-stores.ts";
import { Secret, SecretDigest } from "../../../support/secret.ts";
import { PemFile, truststoreOf } from "./pem-file.ts";

/** The CA's key, temporary files, and the clients' files. */
const neverDeployed = /(?:^|\/)(?:ca\.key$|\.|clients\/|requests\/)/;

/** Replaces the digest in the `before` of each changed store with its file, if the directory has it under any name. */
export function withDeployedFiles(
  services: readonly ServiceChange[],
  cluster: Cluster,
  host: CompilerHost,
): readonly ServiceChange[] {
  let byDigest: ReadonlyMap<string | undefined, PemFile> | undefined;
  let found: Candidates | undefined;
  const resolve = (change: Change, { target, previous }: ServiceChange): Change => {
    const { name, before } = change;
    if (!storeFiles(target).has(name)) return change;
    // A revision or a snapshot has the removed file or its mask, but a rollout could only get that file from the directory.
    if (before instanceof Secret && change.after === undefined) {
      const { files } = (found ??= candidates(services, cluster, host));
      return files.length > 0 ? change : { ...change, before: before.digestWith(() => "") };
    }
    if (!(before instanceof SecretDigest)) return change;
    const { truststores, files } = (found ??= candidates(services, cluster, host));
    // All digests come with the same key, so any one of them can hash the files. Without the key, no lookup matches.
    byDigest ??= new Map([...truststores.values(), ...files].map((file) => [before.digestFor(file), file]));
    // `isOf` is undefined for any text if the digest key is missing or different. The IDs of its CAs then identify a
    // truststore, unless the service has several different ones, in which case the digest stays.
    const needsIds = before.isOf("") === undefined && storesOf(target).some(({ truststore }) => truststore === name);
    return {
      ...change,
      before: (needsIds ? truststores.get(previous?.ca ?? "") : byDigest.get(before.digest)) ?? before,
    };
  };
  return services.map((service) => {
    const names = storeFiles(service.target);
    if (!service.changes.some(({ name }) => names.has(name))) return service;
    return { ...service, changes: service.changes.map((change) => resolve(change, service)) };
  });
}

interface Candidates {
  /** By the IDs of their CAs. Includes the truststores with two CAs that an unfinished rotation has deployed. */
  readonly truststores: ReadonlyMap<string, PemFile>;
  readonly files: readonly PemFile[];
}

function candidates(services: readonly ServiceChange[], cluster: Cluster, host: CompilerHost): Candidates {
  // The directories are relative to the cluster file `from`.
  const { directory, keys, from } = cluster.certificates;
  const files = [directory, ...(keys === undefined ? [] : [keys.directory])].flatMap((folder) =>
    (host.filesBelow?.(folder, from) ?? [])
      .filter((name) => !neverDeployed.test(name))
      .map((name) => new PemFile(host.file(`${folder}/${name}`, from) ?? "")),
  );
  const byId = new Map(files.flatMap(({ certificates }) => certificates).map((each) => [certificateId(each), each]));
  const recorded = new Set(services.flatMap(({ previous }) => previous?.ca?.split(" ") ?? []));
  const complete = [...recorded].filter((ids) => ids.split(",").every((id) => byId.has(id)));
  const truststoreFor = (ids: string): PemFile => truststoreOf(ids.split(",").flatMap((id) => byId.get(id) ?? []));
  return { truststores: new Map(complete.map((ids) => [ids, truststoreFor(ids)])), files };
}
