/**
 * Checks each rule file against its predecessor, so that the notary's operator cannot change the rules or the office
 * holders unnoticed.
 */

import { isAttestryError } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { checkAmendment, checkApprovals, parseRules, readApproval } from "@attestry/core/register";
import { type AccessTables, accessSchema, type RecordedAction } from "@attestry/notary/internal/access";
import { createAccessStore, readActionHistory } from "@attestry/notary/internal/access-store";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { createTablesOpener } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { Storage, Tables } from "@attestry/platform/internal/db";
import { findCompletion, findRecoveryGround, type RecoveryGround } from "../records/recovery/judge-recovery.ts";
import { readRecoveryHistory } from "../records/recovery/recovery-history.ts";
import { findRecoveryFault } from "../rules/recovery/office-recovery.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { listRules } from "../store/tables/step-queries.ts";

interface ActionSources {
  readonly storage: Storage;
  readonly notaryState: NotaryState;
}

/** @returns a limit for each version in which the operator replaced a lost passkey */
export async function* auditAmendments(
  store: RegisterStore,
  registers: Iterable<string>,
  sources: ActionSources,
): AsyncGenerator<AuditFinding, AuditLimit[]> {
  const recoveries: AuditLimit[] = [];
  for (const register of registers) {
    const files = (await listRules(store)).filter((file) => file.register === register);
    for (const [index, { text, entry }] of files.entries()) {
      const previousFile = files[index - 1];
      if (previousFile === undefined) continue;
      try {
        await checkAmendment(parseRules(previousFile.text), parseRules(text));
      } catch (error) {
        if (!isAttestryError(error)) throw error;
        const ground = await findRecordedGround(files, index, sources).catch(fallbackIf(isAttestryError, undefined));
        const finding = { record: "step", problem: "signature", at: { register, entry } } as const;
        if (ground === undefined) {
          const message = `The rules of the register "${register}" were changed against themselves: ${error.message}`;
          yield { ...finding, code: "rules-unapproved", params: { register }, message };
          continue;
        }
        const { version } = parseRules(text);
        if (ground.kind !== "announcement") {
          recoveries.push(createAuditLimit("replaced-passkey", { version, register }));
          continue;
        }
        const name = ground.announcement.acknowledgment?.name;
        if (name !== undefined) {
          recoveries.push(createAuditLimit("acknowledged-recovery", { version, register, name }));
          continue;
        }
        const message = `In version ${version} of the rules of "${register}", the operator alone replaced the officers. Ask the former officers whether that was right, and look at each step since. Then somebody else must acknowledge it at /staff/approvals (docs/reference/recovery.md#without-a-second-party).`;
        yield { ...finding, code: "officers-replaced", params: { version, register }, message };
      }
    }
  }
  return recoveries;
}

/** On what ground the rule file at that index is a recovery; undefined if it is none. */
async function findRecordedGround(
  storedFiles: readonly { readonly text: string; readonly entry: number }[],
  index: number,
  sources: ActionSources,
): Promise<RecoveryGround | { readonly kind: "earlier-version" } | undefined> {
  const files = storedFiles.map(({ text, entry }) => ({ rules: parseRules(text), entryIndex: entry }));
  const [current, file] = [files[index - 1]?.rules, files[index]];
  if (current === undefined || file === undefined || file.rules.version <= current.version) return undefined;
  const next = file.rules;
  const actions = await readActions(sources);
  const history = await readRecoveryHistory(next.register, files, actions);
  const completion = findCompletion(history, next.draft, file.entryIndex);
  if (completion === undefined) return undefined;
  const { facts, time, entryIndex } = completion;
  const lostKeys = String(facts["passkeys"]).split(" ");
  const signers = await checkApprovals(next.draft, next.approvals.map(readApproval), current.page);
  if (findRecoveryFault(current, next, signers, lostKeys) !== undefined) return undefined;
  // A recovery needs no second party only if it precedes every action that has `format`.
  if (actions.every((action) => action.format === undefined || action.entryIndex > file.entryIndex))
    return { kind: "earlier-version" };
  const ground = findRecoveryGround(history, { current, next, signers, lostKeys, time, entryIndex });
  // Extracts and pages find a recovery by the announcement that its action names.
  return ground?.kind === "announcement" && facts["announcement"] !== ground.announcement.id ? undefined : ground;
}

async function readActions({ storage, notaryState }: ActionSources): Promise<readonly RecordedAction[]> {
  await using resources = new AsyncDisposableStack();
  const tables = await createTablesOpener(resources, () => storage, { readOnly: true })(accessSchema);
  const accessStore = createAccessStore(tables as Tables<AccessTables>);
  return (await readActionHistory(accessStore, notaryState, storage.isShared)).actions;
}
