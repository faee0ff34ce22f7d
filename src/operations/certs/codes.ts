// The errors of `mesosc certs`. Their location is a file in the certificate directory, or a file from a CA.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import type { OutputCode } from "../../compiler/emit/problem.ts";

export const caDates: OutputCode<{ path: string; reason: string; isEarly: boolean }> = {
  code: "certs-ca-validity",
  title: "expiring or invalid CA",
  why: `A certificate is only valid while its CA is, so renewal can't extend it beyond the CA's expiry. mesosc never replaces a CA by itself, because every client has to trust the new one. Replace the CA before it expires, while a rollout without downtime is still possible.`,
  message: ({ path, reason }) => `the CA in ${path} ${reason}`,
  help: ({ isEarly }) =>
    isEarly ? "check this machine's clock" : "replace it with `mesosc certs --new-ca`, and run `mesosc apply`",
};

export const caUnavailable: OutputCode<{ path: string; reason: string; help: string | undefined }> = {
  code: "certs-ca-unavailable",
  title: "CA can't issue certificates",
  why: `The directory already belongs to a CA, but the CA's key or certificate is missing, or they don't match. This is normal in a fresh checkout, because Git ignores keys. The running cluster wouldn't trust a new CA, so mesosc only creates one with --new-ca.`,
  message: ({ path, reason }) => `can't issue certificates: ${path} ${reason}`,
  help: ({ help }) =>
    help ??
    "restore the file and any other missing keys; the files that `mesosc certs` replaced are in previous/\nif the keys are lost, fetch the deployed ones and replace the CA with `mesosc certs --recover --new-ca`\n`mesosc certs --check` needs no keys",
};

export const damaged: OutputCode<{ path: string; reason: string; help: string | undefined }> = {
  code: "certs-damaged",
  title: "unusable file in the certificate directory",
  why: `The file may be the only copy of a key that is still encrypted, or on a volume that isn't mounted. mesosc doesn't treat it as missing, and changes nothing. The same applies if a .crt file is newer than the file with its key, as after a renewal in a different checkout.`,
  message: ({ path, reason }) => `${path} ${reason}`,
  help: ({ help }) => help ?? "restore or decrypt the file; if it is lost, remove it and run `mesosc certs` again",
};

export const gitFailed: OutputCode<{ path: string; reason: string }> = {
  code: "certs-git-failed",
  title: "unreadable Git repository",
  why: `The certificate directory is in a Git repository, but Git couldn't list its files, so a committed key would go unnoticed. In CI, the usual causes are an image without Git, and a checkout that belongs to a different user. The certificates are still issued and checked.`,
  message: ({ path, reason }) => `can't check whether Git tracks the keys in ${path}: ${reason}`,
  help: () => "make sure that `git ls-files` works in that directory",
};

export const interrupted: OutputCode<{ path: string }> = {
  code: "certs-interrupted",
  title: "unfinished update of the certificate directory",
  why: `\`mesosc certs\` first writes all new files to a staging directory, and then moves them into place. A run was interrupted during the second step, so some files are new and others are old. Nothing is lost.`,
  message: ({ path }) => `the last update of ${path} has not finished`,
  help: () => "run `mesosc certs` to complete it",
};

export const keyExposed: OutputCode<{ paths: readonly string[] }> = {
  code: "certs-key-exposed",
  title: "private key that other users can access",
  why: `Anyone who can read a key can pose as its node or client. mesosc creates keys with mode 0600, but copying or restoring them can change the mode.`,
  message: ({ paths }) => `other users can access ${formatList(paths)}`,
  help: () => "restrict the permissions with `chmod 600`",
};

export const keyMissing: OutputCode<{ paths: readonly string[] }> = {
  code: "certs-key-missing",
  title: "certificate or request without its key",
  why: `A certificate or signing request exists, but its private key doesn't. This is normal in a fresh checkout, because Git ignores keys. A new key would need a new signature from your CA, so mesosc only creates one with --renew.`,
  message: ({ paths }) => `private keys are missing: ${formatList(paths)}`,
  help: () =>
    "restore the files, or fetch the nodes' keys from the hosts with `mesosc certs --recover`\nif a key is lost, request a new certificate with `mesosc certs --renew NAME`\n`mesosc certs --check` needs no keys",
};

export const keyTracked: OutputCode<{ paths: readonly string[] }> = {
  code: "certs-key-tracked",
  title: "private key in Git",
  why: `.gitignore has no effect on files that Git already tracks, so everyone with access to the repository can read these keys and their replacements. Files with a \`filter\` attribute, as git-crypt uses, are assumed to be encrypted.`,
  message: ({ paths }) => `Git tracks private files: ${formatList(paths)}`,
  help: () => "untrack them with `git rm --cached`; if they were pushed, replace all keys with `mesosc certs --new-ca`",
};

export const keyUnignored: OutputCode<{ paths: readonly string[] }> = {
  code: "certs-key-unignored",
  title: "private key that Git doesn't ignore",
  why: `The next \`git add\` would add these keys to the repository. The certificate directory has its own .gitignore, which is easily lost when the directory is copied.`,
  message: ({ paths }) => `Git doesn't ignore private files: ${formatList(paths)}`,
  help: () => "run `mesosc certs` to restore the directory's .gitignore, and remove any `!` patterns that match keys",
};

export const otherCluster: OutputCode<{ path: string; owner: string; cluster: string }> = {
  code: "certs-other-cluster",
  title: "certificate of a different cluster",
  why: `Clusters that share a certificate directory would overwrite the certificates of nodes with the same name, and share their keys.`,
  message: ({ path, owner, cluster }) => `${path} belongs to the cluster ${owner}, not to ${cluster}`,
  help: () => "give each cluster its own `directory`; if you renamed the cluster, run `mesosc certs --renew`",
};

export const rejected: OutputCode<{ path: string; reason: string; help: string }> = {
  code: "certs-rejected",
  title: "unusable certificate from a CA",
  why: `CAs often replace the names and usages of a request with those of a template. \`mesosc certs --accept\` verifies each certificate's key, names, usages, dates and chain, so that a mistake doesn't first appear as a failed handshake. The current certificate and the signing request stay in place.`,
  message: ({ path, reason }) => `${path}: ${reason}`,
  help: ({ help }) => help,
};
