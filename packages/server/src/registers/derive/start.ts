/**
 * Start-up of the registers: finishes what a crash interrupted, and adopts registers that an earlier version stored.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { RegisterState } from "../state/open.ts";
import { createProver } from "../state/prover.ts";
import type { LoggedRules } from "../state/rule-files.ts";
import { type AdoptParts, adoptRegisters, needsAdoption } from "./adopt.ts";
import { logSubscriptions, sealSubscriptions } from "./earlier-subscriptions.ts";
import { deriveRecords } from "./rebuild.ts";

type Parts = Pick<AdoptParts, "store" | "issuer" | "logger">;

/** @throws USAGE, with the reason, when the notary cannot keep registers; FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function startRegisters(
  state: RegisterState,
  parts: Parts,
  { mayRebuild = true }: { readonly mayRebuild?: boolean } = {},
): Promise<void> {
  const { store, issuer, logger } = parts;
  const damaged = [...state.ruleFiles].flatMap(([register, files]) => (files === "damaged" ? [register] : []));
  for (const register of damaged) issuer.state.log.mismatches.report({ part: "registers", kind: "rules", register });
  const mustAdopt = await needsAdoption(issuer.state, state.ruleFiles);
  const [register] = damaged;
  if (register !== undefined && (mustAdopt || (await store.listRules()).length === 0)) {
    const message = `The log has had a register "${register}" for some time, and its rules are not in ${store.location}. Restore that from a backup: the log has only its hashes.`;
    throw new AttestryError("USAGE", message, { data: { register } });
  }
  // A log that currently refuses entries must not keep the notary from starting.
  await state
    .transact(async () => {
      await sealSubscriptions(parts, state.ruleFiles.size > 0);
      if (mayRebuild) await deriveRecords(store, logger);
    })
    .catch((error: unknown) => {
      logger.error({ err: error }, "the registers could not be brought up to date with the log");
    });
  if (mustAdopt) await adopt(state, parts);
  const sources = { store, state: issuer.state };
  const prover = createProver({ ...sources, blinding: state.blinding, settled: state.logWriter.settled });
  await state
    .transact((tx) => logSubscriptions({ ...sources, prover }, tx))
    .catch((error: unknown) => {
      logger.error({ err: error }, "an earlier version's subscriptions to alerts could not be put in the log");
    });
}

/**
 * Detects a database that was replaced by an older copy, which lacks a register's newest application. Reading that
 * application at start-up raises the alarm before any request is refused.
 */
export async function checkNewest({ reader, rules }: RegisterState): Promise<void> {
  for (const register of rules.registers) {
    try {
      const number = await reader.lastNumber(register);
      if (number > 0) await reader.readApplication(register, number);
    } catch (error) {
      if (!isAttestryError(error)) throw error; // the notary still starts, and requests for that data are refused
    }
  }
}

/** Writes the facts for an earlier version's registers. Without them, the log would prove that no record exists. */
async function adopt(state: RegisterState, parts: Parts): Promise<void> {
  const { rules, blinding, logWriter, ruleFiles } = state;
  try {
    await state.transact(async () => {
      if (!(await needsAdoption(parts.issuer.state, ruleFiles))) return; // another notary has adopted the registers meanwhile
      const files = [...ruleFiles.keys()].map((name) => [name, rules.all(name) as readonly LoggedRules[]] as const);
      await adoptRegisters({ ...parts, blinding, logWriter }, new Map(files));
    });
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const message = `The registers are from an earlier version, and could not be derived from the log. ${error.message} The next start tries again.`;
    throw new AttestryError("USAGE", message, { cause: error });
  }
}
