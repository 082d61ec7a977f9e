/**
 * Reads the catalogue of one database on MySQL or MariaDB, with a few statements for all tables. The server shows a login
 * only what it has some grant on, and shows tables' ids to none that may only read.
 */
import { indexMentions } from "../mentions.ts";
import type { Definition, ServerCatalogue, SourceColumn, SourceTable } from "../snapshot.ts";
import type { MysqlQuery } from "./mysql-session.ts";
import type { MysqlColumn } from "./mysql-values.ts";

export interface MysqlTable extends SourceTable {
  readonly columns: readonly (SourceColumn & MysqlColumn)[];
  /** Whether its engine keeps writers waiting while it is read, as MyISAM does. */
  readonly blocksWriters: boolean;
  /** By the column's name; null for a column that has no text. */
  readonly collations: ReadonlyMap<string, string | null>;
}

export async function readMysqlCatalogue(query: MysqlQuery): Promise<ServerCatalogue<MysqlTable>> {
  /** The rows of one of the catalogue's tables, by the value of the first column. */
  async function readSchemaTable<T extends string>(
    tableName: string,
    columns: readonly T[],
    order: string,
    schemaColumn = "table_schema",
  ) {
    const rows = await query<T>(
      `SELECT ${columns.join()} FROM information_schema.${tableName} WHERE ${schemaColumn} = DATABASE() ORDER BY ${order}`,
    );
    return Map.groupBy(rows, (row) => String(row[columns[0] as T]));
  }
  const tables = await readSchemaTable("tables", ["table_name", "table_type", "engine"], "1");
  const typeFields = [
    "table_name",
    "column_name",
    "data_type",
    "column_type",
    "character_set_name",
    "collation_name",
    "privileges",
  ] as const;
  const settingFields = ["column_default", "is_nullable", "extra", "generation_expression"] as const;
  const columns = await readSchemaTable("columns", [...typeFields, ...settingFields], "ordinal_position");
  const keys = await readSchemaTable(
    "key_column_usage",
    ["table_name", "constraint_name", "column_name", "referenced_table_name", "referenced_column_name"],
    "ordinal_position",
  );
  const triggerFields = ["action_timing", "event_manipulation", "action_statement"] as const;
  const triggers = await readSchemaTable(
    "triggers",
    ["event_object_table", "trigger_name", ...triggerFields],
    "2",
    "trigger_schema",
  );
  const views = await readSchemaTable("views", ["table_name", "view_definition", "security_type", "definer"], "1");
  const routines = await readSchemaTable(
    "routines",
    ["routine_name", "routine_type", "routine_definition"],
    "1, 2",
    "routine_schema",
  );
  const definitionsOf = (kind: Definition["kind"], rows: ReadonlyMap<string, object[]>): Definition[] =>
    [...rows].map(([name, parts]) => ({
      kind,
      name,
      text: parts.flatMap((part) => Object.values(part).slice(1)).join("\n"),
    }));

  return {
    relations: [...tables].map(([name, [row]]) => ({
      name,
      isView: !/^(BASE TABLE|SYSTEM VERS)/.test(`${row?.table_type}`),
    })),
    describe(relation) {
      const { name } = relation;
      const columnRows = columns.get(name) ?? [];
      const constraints = Map.groupBy(keys.get(name) ?? [], (row) => String(row.constraint_name));
      // MariaDB adds the hidden end of a row's time to the key of a versioned table.
      const key = (constraints.get("PRIMARY") ?? []).map((row) => String(row.column_name));
      constraints.delete("PRIMARY");
      return {
        ...relation,
        blocksWriters: !relation.isView && tables.get(name)?.[0]?.engine !== "InnoDB",
        collations: new Map(columnRows.map((row) => [String(row.column_name), row.collation_name])),
        key: key.filter((column) => column !== "row_end" || columnRows.some((row) => row.column_name === column)),
        columns: columnRows.map((row) => ({
          name: String(row.column_name),
          type: String(row.column_type),
          dataType: String(row.data_type),
          charset: row.character_set_name,
          isGenerated: Boolean(row.generation_expression),
          isWithheld: !row.privileges?.includes("select"),
        })),
        definitions: [
          ...columnRows.map((row): Definition => {
            const text = JSON.stringify(settingFields.map((setting) => row[setting] || null));
            return { kind: "column", name: String(row.column_name), text };
          }),
          ...definitionsOf("constraint", constraints),
          ...definitionsOf(
            "trigger",
            Map.groupBy(triggers.get(name) ?? [], (row) => String(row.trigger_name)),
          ),
        ],
      };
    },
    relatedDefinitions(guardedTables) {
      const names = guardedTables.map(({ name }) => name);
      // Without SHOW VIEW a view's text is empty, and it may show any table.
      const viewTexts = [...views].map(([name, [row]]) => ({ name, text: row?.view_definition || null }));
      const relatedNames = new Set([
        ...names,
        ...indexMentions(viewTexts)
          .dependentsOf(names)
          .map(({ name }) => name),
      ]);
      const relatedViews = definitionsOf("view", views).filter(({ name }) => relatedNames.has(name));
      const texts = [...relatedViews, ...guardedTables.flatMap((table) => table.definitions)].map(({ text }) => text);
      return [...relatedViews, ...indexMentions(definitionsOf("function", routines)).dependenciesOf(texts)];
    },
  };
}
