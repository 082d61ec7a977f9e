/** A Kysely driver over one connection of `node:sqlite`. Kysely lends it to one statement or transaction at a time. */
import type { DatabaseSync, SQLInputValue, StatementSync } from "node:sqlite";
import type { CompiledQuery, DatabaseConnection, Driver, QueryResult } from "kysely";
import { ManyRows } from "../sql/many-rows.ts";
import type { SqliteTransactions } from "./sqlite-transactions.ts";

/** The maximum number of prepared statements that are cached. */
const maxPreparedStatements = 256;

/**
 * Used in place of any empty array, because `node:sqlite` binds null for an empty array that has no memory behind it.
 */
const emptyBytes = new Uint8Array(new ArrayBuffer(1), 0, 0);

const toValues = (parameters: readonly unknown[]): SQLInputValue[] =>
  parameters.map((parameter) =>
    parameter instanceof Uint8Array && parameter.length === 0 ? emptyBytes : (parameter as SQLInputValue),
  );

/**
 * @param translate converts SQLite's errors to ours
 * @param waitUntilWritable resolves once no other connection of this process is writing; SQLite would block the thread
 *   meanwhile
 */
export function createSqliteDriver(
  database: DatabaseSync,
  transactions: SqliteTransactions,
  translate: (error: unknown) => unknown,
  waitUntilWritable?: () => Promise<void>,
): Driver {
  const statementCache = new Map<string, { statement: StatementSync; hasRows: boolean }>();
  let lastError: unknown;

  async function withTranslatedErrors<T>(action: () => T): Promise<T> {
    try {
      return action();
    } catch (error) {
      lastError = error;
      throw translate(error);
    }
  }

  function execute<R>({ sql, parameters }: CompiledQuery): QueryResult<R> {
    let cached = statementCache.get(sql);
    if (cached === undefined) {
      const statement = database.prepare(sql);
      if (statementCache.size === maxPreparedStatements) statementCache.clear();
      cached = { statement, hasRows: statement.columns().length > 0 };
      statementCache.set(sql, cached);
    }
    const [first] = parameters;
    if (first instanceof ManyRows) {
      for (const row of first.rows) cached.statement.run(...toValues(row));
      return { rows: [] };
    }
    if (cached.hasRows) return { rows: cached.statement.all(...toValues(parameters)) as R[] };
    const { changes, lastInsertRowid } = cached.statement.run(...toValues(parameters));
    return { rows: [], numAffectedRows: BigInt(changes), insertId: BigInt(lastInsertRowid) };
  }

  const connection: DatabaseConnection = {
    async executeQuery(query) {
      if (query.query.kind !== "SelectQueryNode") await waitUntilWritable?.();
      return withTranslatedErrors(() => execute(query));
    },
    streamQuery() {
      throw new TypeError("read large results in pages");
    },
  };
  return {
    init: async () => {},
    acquireConnection: async () => connection,
    releaseConnection: async () => {},
    async beginTransaction() {
      await waitUntilWritable?.();
      return withTranslatedErrors(transactions.begin);
    },
    commitTransaction: () => withTranslatedErrors(transactions.commit),
    rollbackTransaction: () => withTranslatedErrors(() => transactions.rollBack(lastError)),
    destroy: () => withTranslatedErrors(() => database.isOpen && database.close()).then(() => {}),
  };
}
