/**
 * Queries that run many times a second. With SQLite, building and compiling a query takes longer than running it, so
 * each is compiled once. A shared database's time goes into the round trip, and its names depend on the schema.
 */
import type { Compilable, CompiledQuery } from "kysely";
import { createBoundedCache } from "../../system/bounded-cache.ts";
import type { Sql } from "./schema-types.ts";

/** Stands for one of the values while a query is compiled. */
class Placeholder {
  readonly position: number;

  constructor(position: number) {
    this.position = position;
  }
}

const maxCompiledQueries = 1024;
const compiledQueries = createBoundedCache<CompiledQuery>(maxCompiledQueries);

/**
 * Compiles a query for SQLite, unless one of that name was compiled before.
 * @param name must differ for any two queries whose text differs
 */
export function compileOnce(name: string, build: () => Compilable): CompiledQuery {
  const cached = compiledQueries.get(name);
  if (cached !== undefined) return cached;
  const query = build().compile();
  compiledQueries.set(name, query);
  return query;
}

/**
 * Runs a query, and returns its rows.
 * @param name as for `compileOnce`, for the same number of values
 * @param build may only pass the values on to the query, since it can get placeholders for them
 */
export async function runPrepared<DB, const Values extends readonly unknown[], Row>(
  { db, dialect }: Sql<DB>,
  name: string,
  values: Values,
  build: (values: Values) => Compilable<Row>,
): Promise<Row[]> {
  if (dialect.name !== "sqlite") return (await db.executeQuery(build(values))).rows;
  const query = compileOnce(`${name} ${values.length}`, () =>
    build(values.map((_, position) => new Placeholder(position)) as unknown as Values),
  );
  const parameters = query.parameters.map((value) => (value instanceof Placeholder ? values[value.position] : value));
  return (await db.executeQuery<Row>({ ...query, parameters })).rows;
}
