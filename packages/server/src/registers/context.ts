/** What all that is done to registers shares: one change at a time, each decided by the rules in force on what is there then. */
import { AttestryError } from "@attestry/core";
import { isForOthers, type Party, recordsOf, type Step } from "@attestry/core/register";
import type { EarlierIssuer } from "../access/hand-over.ts";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { RegisterLedgers } from "./ledger.ts";
import type { RegisterRecorder } from "./recording.ts";
import type { RuleBook } from "./rule-book.ts";
import type { Secrets } from "./secrets.ts";
import type { RegisterStore } from "./store.ts";

export interface RegisterContext {
  readonly store: RegisterStore;
  readonly recorder: RegisterRecorder;
  readonly rules: RuleBook;
  readonly ledgers: RegisterLedgers;
  readonly issuer: NotaryIssuer;
  /** Keys that the notary signed with before, and up to where. */
  readonly earlierIssuers: readonly EarlierIssuer[];
  /** The notary as the registers' keeper. */
  readonly keeper: Party;
  /** Names and values; opened when they are first needed, since that takes a while. @throws as the keys' keeper */
  secrets(): Promise<Secrets>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Runs one after the other what gives applications of a register their numbers. Only within `inTurn`. */
  inOrder<T>(register: string, give: () => Promise<T>): Promise<T>;
  /**
   * Runs one change after the other where they touch the same records, once what was left pending is settled. What it wrote is durable when
   * this resolves. Within a change, ask for no other.
   * @param about the application that it decides; left out, it may touch all records of all registers
   * @throws what `change` throws, and as `RegisterRecorder.settle`
   */
  inTurn<T>(change: () => Promise<T>, about?: Step): Promise<T>;
  /**
   * Brings rules that everybody has approved into force on the register's ledger, and then in the register. Resolves once they are, or after
   * some seconds, while it goes on. Not within `inTurn`.
   */
  renewRules(register: string): Promise<void>;
}

/**
 * What `Turns` knows the records by that a step touches. Undefined where it opens titles of land, since others might have the same parcels,
 * and where it is a court's order on records of other registers.
 */
export function turnOf(step: Step): string[] | undefined {
  const hasParcels = step.change.some((one) => one.verb === "open" && (one.parcels ?? []).length > 0);
  return hasParcels || isForOthers(step) ? undefined : recordsOf(step).map((record) => `${step.register}/${record}`);
}

/** @throws NOT_FOUND */
export function noRecord(register: string, number: string): AttestryError {
  return new AttestryError("NOT_FOUND", `There is no record ${number} in the register "${register}".`);
}
