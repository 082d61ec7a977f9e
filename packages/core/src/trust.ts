/**
 * A verifier's trust settings, as a trust file states them (JSON; docs/format/README.md). A verdict names the setting
 * that each check relied on. Anything that the file does not name is not trusted.
 */

import { parseEvmLedger } from "./anchor/evm/trusted.ts";
import type { TrustedLedger } from "./anchor/ledger.ts";
import { parseTrustedLedger } from "./anchor/trusted.ts";
import { equalBytes } from "./bytes.ts";
import { parseThumbprintUri } from "./cose/key.ts";
import { parseTrustedCode, type TrustedCode } from "./evidence/trusted-code.ts";
import type { WitnessRule } from "./note/quorum.ts";
import { parseVerifierKey, signatureType, type VerifierKey } from "./note/vkey.ts";
import { parseRenewalRule, type RenewalRule } from "./renewal/rule.ts";
import { decodeSavedText, isInCodePage } from "./saved-text.ts";
import { guardOf } from "./statement/owners.ts";
import { asCount, asList, asObject, asString, asTexts, asTime, attempt, parseJson, refuse } from "./trust-members.ts";
import { parseQuorum } from "./trust-quorum.ts";
import { parsePemCertificates } from "./x509/pem.ts";

/** A log that may vouch for entries. Every key of `verifierKeys` must have signed a checkpoint. */
export interface TrustedLog {
  /** The first line of its checkpoints. */
  readonly origin: string;
  readonly verifierKeys: readonly VerifierKey[];
  /** RFC 9679 thumbprints (32 bytes each) of the keys that may sign its receipts. */
  readonly receiptKeys: readonly Uint8Array[];
  /** The source of this trust, as the end of a sentence: "the trust file". */
  readonly basis: string;
  /** True if the log's keys are known only from one of its proofs. Anyone can make keys and a proof to match. */
  readonly isNamedByProof?: boolean | undefined;
  /** For keys that were replaced: the size of the last tree that they may sign. */
  readonly lastSize?: number | undefined;
  /**
   * Seconds since 1970. For stolen keys: they count only for trees that a witness, a ledger or a time stamp authority
   * saw before then.
   */
  readonly stolenSince?: number | undefined;
}

export interface TrustedIssuer {
  /** CWT `iss` of the statements. */
  readonly issuer: string;
  /** RFC 9679 thumbprints (32 bytes each) of its keys. */
  readonly keys: readonly Uint8Array[];
}

/** Who runs a log. */
export interface Operator {
  /** The agency's name, such as "Kent County". */
  readonly name?: string | undefined;
  /** RFC 9679 thumbprints (32 bytes each) of the keys that the notary signs, or has signed, its own entries with. */
  readonly keys: readonly Uint8Array[];
}

export interface TrustedOperator extends Operator {
  readonly origin: string;
  /** Who says so: the trust file, or the log in its operator statement. */
  readonly by: "trust_file" | "log";
}

export interface Trust extends WitnessRule {
  /** Two entries with one origin are two generations of its keys. */
  readonly logs: readonly TrustedLog[];
  /** Who runs these logs. Only their keys speak for a log's registers. */
  readonly operators?: readonly TrustedOperator[] | undefined;
  /** Guards, each with the issuer (CWT `iss`) that alone may sign its scans. */
  readonly guards?: readonly { readonly name: string; readonly issuer: string }[] | undefined;
  readonly issuers: readonly TrustedIssuer[];
  /** DER certificates that issuers' chains may lead to. */
  readonly issuerRoots: readonly Uint8Array[];
  /**
   * Whether an issuer that is not named above is accepted because the log enrolled it. True only when the trust file names
   * no issuers and no roots, and so leaves enrollment to the log.
   */
  readonly acceptEnrolled: boolean;
  /** Issuers, by `iss`, whose statements may supersede and revoke those of others. */
  readonly revokers: readonly string[];
  /** Contracts on ledgers that may vouch for checkpoints. */
  readonly ledgers: readonly TrustedLedger[];
  /**
   * Contracts on ledgers that keep registers. Trusting a contract for checkpoints does not trust it for records, and
   * vice versa.
   */
  readonly registers?: readonly TrustedLedger[] | undefined;
  /** DER certificates that time stamp authorities' chains may lead to. */
  readonly timeStampRoots: readonly Uint8Array[];
  /**
   * Trusted root certificates (DER) for cameras and for programs that sign content credentials. They are not trusted
   * for the issuers of statements.
   */
  readonly cameraRoots?: readonly Uint8Array[] | undefined;
  /**
   * Code that may sign recordings, as hardware measured it. If any is listed, a recording needs evidence that matches
   * one of the entries.
   */
  readonly evidence?: readonly TrustedCode[] | undefined;
  /** Which algorithms are considered weak, and whose renewals are accepted in their place. */
  readonly renewals?: readonly RenewalRule[] | undefined;
  /** If set, `verified` needs a status proof that is at most this many seconds old. */
  readonly maxStatusAge?: number | undefined;
}

