/** Audits the stored anchors and time stamps: each must be sealed, valid by itself, and for a head that the log had. */
import { encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import { type AnchorRecord, type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import { currentStorage, hasFile } from "../db/left-file.ts";
import { openReadOnly } from "../db/sqlite/read-only.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import type { Finding } from "../log/audit/finding.ts";
import { reasonOf } from "../log/audit/scan.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { checkStoredProof } from "./check.ts";
import { anchorsSchema } from "./schema.ts";
import { hasSeals, type IsAnchorSealed, listAnchors, readOrigins } from "./seals.ts";
import { sharedAnchors } from "./sql-store.ts";

export interface AnchorAuditOptions {
  readonly storage: Storage;
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly isSealed: IsAnchorSealed;
  /** Whether each anchor needs a seal even if none has one. */
  readonly needsSeals?: boolean;
}

/**
 * The number of final anchors or time stamps for each ledger or authority; undefined when they cannot be read.
 */
export type AnchorCounts = ReadonlyMap<string, number> | undefined;

/** Yields each inconsistency, and returns the summary. Changes nothing, and may run beside the notary. */
export async function* auditAnchors(options: AnchorAuditOptions): AsyncGenerator<Finding, AnchorCounts> {
  const { log, isSealed } = options;
  const storage = currentStorage(options.storage, anchorsSchema);
  const counts = new Map<string, number>();
  if (!storage.isShared && !hasFile(storage, anchorsSchema)) return counts;
  let store: AnchorStore | undefined;
  try {
    const opened = await openToRead(storage, log.origin);
    store = opened.store;
    const needsSeals = options.needsSeals === true || opened.needsSeals;
    for await (const record of listAnchors(store, log.origin)) {
      const isFinal = record.state === "final";
      if (isFinal) counts.set(record.ledger, (counts.get(record.ledger) ?? 0) + 1);
      const found = isFinal ? [await checkProof(record), await checkHead(record, log)].flatMap((one) => one ?? []) : [];
      yield* found;
      if (needsSeals && !found.some(({ problem }) => problem === "changed") && !(await isSealed(record))) {
        const message = `${describe(record)} was inserted or edited. Run attestry repair.`;
        yield { record: "anchor", problem: "changed", at: locate(record), message };
      }
    }
    // Anchors under other origins are checked too. Those of a predecessor log verify, while an anchor whose origin was
    // edited does not.
    for (const origin of opened.origins.filter((one) => one !== log.origin))
      for await (const record of listAnchors(store, origin)) {
        const finding = record.state !== "final" ? undefined : await checkProof(record);
        if (finding !== undefined) yield { ...finding, at: { ...finding.at, origin } };
      }
  } catch (error) {
    if (storage.isShared && isAttestryError(error) && error.code === "NOT_FOUND") return counts;
    if (storage.isShared && isAttestryError(error) && error.code === "UNAVAILABLE_STORAGE") throw error;
    const cure = storage.isShared ? "Run attestry repair --from BACKUP." : "Restore anchors.db from a backup.";
    const message = `The anchors cannot be read: ${reasonOf(error)} ${cure}`;
    yield { record: "anchor", problem: "unreadable", at: {}, message };
    return undefined;
  } finally {
    await store?.close();
  }
  return counts;
}

interface Opened {
  readonly store: AnchorStore;
  /** The origins of all logs that have anchors in the store. */
  readonly origins: readonly string[];
  readonly needsSeals: boolean;
}

async function openToRead(storage: Storage, origin: string): Promise<Opened> {
  await using opening = new AsyncDisposableStack();
  const { folder } = storage.folder;
  const tables = storage.isShared ? await openTables(storage, anchorsSchema, { readOnly: true }) : undefined;
  const store = tables ? sharedAnchors(tables) : openSqliteAnchorStore(folder, { readOnly: true, open: openReadOnly });
  opening.defer(store.close);
  const rows = await tables?.db.selectFrom("anchor").select("origin").distinct().execute();
  const origins = rows?.map((row) => row.origin) ?? readOrigins(folder);
  // No version has stored an anchor without a seal in a shared database.
  const needsSeals = storage.isShared || hasSeals(folder, origin);
  opening.move();
  return { store, origins, needsSeals };
}

async function checkProof(record: AnchorRecord): Promise<Finding | undefined> {
  try {
    await checkStoredProof(record);
    return undefined;
  } catch (error) {
    const message = `${describe(record)} is not valid: ${reasonOf(error)}`;
    return { record: "anchor", problem: "changed", at: locate(record), message };
  }
}

async function checkHead(record: AnchorRecord, log: AnchorAuditOptions["log"]): Promise<Finding | undefined> {
  const { size, rootHash } = record;
  const head = await log.readHeadOf(size - 1);
  if (head?.size === size && equalBytes(head.rootHash, rootHash)) return undefined;
  const at = locate(record);
  if (head?.size !== size) {
    return { record: "anchor", problem: "extra", at, message: `${describe(record)} matches no head of the log.` };
  }
  const hashes = { expected: encodeHex(head.rootHash), found: encodeHex(rootHash) };
  const message = `${describe(record)} has another root hash than the log's head.`;
  return { record: "anchor", problem: "changed", at, ...hashes, message };
}

function locate({ ledger, size }: AnchorRecord): Finding["at"] {
  return { ledger, size };
}

function describe({ ledger, size }: AnchorRecord): string {
  return `The anchor of size ${size} on ${ledger}`;
}
