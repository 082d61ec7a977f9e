/**
 * Repairs a stopped notary: first the log, then everything that follows from it; an audit reports the remaining
 * problems (docs/operate/audit.md).
 */

import { existsSync, rmSync } from "node:fs";
import { AttestryError, isAttestryError } from "@attestry/core";
import { loadNotaryIssuer } from "@attestry/notary/internal/access";
import { type AuditFinding, repairLog } from "@attestry/notary/internal/audit";
import { issuersSchema, openLogKeys } from "@attestry/notary/internal/log";
import { openLogStore } from "@attestry/notary/internal/log-store";
import { ledgerPart } from "@attestry/notary/internal/map";
import { createSharedNotes, peersSchema } from "@attestry/notary/internal/peers";
import { type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage, type RepairOutcome, type Storage } from "@attestry/platform/internal/db";
import { checkRestoreFinished } from "@attestry/platform/internal/folder";
import { logDatabasePath } from "@attestry/platform/internal/log-database-path";
import { openTables } from "@attestry/platform/internal/sql";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import { type RegistersRepair, repairRegisters } from "@attestry/registers/internal/registers";
import type { KeyWrapper } from "@attestry/vault/internal/keys";
import { catalogueSchema } from "@attestry/vault/internal/tables";
import { hasKeyStore, loadKeysToRead, repairVault } from "@attestry/vault/internal/vault";
import { type Logger, pino } from "pino";
import { describeAlarm, readAlarms, readSavedAlarms, saveAuditResult } from "../alarms/saved-alarms.ts";
import { repairAnchors } from "../audit/audit-anchors.ts";
import { type AuditDataOptions, runDataAudit } from "../audit/audit-data.ts";
import { maxListedFindings, repairedNoteName } from "../audit/audit-report.ts";
import { acquireFolderLock } from "../backup/folder-lock.ts";
import { createKeyExchange } from "../keys/shared/key-exchange.ts";
import { openNotary } from "../open-notary.ts";
import { removeMovedAccess } from "../upgrade/access-upgrade.ts";
import { type BackupCopy, type BackupCopyLocation, restoreBackupCopy } from "./backup-copy.ts";
import { logWriteOff } from "./log-write-off.ts";
import { removeOrphanedContent } from "./remove-orphaned-content.ts";
import { createRepairEvidence, type RepairEvidence } from "./repair-evidence.ts";
import { dropForeignCode, restoreContent, restoreRenewals } from "./repair-files.ts";
import { repairSettings } from "./repair-settings.ts";
import { hashOriginal, restoreOriginals } from "./restore-originals.ts";
import { saveFindings } from "./save-findings.ts";

export interface RepairOptions {
  readonly data: string;
  /** The address of the notary's database, with its owner as the user. */
  readonly database?: string | undefined;
  /** The passphrase of the data folder's keys. */
  readonly passphrase?: string | undefined;
  /** A backup from which to take the data that cannot be derived from the log. */
  readonly from?: BackupCopyLocation | undefined;
  /** Paths of files that were once stored. Each replaces lost content that has its hash. */
  readonly originals?: readonly string[] | undefined;
  /** C2SP verifier keys of witnesses, whose cosignatures are then checked. */
  readonly witnessKeys?: readonly string[] | undefined;
  /**
   * Writes off the items in `RepairResult.canWriteOff`, if the backup lacks them too. The log records each with the
   * reason.
   */
  readonly writeOff?: { readonly names: readonly string[]; readonly reason: string } | undefined;
  /** Whether it first audits the data as it is, and keeps the findings as evidence. `attestry repair` always does. */
  readonly savesFindings?: boolean | undefined;
  readonly logger?: Logger | undefined;
}

type WriteOffLists = Pick<RegistersRepair, "writtenOff" | "canWriteOff">;