/** Trust settings that trust nobody. A verifier without a trust file starts from them, and adds its pinned logs. */
export const emptyTrust: Trust = {
  logs: [],
  witnesses: [],
  quorum: 0,
  issuers: [],
  issuerRoots: [],
  acceptEnrolled: true,
  revokers: [],
  ledgers: [],
  timeStampRoots: [],
};

/**
 * Decodes a saved trust file. If it is not Unicode, it is read as Windows-1252, but it is refused if a name under
 * `revokers` has non-ASCII characters. A misread issuer is merely not trusted, but a misread revoker's revocations
 * would be ignored.
 * @throws MALFORMED_REQUEST, MALFORMED_TRUST_FILE
 */
export function decodeTrustFile(bytes: Uint8Array): string {
  const text = decodeSavedText(bytes, "guess");
  const isDoubtful = isInCodePage(bytes) && parseTrustFile(text).revokers.some((name) => /\P{ASCII}/u.test(name));
  return isDoubtful ? decodeSavedText(bytes, "refuse") : text;
}

/**
 * Reads a trust file strictly: an unknown member is refused, since a misspelt setting would be silently ignored.
 * @throws MALFORMED_TRUST_FILE
 */
export function parseTrustFile(text: string): Trust {
  const file = asObject(parseJson(text), "the file", [
    "logs",
    "operators",
    "guards",
    "witnesses",
    "quorum",
    "issuers",
    "issuerRoots",
    "revokers",
    "ledgers",
    "registers",
    "timeStampRoots",
    "cameraRoots",
    "evidence",
    "renewals",
    "maxStatusAge",
  ]);
  const logs = asList(file["logs"], "logs").map(parseLog);
  const witnesses = asTexts(file["witnesses"], "witnesses").map((vkey, at) => parseKey(vkey, `witnesses[${at}]`));
  if (witnesses.some((key) => key.type === signatureType.ed25519))
    refuse("witnesses", "a witness key is of type 04 or 06");
  checkWitnessKeys(witnesses, logs);
  const quorum = parseQuorum(file["quorum"], witnesses);
  const issuers = asList(file["issuers"], "issuers").map(parseIssuer);
  const acceptEnrolled = file["issuers"] === undefined && file["issuerRoots"] === undefined;
  return {
    logs,
    ...(file["operators"] !== undefined && {
      operators: asList(file["operators"], "operators").map((one, at) => parseOperator(one, `operators[${at}]`, logs)),
    }),
    ...(file["guards"] !== undefined && { guards: asList(file["guards"], "guards").map(parseGuard) }),
    witnesses,
    ...quorum,
    issuers,
    issuerRoots: parseRoots(file["issuerRoots"], "issuerRoots"),
    acceptEnrolled,
    revokers: asTexts(file["revokers"], "revokers"),
    ledgers: asList(file["ledgers"], "ledgers").map((one, at) => parseTrustedLedger(one, `ledgers[${at}]`)),
    ...(file["registers"] === undefined
      ? {}
      : {
          registers: asList(file["registers"], "registers").map((one, at) => parseEvmLedger(one, `registers[${at}]`)),
        }),
    timeStampRoots: parseRoots(file["timeStampRoots"], "timeStampRoots"),
    ...(file["cameraRoots"] !== undefined && { cameraRoots: parseRoots(file["cameraRoots"], "cameraRoots") }),
    ...(file["renewals"] !== undefined && { renewals: asList(file["renewals"], "renewals").map(parseRenewalRule) }),
    ...(file["maxStatusAge"] !== undefined && { maxStatusAge: asCount(file["maxStatusAge"], "maxStatusAge") }),
    ...(file["evidence"] !== undefined && { evidence: asList(file["evidence"], "evidence").map(parseTrustedCode) }),
  };
}

