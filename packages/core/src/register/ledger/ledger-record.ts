/**
 * A ledger's view of a record: its holders, their shares, and other rights on it. The ledger stores only one hash (the
 * "head") for each version, at `roots[sha256(subject)][version]`. The anchor contract stores a log's root hashes in the
 * same slot, so `checkEvmAnchor` checks proofs from either contract.
 */
import { encodeHex, encodeUtf8 } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { type AbiWord, encodeWords, staticArrayWords, tailOffsetsOf } from "../abi/abi-words.ts";
import { entryNumber } from "../abi/entry-number.ts";
import { isSameAddress, type LedgerRecordState } from "../ledger-address.ts";
import type { Hash, RecordEntry, RecordState, RegisterParty } from "../record-state.ts";
import { refuseStep } from "../refusal-reasons.ts";
import { isBlockingKind, type Rules } from "../register-rules.ts";
import { recordSubject } from "../register-step.ts";
import { gcd } from "../share.ts";

export interface LedgerHolder {
  readonly party: RegisterParty;
  /** The numerator; the denominator is `whole`. */
  readonly parts: bigint;
}

export interface LedgerEntry {
  /** `nobody` if the entry has no holder. */
  readonly party: RegisterParty;
  /** The low 16 bits are the entry's index in its application; the bits above are the application's number. */
  readonly id: bigint;
  /** Index into the rules' entry kinds. */
  readonly kind: number;
  /** 0 if the entry is not a charge. */
  readonly rank: number;
  /** The low 64 bits are the amount; the bits above are the three letters of its currency. */
  readonly amount: bigint;
  /** 0 if the entry does not expire. */
  readonly until: number;
}

export type LedgerVersion = Pick<LedgerRecordState, "version" | "made" | "steps">;

export interface LedgerRecord extends LedgerVersion {
  /** SHA-256 of the record's subject in the log. */
  readonly name: Hash;
  /** Position among the rules' states, starting at 1. */
  readonly state: number;
  /** The denominator of all shares. */
  readonly whole: bigint;
  /** Sorted by party, without duplicates. */
  readonly holders: readonly LedgerHolder[];
  readonly rights: readonly LedgerEntry[];
  /** Entries that only block steps. */
  readonly stops: readonly LedgerEntry[];
}

/** Placeholder for a missing party or hash. */
export const nobody: RegisterParty = "0".repeat(64);
/** Marks a charge whose amount is not public. */
export const unknownAmount: bigint = 2n ** 64n - 1n;
/** The limit on the shares' denominator, so that no product of two shares overflows the contract's numbers. */
export const maxDenominator: bigint = 2n ** 128n;

/** Solidity's `abi.encode(record)`. */
export function encodeLedgerRecord(record: LedgerRecord): Uint8Array {
  return encodeWords([32, ...recordWords(record)]);
}

/** The hash that the ledger stores for this version of the record. */
export function headOf(record: LedgerRecord): Hash {
  return encodeHex(sha256(encodeLedgerRecord(record)));
}

/** The words of a `Record` of the contract. */
export function recordWords(record: LedgerRecord): AbiWord[] {
  const { name, version, made, steps, state, whole, holders, rights, stops } = record;
  const tails = [
    staticArrayWords(holders.map(({ party, parts }) => [party, parts])),
    entryWords(rights),
    entryWords(stops),
  ];
  return [name, version, made, steps, state, whole, ...tailOffsetsOf(9, tails), ...tails.flat()];
}

function entryWords(entries: readonly LedgerEntry[]): AbiWord[] {
  return staticArrayWords(
    entries.map(({ party, id, kind, rank, amount, until }) => [party, id, kind, rank, amount, until]),
  );
}

/** SHA-256 of the record's subject in the log: its key on a ledger. */
export function ledgerName({ register, number }: Pick<RecordState, "register" | "number">): Hash {
  return encodeHex(sha256(encodeUtf8(recordSubject(register, number))));
}

/** A record that has had no step on the rules' ledger is imported unchanged, as version 1. */
export function ledgerVersionOf(rules: Rules, record: RecordState): LedgerVersion {
  const onLedger = isSameAddress(record.ledger, rules.ledger) ? record.ledger : undefined;
  return onLedger ?? { version: 1, made: nobody, steps: nobody };
}

/** The ledger's view of a record. An imported record with no step on the ledger yet is at version 1. */
export function ledgerRecord(rules: Rules, record: RecordState): LedgerRecord {
  const { version, made, steps } = ledgerVersionOf(rules, record);
  const kinds = Object.keys(rules.entries);
  return {
    name: ledgerName(record),
    version,
    made,
    steps,
    state: rules.states.indexOf(record.state) + 1,
    ...sharesOf(record),
    rights: record.entries
      .filter(({ kind }) => !isBlockingKind(rules, kind))
      .map((entry) => toLedgerEntry(entry, kinds)),
    stops: record.entries.filter(({ kind }) => isBlockingKind(rules, kind)).map((entry) => toLedgerEntry(entry, kinds)),
  };
}

function toLedgerEntry(
  { id, kind, party = nobody, rank = 0, amount, currency = "", until = 0 }: RecordEntry,
  kinds: readonly string[],
): LedgerEntry {
  const defaultAmount = rank === 0 ? 0n : unknownAmount;
  const amountBits = amount === undefined ? defaultAmount : BigInt(amount);
  const currencyBits = BigInt(`0x0${encodeHex(encodeUtf8(currency))}`);
  return {
    party,
    id: entryNumber(id),
    kind: kinds.indexOf(kind),
    rank,
    amount: (currencyBits << 64n) | amountBits,
    until,
  };
}

function sharesOf({ holders }: RecordState): Pick<LedgerRecord, "whole" | "holders"> {
  const whole = holders.map(({ share }) => BigInt(share[1])).reduce(leastCommonMultiple, 1n);
  if (whole >= maxDenominator)
    refuseStep("SHARES", "The shares have too many different denominators. Use a common denominator.");
  const parts = new Map<RegisterParty, bigint>();
  for (const { party, share } of holders)
    parts.set(party, (parts.get(party) ?? 0n) + (BigInt(share[0]) * whole) / BigInt(share[1]));
  const sorted = [...parts].sort(([a], [b]) => (a < b ? -1 : 1));
  return { whole, holders: sorted.map(([party, numerator]) => ({ party, parts: numerator })) };
}

function leastCommonMultiple(a: bigint, b: bigint): bigint {
  return (a / gcd(a, b)) * b;
}
