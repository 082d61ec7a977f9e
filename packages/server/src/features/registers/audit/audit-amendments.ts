/**
 * Checks each rule file against its predecessor, so that the notary's operator cannot change the rules or the office
 * holders unnoticed.
 */

import { isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { describeAuditLimit } from "@attestry/core/internal/proofs";
import { checkAmendment, checkApprovals, parseRules, type Rules, readApproval } from "@attestry/core/register";
import { type AccessTables, accessSchema } from "../../../access/access-schema.ts";
import { createAccessStore } from "../../../access/sql-access-store.ts";
import { readActionHistory } from "../../../access/state/action-history.ts";
import type { Finding } from "../../../log/audit/finding.ts";
import type { NotaryState } from "../../../log/map/notary-state.ts";
import { createTablesOpener } from "../../../log/state/stored-rows.ts";
import type { Tables } from "../../../platform/db/sql/schema-types.ts";
import type { Storage } from "../../../platform/db/storage.ts";
import { findRecoveryFault } from "../rules/office-recovery.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { listRules } from "../store/tables/step-queries.ts";

interface ActionSources {
  readonly storage: Storage;
  readonly notaryState: NotaryState;
}

/** @returns a sentence for each version in which the operator replaced a lost passkey */
export async function* auditAmendments(
  store: RegisterStore,
  registers: Iterable<string>,
  sources: ActionSources,
): AsyncGenerator<Finding, string[]> {
  const recoveries: string[] = [];
  for (const register of registers) {
    const files = (await listRules(store)).filter((file) => file.register === register);
    for (const [index, { text, entry }] of files.entries()) {
      const previousFile = files[index - 1];
      if (previousFile === undefined) continue;
      try {
        await checkAmendment(parseRules(previousFile.text), parseRules(text));
      } catch (error) {
        if (!isAttestryError(error)) throw error;
        const isRecovery = isRecordedRecovery(previousFile.text, text, sources);
        if (await isRecovery.catch(fallbackIf(isAttestryError, false))) {
          recoveries.push(describeAuditLimit("replaced-passkey", { version: parseRules(text).version, register }));
          continue;
        }
        const message = `The rules of the register "${register}" were changed against themselves: ${error.message}`;
        yield { record: "step", problem: "signature", at: { register, entry }, message };
      }
    }
  }
  return recoveries;
}

async function isRecordedRecovery(previousText: string, text: string, sources: ActionSources): Promise<boolean> {
  const [previous, next] = [parseRules(previousText), parseRules(text)];
  const lostKeys = await findRecordedLostKeys(next, sources);
  if (lostKeys === undefined || next.version <= previous.version) return false;
  const signers = await checkApprovals(next.draft, next.approvals.map(readApproval), previous.page);
  return findRecoveryFault(previous, next, signers, lostKeys) === undefined;
}

async function findRecordedLostKeys(
  { draft }: Rules,
  { storage, notaryState }: ActionSources,
): Promise<string[] | undefined> {
  await using resources = new AsyncDisposableStack();
  const tables = await createTablesOpener(resources, () => storage, { readOnly: true })(accessSchema);
  const accessStore = createAccessStore(tables as Tables<AccessTables>);
  const { actions } = await readActionHistory(accessStore, notaryState, storage.isShared);
  const recovery = actions.findLast(
    ({ action, facts }) => action === "office-recovered" && facts["proposal"] === draft,
  );
  return recovery && String(recovery.facts["passkeys"]).split(" ");
}
