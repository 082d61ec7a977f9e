/**
 * `renewals` in a trust file: which algorithms are considered weak, since when, and whose renewals are accepted in
 * their place.
 */
import { asObject, asTexts, asTime, attempt, refuse } from "../trust-members.ts";
import { parsePemCertificates } from "../x509/pem.ts";

export const renewalHashes = ["SHA3-512", "SHA-512"] as const;
export type RenewalHash = (typeof renewalHashes)[number];

/** The most renewals in one proof file, including nested ones. */
export const maxRenewals = 32;

export interface RenewalRule {
  /** Seconds since 1970: a renewal counts if it was made before then. */
  readonly before: number;
  /** Names of keys that are trusted for a renewal's time. */
  readonly keys: readonly string[];
  /** DER certificates of time stamp authorities that are trusted for a renewal's time. */
  readonly timeStampRoots: readonly Uint8Array[];
  /** The hash algorithm that a renewal must use; undefined if any will do. */
  readonly hash: RenewalHash | undefined;
  /** Whether the file itself must have been hashed again. */
  readonly content: boolean;
  /**
   * If root certificates are listed, only time stamps under them need the renewal. If the list is empty, every proof
   * needs it.
   */
  readonly weakRoots: readonly Uint8Array[];
}

export function asRenewalHash(name: unknown): RenewalHash | undefined {
  return renewalHashes.find((one) => one === name);
}

/** @throws MALFORMED_TRUST_FILE */
export function parseRenewalRule(value: unknown, at: number): RenewalRule {
  const jsonPath = `renewals[${at}]`;
  const rule = asObject(value, jsonPath, ["before", "keys", "timeStampRoots", "hash", "content", "weakRoots"]);
  const roots = (name: string): Uint8Array[] =>
    asTexts(rule[name], `${jsonPath}.${name}`).flatMap((pem) =>
      attempt(`${jsonPath}.${name}`, () => parsePemCertificates(pem)),
    );
  const [keys, timeStampRoots] = [asTexts(rule["keys"], `${jsonPath}.keys`), roots("timeStampRoots")];
  if (keys.some((key) => !/^ML-DSA-87:[\w-]{86}$/.test(key)))
    refuse(`${jsonPath}.keys`, "a key is named as attestry renew prints it: ML-DSA-87:…");
  if (keys.length + timeStampRoots.length === 0) refuse(jsonPath, "it names neither keys nor timeStampRoots");
  const hash = asRenewalHash(rule["hash"]);
  if (hash !== rule["hash"]) refuse(`${jsonPath}.hash`, `it must be ${renewalHashes.join(" or ")}`);
  const { content = false } = rule;
  if (typeof content !== "boolean") refuse(`${jsonPath}.content`, "it must be true or false");
  return {
    before: asTime(rule["before"], `${jsonPath}.before`),
    keys,
    timeStampRoots,
    hash,
    content,
    weakRoots: roots("weakRoots"),
  };
}
