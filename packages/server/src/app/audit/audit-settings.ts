/** Audits the declared collections, and the retention periods in `vault.json`, against the administrative actions. */

import { setTimeout as sleep } from "node:timers/promises";
import type { AuditLimit, CodedAuditFinding } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { accessSchema, actionContentType, actionSubject, type RecordedAction } from "@attestry/notary/internal/access";
import { type AccessSources, readRecordedActions, withHistory } from "@attestry/notary/internal/access-store";
import { type AuditFinding, formatNameList } from "@attestry/notary/internal/audit";
import { auditCollections, createTablesOpener } from "@attestry/notary/internal/collections";
import { lacksIssuers } from "@attestry/notary/internal/log-store";
import { currentStorage } from "@attestry/platform/internal/db";
import { createSealCheck } from "@attestry/platform/internal/keys";
import { readVaultConfig } from "@attestry/vault/internal/vault";
import { auditedCollections } from "../audited-collections.ts";
import { describeUnproved, mayBeUnrecorded } from "../upgrade/access-audit.ts";
import { checkClasses } from "./check-classes.ts";

export interface SettingsAuditOptions
  extends Omit<AccessSources, "tablesOf" | "hasValidSeal" | "readHistory" | "isHistoryComplete"> {
  readonly hasEntries: boolean;
}

export interface SettingsAudit {
  readonly findings: readonly AuditFinding[];
  /** Stored data which could not be checked, because there is nothing to compare it with. */
  readonly uncheckable: readonly AuditLimit[];
  /** The valid administrative actions, oldest first. */
  readonly actions: readonly RecordedAction[];
}

/** An action that was recorded less than this many seconds ago may still be in progress. */
const inProgressSeconds = 5;
/** If administrators keep making changes, findings are reported after this many comparisons. */
const maxRetries = 20;

/** Changes nothing, and may run beside the notary. @throws as `readVaultConfig`; UNAVAILABLE_STORAGE */
export async function auditSettings(options: SettingsAuditOptions): Promise<SettingsAudit> {
  const { notaryState } = options;
  const countActions = async (): Promise<number> => {
    await notaryState.log.refresh();
    return (await notaryState.readEventList(actionContentType, actionSubject)).length;
  };
  for (let retriesLeft = maxRetries; ; retriesLeft--) {
    const count = await countActions();
    const audit = await compareWithActions(options, count);
    const newestActionTime = audit.actions.at(-1)?.time ?? 0;
    const isDone =
      Math.abs(Date.now() / 1000 - newestActionTime) > inProgressSeconds && count === (await countActions());
    if (audit.findings.length === 0 || isDone || retriesLeft === 0) return audit;
    await sleep(500); // the most recent actions may still be in progress
  }
}

/** @param count the number of actions in the log */
async function compareWithActions(options: SettingsAuditOptions, count: number): Promise<SettingsAudit> {
  const { storage, notaryState, hasEntries } = options;
  await using resources = new AsyncDisposableStack();
  const accessStorage = currentStorage(storage, accessSchema);
  const tablesOf = createTablesOpener(resources, (schema) => (schema === accessSchema ? accessStorage : storage), {
    readOnly: true,
  });
  const sources = withHistory({
    ...options,
    tablesOf,
    hasValidSeal: createSealCheck(notaryState.keys),
    mayBeUnrecorded,
  });
  const findings: AuditFinding[] = [];
  const reportMissing = (problem: string, coded: CodedAuditFinding & { readonly expected?: string }): void => {
    const message = `${problem} Run attestry repair --from BACKUP.`;
    findings.push({ record: "storage", problem: "missing", at: {}, ...coded, message });
  };
  if (count > 0 && (await tablesOf(accessSchema)) === undefined) {
    const name = storage.isShared ? "The access store" : "access.db";
    const expected = `${count} acts`;
    reportMissing(`${name} is missing, and the log has ${count} administrative actions that belong in it.`, {
      code: "actions-missing",
      params: { count },
      expected,
    });
  }
  if (hasEntries && lacksIssuers(storage))
    reportMissing("issuers.db, the list of enrolled and revoked issuers, is missing.", {
      code: "file-missing",
      params: { file: "issuers.db" },
    });

  const unrecordedIssuers: string[] = [];
  for await (const finding of auditCollections(
    auditedCollections,
    sources,
    ({ table, locationOf }, { target, expected }) => {
      if (table === "issuers" && expected.status === "absent")
        unrecordedIssuers.push(String(locationOf?.(target)["name"]));
    },
  ))
    findings.push(finding);

  const { history, foreignCount } = await readRecordedActions(sources);
  // On a shared database, differences in vault.json are not findings: the classes in the log override the file, which
  // lags behind while its notary is stopped.
  const { recordClasses } = readVaultConfig(storage.folder.vaultConfig);
  const unrecordedClasses = checkClasses(
    recordClasses,
    history.expectedSettings.classes,
    accessStorage.isShared ? [] : findings,
  );
  const uncheckable = [
    foreignCount > 0 && createAuditLimit("foreign-actions", { count: foreignCount }),
    ...(await describeUnproved(sources, unrecordedIssuers, accessStorage.isShared)),
    unrecordedClasses.length > 0 && createAuditLimit("record-classes", { names: formatNameList(unrecordedClasses) }),
  ];
  return { findings, uncheckable: uncheckable.filter((limit) => limit !== false), actions: history.actions };
}
