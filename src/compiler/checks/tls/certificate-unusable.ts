// certificate-unusable: a certificate file that the daemon can't read, or whose private key doesn't match.
import { effectiveText } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { byteLength, type Text } from "../../../support/secret.ts";
import {
  inspectCertificates,
  inspectVariableFiles,
  keyPassword,
  type CertificateFile,
  type Problem,
  type VariableFiles,
  type VariableProblem,
} from "./certificates.ts";
import { declareCertificateCheck } from "../check.ts";

export default declareCertificateCheck({
  code: "certificate-unusable",
  severity: "error",
  // Certificates and keys aren't read from existing files.
  existingFiles: false,
  title: "unusable certificate or key",
  why: `When a Java daemon can't read a certificate or key, it logs a long exception such as "Failed to create KeyManager", "did not find a private key" or "algid parse error, not a sequence". Some daemons start anyway and refuse every connection. mesosc therefore validates the files that it copies to the nodes.

ZooKeeper reads private keys in PKCS#8 format, which starts with BEGIN PRIVATE KEY. Mesos exits if it can't read its certificate or its key, or if the two don't match. Marathon and Chronos require a keystore. mesosc copies only text files, so copy keystores to the nodes yourself, or use \`tls = true\`, which builds Marathon's on the host.

A private key in a truststore is a warning: the file is copied to every node, and only its certificates are needed.`,
  bad: `
framework marathon on m[1..2] {
  ssl_keystore_path     = file("marathon.pem")
                          ^^^^^^^^^^^^^^^^^^^^ expected a JKS keystore
  ssl_keystore_password = secret("env:PASSWORD")
}`,
  good: ['file("marathon.pem")', '"/etc/marathon/marathon.jks"'],
  context: { environment: { PASSWORD: "s3cr3t" }, otherFiles: { "marathon.pem": "-----BEGIN CERTIFICATE-----\n" } },
  *checkFiles(role, reader) {
    // Mesos has separate files for its certificate and its key, which environment variables refer to.
    yield* inspectVariableFiles(role, reader, findMesosProblems);
    // A Java daemon has keystores and truststores, which options refer to.
    yield* inspectCertificates(role, reader, (file) => {
      const problem = findStoreProblem(file);
      const defaultLabel = isKeystore(file) ? "expected a private key and its certificate" : "expected certificates";
      return problem === undefined ? [] : [{ label: defaultLabel, ...problem }];
    });
  },
});

const convertCommand = "openssl pkcs8 -topk8";

/** The words after `BEGIN` in the two forms of a PKCS#8 key. */
const pkcs8 = { plain: "PRIVATE KEY", encrypted: "ENCRYPTED PRIVATE KEY" };

/**
 * Each of these problems makes Mesos exit at startup: see `reinitialize` in libprocess's openssl.cpp. A file is undefined if
 * mesosc doesn't have its content.
 */
function* findMesosProblems({ certificate: certificateFile, key: keyFile }: VariableFiles): Generator<VariableProblem> {
  const certificate = certificateFile?.certificates[0];
  if (certificateFile !== undefined && certificate === undefined)
    yield { file: "certificate", message: "has no certificate", label: "expected BEGIN CERTIFICATE" };
  if (keyFile === undefined) return;
  const noPassword = "";
  const key = keyFile.openKey(noPassword);
  if (keyFile.keyFormat === undefined) {
    yield { file: "key", message: "has no private key", label: "expected BEGIN PRIVATE KEY" };
  } else if (key === undefined) {
    const help = `if the key is encrypted, decrypt it with \`${convertCommand} -nocrypt -in FILE\``;
    yield { file: "key", message: "has a private key that is encrypted or damaged", help };
  } else if (certificate?.checkPrivateKey(key) === false) {
    const label = `the certificate of ${certificate.subject.replaceAll("\n", ", ")}`;
    yield { file: "certificate", message: "has a certificate that doesn't match the private key", label };
  }
}

/** The first problem with a Java daemon's keystore or truststore. Each step assumes that the earlier ones found none. */
export function findStoreProblem(file: CertificateFile): Problem | undefined {
  const formatProblem = checkStoreFormat(file);
  if (formatProblem !== undefined) return formatProblem;
  if (file.pem.certificates.length === 0)
    return { message: "has no certificate", help: "add one in PEM format, which starts with BEGIN CERTIFICATE" };
  return isKeystore(file) ? checkKeystore(file) : checkTruststore(file);
}