export interface RepairResult extends RepairOutcome, WriteOffLists {
  /** Whether no problem remains. */
  readonly ok: boolean;
  /** The first 1,000 findings of the audit after the repair. */
  readonly findings: readonly AuditFinding[];
  /** Descriptions of the alarms that a repair cannot clear. */
  readonly alarms: readonly string[];
  /** The file with the replaced rows; undefined if none was replaced. */
  readonly evidence: string | undefined;
  /** The file with the findings from before the repair; undefined if there were none. */
  readonly report: string | undefined;
  /** The backup's snapshot that was used. */
  readonly snapshot: number | undefined;
  /**
   * Newer snapshots that were skipped because they were made after damage was known. They may still have data that is
   * missing from the snapshot that was used.
   */
  readonly passedOver: readonly number[];
}

interface RepairJob extends RepairOptions, RepairOutcome, WriteOffLists {
  readonly storage: Storage;
  readonly backupCopy: BackupCopy | undefined;
  readonly evidence: RepairEvidence;
  /** SQLite files that cannot be repaired row by row. */
  readonly damagedFiles: ReadonlySet<string>;
}

/**
 * Safe to repeat, also after an interruption.
 * @throws CONFLICT_LOCKED while the notary runs; USAGE_FILE without a notary's folder; USAGE when the database's user
 *   is not its owner; USAGE_PASSPHRASE; as `restore` for the backup
 */
export async function repair(options: RepairOptions): Promise<RepairResult> {
  const { data, database, from } = options;
  const folder = dataFolder(data);
  checkRestoreFinished(data);
  checkFolder(folder, database);
  const acquireLock = (): (() => void) =>
    acquireFolderLock(data, `A notary is running on ${data}. Stop it, then repair.`);
  let release = acquireLock();
  await using resources = new AsyncDisposableStack();
  resources.defer(() => release());
  const storage = resources.adopt(await openStorage(folder, database), (resource) => resource.close());
  if (storage.database !== undefined && existsSync(folder.keySharing))
    await createKeyExchange({ folder, passphrase: options.passphrase }).pull(storage.database);
  const originals = await Array.fromAsync(options.originals ?? [], hashOriginal);
  const backupCopy = from && resources.use(await restoreBackupCopy(data, from));
  const evidence = createRepairEvidence(data);
  const report = options.savesFindings ? await saveFindings(auditOptionsOf(options), evidence) : undefined;
  const { mended: repaired, damagedFiles } = await dropForeignCode(storage, evidence);
  const outcomeLists = { mended: repaired, needsBackup: [], writtenOff: [], canWriteOff: [] };
  const job: RepairJob = { ...options, storage, backupCopy, evidence, damagedFiles, ...outcomeLists };
  let keys: Pick<KeyWrapper, "unwrap"> | undefined;
  if (await repairNotaryLog(job)) {
    release(); // `repairFeatures` opens a notary, which takes the lock itself
    release = () => {};
    keys = await repairFeatures(job);
    release = acquireLock();
  }
  if (keys !== undefined) repaired.push(...(await restoreOriginals({ storage, database, keys }, originals)));
  let findings = await collectFindings(job);
  const damagedObjectIds = new Set(
    findings.flatMap(({ at }) => (typeof at["object"] === "string" ? [at["object"]] : [])),
  );
  const restored =
    backupCopy && keys ? await restoreContent({ storage, database, backupCopy, keys, evidence }, damagedObjectIds) : [];
  if (restored.length > 0) findings = await collectFindings(job);
  const mayRemove = keys !== undefined && job.needsBackup.length === 0;
  const removed = mayRemove ? await removeOrphanedContent({ storage, database, evidence }, findings) : [];
  if (removed.length > 0) findings = await collectFindings(job);
  repaired.push(...restored, ...removed);
  const isRepaired = findings.length === 0 && job.needsBackup.length === 0;
  saveAuditResult(data, !isRepaired);
  if (isRepaired && storage.isShared) await publishRepairTime(job);
  const alarms = isRepaired ? await clearAlarms(folder, evidence) : [];
  const ok = isRepaired && alarms.length === 0;
  const snapshotInfo = { snapshot: backupCopy?.snapshotNumber, passedOver: backupCopy?.skippedSnapshots ?? [] };
  return { ok, ...outcomeLists, findings, alarms, evidence: evidence.path, report, ...snapshotInfo };
}

