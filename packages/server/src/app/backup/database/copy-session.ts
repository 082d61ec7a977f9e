/** One connection to a shared database, for a transaction that reads or writes all its tables. */
import { AttestryError } from "@attestry/core";
import {
  type DatabaseErrors,
  openSharedDatabase,
  type PositionalRow,
  type SqlStatement,
} from "@attestry/platform/internal/db";
import { isTooWideError } from "@attestry/platform/internal/sql";
import { type CopyDialect, postgresDialect, sqlServerDialect } from "./copy-statements.ts";

/** Disposing of it rolls back uncommitted changes. Errors: UNAVAILABLE_STORAGE, USAGE, and as `isTooWideError`. */
export interface CopySession extends AsyncDisposable {
  readonly dialect: CopyDialect;
  run(statement: SqlStatement): Promise<PositionalRow[]>;
  /** Until the commit, every table is read as it is when this resolves. Writers do not wait. */
  beginSnapshot(): Promise<void>;
  beginWriting(): Promise<void>;
  commit(): Promise<void>;
}

export async function openCopySession(url: string): Promise<CopySession> {
  await using cleanup = new AsyncDisposableStack();
  const database = cleanup.adopt(await openSharedDatabase(url), (resource) => resource.close());
  const connection = cleanup.adopt(await database.acquire(), (resource) => resource.release(false));
  const dialect = database.kind === "postgres" ? postgresDialect : sqlServerDialect;
  const fail = (error: Error): never => throwDatabaseError(database.errors, error);
  const createBatchRunner = (text: string) => async (): Promise<void> =>
    void (await connection.runBatch(text).catch(fail));
  const resources = cleanup.move();
  return {
    dialect,
    run: async ({ text, values }) => (await connection.run(text, values).catch(fail)).rows,
    beginSnapshot: createBatchRunner(dialect.beginSnapshotSql),
    beginWriting: createBatchRunner(dialect.beginWritingSql),
    commit: createBatchRunner("COMMIT TRANSACTION"),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** SQL Server's error when snapshot isolation is off. */
const snapshotIsolationOffCode = 3952;

/** The error includes the database server's message, which is safe because only the operator sees it. */
function throwDatabaseError(errors: DatabaseErrors, cause: Error & { readonly number?: number }): never {
  const translatedError = errors.translate(cause);
  if (isTooWideError(translatedError)) throw translatedError;
  if (cause.number !== snapshotIsolationOffCode)
    throw new AttestryError("UNAVAILABLE_STORAGE", `The database refused: ${cause.message}`, { cause });
  const message =
    "A backup needs snapshot isolation. Enable it: ALTER DATABASE CURRENT SET ALLOW_SNAPSHOT_ISOLATION ON";
  throw new AttestryError("USAGE", message, { cause });
}
