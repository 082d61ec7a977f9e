/**
 * Where a trust file's logs answer (docs/format/README.md#addresses). Like the additions, the addresses are the `kind`
 * of an entry of `registers` that vouches for nothing, so that a verifier that does not know them skips them. They have
 * an entry of their own, because the mere presence of the additions changes who counts as independent.
 */
import { exactObject, looseObject, textMatching, v } from "../json/json-schema.ts";
import { parseTrustMember, text } from "../json/trust-schemas.ts";

export interface NotaryAddress {
  /** The log's origin. */
  readonly origin: string;
  /** The notary that answers for the log, without a trailing slash. */
  readonly url: string;
}

const carrier = { name: "addresses", chainId: 1, contract: `0x${"00".repeat(20)}` };
const carrierSchema = looseObject({ name: v.literal(carrier.name), kind: looseObject({ notaries: v.unknown() }) });
const urlSchema = textMatching(isNotaryAddress, "an address like https://notary.example.gov");
const addressesSchema = looseObject({ notaries: v.array(exactObject({ origin: text, url: urlSchema })) });

/** A question tells which document somebody holds, so plain http is allowed only within one machine. */
export function isNotaryAddress(address: string): boolean {
  const url = URL.parse(address);
  if (url === null || `${url.origin}${url.pathname}`.replace(/\/+$/, "") !== address) return false;
  return url.protocol === "https:" || /^http:\/\/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/.test(url.origin);
}

export function encodeAddresses(notaries: readonly NotaryAddress[]): object {
  return { ...carrier, kind: { notaries } };
}

/** Separates the addresses from the other entries of `registers`. @throws MALFORMED_TRUST_FILE */
export function splitAddresses(entries: readonly unknown[] = []): {
  readonly registers: readonly unknown[];
  readonly addresses: readonly NotaryAddress[];
} {
  const isCarrier = (entry: unknown): entry is { kind: unknown } => v.is(carrierSchema, entry);
  return {
    registers: entries.filter((entry) => !isCarrier(entry)),
    addresses: entries
      .filter(isCarrier)
      .flatMap(({ kind }) => parseTrustMember(kind, "addresses", addressesSchema).notaries),
  };
}
