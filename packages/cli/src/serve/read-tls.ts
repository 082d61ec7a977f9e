/** Reads a server's certificate: PEM files, or one PKCS #12 file (.pfx, .p12) as Windows exports it. */
import { AttestryError, encodePemCertificates, isAttestryError } from "@attestry/core";
import type { ServerOptions } from "@attestry/server";
import { readCertificates, readPem } from "../settings/cli-settings.ts";
import { readPfx, readPfxPassword } from "../settings/read-pfx.ts";

export type TlsCredentials = NonNullable<ServerOptions["tls"]>;

export interface TlsFiles {
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
  readonly tlsPfx?: string | undefined;
  readonly tlsPasswordFile?: string | undefined;
  readonly clientCa?: string | undefined;
}

export const isPfx = (path: string): boolean => /\.(pfx|p12)$/i.test(path);

/** Reads the current contents of the files. @throws USAGE, USAGE_FILE, MALFORMED_CERTIFICATE */
export function readTls({ tlsCert, tlsKey, tlsPfx, tlsPasswordFile, clientCa }: TlsFiles): TlsCredentials | undefined {
  const refuse = (message: string): never => {
    throw new AttestryError("USAGE", message);
  };
  if (tlsPfx !== undefined) {
    if ((tlsCert ?? tlsKey) !== undefined)
      refuse("--tls-pfx contains both the certificate and the key. Leave out --tls-cert and --tls-key.");
    // Node would also accept client certificates from every authority in the file.
    if (clientCa !== undefined) refuse("--client-ca needs PEM files, not --tls-pfx: use --tls-cert and --tls-key.");
    return readPfx(tlsPfx, readPfxPassword(tlsPasswordFile));
  }
  if (tlsCert !== undefined && isPfx(tlsCert)) refuse(`${tlsCert} is PKCS #12. Name it with --tls-pfx instead.`);
  if (tlsPasswordFile !== undefined) refuse("--tls-password-file requires --tls-pfx.");
  if (tlsCert !== undefined && tlsKey !== undefined)
    return {
      cert: readPem(tlsCert),
      key: readPem(tlsKey),
      ...(clientCa !== undefined && { clientCa: readClientCa(clientCa) }),
    };
  if ((tlsCert ?? tlsKey) !== undefined) refuse("--tls-cert and --tls-key require each other.");
  if (clientCa !== undefined) refuse("--client-ca requires --tls-cert and --tls-key.");
  return undefined;
}

function readClientCa(file: string): string {
  try {
    return encodePemCertificates(readCertificates(file));
  } catch (cause) {
    if (!isAttestryError(cause) || cause.code !== "MALFORMED_CERTIFICATE") throw cause;
    throw new AttestryError(cause.code, `--client-ca ${file}: ${cause.message}`, { cause });
  }
}
