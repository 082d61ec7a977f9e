/** A command beside a notary trusts that notary's own certificate, whoever issued it. */
import { X509Certificate } from "node:crypto";
import tls, { type ConnectionOptions, type PeerCertificate } from "node:tls";
import { AttestryError } from "@attestry/core/errors";
import { readPem } from "./cli-settings.ts";
import { readPfx, readPfxPassword } from "./read-pfx.ts";

export type CertificateFile =
  { readonly pem: string } | { readonly pfx: string; readonly passwordFile: string | undefined };

/** By "host:port". */
const certificateByAddress = new Map<string, { readonly certificate: string; readonly name: string | undefined }>();

/**
 * From now on, this process also accepts the file's first certificate from that server, and from no other. Its names and
 * dates are checked as usual.
 * @param name the host name to check instead of the server's
 * @throws USAGE, USAGE_FILE
 */
export function trustOwnCertificate(server: string, file: CertificateFile, name?: string): void {
  const url = URL.parse(server);
  if (url?.protocol !== "https:") return;
  const { hostname, port } = url;
  const certificate = readCertificate(file);
  if (certificateByAddress.size === 0) wrapConnect();
  certificateByAddress.set(`${hostname.replace(/^\[|\]$/g, "")}:${port || 443}`, { certificate, name });
}

function readCertificate(file: CertificateFile): string {
  if ("pfx" in file) return readPfx(file.pfx, readPfxPassword(file.passwordFile)).cert;
  const text = readPem(file.pem);
  try {
    return new X509Certificate(text).toString();
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${file.pem} has no certificate in PEM.`, { cause });
  }
}

/** Node's `fetch` takes no options for TLS, and its list of authorities accepts only chains that end in a root. */
function wrapConnect(): void {
  const connect = tls.connect as (...args: unknown[]) => tls.TLSSocket;
  tls.connect = (first: unknown, ...rest: unknown[]) => {
    const options = first as ConnectionOptions;
    const { certificate, name } = certificateByAddress.get(`${options.host}:${options.port}`) ?? {};
    if (certificate === undefined) return connect(first, ...rest);
    // A proxy at the same address may have another certificate.
    const ca = [...tls.getCACertificates("default"), certificate];
    return connect(
      {
        ...options,
        ...(name && {
          checkServerIdentity: (_host: string, peer: PeerCertificate) => tls.checkServerIdentity(name, peer),
        }),
        ca,
        allowPartialTrustChain: true,
      },
      ...rest,
    );
  };
}
