/**
 * The context of all register operations: changes run one at a time, each decided by the rules in force on the current
 * state.
 */
import { AttestryError } from "@attestry/core";
import { isForOthers, type Party, recordsOf, type Step } from "@attestry/core/register";
import type { EarlierIssuer } from "../../access/hand-over.ts";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import type { RegisterLedgers } from "../ledger/ledgers.ts";
import type { Secrets } from "../secrets/secrets.ts";
import type { RegisterStore } from "../store.ts";
import type { RegisterLogWriter } from "./log-writer.ts";
import type { RuleBook } from "./rule-book.ts";

export interface RegisterContext {
  readonly store: RegisterStore;
  readonly logWriter: RegisterLogWriter;
  readonly rules: RuleBook;
  readonly ledgers: RegisterLedgers;
  readonly issuer: NotaryIssuer;
  /** The notary's earlier signing keys, and where each was replaced. */
  readonly earlierIssuers: readonly EarlierIssuer[];
  /** The notary as a party. It holds the office that rule files call "keeper". */
  readonly notaryParty: Party;
  /** Names and values; opened on first use, because that is slow. @throws as the keys' keeper */
  secrets(): Promise<Secrets>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Serializes the numbering of a register's applications. Only within `inTurn`. */
  inOrder<T>(register: string, give: () => Promise<T>): Promise<T>;
  /**
   * Serializes changes that touch the same records, after settling anything left pending. The change's writes are
   * durable when this resolves. Do not nest calls.
   * @param about the application that it decides; if omitted, it may touch any record of any register
   * @throws what `change` throws, and as `RegisterLogWriter.settle`
   */
  inTurn<T>(change: () => Promise<T>, about?: Step): Promise<T>;
  /**
   * Puts fully approved rules in force on the register's ledger, and then in the register. Resolves when that is done,
   * or after a few seconds while it continues in the background. Not within `inTurn`.
   */
  renewRules(register: string): Promise<void>;
}

/**
 * The `RecordLocks` keys of the records that a step touches. Undefined if the step opens land titles, since other steps might
 * claim the same parcels, or if it is a court order on records of other registers.
 */
export function lockKeysOf(step: Step): string[] | undefined {
  const hasParcels = step.change.some((one) => one.verb === "open" && (one.parcels ?? []).length > 0);
  return hasParcels || isForOthers(step) ? undefined : recordsOf(step).map((record) => `${step.register}/${record}`);
}

/** @throws NOT_FOUND */
export function noRecord(register: string, number: string): AttestryError {
  return new AttestryError("NOT_FOUND", `There is no record ${number} in the register "${register}".`);
}
