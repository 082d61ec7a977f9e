/**
 * Encrypts subscribers' mail addresses, which are personal data, both in storage and in confirmation links. It uses
 * AES-256-GCM with a key derived from the registers' key.
 */

import { createHash, hkdfSync } from "node:crypto";
import { type Schema, tryParseJson, v } from "@attestry/core/internal/schema";
import type { RegisterParty } from "@attestry/core/register";
import type { CertificateLanguage } from "@attestry/notary/internal/pdf-text";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import type { Secrets } from "../store/secrets/secrets.ts";

export interface Mailbox {
  readonly address: string;
  readonly language: CertificateLanguage;
  /** The random token in the unsubscribe link. The subscriptions' ids are derived from it. */
  readonly token: string;
  /** The keys that the subscriber has shown a pass for. */
  readonly parties: readonly RegisterParty[];
  /** The one public record that they follow. Undefined: whatever concerns their keys, in every register. */
  readonly record?: { readonly register: string; readonly number: string } | undefined;
  /** The name or parcel that they follow at a register's counter. */
  readonly name?: { readonly register: string; readonly text: string } | undefined;
  /** When the subscriber asked: seconds of Unix time. */
  readonly askedAt: number;
}

const mailboxSchema: Schema<Mailbox> = v.object({
  address: v.string(),
  language: v.picklist(["en", "es"]),
  token: v.string(),
  parties: v.array(v.string()),
  record: v.optional(v.object({ register: v.string(), number: v.string() })),
  name: v.optional(v.object({ register: v.string(), text: v.string() })),
  askedAt: v.number(),
});

const scheme = "mail:";

/** Whether a subscription's address is an encrypted `Mailbox` rather than a webhook's URL. */
export const isMailbox = (url: string): boolean => url.startsWith(scheme);

/** The id of the subscription in that register. The token cannot be computed from it. */
export function subscriptionIdOf(token: string, register: string): string {
  return createHash("sha256")
    .update(JSON.stringify([token, register]))
    .digest()
    .subarray(0, 16)
    .toString("base64url");
}

/** Derives the key from the subscription's secret, which stays the same when the registers' key is replaced. */
async function deriveKey(secrets: Secrets, id: string): Promise<Uint8Array> {
  return new Uint8Array(hkdfSync("sha256", await secrets.webhookSecretOf(id), "", "attestry mailbox", 32));
}

export async function encryptMailbox(secrets: Secrets, id: string, mailbox: Mailbox): Promise<string> {
  const encrypted = encrypt(await deriveKey(secrets, id), Buffer.from(JSON.stringify(mailbox)));
  return scheme + Buffer.from(encrypted).toString("base64url");
}

/** Decrypts a mailbox. Undefined unless `encryptMailbox` encrypted it for the same id. */
export async function decryptMailbox(secrets: Secrets, id: string, encrypted: string): Promise<Mailbox | undefined> {
  const text = decrypt(await deriveKey(secrets, id), Buffer.from(encrypted.slice(scheme.length), "base64url"));
  return tryParseJson(text, mailboxSchema);
}