/** `facts` has the daemon's requirements for the file. Only for a keystore does it list the accepted key algorithms. */
function isKeystore({ facts }: CertificateFile): boolean {
  return facts.keys !== undefined;
}

/** mesosc copies only text files, so a daemon that expects a binary format such as JKS can't read them. */
function checkStoreFormat({ facts, member }: CertificateFile): Problem | undefined {
  const { format: fixedFormat, type: formatOption } = facts;
  const configuredFormat = formatOption && effectiveText(member, formatOption);
  const format = fixedFormat ?? configuredFormat ?? "PEM";
  if (format === "PEM") return undefined;
  return {
    message: `is in text format, but ${daemonTitle(member)} expects a ${format} keystore`,
    label: `expected a ${format} keystore`,
    option: formatOption,
    help:
      formatOption === undefined
        ? "create one with `openssl pkcs12 -export -in FILE.pem -out FILE.p12`, copy it to the nodes, and specify its path"
        : `set \`${formatOption} = PEM\``,
  };
}

function checkTruststore({ pem }: CertificateFile): Problem | undefined {
  const hasKey = pem.keyFormat !== undefined;
  if (!hasKey) return undefined;
  return {
    severity: "warning",
    message: "has a private key, which doesn't belong in a truststore",
    label: "expected only certificates",
    help: "remove the key from the file: anyone with a CA's key can issue certificates that the cluster trusts",
  };
}

function checkKeystore(file: CertificateFile): Problem | undefined {
  const { keyFormat } = file.pem;
  if (keyFormat === undefined) {
    const help = "put the key and its certificate into one file, for example with `cat NAME.key NAME.crt > NAME.pem`";
    return { message: "has no private key", help };
  }
  if (keyFormat !== pkcs8.plain && keyFormat !== pkcs8.encrypted) {
    return {
      message: `has a private key in a format that ${daemonTitle(file.member)} can't read`,
      label: `starts with BEGIN ${keyFormat}`,
      help: `convert it with \`${convertCommand} -nocrypt -in FILE\`, and replace it in the file`,
    };
  }
  // The password is empty if none is set, and undefined if it is unknown, for example because its secret is missing.
  const password = keyPassword(file.member, file.facts);
  if (password === undefined) return undefined;
  return checkPasswordPresence(file, password) ?? checkKey(file, password);
}

function checkPasswordPresence({ facts, pem }: CertificateFile, password: Text): Problem | undefined {
  const isEncrypted = pem.keyFormat === pkcs8.encrypted;
  const hasPassword = byteLength(password) > 0;
  const passwordOption = facts.passwords?.[0] ?? "";
  if (isEncrypted && !hasPassword) {
    return {
      message: "has an encrypted private key, but no password is set",
      help: `set \`${passwordOption}\`, or remove its password with \`${convertCommand} -nocrypt -in FILE\`, and replace it in the file`,
    };
  }
  if (!isEncrypted && hasPassword) {
    return {
      message: `has an unencrypted private key, but \`${passwordOption}\` is set`,
      help: "remove the password",
      option: passwordOption,
    };
  }
  return undefined;
}

function checkKey({ facts, member, pem }: CertificateFile, password: Text): Problem | undefined {
  const key = pem.openKey(password);
  if (key === undefined) {
    const cause = pem.keyFormat === pkcs8.encrypted ? "is encrypted with a different password" : "is damaged";
    return { message: `has a private key that ${cause}` };
  }
  const algorithm = key.asymmetricKeyType ?? "";
  if (facts.keys?.includes(algorithm) === false)
    return { message: `has a private key of type ${algorithm}, which ${daemonTitle(member)} can't read` };
  // The daemon's own certificate comes first, before those of its CAs.
  if (pem.certificates[0]?.checkPrivateKey(key) === false)
    return { message: "has a private key that doesn't match the certificate" };
  // This warning comes last, so that it doesn't hide an error.
  if (!pem.isPbes2) return undefined;
  return {
    severity: "warning",
    message: `has a private key that ${daemonTitle(member)} can't decrypt with Java 17 or older`,
    label: "encrypted with PBES2",
    help: `encrypt it with \`${convertCommand} -v1 PBE-SHA1-3DES -in FILE\`, and replace it in the file`,
  };
}
