/**
 * Reads the catalogue of one database on MySQL or MariaDB, with a few statements for all tables. The server shows a login
 * only what it has some grant on, and shows tables' ids to none that may only read.
 */
import { mentionsAmong } from "../mentions.ts";
import type { Definition, Relation, SourceColumn, Table } from "../source.ts";
import type { Query } from "./session.ts";
import type { MysqlColumn } from "./values.ts";

export interface MysqlTable extends Table {
  readonly columns: readonly (SourceColumn & MysqlColumn)[];
  /** Whether its engine keeps writers waiting while it is read, as MyISAM does. */
  readonly isLocking: boolean;
}

export interface Catalogue {
  readonly listed: readonly Relation[];
  describe(relation: Relation): MysqlTable;
  /** The views that show these tables, and the routines that they or the tables' definitions name. */
  definitionsAround(tables: readonly Table[]): Definition[];
}

export async function readCatalogue(query: Query): Promise<Catalogue> {
  /** The rows of one of the catalogue's tables, by the value of the first column. */
  async function read<T extends string>(from: string, columns: readonly T[], order: string, schema = "table_schema") {
    const rows = await query<T>(
      `SELECT ${columns.join()} FROM information_schema.${from} WHERE ${schema} = DATABASE() ORDER BY ${order}`,
    );
    return Map.groupBy(rows, (row) => String(row[columns[0] as T]));
  }
  const tables = await read("tables", ["table_name", "table_type", "engine"], "1");
  const typed = ["table_name", "column_name", "data_type", "column_type", "character_set_name", "privileges"] as const;
  const settings = ["column_default", "is_nullable", "extra", "generation_expression"] as const;
  const columns = await read("columns", [...typed, ...settings], "ordinal_position");
  const keys = await read(
    "key_column_usage",
    ["table_name", "constraint_name", "column_name", "referenced_table_name", "referenced_column_name"],
    "ordinal_position",
  );
  const fired = ["action_timing", "event_manipulation", "action_statement"] as const;
  const triggers = await read("triggers", ["event_object_table", "trigger_name", ...fired], "2", "trigger_schema");
  const views = await read("views", ["table_name", "view_definition", "security_type", "definer"], "1");
  const routines = await read(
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
    listed: [...tables].map(([name, [one]]) => ({
      name,
      isView: !/^(BASE TABLE|SYSTEM VERS)/.test(`${one?.table_type}`),
    })),
    describe(relation) {
      const { name } = relation;
      const own = columns.get(name) ?? [];
      const constraints = Map.groupBy(keys.get(name) ?? [], (one) => String(one.constraint_name));
      // MariaDB adds the hidden end of a row's time to the key of a versioned table.
      const key = (constraints.get("PRIMARY") ?? []).map((one) => String(one.column_name));
      constraints.delete("PRIMARY");
      return {
        ...relation,
        isLocking: !relation.isView && tables.get(name)?.[0]?.engine !== "InnoDB",
        key: key.filter((column) => column !== "row_end" || own.some((one) => one.column_name === column)),
        columns: own.map((one) => ({
          name: String(one.column_name),
          type: String(one.column_type),
          dataType: String(one.data_type),
          charset: one.character_set_name,
          isGenerated: Boolean(one.generation_expression),
          isWithheld: !one.privileges?.includes("select"),
        })),
        definitions: [
          ...own.map((one): Definition => {
            const text = JSON.stringify(settings.map((setting) => one[setting] || null));
            return { kind: "column", name: String(one.column_name), text };
          }),
          ...definitionsOf("constraint", constraints),
          ...definitionsOf(
            "trigger",
            Map.groupBy(triggers.get(name) ?? [], (one) => String(one.trigger_name)),
          ),
        ],
      };
    },
    definitionsAround(guarded) {
      const names = guarded.map(({ name }) => name);
      // Without SHOW VIEW a view's text is empty, and it may show any table.
      const written = [...views].map(([name, [one]]) => ({ name, text: one?.view_definition || null }));
      const shown = new Set([
        ...names,
        ...mentionsAmong(written)
          .above(names)
          .map(({ name }) => name),
      ]);
      const found = definitionsOf("view", views).filter(({ name }) => shown.has(name));
      const texts = [...found, ...guarded.flatMap((table) => table.definitions)].map(({ text }) => text);
      return [...found, ...mentionsAmong(definitionsOf("function", routines)).below(texts)];
    },
  };
}
