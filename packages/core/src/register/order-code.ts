/** The code in the address of an order's certified copy: `…/copies/NUMBER?order=HASH.KEY` (docs/format/standing.md#court-orders). */
import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { defaultSubject } from "../statement/statement.ts";

export interface OrderCode {
  /** SHA-256 of the judge's document, in hexadecimal. */
  readonly hash: string;
  /** Only a certified copy has it: 32 hexadecimal digits. */
  readonly key: string;
}

export function encodeOrderCode({ hash, key }: OrderCode): string {
  return `${hash}.${key}`;
}

/** Undefined for any other text. */
export function parseOrderCode(text: string): OrderCode | undefined {
  const [, hash, key] = /^([0-9a-f]{64})\.([0-9a-f]{32})$/.exec(text) ?? [];
  return hash === undefined || key === undefined ? undefined : { hash, key };
}

/**
 * The subject by which a copy's statement vouches for its code, without showing it.
 * @param digest the copy's own
 */
export function orderCodeSubject(code: OrderCode, digest: Uint8Array): string {
  return defaultSubject(sha256(encodeUtf8(`${encodeOrderCode(code)} ${encodeHex(digest)}`)));
}
