/** The catalogue's objects in SQL: reading and searching their rows. */
import { encodeHex } from "@attestry/core";
import { limitRows } from "@attestry/platform/internal/sql";
import { type Expression, expressionBuilder, type RawBuilder, type SqlBool, sql } from "kysely";
import type { Catalogue, ObjectQuery, StoredObject } from "./catalogue.ts";
import { parseObjectRow } from "./catalogue-rows.ts";
import type { CatalogueDatabase, CatalogueTables } from "./catalogue-schema.ts";
import { findMissingIndexes } from "./listing-indexes.ts";

export function createSqlObjects({
  db,
  dialect,
}: CatalogueDatabase): Pick<
  Catalogue,
  "readObject" | "listObjects" | "listIds" | "listSubjects" | "findObjects" | "listMissingIndexes"
> {
  return {
    listMissingIndexes: async () => (await findMissingIndexes({ db, dialect })).map(({ name }) => name),

    async readObject(id: string): Promise<StoredObject | undefined> {
      const row = await db.selectFrom("vault_object").selectAll().where("id", "=", id).executeTakeFirst();
      return row && parseObjectRow(row);
    },

    async listObjects(afterId: string | undefined, limit: number): Promise<StoredObject[]> {
      const query = db
        .selectFrom("vault_object")
        .selectAll()
        .where("id", ">", afterId ?? "")
        .orderBy("id");
      return (await limitRows(dialect, query, limit).execute()).map(parseObjectRow);
    },

    async listIds(afterId: string | undefined, limit: number): Promise<string[]> {
      const cursor = afterId ?? "";
      const objectQuery = db.selectFrom("vault_object").select("id").where("id", ">", cursor).orderBy("id");
      const eventQuery = db
        .selectFrom("vault_custody")
        .select("object_id as id")
        .distinct()
        .where("object_id", ">", cursor);
      const lists = [
        await limitRows(dialect, objectQuery, limit).execute(),
        await limitRows(dialect, eventQuery.orderBy("id"), limit).execute(),
      ];
      return [...new Set(lists.flat().map(({ id }) => id))].sort().slice(0, limit);
    },

    async listSubjects(stem: string): Promise<string[]> {
      // A slash follows the dot in every binary order, and a range can use the index.
      const rows = await db
        .selectFrom("vault_object")
        .select("subject")
        .where("subject", ">", stem)
        .where("subject", "<", `${stem.slice(0, -1)}/`)
        .execute();
      return [...new Set(rows.map(({ subject }) => subject))].sort();
    },

    async findObjects(filter: ObjectQuery): Promise<StoredObject[]> {
      const { contentHash, subject, recordClass, state, beforeStoredIndex, limit } = filter;
      let query = db.selectFrom("vault_object").selectAll().orderBy("stored_index", "desc");
      if (contentHash !== undefined) query = query.where("content_hash", "=", encodeHex(contentHash));
      if (subject !== undefined) query = query.where("subject", "=", subject);
      if (subject !== undefined && dialect.ignoresTrailingSpaces)
        query = query.where(lengthOf("subject"), "=", subject.length);
      // SQLite has no statistics, and would prefer the index of a frequent class. A unary plus hides that index.
      const hidesIndex = dialect.name === "sqlite" && (contentHash ?? subject) !== undefined;
      const column = (name: string) => (hidesIndex ? sql<string>`+${sql.ref(name)}` : sql.ref<string>(name));
      if (recordClass !== undefined) query = query.where(column("record_class"), "=", recordClass);
      if (state !== undefined) query = query.where(column("state"), "=", state);
      if (beforeStoredIndex !== undefined) query = query.where("stored_index", "<", beforeStoredIndex);
      for (const condition of recordingConditions(filter)) query = query.where(condition);
      return (await limitRows(dialect, query, limit).execute()).map(parseObjectRow);
    },
  };
}

/**
 * The conditions of a search for recordings. No index covers them, so rows are scanned, newest first, until the page is
 * full.
 */
function recordingConditions({
  withoutProofs,
  device,
  subjectEnding,
  labelPartPrefix,
  timeWindow,
  holdOrderPrefix,
  retentionEndedBy,
}: ObjectQuery): Expression<SqlBool>[] {
  const eb = expressionBuilder<CatalogueTables, "vault_object">();
  const subjectMatches = (pattern: string) => eb(eb.fn<string>("lower", ["subject"]), "like", pattern.toLowerCase());
  const labels = eb.selectFrom("vault_label").select("object_id");
  const conditions: Expression<SqlBool>[] = [];
  if (withoutProofs) {
    const type = eb.fn.coalesce("content_type", "id"); // replaces null, for which `<>` is never true
    conditions.push(eb.or([eb("subject", "not like", "%.proof"), eb(type, "<>", "application/cose")]));
  }
  if (holdOrderPrefix !== undefined) conditions.push(eb("holds", "like", `%"${holdOrderPrefix}%`));
  if (retentionEndedBy !== undefined)
    conditions.push(eb("retain_until", "<=", retentionEndedBy), eb("retain_until", ">", eb.ref("stored_at")));
  if (device !== undefined)
    conditions.push(eb.or(["/%", "#%", "-________T______Z%"].map((rest) => subjectMatches(device + rest))));
  if (subjectEnding !== undefined) conditions.push(subjectMatches(`%${subjectEnding}`));
  if (labelPartPrefix !== undefined)
    conditions.push(eb("id", "in", labels.where("part", "like", `${labelPartPrefix}%`)));
  if (timeWindow !== undefined) {
    const subjectHasDay = timeWindow.days.map((day) => eb("subject", "like", `%-${day.replaceAll("-", "")}T______Z%`));
    const labelHasDay = eb("id", "in", labels.where("part", "in", timeWindow.labelParts));
    conditions.push(eb.or([eb.between("stored_at", timeWindow.from, timeWindow.to), ...subjectHasDay, labelHasDay]));
  }
  return conditions;
}

/** A text column's length on SQL Server, in UTF-16 code units as JavaScript counts them. */
const lengthOf = (column: string): RawBuilder<number> => sql<number>`datalength(${sql.ref(column)}) / 2`;
