/** Start-up of the registers: finishes what a crash interrupted, and lets an upgrade bring them into today's form. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { ItemId } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { SealCheck } from "@attestry/platform/internal/keys";
import { type AnyRow, hasRows } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";
import type { RegisterStore } from "../register-store.ts";
import type { LegacySearchKeys } from "../secrets/value-cipher.ts";
import type { RegisterProver } from "./register-prover.ts";
import type { RegisterState } from "./register-state.ts";
import type { RuleFiles } from "./rule-files.ts";

export interface RegistersStartDeps {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly logger: Logger;
  /** Called with the entry that an upgrade has reached, if the upgrade must work through the log. */
  readonly onProgress?: (entry: number) => void;
}

/** Everything that handles the formats in which earlier versions stored the registers (`app/upgrade/registers/`). */
export interface RegistersUpgrade {
  /** Safe to interrupt and to repeat. @throws as `startRegisters` */
  run(state: RegisterState, deps: RegistersStartDeps): Promise<void>;
  /** For the audit, which may come before the upgrade. Changes nothing. */
  inspect(store: RegisterStore, state: NotaryState, rules: RuleFiles): Promise<LegacyFormats>;
  readonly legacySearchKeys: LegacySearchKeys;
  /** For the repair: finishes the upgrade work that lost data had blocked. Resolves to whether there was any. */
  completeAfterRepair(damage: RegisterDamage, logFacts: LogFacts): Promise<boolean>;
}

/** Logs the next values of items, by their facts' names. It writes no rows. */
export type LogFacts = (register: string, nextValues: ReadonlyMap<string, unknown>) => Promise<void>;

export interface RegisterDamage {
  readonly prover: RegisterProver;
  /** The items whose rows do not match the log, by their facts' names. */
  readonly damagedItems: ReadonlyMap<string, ItemId>;
  /** The item's value as the log's steps make it, if they do. */
  deriveValue?(item: ItemId): Promise<unknown>;
}

export interface LegacyFormats {
  /** Whether the log has no facts about the registers yet. */
  readonly lacksFacts: boolean;
  readonly isSealed: SealCheck;
  readonly otherSearchKeys: LegacySearchKeys;
  /** Whether a searchable field's value may be stored without its search key. */
  mayLackSearchKey(field: string): boolean;
  /** As `ItemSources.requiredIn`. */
  readonly requiredValueIn: (table: string, value: unknown) => unknown;
  /** Whether an earlier version wrote the row, and the upgrade will take it over. */
  isLegacyRow(table: string, row: AnyRow, prover: RegisterProver): Promise<boolean>;
}

/** @throws USAGE, with the reason, when the notary cannot keep registers; FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function startRegisters(
  state: RegisterState,
  deps: RegistersStartDeps,
  upgrade?: RegistersUpgrade,
): Promise<void> {
  const { store, issuer, logger } = deps;
  for (const [register, files] of state.ruleFiles)
    if (files === "damaged") issuer.notaryState.log.mismatches.report({ part: "registers", kind: "rules", register });
  if (!(await hasRows(store, "rules"))) checkRuleFiles(state, store);
  // A log that currently refuses entries must not keep the notary from starting.
  await state
    .transact(async () => {})
    .catch((error: unknown) => {
      logger.error({ err: error }, "the registers could not be brought up to date with the log");
    });
  await upgrade?.run(state, deps);
}

/** @throws USAGE if a register's rules are missing or damaged */
export function checkRuleFiles({ ruleFiles }: RegisterState, { location }: RegisterStore): void {
  for (const [register, files] of ruleFiles) {
    if (files !== "damaged") continue;
    const message = `The log has had a register "${register}" for some time, and its rules are not in ${location}. Restore that from a backup: the log has only its hashes.`;
    throw new AttestryError("USAGE", message, { data: { register } });
  }
}

/**
 * Detects a database that was replaced by an older copy, which lacks a register's newest application. Reading that
 * application at start-up raises the alarm before any request is refused.
 */
export async function checkNewestApplications({ reader, ruleBook }: RegisterState): Promise<void> {
  for (const register of ruleBook.registers) {
    try {
      const number = await reader.lastApplicationNumber(register);
      if (number > 0) await reader.readApplication(register, number);
    } catch (error) {
      if (!isAttestryError(error)) throw error; // the notary still starts, and requests for that data are refused
    }
  }
}
