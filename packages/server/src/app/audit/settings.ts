/**
 * Audits administrators' settings: issuers, credentials, retention periods. Each action is in the log before it is
 * carried out, so the expected settings are derived from the actions and compared with the stored ones, in both
 * directions.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { isAttestryError } from "@attestry/core";
import type { RecordedAction } from "../../access/action-event.ts";
import { actionContentType, actionSubject } from "../../access/action-event.ts";
import { checkActs } from "../../access/audit/acts.ts";
import { checkIssuers } from "../../access/audit/issuers.ts";
import { checkSeals } from "../../access/audit/seals.ts";
import { checkTokens } from "../../access/audit/tokens.ts";
import type { NotaryMark } from "../../access/notary-mark.ts";
import { accessSchema } from "../../access/schema.ts";
import { openAccessStore } from "../../access/sql-store.ts";
import { expectedAfter } from "../../access/state/expected.ts";
import type { AccessStore } from "../../access/store.ts";
import { currentStorage } from "../../db/left-file.ts";
import type { Storage } from "../../db/storage.ts";
import type { DataFolder } from "../../folder/data-folder.ts";
import { readKeyIds, readOwnKeys } from "../../keys/own-keys.ts";
import { createSealCheck } from "../../keys/seal.ts";
import type { Finding } from "../../log/audit/finding.ts";
import type { AuditedLog } from "../../log/audit/read-log.ts";
import type { IssuerStore } from "../../log/issuers/issuer-store.ts";
import { localUserName } from "../../log/issuers/issuers.ts";
import { lacksIssuers, openIssuerStore } from "../../log/issuers/sql-store.ts";
import { readVaultConfig } from "../../vault/config.ts";
import { checkClasses } from "./classes.ts";

export interface SettingsAuditOptions {
  readonly folder: DataFolder;
  readonly storage: Storage;
  readonly log: AuditedLog;
  /** Names of the notary's own keys, including earlier ones. */
  readonly own: readonly string[];
  readonly mark: NotaryMark | undefined;
  readonly origin: string;
}

export interface SettingsAudit {
  readonly findings: readonly Finding[];
  /** Sentences that describe stored data which could not be checked, because there is nothing to compare it with. */
  readonly unknown: readonly string[];
  /** The valid administrative actions, oldest first. */
  readonly acts: readonly RecordedAction[];
}

/** An action that was recorded less than this many seconds ago may still be in progress. */
const underWay = 5;
/** If administrators keep making changes, findings are reported after this many comparisons. */
const maxRepeats = 20;

/** Changes nothing, and may run beside the notary. @throws as `readVaultConfig`; UNAVAILABLE_STORAGE */
export async function auditSettings(options: SettingsAuditOptions): Promise<SettingsAudit> {
  for (let left = maxRepeats; ; left--) {
    const audit = await compare(options);
    const newest = audit.acts.at(-1)?.time ?? 0;
    const isDone = Math.abs(Date.now() / 1000 - newest) > underWay;
    if (audit.findings.length === 0 || isDone || left === 0) return audit;
    await sleep(500); // the most recent actions may still be in progress
  }
}

