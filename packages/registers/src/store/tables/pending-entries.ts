/** Pending entries: they wait to enter the log, and take effect once they are in it. */
import { decodeBase64, decodeHex, encodeBase64 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { parseErasure, type RecordState } from "@attestry/core/register";
import { writeItems } from "@attestry/notary/internal/collections";
import { addMissingRows, insertRows, putRows, splitIntoBatches } from "@attestry/platform/internal/db";
import { selectMax } from "@attestry/platform/internal/sql";
import { itemKinds, type RegisterItemChange, writeItem } from "./item-kinds.ts";
import { putSecrets, toSecretRow } from "./secret-rows.ts";
import type { RegisterSql, RegisterStore } from "./store-types.ts";
import type { EncryptedSecret, StoredApplication } from "./stored-types.ts";

/** An entry waiting to enter the log, with its signed statement. */
export interface NewPendingEntry {
  /** `outdated`: marks an extract as no longer current. `state`: has only facts. */
  readonly kind: "rules" | "step" | "outdated" | "erasure" | "state";
  readonly register: string;
  /** The step's number, the rule file's version, or the outdated extract's log entry; otherwise 0. */
  readonly number: number;
  readonly statement: Uint8Array;
  /** The statement's facts, to spare parsing it. They have no column. */
  readonly facts?: readonly StatedFact[];
  /** The rule file, the registered step, or the erasure; empty for `outdated`, and random bytes for `state`. */
  readonly body: Uint8Array;
  /** The records as they are after the step, its own first. */
  readonly after: readonly RecordState[];
  /** The other items as they are after the entry. */
  readonly changes: readonly RegisterItemChange[];
}

export interface PendingEntry extends NewPendingEntry {
  /** The position in the queue. Entries are settled in this order. */
  readonly place: number;
}

interface LoggedPendingEntry extends PendingEntry {
  readonly entry: number;
}

/** The fewest entries for which it is worth starting another thread to write them. */
const minBulkEntries = 100;

/** Chooses the bulk writer for many steps that change only their records, as in an import; otherwise the usual one. */
function chooseWriter(
  { write, writeBulk }: RegisterStore,
  pendingEntries: readonly NewPendingEntry[],
): RegisterStore["write"] {
  const changesOnlyRecords = ({ kind, changes }: NewPendingEntry): boolean => kind === "step" && changes.length === 0;
  return pendingEntries.length >= minBulkEntries && pendingEntries.every(changesOnlyRecords) ? writeBulk : write;
}

/** Stores entries as pending, with the values behind their hashes. */
export function addPendingEntries(
  store: RegisterStore,
  pendingEntries: readonly NewPendingEntry[],
  secrets: readonly EncryptedSecret[],
): Promise<readonly PendingEntry[]> {
  const write = chooseWriter(store, pendingEntries);
  return write(async (sql) => {
    const lastPlace = await selectMax(sql, "pending", "place");
    await putSecrets(
      sql,
      secrets.map((secret) => toSecretRow(sql, secret)),
    );
    const addedEntries = pendingEntries.map(
      (pendingEntry, index): PendingEntry => ({ ...pendingEntry, place: lastPlace + 1 + index }),
    );
    const rows = addedEntries.map(({ place, kind, register, number, statement, body, ...effects }) => {
      return { place, kind, register, number, statement, body, after: encodeEffects(effects) };
    });
    await insertRows(sql, "pending", rows);
    return addedEntries;
  });
}

export async function listPendingEntries({ db }: RegisterSql): Promise<PendingEntry[]> {
  const rows = await db.selectFrom("pending").selectAll().orderBy("place").execute();
  return rows.map(({ after, ...row }) => ({ ...row, ...parseEffects(after) }) as PendingEntry);
}

/** The ids of the pending entries. No id is ever reused. */
export async function listPendingIds({ db }: RegisterSql): Promise<Set<string>> {
  const rows = await db.selectFrom("pending").select("statement").execute();
  return new Set(rows.map(({ statement }) => encodeBase64(Uint8Array.from(statement).subarray(-32))));
}

/**
 * Marks the pending entries as registered at those indexes of the log: they take effect, and erasures are carried out.
 */
export function commitPending(
  store: RegisterStore,
  pendingEntries: readonly PendingEntry[],
  logIndexes: readonly number[],
): Promise<void> {
  const loggedEntries = pendingEntries.map((pendingEntry, index) => ({
    ...pendingEntry,
    entry: logIndexes[index] as number,
  }));
  const write = chooseWriter(store, pendingEntries);
  return write(async (sql) => {
    await applyLoggedEntries(sql, loggedEntries);
    await deletePending(sql, pendingEntries);
  });
}

/**
 * Applies the entries in order. Consecutive steps of one register are written together. If somebody has inserted a row
 * with the key of a new one, it is left alone and fails its check later; an error here would stop all registers.
 */
async function applyLoggedEntries(sql: RegisterSql, loggedEntries: readonly LoggedPendingEntry[]): Promise<void> {
  let steps: LoggedPendingEntry[] = [];
  for (const [index, loggedEntry] of loggedEntries.entries()) {
    const { kind, register, body, entry } = loggedEntry;
    if (kind === "rules")
      await addMissingRows(sql, "rules", ["entry"], [{ entry, register, text: new TextDecoder().decode(body) }]);
    if (kind === "erasure") await applyErasure(sql, loggedEntry);
    for (const change of loggedEntry.changes) await writeItem(sql, change);
    if (kind !== "step") continue;
    steps.push(loggedEntry);
    const next = loggedEntries[index + 1];
    if (next?.kind === "step" && next.register === register) continue;
    await addSteps(sql, register, steps);
    steps = [];
  }
}

async function applyErasure(sql: RegisterSql, { body, entry }: LoggedPendingEntry): Promise<void> {
  const { register, record, digests } = parseErasure(body);
  const digestBytes = digests.map((digest) => decodeHex(digest));
  for (const chunk of splitIntoBatches(sql.dialect, digestBytes))
    await sql.db.deleteFrom("secrets").where("digest", "in", chunk).execute();
  await addMissingRows(sql, "erasures", ["entry"], [{ entry, register, record, body }]);
}

async function addSteps(sql: RegisterSql, register: string, steps: readonly LoggedPendingEntry[]): Promise<void> {
  const rows = steps.map(({ number, body, entry }) => ({ register, number, step: body, entry }));
  await addMissingRows(sql, "steps", ["register", "number"], rows);
  const touchedRows = steps.flatMap(({ number, after }) =>
    after.map((record) => ({ register, record: record.number, number })),
  );
  await addMissingRows(sql, "touched", ["register", "record", "number"], touchedRows);
  const newestRecords = new Map(steps.flatMap(({ after }) => after).map((record) => [record.number, record]));
  await writeItems(sql, itemKinds.record, register, newestRecords, ({ version }) => version === 1);
}

/** Discards pending entries that the log refuses. */
export function withdrawPending({ write }: RegisterStore, pendingEntries: readonly PendingEntry[]): Promise<void> {
  return write((sql) => deletePending(sql, pendingEntries));
}

/** Inserts or replaces an application that is not in the log. @param secrets the values behind its step's hashes */
export function putUnsignedApplication(
  { write }: RegisterStore,
  application: StoredApplication,
  seal: string,
  secrets: readonly EncryptedSecret[],
): Promise<void> {
  const { register, number } = application;
  const value = { ...application, seal };
  return write(async (sql) => {
    await writeItem(sql, { kind: "application", register, id: String(number), value });
    const secretRows = secrets.map((secret) => ({ register, number, ...toSecretRow(sql, secret) }));
    await putRows(sql, "applied_secrets", ["register", "number", "digest"], secretRows);
  });
}

async function deletePending({ db, dialect }: RegisterSql, pendingEntries: readonly PendingEntry[]): Promise<void> {
  const places = pendingEntries.map(({ place }) => place);
  for (const chunk of splitIntoBatches(dialect, places))
    await db.deleteFrom("pending").where("place", "in", chunk).execute();
}

type EntryEffects = Pick<PendingEntry, "after" | "changes">;

/** JSON, in which bytes are `{"bytes": BASE64}`. An entry that changes only records is just their list. */
function encodeEffects({ after, changes }: EntryEffects): string {
  if (changes.length === 0) return JSON.stringify(after);
  return JSON.stringify({ after, changes }, function (this: Record<string, unknown>, key, value: unknown) {
    const rawValue = this[key]; // the value before a Buffer's toJSON converts it
    return rawValue instanceof Uint8Array ? { bytes: encodeBase64(rawValue) } : value;
  });
}

/** Returns no effects if the text is damaged; the items then fail their checks. */
function parseEffects(text: string): EntryEffects {
  try {
    const parsed = JSON.parse(text, (_, value) =>
      typeof value?.bytes === "string" ? decodeBase64(value.bytes) : value,
    );
    const { after, changes } = Array.isArray(parsed) ? { after: parsed, changes: [] } : parsed;
    return { after: [...after], changes: [...changes] };
  } catch {
    return { after: [], changes: [] }; // harmless: probe
  }
}