function checkFolder({ folder, keys }: DataFolder, database: string | undefined): void {
  if (existsSync(keys) && (database !== undefined || existsSync(logDatabasePath(folder)))) return;
  const message = `${folder} has no log. Name the notary's folder with --data and, where it has one, its database with --database. A lost log needs attestry restore.`;
  throw new AttestryError("USAGE_FILE", message);
}

/**
 * Runs one part of the repair, unless its files are damaged. If the part fails on damaged data, the others still run.
 */
async function runRepairPart<T>(
  job: RepairJob,
  name: string,
  files: string[],
  repairPart: () => Promise<T>,
): Promise<T | undefined> {
  const file = files.find((fileName) => job.damagedFiles.has(fileName));
  try {
    if (file === undefined) return await repairPart();
    job.needsBackup.push(`${file}, which is damaged as a file (attestry restore)`);
  } catch (error) {
    if (!isAttestryError(error) || !/^(FATAL_CORRUPT|MALFORMED_|UNAVAILABLE_MISMATCH)/.test(error.code)) throw error;
    job.needsBackup.push(`${name} as a whole (${error.message})`);
  }
  return undefined;
}

function addResult(job: RepairJob, result: RepairOutcome | undefined): void {
  for (const description of result?.mended ?? []) job.mended.push(description);
  for (const description of result?.needsBackup ?? []) job.needsBackup.push(description);
}

const depsOf = ({ storage, backupCopy, passphrase, evidence }: RepairJob) => ({
  storage,
  backup: backupCopy?.storage,
  passphrase,
  saveEvidence: evidence.saveRow,
});

/**
 * Repairs the log, with its anchors and renewals.
 * @returns whether the log has all its entries
 */
async function repairNotaryLog(job: RepairJob): Promise<boolean> {
  const { data, storage, backupCopy, evidence, witnessKeys } = job;
  const result = await runRepairPart(job, "the log", ["log.db"], () => repairLog({ ...depsOf(job), witnessKeys }));
  addResult(job, result);
  if (result?.isComplete !== true) return false;
  for (const suffix of ["", "-wal", "-shm"]) rmSync(storage.folder.map + suffix, { force: true });
  await using resources = new AsyncDisposableStack();
  const log = resources.adopt(await openLogStore(storage, { readOnly: true }), (resource) => resource.close());
  addResult(job, await runRepairPart(job, "the anchors", ["anchors.db"], () => repairAnchors({ ...depsOf(job), log })));
  if (backupCopy !== undefined)
    job.mended.push(...(await restoreRenewals(data, backupCopy.storage.folder.folder, log, evidence)));
  return true;
}

/** @returns the vault's keys, if its catalogue is repaired */
async function repairFeatures(job: RepairJob): Promise<Pick<KeyWrapper, "unwrap"> | undefined> {
  const { data, database, passphrase, storage, logger = pino({ level: "silent" }) } = job;
  await using resources = new AsyncDisposableStack();
  const notary = await runRepairPart(job, "the notary", ["issuers.db"], async () => {
    await (await openTables(storage, issuersSchema)).close(); // creates the issuers' tables if they are missing
    const notaryOptions = {
      ...(database !== undefined && { database }),
      ...(passphrase !== undefined && { passphrase }),
    };
    return resources.adopt(await openNotary({ data, ...notaryOptions, logger }), (resource) => resource.close());
  });
  if (notary === undefined) return undefined;
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await loadNotaryIssuer({ notary, path: storage.folder.custodyKey, passphrase, now });
  const deps = { ...depsOf(job), issuer, origin: notary.origin, logger };
  const accessOutcome = await runRepairPart(job, "tokens and issuers", ["access.db"], () => repairSettings(deps));
  addResult(job, accessOutcome);
  if (accessOutcome !== undefined) await removeMovedAccess(notary);
  const { names, reason = "" } = job.writeOff ?? {};
  const announce = (register: string, what: string) => logWriteOff(deps, { register, what, reason });
  const writeOff = names && { names, logWriteOff: announce };
  const registersOutcome = await runRepairPart(job, "the registers", ["registers.db"], () =>
    repairRegisters({ ...deps, writeOff }),
  );
  addResult(job, registersOutcome);
  job.writtenOff.push(...(registersOutcome?.writtenOff ?? []));
  job.canWriteOff.push(...(registersOutcome?.canWriteOff ?? []));
  return await runRepairPart(job, "the vault", ["vault.db"], async () => {
    const keys = await openVaultKeys(job);
    addResult(job, await repairVault({ ...deps, keys }));
    return keys;
  });
}

