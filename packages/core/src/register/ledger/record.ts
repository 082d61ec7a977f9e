/**
 * A record as a ledger knows it: who holds what, and whose rights stand beside that. The ledger keeps its head alone, one for each version,
 * at `roots[sha256(subject)][version]`, where the anchors' contract has a log's root hashes; so `checkEvmAnchor` proves both.
 */
import { encodeHex, encodeUtf8 } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { refuse } from "../reasons.ts";
import type { Entry, Hash, Party, RecordState } from "../record.ts";
import { isStop, type Rules } from "../rules.ts";
import { recordSubject } from "../step.ts";
import { arrayWords, encodeWords, offsets, type Word } from "./abi.ts";
import { isSameAddress, type LedgerRecordState } from "./address.ts";
import { entryNumber } from "./entry-number.ts";

export interface LedgerHolder {
  readonly party: Party;
  /** Of `whole`. */
  readonly parts: bigint;
}

export interface LedgerEntry {
  /** `nobody` where it is nobody's. */
  readonly party: Party;
  /** The application's number, and in the last 16 bits its place in that application. */
  readonly id: bigint;
  /** Its place among the rules' kinds of entries. */
  readonly kind: number;
  /** 0: it is no charge. */
  readonly rank: number;
  /** In the last 64 bits; before them the three letters of its currency. */
  readonly amount: bigint;
  /** 0: it does not end by itself. */
  readonly until: number;
}

export interface LedgerRecord extends Pick<LedgerRecordState, "version" | "made" | "steps"> {
  /** SHA-256 of the record's subject in the log. */
  readonly name: Hash;
  /** Its place among the rules' states, from 1 on. */
  readonly state: number;
  /** The denominator of all shares. */
  readonly whole: bigint;
  /** In the order of the parties, each once. */
  readonly holders: readonly LedgerHolder[];
  readonly rights: readonly LedgerEntry[];
  /** Entries that do nothing but stop steps. */
  readonly stops: readonly LedgerEntry[];
}

/** In the place of a hash where there is none. */
export const nobody: Party = "0".repeat(64);
/** Of a charge whose sum is not public. */
export const unknownAmount: bigint = 2n ** 64n - 1n;
/** So that no product of two shares overflows the contract's numbers. */
export const maxWhole: bigint = 2n ** 128n;

/** Solidity's `abi.encode(record)`. */
export function encodeLedgerRecord(record: LedgerRecord): Uint8Array {
  return encodeWords([32, ...recordWords(record)]);
}

export function headOf(record: LedgerRecord): Hash {
  return encodeHex(sha256(encodeLedgerRecord(record)));
}

/** The words of a `Record` of the contract. */
export function recordWords(record: LedgerRecord): Word[] {
  const { name, version, made, steps, state, whole, holders, rights, stops } = record;
  const tails = [arrayWords(holders.map(({ party, parts }) => [party, parts])), entryWords(rights), entryWords(stops)];
  return [name, version, made, steps, state, whole, ...offsets(9, tails), ...tails.flat()];
}

function entryWords(entries: readonly LedgerEntry[]): Word[] {
  return arrayWords(entries.map(({ party, id, kind, rank, amount, until }) => [party, id, kind, rank, amount, until]));
}

/** SHA-256 of the record's subject in the log: what a ledger has it under. */
export function ledgerName({ register, number }: Pick<RecordState, "register" | "number">): Hash {
  return encodeHex(sha256(encodeUtf8(recordSubject(register, number))));
}

/** What the ledger has of a record; of one that it took over as it was, and that has had no step there, the first version. */
export function ledgerRecord(rules: Rules, record: RecordState): LedgerRecord {
  const place = isSameAddress(record.ledger, rules.ledger) ? record.ledger : undefined;
  const { version, made, steps } = place ?? { version: 1, made: nobody, steps: nobody };
  const kinds = Object.keys(rules.entries);
  return {
    name: ledgerName(record),
    version,
    made,
    steps,
    state: rules.states.indexOf(record.state) + 1,
    ...sharesOf(record),
    rights: record.entries.filter(({ kind }) => !isStop(rules, kind)).map((entry) => ledgerEntry(entry, kinds)),
    stops: record.entries.filter(({ kind }) => isStop(rules, kind)).map((entry) => ledgerEntry(entry, kinds)),
  };
}

function ledgerEntry(
  { id, kind, party = nobody, rank = 0, amount, currency = "", until = 0 }: Entry,
  kinds: readonly string[],
): LedgerEntry {
  const sum = amount === undefined ? (rank === 0 ? 0n : unknownAmount) : BigInt(amount);
  const letters = BigInt(`0x0${encodeHex(encodeUtf8(currency))}`);
  return { party, id: entryNumber(id), kind: kinds.indexOf(kind), rank, amount: (letters << 64n) | sum, until };
}

function sharesOf({ holders }: RecordState): Pick<LedgerRecord, "whole" | "holders"> {
  const whole = holders.map(({ share }) => BigInt(share[1])).reduce(leastCommonMultiple, 1n);
  if (whole >= maxWhole) refuse("SHARES", "The shares have too many different denominators. Write them with one.");
  const parts = new Map<Party, bigint>();
  for (const { party, share } of holders)
    parts.set(party, (parts.get(party) ?? 0n) + (BigInt(share[0]) * whole) / BigInt(share[1]));
  const sorted = [...parts].sort(([a], [b]) => (a < b ? -1 : 1));
  return { whole, holders: sorted.map(([party, held]) => ({ party, parts: held })) };
}

function leastCommonMultiple(a: bigint, b: bigint): bigint {
  let [large, small] = [a, b];
  while (small !== 0n) [large, small] = [small, large % small];
  return (a / large) * b;
}
