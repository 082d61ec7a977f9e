/** Brings the registers of any released version into today's form, at each start. */

import { AttestryError, isAttestryError } from "@attestry/core";
import { createProver } from "../store/state/register-prover.ts";
import type { RegisterState } from "../store/state/register-state.ts";
import type { LoggedRuleFile } from "../store/state/rule-files.ts";
import { checkRuleFiles, type RegistersStartDeps } from "../store/state/start-registers.ts";
import { backfillRegisters, needsBackfill } from "./backfill-registers.ts";
import { removeOutdatedExtracts, renewSeals } from "./legacy-rows.ts";
import { logSubscriptions, sealSubscriptions } from "./legacy-subscriptions.ts";

/** Call it after `startRegisters`. Safe to interrupt and to repeat. @throws as `startRegisters` */
export async function upgradeRegisters(state: RegisterState, deps: RegistersStartDeps): Promise<void> {
  const { store, issuer, logger } = deps;
  const mustBackfill = await needsBackfill(issuer.notaryState, state.ruleFiles);
  if (mustBackfill) checkRuleFiles(state, store);

  // A log that currently refuses entries must not keep the notary from starting. The next start tries again.
  const tryTransaction = (change: Parameters<RegisterState["transact"]>[0]): Promise<unknown> =>
    state.transact(change).catch((error: unknown) => {
      logger.error({ err: error }, "an earlier version's data of the registers could not be upgraded");
    });
  await tryTransaction(async () => {
    await renewSeals(deps);
    await removeOutdatedExtracts(deps);
    await sealSubscriptions(deps, state.ruleFiles.size > 0);
  });

  if (mustBackfill) await backfillFacts(state, deps);

  const sources = { store, notaryState: issuer.notaryState };
  const prover = createProver({ ...sources, blinding: state.blinding, waitForWrites: state.logWriter.waitForWrites });
  await tryTransaction((tx) => logSubscriptions({ ...sources, prover }, tx));
}

/** Writes the facts for an earlier version's registers. Without them, the log would prove that no record exists. */
async function backfillFacts(state: RegisterState, deps: RegistersStartDeps): Promise<void> {
  const { ruleBook, blinding, logWriter, ruleFiles } = state;
  try {
    await state.transact(async () => {
      if (!(await needsBackfill(deps.issuer.notaryState, ruleFiles))) return; // another notary has backfilled them meanwhile
      const files = [...ruleFiles.keys()].map(
        (name) => [name, ruleBook.history(name) as readonly LoggedRuleFile[]] as const,
      );
      await backfillRegisters({ ...deps, blinding, logWriter }, new Map(files));
    });
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const message = `The registers are from an earlier version, and could not be derived from the log. ${error.message} The next start tries again.`;
    throw new AttestryError("USAGE", message, { cause: error });
  }
}
