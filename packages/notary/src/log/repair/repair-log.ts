/**
 * Repairs the log's own tables. First a model is derived from what the log's keys signed. If the model reaches the
 * newest known head, the tables are made equal to it in one transaction; otherwise nothing is changed.
 */
import { AttestryError, encodeHex, parseVerifierKey } from "@attestry/core";
import type { AnyTables, RepairOutcome, Sql, Tables } from "@attestry/platform/internal/db";
import { type AnyRow, alignRows, differingColumns, openTables } from "@attestry/platform/internal/sql";
import { createNoteChecker } from "../audit/note-checker.ts";
import { openLogKeys } from "../head-signer.ts";
import type { RepairDeps } from "../state/repair-collections.ts";
import { readHighWaterMark } from "../store/high-water.ts";
import { toInteger } from "../store/log-rows.ts";
import { logSchema } from "../store/log-schema.ts";
import type { CurrentHead } from "../store/log-store.ts";
import { deriveEntries } from "./derive-entries.ts";
import { deriveCosigned, deriveHeads, findSigner } from "./derive-heads.ts";
import { createLogModel, keyedTables, type LogModel, parseHeadRow } from "./log-model.ts";

/** The caller holds the folder's lock. */
export interface LogRepairDeps extends RepairDeps {
  readonly passphrase?: string | undefined;
  /** C2SP verifier keys of witnesses, whose cosignatures are then checked. */
  readonly witnessKeys?: readonly string[] | undefined;
}

export interface LogRepairOutcome extends RepairOutcome {
  /** Whether the log has every entry, so that other data can be derived from it. */
  readonly isComplete: boolean;
}

/**
 * @throws USAGE when the database's user may not delete rows; CONFLICT_LOCKED when the log grows meanwhile; as
 * `openLogKeys`
 */
export async function repairLog(deps: LogRepairDeps): Promise<LogRepairOutcome> {
  const { storage, passphrase, witnessKeys = [] } = deps;
  await using resources = new AsyncDisposableStack();
  const closeOnExit = <T extends Tables<AnyTables>>(tables: T): T => resources.adopt(tables, () => tables.close());
  const currentTables = closeOnExit(await openTables(storage, logSchema));
  if (storage.isShared) await checkOwner(currentTables);
  const copies = {
    current: currentTables,
    backup: deps.backup && closeOnExit(await openTables(deps.backup, logSchema, { readOnly: true })),
  };
  const model = closeOnExit(createLogModel());
  const initialRow = await readLogRow(currentTables);
  const needsBackupFor = (description: string): LogRepairOutcome => ({
    mended: [],
    needsBackup: [description],
    isComplete: false,
  });

  const signer = await findSigner(copies, await openLogKeys(storage.folder.keys, { passphrase, create: false }));
  const heads = signer && (await deriveHeads(copies, signer, model));
  if (signer === undefined || heads?.newestHead === undefined)
    return needsBackupFor("the log, of which these keys signed no head");
  const { newestHead } = heads;
  const cosignedSize = await deriveCosigned(
    copies,
    createNoteChecker(signer, witnessKeys.map(parseVerifierKey)),
    model,
  );
  const watermark = readHighWaterMark(storage.folder.folder);
  // After a notary has reported lost entries, the row of `log` stores the log's earlier size as a negative number.
  const knownSize = Math.max(cosignedSize, watermark?.size ?? 0, -toInteger(initialRow?.["size"] ?? 0));
  if (knownSize > newestHead.size)
    return needsBackupFor(`the log from entry ${newestHead.size} on: it had ${knownSize} entries`);
  const watermarkHead =
    watermark && (await model.db.selectFrom("head").selectAll().where("size", "=", watermark.size).execute())[0];
  if (watermarkHead !== undefined && encodeHex(parseHeadRow(watermarkHead).rootHash) !== watermark?.rootHash)
    return needsBackupFor(`the log, which had another root hash at size ${watermark?.size}`);
  const { lostIndexes, brokenBatch } = await deriveEntries(copies, model);
  if (brokenBatch !== undefined)
    return needsBackupFor(`one or more of the entries from ${brokenBatch.from} to ${brokenBatch.to}`);

  const plan = {
    ...deps,
    model,
    initialRow,
    origin: signer.origin,
    newestHead,
    lostEntries: lostIndexes,
    lostHeads: heads.lostSizes,
  };
  return {
    mended: await currentTables.durably(() => currentTables.transaction((transaction) => applyPlan(transaction, plan))),
    needsBackup: [
      ...[...lostIndexes].map((index) => `entry ${index} of the log`),
      ...[...heads.lostSizes].map((size) => `the log's head of size ${size}`),
    ],
    isComplete: lostIndexes.size === 0,
  };
}

