/**
 * A mail address is personal data. It is stored, and travels in the link that confirms it, only encrypted (AES-256-GCM)
 * under a key derived from the registers' key.
 */
import { createCipheriv, createDecipheriv, createHash, hkdfSync, randomBytes } from "node:crypto";
import type { Party } from "@attestry/core/register";
import type { CertificateLanguage } from "../../documents/words.ts";
import type { Secrets } from "../secrets/secrets.ts";

export interface Mailbox {
  readonly address: string;
  readonly language: CertificateLanguage;
  /** Random. It ends the subscriptions, whose ids are derived from it. */
  readonly token: string;
  /** The keys that the subscriber has shown a pass for. */
  readonly parties: readonly Party[];
  /** The one public record that they follow. Undefined: whatever concerns their keys, in every register. */
  readonly record?: { readonly register: string; readonly number: string } | undefined;
  /** When the subscriber asked: seconds of Unix time. */
  readonly askedAt: number;
}

const scheme = "mail:";

/** Whether a subscription's address is a sealed mailbox, and not a webhook's. */
export const isMailbox = (url: string): boolean => url.startsWith(scheme);

/** The id of the subscription in that register. The token cannot be computed from it. */
export function subscriptionId(token: string, register: string): string {
  return createHash("sha256")
    .update(JSON.stringify([token, register]))
    .digest()
    .subarray(0, 16)
    .toString("base64url");
}

/** A subscription's own secret outlasts a replacement of the registers' key. */
async function keyOf(secrets: Secrets, id: string): Promise<Uint8Array> {
  return new Uint8Array(hkdfSync("sha256", await secrets.followSecret(id), "", "attestry mailbox", 32));
}

export async function sealMailbox(secrets: Secrets, id: string, mailbox: Mailbox): Promise<string> {
  const nonce = randomBytes(12);
  const cipher = createCipheriv("aes-256-gcm", await keyOf(secrets, id), nonce);
  const text = Buffer.concat([cipher.update(JSON.stringify(mailbox)), cipher.final()]);
  return scheme + Buffer.concat([nonce, text, cipher.getAuthTag()]).toString("base64url");
}

/** Undefined unless `sealMailbox` made the text for that id. */
export async function openMailbox(secrets: Secrets, id: string, sealed: string): Promise<Mailbox | undefined> {
  const [key, bytes] = [await keyOf(secrets, id), Buffer.from(sealed.slice(scheme.length), "base64url")];
  try {
    const decipher = createDecipheriv("aes-256-gcm", key, bytes.subarray(0, 12), { authTagLength: 16 });
    decipher.setAuthTag(bytes.subarray(-16));
    return JSON.parse(
      Buffer.concat([decipher.update(bytes.subarray(12, -16)), decipher.final()]).toString(),
    ) as Mailbox;
  } catch {
    return undefined;
  }
}