/**
 * Opens the vault's keys. The catalogue's rows say which keys are needed. The rows may have been tampered with, so ids
 * without a key store are ignored.
 */
async function openVaultKeys({ storage, passphrase }: RepairJob): Promise<Pick<KeyWrapper, "unwrap">> {
  const { folder } = storage;
  await using resources = new AsyncDisposableStack();
  const { db } = resources.adopt(await openTables(storage, catalogueSchema), (resource) => resource.close());
  const wrapperIds = existsSync(folder.vaultKeyring) ? ["local:"] : [];
  for (const table of ["vault_object", "vault_upload"] as const)
    for (const row of await db.selectFrom(table).select("wrapper_id").distinct().execute())
      wrapperIds.push(row.wrapper_id);
  const neededIds = wrapperIds.filter((id) => hasKeyStore(folder, id));
  return loadKeysToRead({ folder, passphrase }, neededIds);
}

function auditOptionsOf({ data, database, passphrase, witnessKeys = [] }: RepairOptions): AuditDataOptions {
  return { data, passphrase, witnessKeys, ...(database !== undefined && { database }) };
}

async function collectFindings(job: RepairJob): Promise<AuditFinding[]> {
  const findings: AuditFinding[] = [];
  function addUnfinished(reason: string): void {
    const message = `The audit could not finish: ${reason}`;
    findings.push({ code: "part-unfinished", record: "storage", problem: "unreadable", at: {}, message });
  }

  try {
    const { gaps } = await runDataAudit(auditOptionsOf(job), (finding) => {
      if (findings.length < maxListedFindings) findings.push(finding);
    });
    if (findings.length === 0) gaps.forEach(addUnfinished);
  } catch (error) {
    if (!isAttestryError(error) || job.needsBackup.length === 0) throw error;
    addUnfinished(error.message);
  }
  return findings;
}

/** Stores the time of the repair in the database, so that the other notaries clear their alarms when they start. */
async function publishRepairTime({ storage, passphrase }: RepairJob): Promise<void> {
  const { es256 } = await openLogKeys(storage.folder.keys, { passphrase, create: false });
  const tables = await openTables(storage, peersSchema);
  const notes = createSharedNotes(tables, { signer: es256, keyChanges: [] });
  await notes.write(repairedNoteName, Math.floor(Date.now() / 1000)).finally(tables.close);
}

/**
 * Clears the alarms after a repair, and returns those that remain. Mismatches with a ledger remain: if a ledger is
 * ahead of the registers, the running notary catches up with it.
 */
async function clearAlarms(folder: DataFolder, evidence: RepairEvidence): Promise<string[]> {
  const saved = readSavedAlarms(folder);
  const mismatches = saved.mismatches.filter(({ part }) => part === ledgerPart);
  if (mismatches.length < saved.mismatches.length)
    await replacePrivateFile(folder.alarms, JSON.stringify({ ...saved, mismatches }));
  const hasFailedAudit = readAlarms(folder).some(({ part }) => part === "audit");
  if (hasFailedAudit && existsSync(folder.lastAudit)) await evidence.saveFile(folder.lastAudit);
  return readAlarms(folder).map(describeAlarm);
}