async function checkOwner({ db }: Sql<AnyTables>): Promise<void> {
  try {
    await db.deleteFrom("log").where("id", "=", 0).execute(); // matches no row: this only tests the privilege
  } catch (cause) {
    const message =
      "A repair deletes and replaces rows, which this database user may not do. Give the address of the database's owner (docs/operate/audit.md#repair-a-server).";
    throw new AttestryError("USAGE", message, { cause });
  }
}

const readLogRow = ({ db }: Sql<AnyTables>): Promise<AnyRow | undefined> =>
  db.selectFrom("log").selectAll().executeTakeFirst();

interface RepairPlan extends LogRepairDeps {
  readonly model: LogModel;
  /** The row of `log` when the repair began. */
  readonly initialRow: AnyRow | undefined;
  readonly origin: string;
  readonly newestHead: CurrentHead;
  readonly lostEntries: ReadonlySet<number>;
  readonly lostHeads: ReadonlySet<number>;
}

async function applyPlan(transaction: Sql<AnyTables>, plan: RepairPlan): Promise<string[]> {
  const { model, newestHead, lostEntries, lostHeads, saveEvidence } = plan;
  const repairs = (await writeLogRow(transaction, plan)) ? ["the log's name and checkpoint"] : [];
  const isOfLostEntry = ({ idx }: AnyRow): boolean => lostEntries.has(toInteger(idx));
  const tables = [
    ["entries", keyedTables.entry, ({ idx }: AnyRow) => toInteger(idx) >= 0 && toInteger(idx) < newestHead.size],
    ["heads", keyedTables.head, ({ size }: AnyRow) => lostHeads.has(toInteger(size))],
    ["cosigned checkpoints", keyedTables.cosigned, () => false],
    ["tiles", keyedTables.tile, () => false],
    ["index of duplicates", keyedTables.seen, isOfLostEntry],
    ["search index", keyedTables.lookUp, isOfLostEntry],
  ] as const;
  for (const [name, table, shouldKeep] of tables) {
    const count = await alignRows(transaction, model, { ...table, shouldKeep, saveEvidence });
    if (count > 0) repairs.push(`${count} ${count === 1 ? "row" : "rows"} of the log's ${name}`);
  }
  return repairs;
}

/**
 * Corrects the row of `log`, and locks it so that no other notary appends until the transaction ends.
 * @returns whether the row was wrong
 */
async function writeLogRow(transaction: Sql<AnyTables>, plan: RepairPlan): Promise<boolean> {
  const { storage, initialRow, origin, newestHead, saveEvidence } = plan;
  const { db } = transaction;
  await db
    .updateTable("log")
    .set(({ ref }) => ({ origin: ref("origin") }))
    .execute();
  if (differingColumns((await readLogRow(transaction)) ?? {}, initialRow ?? {}).length > 0)
    throw new AttestryError("CONFLICT_LOCKED", "Another notary is writing to this log. Stop all of them, then repair.");
  const correctRow = { origin, note: newestHead.note, ...(storage.isShared && { size: newestHead.size }) };
  if (initialRow !== undefined && differingColumns(initialRow, correctRow).length === 0) return false;
  if (initialRow !== undefined) await saveEvidence("log", initialRow);
  const query = initialRow
    ? db.updateTable("log").set(correctRow)
    : db.insertInto("log").values({ id: 1, ...correctRow });
  await query.execute();
  return true;
}
