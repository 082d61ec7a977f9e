/** Finds cosigned checkpoints in a predecessor's `heads.db` (docs/format/backup.md). They are yet to be checked. */
import { DatabaseSync } from "node:sqlite";
import { v } from "@attestry/core/internal/schema";

export interface ArchivedNote {
  readonly size: number;
  readonly note: Uint8Array;
}

const rowSchema = v.object({ size: v.number(), note: v.instance(Uint8Array) });

interface Archive extends Disposable {
  readonly count: number;
  /** @param position 0 for the smallest tree */
  read(position: number): ArchivedNote;
}

/**
 * The file has no index, and the log vouches for its bytes, so it can get none. But its rows were written in the order of
 * their sizes: either upwards or downwards.
 */
function openArchive(path: string): Archive {
  using cleanup = new DisposableStack();
  const db = cleanup.use(new DatabaseSync(path, { readOnly: true }));
  const count = Number(db.prepare("SELECT max(rowid) AS count FROM cosigned").get()?.["count"]);
  const select = db.prepare("SELECT size, note FROM cosigned WHERE rowid = ?");
  const readRow = (rowid: number): ArchivedNote => v.parse(rowSchema, select.get(rowid));
  const isAscending = count === 0 || readRow(1).size < readRow(count).size;
  cleanup.move();
  return {
    count,
    read: (position) => readRow(isAscending ? position + 1 : count - position),
    [Symbol.dispose]: () => db.close(),
  };
}

/** The smallest cosigned tree that has the entry. @throws if the file is missing or damaged */
export function findArchivedNote(path: string, index: number): ArchivedNote | undefined {
  using archive = openArchive(path);
  let [low, high] = [0, archive.count];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (archive.read(middle).size > index) high = middle;
    else low = middle + 1;
  }
  return low < archive.count ? archive.read(low) : undefined;
}

/** The largest first. @throws if the file is missing or damaged */
export function listLastArchivedNotes(path: string, limit: number): ArchivedNote[] {
  using archive = openArchive(path);
  return Array.from({ length: Math.min(limit, archive.count) }, (_, back) => archive.read(archive.count - 1 - back));
}
