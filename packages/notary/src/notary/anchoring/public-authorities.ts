/** The public time stamp authorities that an office can turn on with one answer, and the pace at which they are asked. */
import { encodeUtf8, parseCertificateFile } from "@attestry/core";
import { authorityIdOf } from "@attestry/core/internal/trust-signers";
import type { LedgerConfig } from "./ledger-config.ts";
import { digiCertRoot, sectigoRoot } from "./public-authority-roots.ts";
import { timeStampAuthority } from "./time-stamps.ts";

export interface PublicAuthority {
  /** Who runs it. The trust file and verdicts use this name. */
  readonly organization: string;
  readonly url: string;
  /** Root certificates in DER. */
  readonly roots: readonly Uint8Array[];
  /** The least time between two requests, whether they succeed or not. */
  readonly minPauseMs: number;
  /** The time between two stamps while the log grows. */
  readonly everyMs: number;
}

/** Sectigo asks scripts for 15 seconds between requests. We know of no figure from DigiCert. */
const pace = { minPauseMs: 60_000, everyMs: 300_000 };

export function listPublicAuthorities(): PublicAuthority[] {
  const parseRoots = (pem: string): Uint8Array[] => parseCertificateFile(encodeUtf8(pem));
  return [
    { organization: "DigiCert", url: "http://timestamp.digicert.com", roots: parseRoots(digiCertRoot), ...pace },
    { organization: "Sectigo", url: "http://timestamp.sectigo.com", roots: parseRoots(sectigoRoot), ...pace },
  ];
}

export function configurePublicAuthority({ organization, ...settings }: PublicAuthority): LedgerConfig {
  const signers = settings.roots.map(authorityIdOf);
  return {
    ...timeStampAuthority({ ...settings, everyEntries: Number.POSITIVE_INFINITY }),
    readMembers: async () => [{ name: organization, signers, isOwn: false }],
  };
}
