/** The notary's own time stamp authority. Its key and certificates are created with the first stamp, and stored. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { isAttestryError, parsePemCertificates, type Signer } from "@attestry/core";
import { encodePem } from "@attestry/core/certificates";
import type { Logger } from "pino";
import { openOrCreateSigner, type Passphrase } from "../keys/file-signer.ts";
import { readPrivateFile, writePrivateFile } from "../system/private-file.ts";
import { createTimeStampAuthority, type TimeStampAuthority } from "./authority.ts";
import { createAuthorityCertificates } from "./certificates.ts";

export interface OpenAuthorityOptions extends Passphrase {
  /** Folder of the keys. */
  readonly folder: string;
  readonly origin: string;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

export interface OpenedAuthority extends TimeStampAuthority {
  /** The certificates, PEM, the authority's first and its root last: clients trust the root. */
  certificates(): Promise<string>;
}

/**
 * anyPolicy (RFC 5280 §4.2.1.4): the operator has no written policy. An OID made from a UUID would be too long for Go's
 * parser.
 */
const policy = "2.5.29.32.0";
const years = 20;

export function openTimeStampAuthority(options: OpenAuthorityOptions): OpenedAuthority {
  let opening: Promise<{ authority: TimeStampAuthority; pem: string }> | undefined;
  const opened = (): NonNullable<typeof opening> => {
    opening ??= open(options);
    opening.catch(() => {
      opening = undefined; // the next request tries again
    });
    return opening;
  };
  return {
    respond: async (request) => (await opened()).authority.respond(request),
    certificates: async () => (await opened()).pem,
  };
}

async function open(options: OpenAuthorityOptions): Promise<{ authority: TimeStampAuthority; pem: string }> {
  const { folder, now, logger, passphrase } = options;
  const signer = await openOrCreateSigner(join(folder, "tsa.pem"), { algorithm: "ES256", passphrase });
  const path = join(folder, "tsa-certificates.pem");
  const pem = (await readIfThere(path)) ?? (await makeCertificates(signer, path, options));
  const authority = createTimeStampAuthority({ signer, chain: parsePemCertificates(pem), policy, now, logger });
  return { authority, pem };
}

async function makeCertificates(authority: Signer, path: string, options: OpenAuthorityOptions): Promise<string> {
  const { folder, origin, now, passphrase } = options;
  const root = await openOrCreateSigner(join(folder, "tsa-root.pem"), { algorithm: "ES256", passphrase });
  const notBefore = now() - 60;
  const notAfter = notBefore + years * 365 * 86_400;
  // X.509 limits the length of the name; the random part still distinguishes the roots of two logs.
  const name = `${origin.slice(0, 39)} ${randomBytes(4).toString("hex")}`;
  const made = await createAuthorityCertificates({ root, authority: authority.publicKey, name, notBefore, notAfter });
  const pem = [made.leaf, made.root].map((der) => encodePem("CERTIFICATE", der)).join("");
  await writePrivateFile(path, pem);
  return pem;
}

async function readIfThere(path: string): Promise<string | undefined> {
  try {
    return await readPrivateFile(path);
  } catch (error) {
    if (isAttestryError(error) && error.code === "NOT_FOUND") return undefined;
    throw error;
  }
}
