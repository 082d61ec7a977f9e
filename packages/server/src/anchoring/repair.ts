/** Repairs `anchors.db`: removes invalid anchors, and takes missing valid ones from a backup's copy. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openSqliteAnchorStore } from "@attestry/ledger";
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import { putRows } from "../db/sql/rows.ts";
import type { AnyTables, Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import { openLogKeys, readLogPublicKeys } from "../log/heads.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { auditAnchors } from "./audit.ts";
import { anchorsSchema } from "./schema.ts";
import { createAnchorSealCheck, hasSeals, listAnchors, sealAnchor } from "./seals.ts";

export interface AnchorRepairParts {
  readonly storage: Storage;
  readonly older?: Storage | undefined;
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly passphrase?: string | undefined;
  readonly saveEvidence: SaveEvidence;
}

const hasAnchors = ({ folder }: Storage): boolean => existsSync(join(folder.folder, "anchors.db"));

/**
 * A valid anchor of a tree that the log lacks is not removed: it is evidence that the log lost entries.
 * @throws as `openTables`
 */
export async function repairAnchors(parts: AnchorRepairParts): Promise<Repaired> {
  const { storage, older, log, saveEvidence } = parts;
  const copy = older !== undefined && hasAnchors(older) ? older : undefined;
  if (!hasAnchors(storage) && copy === undefined) return { mended: [], needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const closing = (tables: Tables<AnyTables>): Tables<AnyTables> => opened.adopt(tables, () => tables.close());
  const { es256, changes } = await readLogPublicKeys(storage.folder.keys);
  const isSealed = createAnchorSealCheck(es256, changes);
  const audit = ({ folder }: Storage, needsSeals = false) =>
    Array.fromAsync(auditAnchors({ folder: folder.folder, log, isSealed, needsSeals }));
  const rowsOf = ({ db }: Tables<AnyTables>) => db.selectFrom("anchor").selectAll().execute();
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
  const invalid = new Set(flaws.map(({ at }) => nameOf(at)));
  for (const row of await rowsOf(closing(await openTables(source, anchorsSchema, { readOnly: true })))) {
    const [name, before] = [nameOf(row), rows.get(nameOf(row))];
    if (row["state"] !== "final" || invalid.has(name) || before?.["state"] === "final") continue;
    if (before !== undefined) await saveEvidence("anchor", before);
    await putRows(own, "anchor", ["ledger", "origin", "size"], [row]);
    mended.delete(`${name}, which is removed`);
    mended.add(name);
  }
  if (!isSourceSealed && hasSeals(storage.folder.folder, log.origin)) await sealRestored(parts);
  return { mended: [...mended], needsBackup: [] };
}

/** Seals what came from an earlier version's backup. Every other anchor without a seal has been removed. */
async function sealRestored({ storage: { folder }, log, passphrase }: AnchorRepairParts): Promise<void> {
  const { es256 } = await openLogKeys(folder.keys, { passphrase, create: false });
  await using opened = new AsyncDisposableStack();
  const store = opened.adopt(openSqliteAnchorStore(folder.folder), (one) => one.close());
  for await (const record of listAnchors(store, log.origin))
    if (record.seal === undefined) await store.put(await sealAnchor(es256, record));
}
