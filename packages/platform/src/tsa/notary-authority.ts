/** The notary's own time stamp authority. Its key and certificates are created at its first request, and stored. */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { AttestryError, equalBytes, parsePemCertificates, type Signer } from "@attestry/core";
import { encodePem } from "@attestry/core/certificates";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { type Certificate, parseCertificate } from "@attestry/core/timestamp";
import type { Logger } from "pino";
import { createFileSigner, openOrCreateSigner, type Passphrase } from "../keys/file-signer.ts";
import { readPrivateFile, writePrivateFile } from "../system/private-file.ts";
import { createAuthorityCertificates, createRevocationList } from "./authority-certificates.ts";
import { createTimeStampAuthority, type TimeStampAuthority } from "./time-stamp-authority.ts";

export interface NotaryAuthorityOptions extends Passphrase {
  /** Folder of the keys. */
  readonly folder: string;
  readonly origin: string;
  /** A new certificate names the revocation list at this address. */
  readonly publicUrl?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** When its result changes, the keys are loaded again. */
  readonly getKeysVersion?: () => unknown;
  readonly logger: Logger;
}

export interface NotaryAuthority extends TimeStampAuthority {
  /** The certificates, PEM, the authority's first and its root last: clients trust the root. */
  certificates(): Promise<string>;
  /** The root's current revocation list, DER. @throws NOT_FOUND when the root's key is not here */
  revocationList(): Promise<Uint8Array>;
}

export interface AuthorityRoot {
  readonly certificate: Certificate;
  readonly key: Signer;
}

interface LoadedAuthority {
  readonly authority: TimeStampAuthority;
  readonly pem: string;
  readonly root: AuthorityRoot | undefined;
}

/**
 * anyPolicy (RFC 5280 §4.2.1.4): the operator has no written policy. An OID made from a UUID would be too long for Go's
 * parser.
 */
const anyPolicyOid = "2.5.29.32.0";
const validityYears = 20;

export function createNotaryAuthority(options: NotaryAuthorityOptions): NotaryAuthority {
  let loading: Promise<LoadedAuthority> | undefined;
  let keysVersion: unknown;
  const ensureLoaded = (): NonNullable<typeof loading> => {
    if (keysVersion !== options.getKeysVersion?.()) loading = undefined;
    keysVersion = options.getKeysVersion?.();
    loading ??= loadAuthority(options);
    loading.catch(() => {
      loading = undefined; // harmless: awaited elsewhere; the next request tries again
    });
    return loading;
  };
  return {
    respond: async (request) => (await ensureLoaded()).authority.respond(request),
    certificates: async () => (await ensureLoaded()).pem,
    async revocationList() {
      const { root } = await ensureLoaded();
      if (root !== undefined) return createRevocationList(root.certificate, root.key, options.now());
      throw new AttestryError("NOT_FOUND", "This notary does not have the key of its time stamps' root.");
    },
  };
}

async function loadAuthority(options: NotaryAuthorityOptions): Promise<LoadedAuthority> {
  const { folder, now, logger, passphrase } = options;
  const signer = await openOrCreateSigner(join(folder, "tsa.pem"), { algorithm: "ES256", passphrase });
  const path = join(folder, "tsa-certificates.pem");
  const pem = (await ignoreNotFound(readPrivateFile(path))) ?? (await createCertificates(signer, path, options));
  const chain = parsePemCertificates(pem);
  const root = await loadAuthorityRoot(chain, options);
  const authority = createTimeStampAuthority({ signer, chain, policy: anyPolicyOid, now, logger });
  return { authority, pem, root };
}

/** Undefined when the operator has removed the root's key, or got the certificate from another issuer. */
export async function loadAuthorityRoot(
  chain: readonly Uint8Array[],
  options: Pick<NotaryAuthorityOptions, "folder" | "passphrase">,
): Promise<AuthorityRoot | undefined> {
  const key = await ignoreNotFound(createFileSigner(join(options.folder, "tsa-root.pem"), options));
  const certificate = chain.map(parseCertificate).at(-1);
  if (key === undefined || certificate?.publicKey === undefined) return undefined;
  return equalBytes(certificate.publicKey.bytes, key.publicKey.bytes) ? { certificate, key } : undefined;
}

export function encodePemChain(chain: readonly Uint8Array[]): string {
  return chain.map((der) => encodePem("CERTIFICATE", der)).join("");
}

async function createCertificates(authority: Signer, path: string, options: NotaryAuthorityOptions): Promise<string> {
  const { folder, origin, publicUrl, now, passphrase } = options;
  const root = await openOrCreateSigner(join(folder, "tsa-root.pem"), { algorithm: "ES256", passphrase });
  const notBefore = now() - 60;
  const notAfter = notBefore + validityYears * 365 * secondsPerDay;
  // X.509 limits the length of the name; the random part still distinguishes the roots of two logs.
  const name = `${origin.slice(0, 39)} ${randomBytes(4).toString("hex")}`;
  const crlUrl = publicUrl && `${publicUrl}/tsa/crl`;
  const certificates = await createAuthorityCertificates({
    root,
    authority: authority.publicKey,
    name,
    notBefore,
    notAfter,
    crlUrl,
  });
  const pem = encodePemChain([certificates.leaf, certificates.root]);
  await writePrivateFile(path, pem);
  return pem;
}

function ignoreNotFound<T>(reading: Promise<T>): Promise<T | undefined> {
  return reading.catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
}
