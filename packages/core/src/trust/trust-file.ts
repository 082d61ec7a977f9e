/**
 * A verifier's trust settings, as a trust file states them (JSON; docs/format/README.md). A verdict names the setting
 * that each check relied on. Anything that the file does not name is not trusted.
 */

import { parseEvmLedger } from "../anchor/evm/parse-evm-ledger.ts";
import { parseTrustedLedger } from "../anchor/parse-trusted-ledger.ts";
import type { TrustedLedger } from "../anchor/trusted-ledger.ts";
import { parseTrustedCode, type TrustedCode } from "../attestation/trusted-code.ts";
import { equalBytes } from "../bytes.ts";
import { parseThumbprintUri } from "../cose/cose-key.ts";
import { AttestryError } from "../errors.ts";
import {
  exactObject,
  looseObject,
  optionalList,
  orUndefined,
  parseJson,
  textMatching,
  tryParseJson,
  v,
  wholeNumber,
  withParser,
} from "../json/json-schema.ts";
import { rootsSchema, text, throwTrustFileError, time, trustFileError } from "../json/trust-schemas.ts";
import { parseVerifierKey, signatureType, type VerifierKey } from "../note/vkey.ts";
import type { WitnessRule } from "../note/witness-quorum.ts";
import { parseRenewalRule, type RenewalRule } from "../renewal/renewal-rule.ts";
import type { LogOperator } from "../statement/operator-statement.ts";
import { guardNameOf } from "../statement/reserved-claims.ts";
import { decodeSavedText, isInCodePage } from "../text/saved-text.ts";
import { type NotaryAddress, splitAddresses } from "./notary-addresses.ts";
import { type OtherOrganization, parseAddedLedgers, splitRegisters } from "./trust-additions.ts";
import { parseQuorum } from "./trust-quorum.ts";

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

export interface TrustedOperator extends LogOperator {
  readonly origin: string;
  /** Who says so: the trust file, or the log in its operator statement. */
  readonly by: "trust_file" | "log";
}

export interface Trust extends WitnessRule {
  /** Two entries with one origin are two generations of its keys. */
  readonly logs: readonly TrustedLog[];
  /** Earlier names of these logs, whose inherited evidence counts. A trust file lists them among its `logs` instead. */
  readonly predecessors?: readonly string[] | undefined;
  /** Who runs these logs. Only their keys speak for a log's registers. */
  readonly operators?: readonly TrustedOperator[] | undefined;
  /** The notaries that answer for these logs. An address adds no trust: the log's keys must still sign each answer. */
  readonly addresses?: readonly NotaryAddress[] | undefined;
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
  /**
   * Who runs the witnesses, ledgers and authorities. If this is set, only what it lists is independent of the agency.
   * Trust settings without it say nothing of that, and whatever they name is taken to be independent.
   */
  readonly runBy?: readonly OtherOrganization[] | undefined;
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
  const text = decodeSavedText(bytes, "windows-1252");
  const mayBeMisread = isInCodePage(bytes) && parseTrustFile(text).revokers.some((name) => /\P{ASCII}/u.test(name));
  return mayBeMisread ? decodeSavedText(bytes) : text;
}

const verifierKeySchema = withParser(text, (vkey) => parseVerifierKey(vkey));
const thumbprintSchema = withParser(text, (uri) => {
  const bytes = parseThumbprintUri(uri);
  if (bytes === undefined) throw new Error("a key is named by its thumbprint: urn:ietf:params:oauth:ckt:sha-256:…");
  return bytes;
});
/** Entries that the module of their kind reads. */
const rawEntriesSchema = v.exactOptional(v.array(v.unknown()));

/**
 * A file without `version` is of version 1. Writers leave it out, as they do any addition that a file does not need.
 */
const trustFileVersion = 1;
const laterVersionSchema = looseObject({ version: wholeNumber(trustFileVersion + 1) });