async function compare(options: SettingsAuditOptions): Promise<SettingsAudit> {
  const { folder, storage, mark } = options;
  const findings: Finding[] = [];
  const unknown: string[] = [];
  await using open = new AsyncDisposableStack();
  const access = open.adopt(await openAccess(options, findings), (store) => store?.close());
  const issuers = open.adopt(await openIssuers(options, findings), (store) => store?.close());
  const isInDatabase = currentStorage(storage, accessSchema).isShared;
  const where = isInDatabase ? "database" : storage.isShared ? "file of several" : "file";
  const acts = access
    ? await checkActs(access, options.log, options.own, findings, where, mark?.heads)
    : { list: [], isWhole: false, elsewhere: 0, foreign: 0, stated: new Set<string>() };
  if (acts.foreign > 0)
    unknown.push(
      `Whether administrators created all tokens: access.db has ${acts.foreign} actions that no key of this notary signed. Review attestry token list.`,
    );
  if (acts.elsewhere > 0)
    unknown.push(
      `Administrative actions that are not ${isInDatabase ? "in the database" : "in this data folder"}: ${acts.elsewhere}. Another notary of this database has them in its own folder, until it starts with this version.`,
    );
  const expected = expectedAfter(acts.list);
  const stored = (await issuers?.list()) ?? [];
  const isSealed = createSealCheck(await readOwnKeys(folder));
  const location = storage.isShared ? "the database" : "issuers.db";
  const unsealed: Finding[] = [];
  const seals = await checkSeals({ access, issuers: stored, isSealed, stated: acts.stated, location }, unsealed);
  if (issuers !== undefined) {
    const isWhole = !storage.isShared && acts.isWhole && mark?.isWhole === true;
    const ownIds = await readKeyIds(folder);
    const parts = {
      stored,
      ...seals,
      acts: expected.issuers,
      mark,
      ownIds,
      ownName: localUserName(options.origin),
      isWhole,
      location,
    };
    const untold = checkIssuers(parts, findings);
    if (untold.length > 0) unknown.push(untoldIssuers(untold, storage.isShared));
  }
  const named = new Set(findings.flatMap(({ at }) => at["issuer"] ?? []));
  findings.push(...unsealed.filter(({ at }) => !named.has(at["issuer"] ?? "")));
  if (access !== undefined) {
    const parts = { stored: await access.listCredentials(), acts: expected.tokens, isWhole: acts.isWhole };
    const untold = checkTokens(parts, findings);
    if (untold.length > 0)
      unknown.push(
        `Whether these tokens still have their original secrets (an earlier version created them): ${names(untold)}.`,
      );
  }
  // On a shared database, differences in vault.json are not findings: the classes in the log override the file, which
  // lags behind while its notary is stopped.
  const { recordClasses } = readVaultConfig(folder.vaultConfig);
  const written = checkClasses(recordClasses, expected.classes, isInDatabase ? [] : findings);
  if (written.length > 0)
    unknown.push(
      `Whether these record classes are as the operator wrote them into vault.json, which no action records: ${names(written)}.`,
    );
  const located = findings.map((one) => ({ ...one, message: one.message.replaceAll("access.db", "the database") }));
  return { findings: isInDatabase ? located : findings, unknown, acts: acts.list };
}

async function openAccess(
  { storage, log, own }: SettingsAuditOptions,
  found: Finding[],
): Promise<AccessStore | undefined> {
  try {
    return await openAccessStore(storage, { readOnly: true });
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
  }
  let count = 0;
  for await (const _act of log.ofKind(own, actionSubject, actionContentType)) count += 1;
  if (count === 0) return undefined;
  const message = `${storage.isShared ? "The access store" : "access.db"} is missing, and the log has ${count} administrative actions that belong in it. Run attestry repair --from BACKUP.`;
  found.push({ record: "storage", problem: "missing", at: {}, expected: `${count} acts`, message });
  return undefined;
}

async function openIssuers({ storage, log }: SettingsAuditOptions, found: Finding[]): Promise<IssuerStore | undefined> {
  if (!lacksIssuers(storage)) return openIssuerStore(storage, { readOnly: true });
  if ((await log.entry(0)) === undefined) return undefined;
  const message =
    "issuers.db, the list of enrolled and revoked issuers, is missing. Run attestry repair --from BACKUP.";
  found.push({ record: "storage", problem: "missing", at: {}, message });
  return undefined;
}

function untoldIssuers(untold: readonly string[], isShared: boolean): string {
  const why = isShared
    ? "a program may have, or another notary whose actions are still in its own data folder"
    : "an earlier version did not record enrollments by programs";
  return `Whether an administrator enrolled these issuers (${why}): ${names(untold)}. Revoke the unknown ones.`;
}

function names(all: readonly string[]): string {
  const most = 20;
  return all.length <= most ? all.join(", ") : `${all.slice(0, most).join(", ")} and ${all.length - most} more`;
}
