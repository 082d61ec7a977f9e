/**
 * A certificate authority for agencies, with a root and an issuing certificate. It serves revocation lists and OCSP.
 */
import { execFileSync } from "node:child_process";
import { KeyObject, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import {
  extendedKeyUsage,
  extension,
  type Issued,
  type IssueOptions,
  issue,
  issuerAddresses,
  KeyUsageFlags,
  pem,
  revocationList,
} from "../../core/test-kit/certificates.ts";

export interface AgencyCertificate {
  /** Paths: the chain as PEM, and the key. */
  readonly file: string;
  readonly keyFile: string;
  readonly certificates: readonly Uint8Array[];
  readonly serial: string;
  /** For `attestry seal` and `attestry up`. */
  readonly options: readonly string[];
}

export interface CertifyOptions extends Pick<IssueOptions, "kind" | "keys" | "notAfter"> {
  /** The revocation source that the certificate names. OCSP needs openssl. Default: the list. */
  readonly revocation?: "list" | "ocsp" | "none";
}

export interface TestCertificateAuthority {
  readonly url: string;
  readonly rootFile: string;
  readonly issuing: Issued;
  /** The serial numbers of revoked certificates; a test may add to the set. */
  readonly revoked: Set<string>;
  /** If set, it replaces every answer. An empty one is sent with the status 503. */
  answer: Uint8Array | undefined;
  /** The common name is `name`, and its files are named after it. */
  certify(name: string, options?: CertifyOptions): Promise<AgencyCertificate>;
}

const day = 86_400;

export async function startCertificateAuthority(
  scope: { after(clean: () => void): void },
  folder: string,
): Promise<TestCertificateAuthority> {
  const now = Math.floor(Date.now() / 1000);
  const server = createServer(async (request, response) => {
    const body = authority.answer ?? (await respond(request.url ?? "", await buffer(request)));
    response.writeHead(body.length === 0 ? 503 : 200, { connection: "close" }).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  scope.after(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const dates = { notBefore: now - day, notAfter: now + 30 * day };
  const ca = { ...dates, ca: {}, usage: KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign };
  const root = await issue({ ...ca, subject: "C=US, O=State, CN=State Root" });
  const extensions = issuerAddresses({ issuer: `${url}/root.crt`, list: `${url}/root.crl` });
  const issuing = await issue({ ...ca, subject: "C=US, O=State, CN=State Issuing CA", by: root, extensions });
  const responder = await issue({
    ...dates,
    subject: "C=US, O=State, CN=State Responder",
    by: issuing,
    extensions: [extendedKeyUsage("1.3.6.1.5.5.7.3.9"), extension("1.3.6.1.5.5.7.48.1.5", false, Uint8Array.of(5, 0))],
  });
  const serials: string[] = [];

  function write(name: string, content: string | Uint8Array): string {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  }
  const keyOf = ({ keys }: Issued) => KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" });

  async function respond(path: string, request: Uint8Array): Promise<Uint8Array> {
    if (path === "/root.crl") return revocationList(root, ["01"], now - 60);
    if (path === "/issuing.crl") return revocationList(issuing, ["01", ...authority.revoked], now - 60);
    const rows = serials.map((serial) => {
      const [state, since] = authority.revoked.has(serial) ? ["R", "200101000000Z"] : ["V", ""];
      return `${[state, "491231235959Z", since, serial, "unknown", `/CN=${serial}`].join("\t")}\n`;
    });
    const files = {
      "-index": write("ca-index.txt", rows.join("")),
      "-CA": write("ca-issuing.pem", pem(issuing.der)),
      "-rsigner": write("ca-responder.pem", pem(responder.der)),
      "-rkey": write("ca-responder.key", keyOf(responder)),
      "-reqin": write("ca-request.der", request),
    };
    return execFileSync("openssl", ["ocsp", ...Object.entries(files).flat(), "-ndays", "1", "-respout", "-"], {
      stdio: "pipe",
    });
  }

  const authority: TestCertificateAuthority = {
    url,
    rootFile: write("ca-root.pem", pem(root.der)),
    issuing,
    revoked: new Set(),
    answer: undefined,
    async certify(name, { revocation = "list", ...options } = {}) {
      const addresses = { list: { list: `${url}/issuing.crl` }, ocsp: { ocsp: `${url}/ocsp` }, none: {} };
      const leaf = await issue({
        ...dates,
        ...options,
        subject: `C=US, O=Kent County, CN=${name}`,
        by: issuing,
        usage: KeyUsageFlags.digitalSignature | KeyUsageFlags.nonRepudiation,
        extensions: issuerAddresses({ issuer: `${url}/issuing.crt`, ...addresses[revocation] }),
      });
      const serial = new X509Certificate(leaf.der).serialNumber;
      serials.push(serial);
      const certificates = [leaf.der, issuing.der, root.der];
      const file = write(`${name}.pem`, pem(...certificates));
      const keyFile = write(`${name}.key`, keyOf(leaf));
      return { file, keyFile, certificates, serial, options: ["--pdf-certificate", file, "--pdf-key", keyFile] };
    },
  };
  return authority;
}
