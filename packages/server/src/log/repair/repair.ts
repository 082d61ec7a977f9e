/**
 * Repairs the log's own tables. First a model is derived from what the log's keys signed. If the model reaches the
 * newest known head, the tables are made equal to it in one transaction; otherwise nothing is changed.
 */
import { AttestryError, encodeHex, parseVerifierKey } from "@attestry/core";
import type { Repaired } from "../../db/mending.ts";
import { type AnyRow, alignRows, differingColumns } from "../../db/sql/compare.ts";
import type { AnyTables, Sql, Tables } from "../../db/sql/schema.ts";
import { openTables } from "../../db/tables.ts";
import { createNoteChecker } from "../audit/notes.ts";
import { openLogKeys } from "../heads.ts";
import type { RepairParts } from "../state/repair.ts";
import { readHighWaterMark } from "../store/high-water.ts";
import type { CurrentHead } from "../store/log-store.ts";
import { toInteger } from "../store/rows.ts";
import { logSchema } from "../store/schema.ts";
import { deriveEntries } from "./entries.ts";
import { deriveCosigned, deriveHeads, findSigner } from "./heads.ts";
import { createModel, headOf, keyed, type Model } from "./model.ts";

/** The caller holds the folder's lock. */
export interface LogRepairParts extends RepairParts {
  readonly passphrase?: string | undefined;
  /** C2SP verifier keys of witnesses, whose cosignatures are then checked. */
  readonly witnessKeys?: readonly string[] | undefined;
}

export interface LogRepair extends Repaired {
  /** Whether the log has every entry, so that other data can be derived from it. */
  readonly isWhole: boolean;
}

/**
 * @throws USAGE when the database's user may not delete rows; CONFLICT_LOCKED when the log grows meanwhile; as
 * `openLogKeys`
 */
export async function repairLog(parts: LogRepairParts): Promise<LogRepair> {
  const { storage, passphrase, witnessKeys = [] } = parts;
  await using opened = new AsyncDisposableStack();
  const closing = <T extends Tables<AnyTables>>(one: T): T => opened.adopt(one, () => one.close());
  const own = closing(await openTables(storage, logSchema));
  if (storage.isShared) await checkOwner(own);
  const copies = { own, older: parts.older && closing(await openTables(parts.older, logSchema, { readOnly: true })) };
  const model = closing(createModel());
  const before = await readLogRow(own);
  const lacks = (what: string): LogRepair => ({ mended: [], needsBackup: [what], isWhole: false });

  const signer = await findSigner(copies, await openLogKeys(storage.folder.keys, { passphrase, create: false }));
  const heads = signer && (await deriveHeads(copies, signer, model));
  if (signer === undefined || heads?.newest === undefined) return lacks("the log, of which these keys signed no head");
  const { newest } = heads;
  const cosigned = await deriveCosigned(copies, createNoteChecker(signer, witnessKeys.map(parseVerifierKey)), model);
  const mark = readHighWaterMark(storage.folder.folder);
  // After a notary has reported lost entries, the row of `log` stores the log's earlier size as a negative number.
  const known = Math.max(cosigned, mark?.size ?? 0, -toInteger(before?.["size"] ?? 0));
  if (known > newest.size) return lacks(`the log from entry ${newest.size} on: it had ${known} entries`);
  const marked = mark && (await model.db.selectFrom("head").selectAll().where("size", "=", mark.size).execute())[0];
  if (marked !== undefined && encodeHex(headOf(marked).rootHash) !== mark?.rootHash)
    return lacks(`the log, which had another root hash at size ${mark?.size}`);
  const { lost, broken } = await deriveEntries(copies, model);
  if (broken !== undefined) return lacks(`one or more of the entries from ${broken.from} to ${broken.to}`);

  const plan = { ...parts, model, before, origin: signer.origin, newest, lostEntries: lost, lostHeads: heads.lost };
  return {
    mended: await own.durably(() => own.transaction((on) => write(on, plan))),
    needsBackup: [
      ...[...lost].map((index) => `entry ${index} of the log`),
      ...[...heads.lost].map((size) => `the log's head of size ${size}`),
    ],
    isWhole: lost.size === 0,
  };
}

async function checkOwner({ db }: Sql<AnyTables>): Promise<void> {
  try {
    await db.deleteFrom("log").where("id", "=", 0).execute(); // matches no row: this only tests the privilege
  } catch (cause) {
    const message =
      "A repair deletes and replaces rows, which this database user may not do. Give the address of the database's owner (docs/repair.md).";
    throw new AttestryError("USAGE", message, { cause });
  }
}

const readLogRow = ({ db }: Sql<AnyTables>): Promise<AnyRow | undefined> =>
  db.selectFrom("log").selectAll().executeTakeFirst();

interface Plan extends LogRepairParts {
  readonly model: Model;
  /** The row of `log` when the repair began. */
  readonly before: AnyRow | undefined;
  readonly origin: string;
  readonly newest: CurrentHead;
  readonly lostEntries: ReadonlySet<number>;
  readonly lostHeads: ReadonlySet<number>;
}

async function write(on: Sql<AnyTables>, plan: Plan): Promise<string[]> {
  const { model, newest, lostEntries, lostHeads, saveEvidence } = plan;
  const mended = (await writeLogRow(on, plan)) ? ["the log's name and checkpoint"] : [];
  const isOfLost = ({ idx }: AnyRow): boolean => lostEntries.has(toInteger(idx));
  const tables = [
    ["entries", keyed.entry, ({ idx }: AnyRow) => toInteger(idx) >= 0 && toInteger(idx) < newest.size],
    ["heads", keyed.head, ({ size }: AnyRow) => lostHeads.has(toInteger(size))],
    ["cosigned checkpoints", keyed.cosigned, () => false],
    ["tiles", keyed.tile, () => false],
    ["index of duplicates", keyed.seen, isOfLost],
    ["search index", keyed.lookUp, isOfLost],
  ] as const;
  for (const [name, table, stays] of tables) {
    const count = await alignRows(on, model, { ...table, stays, saveEvidence });
    if (count > 0) mended.push(`${count} ${count === 1 ? "row" : "rows"} of the log's ${name}`);
  }
  return mended;
}

/**
 * Corrects the row of `log`, and locks it so that no other notary appends until the transaction ends.
 * @returns whether the row was wrong
 */
async function writeLogRow(on: Sql<AnyTables>, plan: Plan): Promise<boolean> {
  const { storage, before, origin, newest, saveEvidence } = plan;
  const { db } = on;
  await db
    .updateTable("log")
    .set(({ ref }) => ({ origin: ref("origin") }))
    .execute();
  if (differingColumns((await readLogRow(on)) ?? {}, before ?? {}).length > 0)
    throw new AttestryError("CONFLICT_LOCKED", "Another notary is writing to this log. Stop all of them, then repair.");
  const right = { origin, note: newest.note, ...(storage.isShared && { size: newest.size }) };
  if (before !== undefined && differingColumns(before, right).length === 0) return false;
  if (before !== undefined) await saveEvidence("log", before);
  const query = before ? db.updateTable("log").set(right) : db.insertInto("log").values({ id: 1, ...right });
  await query.execute();
  return true;
}
