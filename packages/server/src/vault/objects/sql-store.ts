/**
 * The `ObjectStore` driver for databases: a row for each segment, and one for the object that says whether it is
 * complete. Writing a segment takes a shared lock on the object's row, completing it an exclusive one. So a late write
 * from a lost connection cannot change a complete object.
 */

import type { Database, Querier } from "../../db/shared/database.ts";
import { toBytes, toInteger } from "../../log/store/rows.ts";
import {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  type ObjectState,
  type ObjectStore,
  wholeObject,
} from "./object-store.ts";

/** The SQL that differs by kind of database. */
export interface ObjectSql {
  /**
   * Id, index, bytes → a row if it was written: the object exists and is not complete. It cannot be completed
   * meanwhile.
   */
  readonly putSegment: string;
  /** Id; does nothing if it exists. */
  readonly addObject: string;
  /** Id → sealed. Locks the whole object against writes until the transaction's end. */
  readonly lockObject: string;
  /** Id, segments → how many exist in all, and how many of the first this many. */
  readonly countSegments: string;
  /** Id, segments. */
  readonly seal: string;
  /** Id, index → bytes. */
  readonly readSegment: string;
  /** Id → sealed, number of segments. */
  readonly stat: string;
  /** After, limit → ids, in order. */
  readonly list: string;
  /** Id: marks it as incomplete. */
  readonly unseal: string;
  /** Id, number → a row if there was one to remove. */
  readonly removeSome: string;
  /** Id. */
  readonly removeSegments: string;
  /** Id. */
  readonly removeObject: string;
  /** After, limit → id, sealed, how many segments exist in all, and how many of those that complete it. */
  readonly countAll: string;
}

/** A store on a database, which it closes. Its tables must exist. */
export function sharedObjects(database: Database, sql: ObjectSql): ObjectStore {
  return {
    writesAtOnce: 6, // leaves some of the connections to others
    async writeSegment(id: string, index: number, segment: Uint8Array): Promise<void> {
      checkSegment(id, index, segment);
      const values = [id, index, segment];
      if ((await database.query(sql.putSegment, values)).length > 0) return;
      await database.query(sql.addObject, [id]); // the object's row first
      if ((await database.query(sql.putSegment, values)).length > 0) return;
      throw wholeObject(id);
    },

    async seal(id: string, segments: number): Promise<void> {
      checkObjectId(id);
      await database.transaction((querier) => seal(querier, sql, id, segments));
    },

    async readSegment(id: string, index: number): Promise<Uint8Array | undefined> {
      checkObjectId(id);
      checkIndex(index);
      const [row] = await database.read(sql.readSegment, [id, index]);
      return row && toBytes(row[0]);
    },

    async stat(id: string): Promise<ObjectState | undefined> {
      checkObjectId(id);
      const [row] = await database.read(sql.stat, [id]);
      return row && { sealed: row[0] === null ? undefined : toInteger(row[0]), written: toInteger(row[1]) };
    },

    async remove(id: string): Promise<void> {
      checkObjectId(id);
      await remove(database, sql, id);
    },

    async list(after: string | undefined, limit: number): Promise<string[]> {
      const rows = await database.read(sql.list, [after ?? "", limit]);
      return rows.map(([id]) => String(id));
    },

    check: () => check(database, sql),
    close: () => database.close(),
  };
}

async function seal(querier: Querier, sql: ObjectSql, id: string, segments: number): Promise<void> {
  const [object] = await querier.query(sql.lockObject, [id]);
  const sealed = object?.[0] ?? undefined;
  if (sealed === segments) return;
  if (sealed !== undefined) throw wholeObject(id);
  const [counts] = await querier.query(sql.countSegments, [id, segments]);
  const [all, wanted] = [toInteger(counts?.[0]), toInteger(counts?.[1])];
  if (all !== segments || wanted !== segments || segments === 0) throw incompleteObject(id, segments, wanted);
  await querier.query(sql.seal, [id, segments]);
}

/** The most segments that one statement removes: a statement for all of them would time out. */
const removedAtOnce = 512;

/**
 * The object is marked as incomplete first, so that an interrupted removal leaves a remnant and not a damaged object.
 */
async function remove(database: Database, sql: ObjectSql, id: string): Promise<void> {
  await database.query(sql.unseal, [id]);
  while ((await database.query(sql.removeSome, [id, removedAtOnce])).length > 0);
  await database.transaction(async (querier) => {
    await querier.query(sql.lockObject, [id]);
    await querier.query(sql.removeSegments, [id]);
    await querier.query(sql.removeObject, [id]);
  });
}

/** The most objects that one query of the check reads. */
const checkedAtOnce = 500;

/** Objects that are marked as complete, and have too few or too many segments. */
async function check(database: Database, sql: ObjectSql): Promise<string[]> {
  const wrong: string[] = [];
  for (let after = ""; ; ) {
    const rows = await database.read(sql.countAll, [after, checkedAtOnce]);
    for (const [id, sealed, all, wanted] of rows) {
      if (sealed === null || (all === sealed && wanted === sealed)) continue;
      wrong.push(
        `Object ${id} should have the segments 0 to ${Number(sealed) - 1}; it has ${wanted} of them, and ${all} in all.`,
      );
    }
    if (rows.length < checkedAtOnce) return wrong;
    after = String(rows.at(-1)?.[0]);
  }
}
