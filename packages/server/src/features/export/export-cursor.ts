/**
 * Where an export stands. The client holds it between pages, so any notary of a database can continue. It is encrypted
 * and authenticated, since the notary signs its counts in the end, and its position may be a sealed record's number.
 */
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { AttestryError } from "@attestry/core";

export interface ExportCursor {
  /** In milliseconds of Unix time. */
  readonly startedAt: number;
  /** How many erasures there had been by then. */
  readonly erasureCount: number;
  /** The registers that are still to be read. */
  readonly registers: readonly string[];
  /** The last record that was read from the first of `registers`. */
  readonly afterRecord?: string | undefined;
  readonly hasReportedSeal?: boolean | undefined;
  /** The vault's objects at this index of the log and above have been read. */
  readonly beforeIndex?: number | undefined;
  /** Set once all objects are read: the position of the last case that was read, or 0. */
  readonly casePosition?: number | undefined;
  /** The hash of the inventory so far. */
  readonly chain: string;
  readonly counts: Readonly<Record<"records" | "versions" | "files" | "cases" | "problems", number>>;
}

const nonceBytes = 12;
const tagBytes = 16;

/** @param exporter who may continue with it */
export function encodeCursor(cursor: ExportCursor, key: Uint8Array, exporter: string): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv("aes-256-gcm", key, nonce).setAAD(Buffer.from(exporter));
  const ciphertext = Buffer.concat([cipher.update(JSON.stringify(cursor)), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), ciphertext]).toString("base64url");
}

/** @throws CONFLICT_EXISTS for another exporter's cursor, and for one that this notary did not make */
export function parseCursor(text: string, key: Uint8Array, exporter: string): ExportCursor {
  const bytes = Buffer.from(text, "base64url");
  try {
    const decipher = createDecipheriv("aes-256-gcm", key, bytes.subarray(0, nonceBytes), { authTagLength: tagBytes });
    decipher.setAAD(Buffer.from(exporter)).setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
    return JSON.parse(
      String(Buffer.concat([decipher.update(bytes.subarray(nonceBytes + tagBytes)), decipher.final()])),
    );
  } catch (cause) {
    throw new AttestryError("CONFLICT_EXISTS", "You cannot continue this export. Begin it again.", { cause });
  }
}
