/** Repairs the anchors: removes invalid ones, and takes missing valid ones from a backup's copy. */
import { openSqliteAnchorStore } from "@attestry/ledger";
import { currentStorage, hasFile } from "../db/left-file.ts";
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import { putRows } from "../db/sql/rows.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { openLogKeys, readLogPublicKeys } from "../log/heads.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { auditAnchors } from "./audit.ts";
import { type AnchorTables, anchorsSchema } from "./schema.ts";
import { createAnchorSealCheck, hasSeals, listAnchors, sealAnchor } from "./seals.ts";

export interface AnchorRepairParts {
  readonly storage: Storage;
  readonly older?: Storage | undefined;
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly passphrase?: string | undefined;
  readonly saveEvidence: SaveEvidence;
}

const hasAnchors = (storage: Storage): boolean => storage.isShared || hasFile(storage, anchorsSchema);

/**
 * A valid anchor of a tree that the log lacks is not removed: it is evidence that the log lost entries.
 * @throws as `openTables`
 */
export async function repairAnchors(parts: AnchorRepairParts): Promise<Repaired> {
  const { older, log, saveEvidence } = parts;
  const storage = currentStorage(parts.storage, anchorsSchema);
  const copy = older !== undefined && hasAnchors(older) ? older : undefined;
  if (!hasAnchors(storage) && copy === undefined) return { mended: [], needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const closing = (tables: Tables<AnchorTables>): Tables<AnchorTables> => opened.adopt(tables, () => tables.close());
  const { es256, changes } = await readLogPublicKeys(storage.folder.keys);
  const isSealed = createAnchorSealCheck(es256, changes);
  const audit = (of: Storage, needsSeals = false) =>
    Array.fromAsync(auditAnchors({ storage: of, log, isSealed, needsSeals }));
  const rowsOf = ({ db }: Tables<AnchorTables>) => db.selectFrom("anchor").selectAll().execute();
  const nameOf = ({ ledger, size, origin = log.origin }: Readonly<Record<string, unknown>>): string =>
    `the anchor of size ${size} on ${ledger}${origin === log.origin ? "" : ` of the log ${origin}`}`;
  const own = closing(await openTables(storage, anchorsSchema));
  const rows = new Map((await rowsOf(own)).map((row) => [nameOf(row), row]));
  const mended = new Set<string>();
  const flaws = copy === undefined ? [] : await audit(copy);
  const source = flaws.some(({ problem }) => problem === "unreadable") ? undefined : copy;
  const isSourceSealed = source !== undefined && hasSeals(source.folder.folder, log.origin);
  for (const { at, problem } of await audit(storage, isSourceSealed)) {
    const row = rows.get(nameOf(at));
    if (row === undefined || problem !== "changed") continue;
    await saveEvidence("anchor", row);
    const { ledger, origin, size } = row;
    await own.db
      .deleteFrom("anchor")
      .where((is) => is.and({ ledger, origin, size }))
      .execute();
    rows.delete(nameOf(at));
    mended.add(`${nameOf(at)}, which is removed`);
  }
  if (source === undefined) return { mended: [...mended], needsBackup: [] };
  // An earlier version's backup has no seals. Its anchors are sealed only now, after the notary's own unsealed anchors
  // were removed above, so that a planted anchor cannot get a seal.
  if (!isSourceSealed && storage.isShared) await sealAll(source, parts);
  const invalid = new Set(flaws.map(({ at }) => nameOf(at)));
  for (const row of await rowsOf(closing(await openTables(source, anchorsSchema, { readOnly: true })))) {
    const [name, before] = [nameOf(row), rows.get(nameOf(row))];
    if (row.state !== "final" || invalid.has(name) || before?.state === "final") continue;
    if (before !== undefined) await saveEvidence("anchor", before);
    await own.transaction((on) => putRows(on, "anchor", ["ledger", "origin", "size"], [row]));
    mended.delete(`${name}, which is removed`);
    mended.add(name);
  }
  if (!isSourceSealed && !storage.isShared && hasSeals(storage.folder.folder, log.origin))
    await sealAll(storage, parts);
  return { mended: [...mended], needsBackup: [] };
}

/** Seals the anchors of an `anchors.db` that have no seal. */
async function sealAll({ folder }: Storage, { storage, log, passphrase }: AnchorRepairParts): Promise<void> {
  const { es256 } = await openLogKeys(storage.folder.keys, { passphrase, create: false });
  await using opened = new AsyncDisposableStack();
  const store = opened.adopt(openSqliteAnchorStore(folder.folder), (one) => one.close());
  for await (const record of listAnchors(store, log.origin))
    if (record.seal === undefined) await store.put(await sealAnchor(es256, record));
}
