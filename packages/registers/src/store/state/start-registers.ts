/** Start-up of the registers: finishes what a crash interrupted. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { hasRows } from "@attestry/platform/internal/sql";
import type { Logger } from "pino";
import type { RegisterStore } from "../register-store.ts";
import type { RegisterState } from "./register-state.ts";

export interface RegistersStartDeps {
  readonly store: RegisterStore;
  readonly issuer: NotaryIssuer;
  readonly logger: Logger;
  /** Called with the entry that an upgrade has reached, if the upgrade must work through the log. */
  readonly onProgress?: ((entry: number) => void) | undefined;
}

/** @throws USAGE, with the reason, when the notary cannot keep registers; FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function startRegisters(
  state: RegisterState,
  { store, issuer, logger }: RegistersStartDeps,
): Promise<void> {
  for (const [register, files] of state.ruleFiles)
    if (files === "damaged") issuer.notaryState.log.mismatches.report({ part: "registers", kind: "rules", register });
  if (!(await hasRows(store, "rules"))) checkRuleFiles(state, store);
  // A log that currently refuses entries must not keep the notary from starting.
  await state
    .transact(async () => {})
    .catch((error: unknown) => {
      logger.error({ err: error }, "the registers could not be brought up to date with the log");
    });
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
