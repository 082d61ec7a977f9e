/**
 * The codes, access tokens and nonces that wallets get. Each holds its own content, encrypted and with an expiry, so
 * nothing is stored, and every notary of a database can read it. The log says which were used.
 */

import { decodeCbor, encodeCbor } from "@attestry/core";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";

/** The credential that a person has requested. */
export interface CredentialOffer {
  readonly id: string;
  readonly register: string;
  readonly number: string;
  /** The version that the person saw. */
  readonly version: number;
  /** The key that they proved to hold. */
  readonly party: string;
}

interface TicketContents {
  readonly code: CredentialOffer;
  readonly token: CredentialOffer;
  readonly nonce: Record<never, never>;
}

/** Seconds for which each is valid. */
export const ticketTtlSeconds = 300;

export interface TicketCodec {
  create<Kind extends keyof TicketContents>(kind: Kind, content: TicketContents[Kind]): string;
  /** `unknown`: this notary did not make it as that kind. */
  read<Kind extends keyof TicketContents>(kind: Kind, text: string): TicketContents[Kind] | "unknown" | "expired";
}

/** @param now whole seconds of Unix time */
export function createTicketCodec(secret: Uint8Array, now: () => number): TicketCodec {
  return {
    create(kind, content) {
      const plaintext = encodeCbor([now() + ticketTtlSeconds, new Map(Object.entries(content))]);
      return Buffer.from(encrypt(secret, plaintext, Buffer.from(kind))).toString("base64url");
    },
    read(kind, text) {
      const plaintext = decrypt(secret, Buffer.from(text, "base64url"), Buffer.from(kind));
      if (plaintext === undefined) return "unknown";
      const [expiresAt, content] = decodeCbor(plaintext) as [number, Map<string, unknown>];
      return now() >= expiresAt ? "expired" : (Object.fromEntries(content) as TicketContents[typeof kind]);
    },
  };
}
