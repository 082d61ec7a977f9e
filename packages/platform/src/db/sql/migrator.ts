/** The changes that migrations make to tables, in each dialect. */
import { type ColumnDefinitionBuilder, type CreateTableBuilder, type SqlBool, sql } from "kysely";
import { type AnyTables, type DatabaseSchema, type Migrator, type Sql, storedTableNameOf } from "./schema-types.ts";

export function createMigrator(schema: DatabaseSchema, { db, dialect }: Sql<AnyTables>): Migrator {
  const isSqlite = dialect.name === "sqlite";
  const migrator: Migrator = {
    db,
    dialect,

    hasTable: async (table) =>
      (await dialect.findTable(storedTableNameOf(schema, dialect, table)).execute(db)).rows.length > 0,

    async createTable(table, { columns, key, indexes = [], checks = [], isClustered }) {
      const tableOptions = schema.tables[table];
      const storedTableName = storedTableNameOf(schema, dialect, table);
      let createQuery: CreateTableBuilder<string, string> = db.schema.createTable(table);
      for (const [declaredName, type] of Object.entries(columns)) {
        const column = declaredName.replace("?", "");
        const isNullable = tableOptions?.emptyForNull?.includes(column) ? isSqlite : column !== declaredName;
        const build = (builder: ColumnDefinitionBuilder) =>
          isNullable || type === "serial" ? builder : builder.notNull();
        createQuery = createQuery.addColumn(column, sql.raw(dialect.sqlTypes[type]), build);
      }
      if (key !== undefined) createQuery = createQuery.addPrimaryKeyConstraint(`${storedTableName}_pkey`, [...key]);
      for (const [index, check] of checks.entries())
        createQuery = createQuery.addCheckConstraint(`${storedTableName}_check_${index + 1}`, sql.raw(check));
      if (isSqlite) createQuery = createQuery.modifyEnd(sql.raw(isClustered ? "strict, without rowid" : "strict"));
      await createQuery.execute();
      for (const indexColumns of indexes) await migrator.createIndex(table, indexColumns);
    },

    async addColumn(table, column, type, initialValue) {
      const build = (builder: ColumnDefinitionBuilder) =>
        initialValue === undefined ? builder : builder.notNull().defaultTo(initialValue);
      await db.schema.alterTable(table).addColumn(column, sql.raw(dialect.sqlTypes[type]), build).execute();
    },

    async widenColumn(table, column) {
      if (isSqlite) return; // its text has no width
      // Without NOT NULL, SQL Server would make the column nullable.
      const type = dialect.name === "postgres" ? `type ${dialect.sqlTypes.long}` : `${dialect.sqlTypes.long} not null`;
      await sql`alter table ${sql.table(table)} alter column ${sql.ref(column)} ${sql.raw(type)}`.execute(db);
    },

    async createIndex(table, columns, { name, isUnique = false, where } = {}) {
      const storedTableName = storedTableNameOf(schema, dialect, table);
      const indexName = name ?? `${storedTableName}_by_${columns.join("_")}`;
      if ((await dialect.listIndexes(storedTableName).execute(db)).rows.some((row) => row.name === indexName)) return;
      let createQuery = db.schema
        .createIndex(indexName)
        .on(table)
        .columns([...columns]);
      if (isUnique) createQuery = createQuery.unique();
      if (where !== undefined) createQuery = createQuery.where(sql.raw<SqlBool>(where));
      await createQuery.execute();
    },

    async run(...statements) {
      for (const statement of statements) await sql.raw(statement).execute(db);
    },
  };
  return migrator;
}
