/**
 * The options of a SQL Server database that let readers go on beside a writer (Transact-SQL, "ALTER DATABASE SET
 * options"). Both are on by default only in Azure SQL. Attestry asks for them, and does not set them: the first ends
 * every other session of the database.
 */
import type { Database } from "../shared/shared-database.ts";

export const snapshotOptionsQuery = `
  SELECT CAST(is_read_committed_snapshot_on AS int), CAST(snapshot_isolation_state AS int)
  FROM sys.databases WHERE name = DB_NAME()`;

/** In the order of the query's columns. */
const statements = [
  "ALTER DATABASE CURRENT SET READ_COMMITTED_SNAPSHOT ON WITH ROLLBACK IMMEDIATE;",
  "ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON;",
];

export const snapshotsOffProblem =
  "The database does not use snapshots, so reads can fail during a long write, and backups can fail.";
export const snapshotsOffRemedy = "Stop all notaries, and run as the database's owner:";

/** The statements that turn on what is off; none on PostgreSQL. @throws UNAVAILABLE_STORAGE */
export async function listMissingSnapshotOptions(database: Database): Promise<string[]> {
  if (database.kind !== "sqlserver") return [];
  const [states = []] = await database.read(snapshotOptionsQuery);
  return statements.filter((_, index) => states[index] !== 1);
}
