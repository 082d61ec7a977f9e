/**
 * Creates Kysely for one schema on one kind of database. Its compiler maps table and column names to those used in that
 * database.
 *
 * Queries go through Kysely, and tables are created by numbered migrations. SQL is written by hand only for:
 *
 * - the log's store, for speed;
 * - the map's file and the replay of registers, because both derive from the log and are read synchronously;
 * - locks and settings, which Kysely cannot express;
 * - backup and restore, which must not migrate their copy;
 * - the file of a renewal, which is written once;
 * - a recording device's queue, a database guard's state, and `anchors.db`, because the code that uses them must run
 *   without the server.
 */
import {
  type ColumnNode,
  type DefaultQueryCompiler,
  type Driver,
  Kysely,
  MssqlAdapter,
  MssqlQueryCompiler,
  PostgresAdapter,
  PostgresQueryCompiler,
  type QueryCompiler,
  type SchemableIdentifierNode,
  SqliteAdapter,
  SqliteQueryCompiler,
} from "kysely";
import type { Dialect } from "./dialect.ts";
import type { DatabaseSchema } from "./schema-types.ts";

/** The table of a shared database with the version of each schema. */
export const versionsTable = "part";

const adapters = { sqlite: SqliteAdapter, postgres: PostgresAdapter, sqlserver: MssqlAdapter };

export function createKysely<DB>(schema: DatabaseSchema, { name }: Dialect, driver: Driver): Kysely<DB> {
  return new Kysely<DB>({
    dialect: {
      createAdapter: () => new adapters[name](),
      createDriver: () => driver,
      createQueryCompiler() {
        if (name === "sqlite") return new SqliteQueryCompiler();
        return createSharedCompiler(name === "postgres" ? PostgresQueryCompiler : MssqlQueryCompiler, schema);
      },
      createIntrospector() {
        throw new TypeError("tables are known from their schema");
      },
    },
  });
}

function createSharedCompiler(Base: typeof DefaultQueryCompiler, { tables }: DatabaseSchema): QueryCompiler {
  const tableEntries = Object.entries(tables);
  const sharedTableNames = new Map(tableEntries.map(([table, { sharedName = table }]) => [table, sharedName]));
  sharedTableNames.set(versionsTable, versionsTable);
  const sharedColumnNames = new Map(
    tableEntries.flatMap(([, { sharedColumns = {} }]) => Object.entries(sharedColumns)),
  );
  return new (class extends Base {
    protected override visitSchemableIdentifier(node: SchemableIdentifierNode): void {
      const name = sharedTableNames.get(node.identifier.name);
      if (name === undefined) super.visitSchemableIdentifier(node);
      else this.append(`"attestry"."${name}"`);
    }

    protected override visitColumn(node: ColumnNode): void {
      const name = sharedColumnNames.get(node.column.name);
      if (name === undefined) super.visitColumn(node);
      else this.append(`"${name}"`);
    }
  })();
}
