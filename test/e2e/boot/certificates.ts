// Certificates for the hosts of a test.
import { execFileSync } from "node:child_process";

// With RSA, a freshly started JVM takes twice as long for each connection. boot-instances.test.ts covers RSA keys.
const newKey = "-newkey ec -pkeyopt ec_paramgen_curve:P-256";

const script = `openssl req -x509 ${newKey} -nodes -subj /CN=ca -days "$0" -keyout ca.key -out ca.pem 2>/dev/null
while [ $# -gt 0 ]; do
  openssl req ${newKey} -nodes -subj "/CN=$1" -keyout key.pem -out request.pem 2>/dev/null
  echo "subjectAltName=IP:$2" >names
  openssl x509 -req -in request.pem -CA ca.pem -CAkey ca.key -CAcreateserial -days "$0" -extfile names -out cert.pem 2>/dev/null
  cat key.pem cert.pem >"$1.pem"
  shift 2
done`;

/** Writes `ca.pem`, and `NAME.pem` with the key and the certificate of each host. */
export function certify(folder: string, addresses: Readonly<Record<string, string>>, days = 9): void {
  execFileSync("bash", ["-c", script, String(days), ...Object.entries(addresses).flat()], { cwd: folder });
}
