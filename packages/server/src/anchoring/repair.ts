/** Repairs `anchors.db`: removes invalid anchors, and takes missing valid ones from a backup's copy. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Repaired, SaveEvidence } from "../db/mending.ts";
import { putRows } from "../db/sql/rows.ts";
import type { AnyTables, Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { auditAnchors } from "./audit.ts";
import { anchorsSchema } from "./schema.ts";

export interface AnchorRepairParts {
  readonly storage: Storage;
  readonly older?: Storage | undefined;
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly saveEvidence: SaveEvidence;
}

const hasAnchors = ({ folder }: Storage): boolean => existsSync(join(folder.folder, "anchors.db"));

/**
 * A valid anchor of a tree that the log lacks is not removed: it is evidence that the log lost entries.
 * @throws as `openTables`
 */
export async function repairAnchors({ storage, older, log, saveEvidence }: AnchorRepairParts): Promise<Repaired> {
  const copy = older !== undefined && hasAnchors(older) ? older : undefined;
  if (!hasAnchors(storage) && copy === undefined) return { mended: [], needsBackup: [] };
  await using opened = new AsyncDisposableStack();
  const closing = (tables: Tables<AnyTables>): Tables<AnyTables> => opened.adopt(tables, () => tables.close());
  const audit = ({ folder }: Storage) => Array.fromAsync(auditAnchors({ folder: folder.folder, log }));
  const rowsOf = ({ db }: Tables<AnyTables>) => db.selectFrom("anchor").selectAll().execute();
  const nameOf = ({ ledger, size, origin = log.origin }: Readonly<Record<string, unknown>>): string =>
    `the anchor of size ${size} on ${ledger}${origin === log.origin ? "" : ` of the log ${origin}`}`;
  const own = closing(await openTables(storage, anchorsSchema));
  const rows = new Map((await rowsOf(own)).map((row) => [nameOf(row), row]));
  const mended = new Set<string>();
  for (const { at, problem } of await audit(storage)) {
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
  const flaws = copy === undefined ? [] : await audit(copy);
  if (copy === undefined || flaws.some(({ problem }) => problem === "unreadable"))
    return { mended: [...mended], needsBackup: [] };
  const invalid = new Set(flaws.map(({ at }) => nameOf(at)));
  for (const row of await rowsOf(closing(await openTables(copy, anchorsSchema, { readOnly: true })))) {
    const [name, before] = [nameOf(row), rows.get(nameOf(row))];
    if (row["state"] !== "final" || invalid.has(name) || before?.["state"] === "final") continue;
    if (before !== undefined) await saveEvidence("anchor", before);
    await putRows(own, "anchor", ["ledger", "origin", "size"], [row]);
    mended.delete(`${name}, which is removed`);
    mended.add(name);
  }
  return { mended: [...mended], needsBackup: [] };
}
