/** The changes that migrations make to tables, in each dialect. */
import { type ColumnDefinitionBuilder, type CreateTableBuilder, type SqlBool, sql } from "kysely";
import { type AnyTables, type Migrator, type Schema, type Sql, storedName } from "./schema.ts";

export function createMigrator(schema: Schema, { db, dialect }: Sql<AnyTables>): Migrator {
  const isSqlite = dialect.name === "sqlite";
  const migrator: Migrator = {
    db,
    dialect,

    hasTable: async (table) =>
      (await dialect.findTable(storedName(schema, dialect, table)).execute(db)).rows.length > 0,

    async createTable(table, { columns, key, indexes = [], checks = [], isCompact }) {
      const facts = schema.tables[table];
      const stored = storedName(schema, dialect, table);
      let create: CreateTableBuilder<string, string> = db.schema.createTable(table);
      for (const [written, type] of Object.entries(columns)) {
        const column = written.replace("?", "");
        const isNullable = facts?.emptyForNull?.includes(column) ? isSqlite : column !== written;
        const build = (one: ColumnDefinitionBuilder) => (isNullable || type === "serial" ? one : one.notNull());
        create = create.addColumn(column, sql.raw(dialect.types[type]), build);
      }
      if (key !== undefined) create = create.addPrimaryKeyConstraint(`${stored}_pkey`, [...key]);
      for (const [at, check] of checks.entries())
        create = create.addCheckConstraint(`${stored}_check_${at + 1}`, sql.raw(check));
      if (isSqlite) create = create.modifyEnd(sql.raw(isCompact ? "strict, without rowid" : "strict"));
      await create.execute();
      for (const on of indexes) await migrator.createIndex(table, on);
    },

    async addColumn(table, column, type, initial) {
      const build = (one: ColumnDefinitionBuilder) => (initial === undefined ? one : one.notNull().defaultTo(initial));
      await db.schema.alterTable(table).addColumn(column, sql.raw(dialect.types[type]), build).execute();
    },

    async createIndex(table, columns, { name, isUnique = false, where } = {}) {
      const stored = storedName(schema, dialect, table);
      const index = name ?? `${stored}_by_${columns.join("_")}`;
      if ((await dialect.listIndexes(stored).execute(db)).rows.some((row) => row.name === index)) return;
      let create = db.schema
        .createIndex(index)
        .on(table)
        .columns([...columns]);
      if (isUnique) create = create.unique();
      if (where !== undefined) create = create.where(sql.raw<SqlBool>(where));
      await create.execute();
    },

    async run(...statements) {
      for (const statement of statements) await sql.raw(statement).execute(db);
    },
  };
  return migrator;
}