const trustFileSchema = exactObject({
  logs: optionalList(
    exactObject({
      origin: text,
      verifierKeys: v.pipe(optionalList(verifierKeySchema), v.nonEmpty("a log has at least one")),
      receiptKeys: v.pipe(optionalList(thumbprintSchema), v.nonEmpty("a log has at least one")),
      lastSize: v.exactOptional(wholeNumber(0)),
      stolenSince: v.exactOptional(time),
    }),
  ),
  operators: v.exactOptional(
    v.array(
      exactObject({
        origin: text,
        name: orUndefined(text),
        keys: v.pipe(optionalList(thumbprintSchema), v.nonEmpty("an operator has at least one")),
      }),
    ),
  ),
  guards: v.exactOptional(
    v.array(
      exactObject({
        name: textMatching((name) => guardNameOf(`guard:${name}`) === name, "a guard's name, of a-z, 0-9, _ and -"),
        issuer: text,
      }),
    ),
  ),
  witnesses: optionalList(verifierKeySchema),
  quorum: v.optional(v.unknown()),
  issuers: v.optional(v.array(exactObject({ issuer: text, keys: optionalList(thumbprintSchema) }))),
  issuerRoots: v.optional(rootsSchema()),
  revokers: optionalList(text),
  ledgers: rawEntriesSchema,
  registers: rawEntriesSchema,
  timeStampRoots: v.optional(rootsSchema(), []),
  cameraRoots: v.exactOptional(rootsSchema()),
  evidence: rawEntriesSchema,
  renewals: rawEntriesSchema,
  maxStatusAge: v.exactOptional(wholeNumber(0)),
  version: v.exactOptional(v.literal(trustFileVersion)),
});

/**
 * Reads a trust file strictly: an unknown member is refused, since a misspelt setting would be silently ignored.
 * @throws MALFORMED_TRUST_FILE; UNSUPPORTED_FORMAT for a file of a later version
 */
export function parseTrustFile(text: string): Trust {
  const laterVersion = tryParseJson(text, laterVersionSchema)?.version;
  if (laterVersion !== undefined) {
    const message = `The trust file is of version ${laterVersion}, and this verifier reads version ${trustFileVersion}. Get a newer verifier, or ask the agency for a file of version ${trustFileVersion}.`;
    throw new AttestryError("UNSUPPORTED_FORMAT", message, { data: { format: "trust file", version: laterVersion } });
  }
  const {
    version: _,
    operators,
    quorum,
    issuers,
    issuerRoots,
    ledgers = [],
    registers: registerEntries,
    evidence,
    renewals,
    ...file
  } = parseJson(text, trustFileSchema, trustFileError);
  const logs = file.logs.map((log) => ({ ...log, basis: "the trust file" }));
  if (file.witnesses.some((key) => key.type === signatureType.ed25519))
    throwTrustFileError("witnesses", "a witness key is of type 04 or 06");
  checkWitnessKeys(file.witnesses, logs);
  for (const [index, { origin }] of (operators ?? []).entries())
    if (!logs.some((log) => log.origin === origin))
      throwTrustFileError(`operators[${index}].origin`, 'no log under "logs" has this origin');
  const listedLedgers = ledgers.map((ledger, index) => parseTrustedLedger(ledger, `ledgers[${index}]`));
  const { registers: otherEntries, addresses: allAddresses } = splitAddresses(registerEntries);
  const { registers, additions } = splitRegisters(otherEntries);
  const addresses = allAddresses.filter(({ origin }) => logs.some((log) => log.origin === origin));
  return {
    ...file,
    logs,
    ...(operators && { operators: operators.map((operator) => ({ ...operator, by: "trust_file" })) }),
    ...parseQuorum(quorum, file.witnesses),
    issuers: issuers ?? [],
    issuerRoots: issuerRoots ?? [],
    acceptEnrolled: issuers === undefined && issuerRoots === undefined,
    ledgers: [...listedLedgers, ...parseAddedLedgers(additions, listedLedgers)],
    ...(additions && { runBy: additions.runBy }),
    ...(addresses.length > 0 && { addresses }),
    ...(otherEntries.length > 0 && {
      registers: registers.map((ledger, index) => parseEvmLedger(ledger, `registers[${index}]`)),
    }),
    ...(renewals && { renewals: renewals.map(parseRenewalRule) }),
    ...(evidence && { evidence: evidence.map(parseTrustedCode) }),
  };
}

/**
 * tlog-cosignature requires a separate key for each witness. One key under two names would count twice towards the
 * quorum, and a log that cosigned with its own key would look like a witness.
 */
function checkWitnessKeys(witnesses: readonly VerifierKey[], logs: readonly TrustedLog[]): void {
  for (const [index, { name, publicKey }] of witnesses.entries()) {
    const hasSameKey = (key: VerifierKey): boolean => equalBytes(key.publicKey.bytes, publicKey.bytes);
    if (witnesses.some((witness) => witness.name !== name && hasSameKey(witness)))
      throwTrustFileError(`witnesses[${index}]`, "its key occurs under another name as well");
    if (logs.some(({ verifierKeys }) => verifierKeys.some(hasSameKey)))
      throwTrustFileError(`witnesses[${index}]`, "its key is a log's own");
  }
}
