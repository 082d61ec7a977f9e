/** Self-signed TLS certificates for tests, made by OpenSSL. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Writes `cert.pem` and `key.pem` for this machine.
 * @param days days until expiry; negative for an expired certificate
 */
export function makeCertificate(folder: string, days: string, names = "IP:127.0.0.1,DNS:localhost"): void {
  const openssl = (...args: readonly string[]): void =>
    void execFileSync("openssl", args, { cwd: folder, stdio: "ignore" });
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "key.pem"];
  openssl("req", ...key, "-new", "-out", "request.pem", "-subj", "/CN=localhost");
  writeFileSync(join(folder, "names"), `subjectAltName=${names}`);
  const signed = ["-signkey", "key.pem", "-extfile", "names", "-days", days];
  openssl("x509", "-req", "-in", "request.pem", "-out", "cert.pem", ...signed);
}

export const tls: readonly string[] = ["--tls-cert", "cert.pem", "--tls-key", "key.pem"];