/**
 * tlog-cosignature requires a separate key for each witness. One key under two names would count twice towards the
 * quorum, and a log that cosigned with its own key would look like a witness.
 */
function checkWitnessKeys(witnesses: readonly VerifierKey[], logs: readonly TrustedLog[]): void {
  for (const [at, { name, publicKey }] of witnesses.entries()) {
    const isSame = (other: VerifierKey): boolean => equalBytes(other.publicKey.bytes, publicKey.bytes);
    if (witnesses.some((other) => other.name !== name && isSame(other)))
      refuse(`witnesses[${at}]`, "its key occurs under another name as well");
    if (logs.some(({ verifierKeys }) => verifierKeys.some(isSame)))
      refuse(`witnesses[${at}]`, "its key is a log's own");
  }
}

function parseRoots(value: unknown, jsonPath: string): Uint8Array[] {
  return asTexts(value, jsonPath).flatMap((pem, at) => attempt(`${jsonPath}[${at}]`, () => parsePemCertificates(pem)));
}

function parseLog(value: unknown, at: number): TrustedLog {
  const jsonPath = `logs[${at}]`;
  const log = asObject(value, jsonPath, ["origin", "verifierKeys", "receiptKeys", "lastSize", "stolenSince"]);
  const verifierKeys = asTexts(log["verifierKeys"], `${jsonPath}.verifierKeys`).map((vkey) => parseKey(vkey, jsonPath));
  const receiptKeys = asTexts(log["receiptKeys"], `${jsonPath}.receiptKeys`).map((uri) =>
    parseThumbprint(uri, jsonPath),
  );
  if (verifierKeys.length === 0) refuse(`${jsonPath}.verifierKeys`, "a log has at least one");
  if (receiptKeys.length === 0) refuse(`${jsonPath}.receiptKeys`, "a log has at least one");
  return {
    origin: asString(log["origin"], `${jsonPath}.origin`),
    verifierKeys,
    receiptKeys,
    basis: "the trust file",
    ...(log["lastSize"] !== undefined && { lastSize: asCount(log["lastSize"], `${jsonPath}.lastSize`) }),
    ...(log["stolenSince"] !== undefined && { stolenSince: asTime(log["stolenSince"], `${jsonPath}.stolenSince`) }),
  };
}

function parseOperator(value: unknown, jsonPath: string, logs: readonly TrustedLog[]): TrustedOperator {
  const operator = asObject(value, jsonPath, ["origin", "name", "keys"]);
  const origin = asString(operator["origin"], `${jsonPath}.origin`);
  if (!logs.some((log) => log.origin === origin)) refuse(`${jsonPath}.origin`, 'no log under "logs" has this origin');
  const keys = asTexts(operator["keys"], `${jsonPath}.keys`).map((uri) => parseThumbprint(uri, jsonPath));
  if (keys.length === 0) refuse(`${jsonPath}.keys`, "an operator has at least one");
  const name = operator["name"] === undefined ? undefined : asString(operator["name"], `${jsonPath}.name`);
  return { origin, name, keys, by: "trust_file" };
}

function parseGuard(value: unknown, at: number): NonNullable<Trust["guards"]>[number] {
  const jsonPath = `guards[${at}]`;
  const guard = asObject(value, jsonPath, ["name", "issuer"]);
  const name = asString(guard["name"], `${jsonPath}.name`);
  if (guardOf(`guard:${name}`) !== name) refuse(`${jsonPath}.name`, "a guard's name has only a-z, 0-9, _ and -");
  return { name, issuer: asString(guard["issuer"], `${jsonPath}.issuer`) };
}

function parseIssuer(value: unknown, at: number): TrustedIssuer {
  const jsonPath = `issuers[${at}]`;
  const issuer = asObject(value, jsonPath, ["issuer", "keys"]);
  const keys = asTexts(issuer["keys"], `${jsonPath}.keys`).map((uri) => parseThumbprint(uri, jsonPath));
  return { issuer: asString(issuer["issuer"], `${jsonPath}.issuer`), keys };
}

function parseKey(vkey: string, jsonPath: string): VerifierKey {
  return attempt(jsonPath, () => parseVerifierKey(vkey));
}

function parseThumbprint(uri: string, jsonPath: string): Uint8Array {
  const thumbprint = attempt(jsonPath, () => parseThumbprintUri(uri));
  return thumbprint ?? refuse(jsonPath, "a key is named by its thumbprint: urn:ietf:params:oauth:ckt:sha-256:…");
}
