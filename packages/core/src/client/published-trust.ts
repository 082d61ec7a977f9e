/**
 * `@attestry/core/internal/published-trust`: the trust file that a notary publishes now, beside the verifier's own. It is
 * the word of the party that is being checked, so no verdict uses it until somebody gives its announced fingerprint.
 */
import { encodeHex, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { compareTrust, type OutdatedTrust } from "../trust/compare-trust.ts";
import { decodeTrustFile, parseTrustFile, type Trust, type TrustedLog } from "../trust/trust-file.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { formatTrustFile, type TrustJson } from "./trust-draft.ts";

export { compareTrust, isDroppedWitness, type OutdatedTrust } from "../trust/compare-trust.ts";
export { describeTrustDifference } from "../trust/describe-trust-difference.ts";

export interface PublishedTrust {
  readonly text: string;
  /** SHA-256 of the served bytes, in hexadecimal. */
  readonly fingerprint: string;
  readonly trust: Trust;
}

/** Members of a trust file that a notary never publishes: they are the verifier's own rules. */
const ownRuleNames = [
  "issuers",
  "issuerRoots",
  "revokers",
  "guards",
  "cameraRoots",
  "evidence",
  "renewals",
  "maxStatusAge",
];

/** @throws UNAVAILABLE_*, NOT_FOUND, MALFORMED_*, UNSUPPORTED_FORMAT */
export async function fetchPublishedTrust(options: HttpOptions): Promise<PublishedTrust> {
  return parsePublishedTrust(await createSend(options)({ path: "/trust.json", maxResponseBytes: 4 * 1024 * 1024 }));
}

/** @throws MALFORMED_*, UNSUPPORTED_FORMAT */
export function parsePublishedTrust(bytes: Uint8Array): PublishedTrust {
  const text = decodeTrustFile(bytes);
  const trust = parseTrustFile(text);
  const [ownRule] = Object.keys(JSON.parse(text)).filter((name) => ownRuleNames.includes(name));
  if (ownRule !== undefined) {
    const message = `The published file has "${ownRule}", which no server writes. Compare its fingerprint with attestry trust show, and copy it over yours by hand.`;
    throw new AttestryError("MALFORMED_TRUST_FILE", message);
  }
  return { text, fingerprint: encodeHex(sha256(bytes)), trust };
}

/** Undefined if the files agree, or if the published one is another agency's. @throws MALFORMED_CERTIFICATE */
export function findOutdatedTrust(own: Trust, { fingerprint, trust }: PublishedTrust): OutdatedTrust | undefined {
  if (!own.logs.some(({ origin }) => hasLog(trust, origin))) return undefined;
  const differences = compareTrust(own, trust);
  return differences.length === 0 ? undefined : { fingerprint, differences };
}

/**
 * The text that replaces the verifier's file: the published one, with the verifier's own rules.
 * @param announced the fingerprint as somebody has typed it from the agency's announcement
 * @throws USAGE if that is no fingerprint; VERIFY_UNTRUSTED if it is another; CONFLICT_EXISTS if a log, its keys or
 *   the report of their theft would be lost
 */
export function updateTrustFile(
  ownText: string,
  published: PublishedTrust,
  announced: string,
): { readonly text: string; readonly keptRules: readonly string[] } {
  if (parseFingerprint(announced) !== published.fingerprint)
    throw new AttestryError(
      "VERIFY_UNTRUSTED",
      "The published file does not have that fingerprint, so yours stays as it is. Check what you typed. If it is right, ask the agency for the file that it has announced, and name that with --from.",
    );
  const ownLogs = parseTrustFile(ownText).logs;
  const lostLog = ownLogs.find(({ origin }) => !hasLog(published.trust, origin));
  if (lostLog !== undefined)
    throw new AttestryError(
      "CONFLICT_EXISTS",
      `The published file lacks the log ${lostLog.origin}, so yours stays as it is. If that log is another agency's, keep one trust file for each agency. Otherwise ask the agency what has become of it.`,
    );
  if (!ownLogs.every((log) => hasKeysOf(published.trust, log)))
    throw new AttestryError(
      "CONFLICT_EXISTS",
      "The published file lacks keys that yours has, or the report that they were stolen, so yours stays as it is. A server forgets both when an older backup is restored. Ask the agency for a file that keeps them, and name that with --from.",
    );
  const ownRules = Object.entries(JSON.parse(ownText) as TrustJson).filter(([name]) => ownRuleNames.includes(name));
  const text =
    ownRules.length === 0
      ? published.text
      : formatTrustFile({ ...JSON.parse(published.text), ...Object.fromEntries(ownRules) });
  return { text, keptRules: ownRules.map(([name]) => name) };
}

function parseFingerprint(typed: string): string {
  const digits = typed.toLowerCase().replace(/sha-?256|[\s:.\p{Pd}\p{Cf}]/gu, "");
  if (/^[0-9a-f]{64}$/.test(digits)) return digits;
  throw new AttestryError(
    "USAGE",
    "A fingerprint has 64 characters, of 0 to 9 and a to f. Take it from the agency's announcement.",
  );
}

function hasKeysOf(
  { logs }: Trust,
  { origin, receiptKeys, stolenSince = Number.POSITIVE_INFINITY }: TrustedLog,
): boolean {
  const kept = logs.filter(
    (log) => log.origin === origin && (log.stolenSince ?? Number.POSITIVE_INFINITY) <= stolenSince,
  );
  return receiptKeys.every((key) => kept.some((log) => log.receiptKeys.some((other) => equalBytes(key, other))));
}

function hasLog({ logs }: Trust, origin: string): boolean {
  return logs.some((log) => log.origin === origin);
}
