/**
 * The history that an extract includes: the rule files, and every step back to the first registration, each with the
 * proof that it is in the log. A verifier can replay the steps offline.
 */

import { decodeHex, encodeHex, encodeUtf8 } from "../bytes.ts";
import { asMap, asText, type CborValue, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { thumbprintUri } from "../cose/cose-key.ts";
import { sha256 } from "../crypto/index.ts";
import { handOverKind } from "../custody/custody-event.ts";
import { AttestryError } from "../errors.ts";
import type { Checkpoint } from "../note/checkpoint.ts";
import { closedSubject } from "../statement/header-labels.ts";
import type { PaperRecord } from "../statement/standing-marks.ts";
import type { ExtractedRecord } from "../statement/statement-claims.ts";
import {
  findUnknownCritical,
  parseProven,
  type SignedFormat,
  toUnknownFeature,
  type UnknownFeature,
  unsupportedError,
} from "../unknown-feature.ts";
import { bytesCodec, type CborCodec, listCodec, mapCodec, optionalCodec, stepErrorCode } from "./cbor-codec.ts";
import { findVoidingOrder, voidLinkKind } from "./counter-fields.ts";
import { type Erasure, erasureContentType, parseErasure } from "./erasure.ts";
import { headOf, ledgerRecord } from "./ledger/ledger-record.ts";
import type { LedgerAddress } from "./ledger-address.ts";
import { hashOfValue, nameFieldOf } from "./party-names.ts";
import { describeRecordForce } from "./record-force.ts";
import type { Hash, RecordState, RegisterParty } from "./record-state.ts";
import { canExpire } from "./record-validity.ts";
import type { Rules } from "./register-rules.ts";
import { parseStep, recordSubject, type Step, stepContentType } from "./register-step.ts";
import { parseRegisteredStep } from "./registered-step.ts";
import { createReplay } from "./replay.ts";
import { parseRules } from "./rule-file.ts";
import { unlessRemoved } from "./vital-records.ts";

export interface History {
  /** The notary's earlier keys, each with the proof of the entry that replaced it. */
  readonly keys: readonly { readonly key: Uint8Array; readonly proof: Uint8Array }[];
  /**
   * The rule files that the steps name or were registered under, oldest first, each with its proof file. If the
   * register's ledger has changed since, the rule file in force comes last.
   */
  readonly rules: readonly { readonly text: string; readonly proof: Uint8Array }[];
  /** Registered steps in the order of the log's entries: of the record, and of its predecessors. */
  readonly steps: readonly { readonly step: Uint8Array; readonly proof: Uint8Array }[];
  /** The values behind the steps' hashes, as far as the extract's reader may see them. */
  readonly values: readonly { readonly salt: Uint8Array; readonly field: string; readonly value: string }[];
  /** The erasures of such values by lawful order, each with the proof of its log entry. */
  readonly erasures?: readonly { readonly erasure: Uint8Array; readonly proof: Uint8Array }[] | undefined;
  /** An anchor that proves that the ledger holds this version of the record. */
  readonly ledger?: Uint8Array | undefined;
  /**
   * Replaces `ledger` if the record's last step was on another contract. A verifier that knows no moves then calls the
   * extract too new, and not forged.
   */
  readonly ledgerAfterMove?: Uint8Array | undefined;
}

/** The content type of the log's statements about rule files. */
export const rulesContentType = "application/vnd.attestry.register-rules+json";

/** The log's subject for a register's rule files. */
export function rulesSubject(register: string): string {
  return `register:${register}`;
}

type ErasureWithProof = NonNullable<History["erasures"]>[number];

const textCodec: CborCodec<string> = {
  encode: (value) => value,
  decode: (value, label) => asText(value, label, stepErrorCode),
};

const memberCodecs: { readonly [Name in keyof History]-?: CborCodec<History[Name]> } = {
  keys: listCodec(mapCodec<History["keys"][number]>({ key: bytesCodec, proof: bytesCodec })),
  rules: listCodec(mapCodec<History["rules"][number]>({ text: textCodec, proof: bytesCodec })),
  steps: listCodec(mapCodec<History["steps"][number]>({ step: bytesCodec, proof: bytesCodec })),
  values: listCodec(mapCodec<History["values"][number]>({ salt: bytesCodec, field: textCodec, value: textCodec })),
  erasures: optionalCodec(listCodec(mapCodec<ErasureWithProof>({ erasure: bytesCodec, proof: bytesCodec }))),
  ledger: optionalCodec(bytesCodec),
  ledgerAfterMove: optionalCodec(bytesCodec),
};
const historyCodec: CborCodec<History> = mapCodec<History>(memberCodecs);

/** Deterministic CBOR. */
export function encodeHistory(history: History): Uint8Array {
  return encodeCbor(historyCodec.encode(history) as CborValue);
}

/** @throws MALFORMED_STEP */
export function parseHistory(encoded: Uint8Array): History {
  return historyCodec.decode(decodeCbor(encoded, { code: stepErrorCode }), "The history");
}

/** As `parseHistory`, but sets unknown members aside, so that the known ones are still checked. */
export function readHistory(encoded: Uint8Array): History & { readonly unknownFeature: UnknownFeature | undefined } {
  const members = asMap(decodeCbor(encoded, { code: stepErrorCode }), "The history", stepErrorCode);
  const isKnown = (name: unknown): boolean => Object.hasOwn(memberCodecs, String(name));
  return {
    ...historyCodec.decode(new Map([...members].filter(([name]) => isKnown(name))), "The history"),
    unknownFeature: findUnknownCritical("history", [...members.keys()], isKnown),
  };
}

/** An entry that is proven to be in the same log as the extract. */
export interface ProvedEntry {
  readonly index: number;
  readonly issuer: string;
  readonly subject: string;
  readonly contentType?: string | undefined;
}

/** Verifies a proof file against its content. @throws an AttestryError if the proof does not verify */
export type ProveEntry = (proof: Uint8Array, digest: Uint8Array) => Promise<ProvedEntry>;

export interface CheckedHistory {
  /** The record's last day in force: undefined if it does not expire, and empty if the history hides that day. */
  readonly lastDay?: string | undefined;
  readonly record: RecordState;
  /** What the record's state means. Undefined without a rule file. */
  readonly force: PaperRecord | undefined;
  readonly steps: number;
  /** The erasures by lawful order, oldest first. */
  readonly erasures: readonly Erasure[];
  /** Undefined if the history has no name for the party. */
  nameOf(party: RegisterParty): string | undefined;
  /**
   * Where the record is on its ledger, and what that ledger's proof must show; undefined if the record is on no ledger.
   */
  readonly ledger: ExpectedLedgerVersion | undefined;
}

export interface ExpectedLedgerVersion {
  /** The contract that the history's last rule file names as the register's. */
  readonly address: LedgerAddress | undefined;
  /** False if the record has had no step on any ledger. The history may then lack the rule file that names the contract. */
  readonly hasLedgerSteps: boolean;
  readonly checkpoint: Pick<Checkpoint, "origin" | "size" | "rootHash">;
  /** The ledger's proof of this version; undefined if the extract includes none. */
  readonly proof: Uint8Array | undefined;
}

/**
 * Checks that every step since the first registration is in the log and obeyed the rules that it names, and that the
 * steps lead to the record that was extracted.
 * @param extractEntry the extract's own entry in the log, whose issuer is the notary
 * @throws VERIFY_REGISTER, VERIFY_SIGNATURE, MALFORMED_*, UNSUPPORTED_FORMAT, and what `prove` throws
 */
export async function checkHistory(
  encoded: Uint8Array,
  extract: ExtractedRecord,
  extractEntry: Pick<ProvedEntry, "index" | "issuer">,
  prove: ProveEntry,
): Promise<CheckedHistory> {
  const { keys, rules, steps, values, erasures = [], ledger, ledgerAfterMove, unknownFeature } = readHistory(encoded);
  const { register, record: number, version } = extract;
  const isByNotary = await createNotaryEntryCheck(keys, extractEntry.issuer, prove);
  const proveContent = async (proof: Uint8Array, content: Uint8Array): Promise<ProvedContent> => {
    const entry = await prove(proof, sha256(content));
    if (isByNotary(entry)) return { ...entry, content };
    throw historyError(`Entry ${entry.index} of the log is not by the notary that issued the extract.`);
  };
  // Everything is proven before anything is parsed, so that a part that is too new cannot hide a forged one.
  const provedRules: ProvedContent[] = [];
  for (const { text, proof } of rules) provedRules.push(await proveContent(proof, encodeUtf8(text)));
  const provedSteps: ProvedContent[] = [];
  for (const { step, proof } of steps) provedSteps.push(await proveContent(proof, step));
  const erasureEntries: ProvedContent[] = [];
  for (const { erasure, proof } of erasures) erasureEntries.push(await proveContent(proof, erasure));
  const loggedRules: { readonly entryIndex: number; readonly ruleFile: Rules }[] = [];
  for (const entry of provedRules) {
    checkSubject(entry, rulesSubject(register), rulesContentType);
    if (entry.index <= (loggedRules.at(-1)?.entryIndex ?? -1))
      throw historyError("The rule files are not in log order.");
    // A later contract never learns of the changes between the extract and the move.
    if (entry.index > extractEntry.index) throw historyError("A rule file is newer than the extract.");
    const { text } = rules[loggedRules.length] as History["rules"][number];
    loggedRules.push({ ruleFile: parseProven("rule file", () => parseRules(text)), entryIndex: entry.index });
  }
  const ruleFiles = loggedRules.map(({ ruleFile }) => ruleFile);
  const replay = createReplay(ruleFiles);
  const valuesByHash = new Map(values.map(({ salt, field, value }) => [hashOfValue(salt, field, value), value]));
  const replacedParties = new Map<RegisterParty, RegisterParty>();
  let previousIndex = -1; // the log index of the previous step
  let stateStepName: string | undefined; // the last step that changed the record's state
  let lastStepHash: Hash | undefined; // the last step that changed the record
  for (const entry of provedSteps) {
    const { content: bytes, index } = entry;
    const previousState = replay.records.get(number);
    const { record } = parseContent("step", entry, stepContentType, () => parseStep(parseRegisteredStep(bytes).step));
    checkSubject(entry, recordSubject(register, record), stepContentType);
    const rulesInForce = loggedRules.findLast(({ entryIndex }) => entryIndex < index);
    if (rulesInForce === undefined) throw historyError(`A step of ${record} is older than its rules.`);
    const step = await replay.add(bytes, rulesInForce.ruleFile).catch((error: unknown) => {
      throw unsupportedError(toUnknownFeature("step", error)); // its orders and keys are parsed only now
    });
    if (step.register !== register) throw historyError(`A step belongs to the register "${step.register}".`);
    if (index <= previousIndex) throw historyError(`Step ${step.at.number} is not in log order.`);
    previousIndex = index;
    if (replay.records.get(number) !== previousState) lastStepHash = encodeHex(sha256(bytes));
    if (replay.records.get(number)?.state !== previousState?.state) stateStepName = step.name;
    trackReplacements(step, ruleFiles, replacedParties);
  }
  const record = replay.records.get(number);
  if (record === undefined || record.version !== version || lastStepHash !== encodeHex(extract.step))
    throw historyError(`The steps do not lead to version ${version} of ${number}.`);
  const provedErasures: Erasure[] = [];
  for (const entry of erasureEntries) {
    const erasure = parseContent("erasure", entry, erasureContentType, () => parseErasure(entry.content));
    checkSubject(entry, recordSubject(register, erasure.record), erasureContentType);
    provedErasures.push(erasure);
  }
  if (unknownFeature !== undefined) throw unsupportedError(unknownFeature);
  const lastRules = ruleFiles.at(-1);
  return {
    record,
    force: lastRules && {
      ...describeRecordForce(lastRules, record.state, stateStepName),
      ...(record.parcels.length > 0 && { isLand: true }),
      ...(isStruck(record, valuesByHash) && { force: "void" }),
    },
    steps: steps.length,
    lastDay: lastDayOf(record, ruleFiles.at(-1), valuesByHash),
    erasures: provedErasures,
    nameOf: (party) => findPartyName(party, record, valuesByHash, replacedParties),
    ledger: expectedLedgerVersionOf(record, lastRules, ledger ?? ledgerAfterMove),
  };
}

interface ProvedContent extends ProvedEntry {
  readonly content: Uint8Array;
}

/** The content type is checked first: any other file that the notary signed is not a step of a later version. */
function parseContent<T>(format: SignedFormat, entry: ProvedEntry, contentType: string, parse: () => T): T {
  if (entry.contentType !== contentType)
    throw historyError(`Entry ${entry.index} of the log is not about this register.`);
  return parseProven(format, parse);
}

function checkSubject(entry: ProvedEntry, subject: string, contentType: string): void {
  // The proven content names its record, so a non-public register need not name it in the log.
  const matchesSubject =
    entry.subject === subject || (entry.subject === closedSubject && contentType !== rulesContentType);
  if (!matchesSubject || entry.contentType !== contentType)
    throw historyError(`Entry ${entry.index} of the log is not about ${subject}.`);
}

function expectedLedgerVersionOf(
  record: RecordState,
  rules: Rules | undefined,
  proof: Uint8Array | undefined,
): ExpectedLedgerVersion | undefined {
  const hasLedgerSteps = record.ledger !== undefined;
  const needsProof = hasLedgerSteps && rules?.ledger !== undefined;
  if (rules === undefined || (!needsProof && proof === undefined)) return undefined;
  const onLedger = ledgerRecord(rules, record);
  const origin = recordSubject(record.register, record.number);
  return {
    // A register with a recording desk leaves its contract, which then learns of no change.
    address: rules.kind === "recorder" ? undefined : rules.ledger,
    hasLedgerSteps,
    checkpoint: { origin, size: onLedger.version, rootHash: decodeHex(headOf(onLedger)) },
    proof,
  };
}

/**
 * Identifies the notary's own entries: those signed by its current key, and by each earlier key until it was replaced.
 */
async function createNotaryEntryCheck(
  keys: History["keys"],
  currentIssuer: string,
  prove: ProveEntry,
): Promise<(entry: Pick<ProvedEntry, "index" | "issuer">) => boolean> {
  const handOvers = new Map<string, ProvedEntry>();
  for (const { key, proof } of keys) {
    const entry = await prove(proof, sha256(key));
    const isHandOver = entry.contentType === handOverKind.contentType && entry.subject === handOverKind.subject;
    if (isHandOver) handOvers.set(thumbprintUri(sha256(key)), entry); // RFC 9679: the thumbprint is the hash of the key
  }
  const isByNotary = ({ index, issuer }: Pick<ProvedEntry, "index" | "issuer">): boolean => {
    if (issuer === currentIssuer) return true;
    const handOver = handOvers.get(issuer);
    // Each call moves forward in the log, so the recursion ends.
    return handOver !== undefined && index < handOver.index && isByNotary(handOver);
  };
  return isByNotary;
}

/**
 * Records which party replaced which, so that a party that was given a key can still be shown under its earlier name.
 */
function trackReplacements(
  { name, change }: Step,
  ruleFiles: readonly Rules[],
  replacedParties: Map<RegisterParty, RegisterParty>,
): void {
  if (!ruleFiles.some(({ steps }) => steps[name]?.replaces === true)) return;
  for (const item of change) if (item.verb === "move") replacedParties.set(item.to.party, item.from.party);
}

function findPartyName(
  party: RegisterParty,
  { fields }: RecordState,
  valuesByHash: ReadonlyMap<Hash, string>,
  replacedParties: ReadonlyMap<RegisterParty, RegisterParty>,
): string | undefined {
  const field = fields.find(({ name }) => name === nameFieldOf(party));
  if (field !== undefined) return valuesByHash.get(field.digest);
  let remainingHops = replacedParties.size;
  for (
    let candidate: RegisterParty | undefined = party;
    candidate !== undefined;
    candidate = replacedParties.get(candidate)
  ) {
    const name = valuesByHash.get(candidate);
    if (name !== undefined || remainingHops-- < 0) return name;
  }
  return undefined;
}

function historyError(message: string): AttestryError {
  return new AttestryError("VERIFY_REGISTER", message);
}

/** False if the history hides which references were indexed in error, since the order may be one of them. */
function isStruck({ links, fields }: RecordState, valuesByHash: ReadonlyMap<Hash, string>): boolean {
  if (!links.some(({ kind }) => kind === voidLinkKind)) return false;
  const digest = fields.find(({ name }) => name === "counter-wrong")?.digest;
  const wrongValue = digest && valuesByHash.get(digest);
  return (digest === undefined || wrongValue !== undefined) && findVoidingOrder(links, wrongValue) !== undefined;
}

function lastDayOf(
  record: RecordState,
  rules: Rules | undefined,
  valuesByHash: ReadonlyMap<Hash, string>,
): string | undefined {
  const field = rules && canExpire(rules, record.state) && record.fields.find(({ name }) => name === rules.expires);
  return field ? unlessRemoved(valuesByHash.get(field.digest) ?? "") : undefined;
}
