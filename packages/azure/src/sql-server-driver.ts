/**
 * The driver for SQL Server and Azure SQL (`tedious` 20, TDS 7.4 and 8.0): sessions for the stores of
 * `@attestry/server`, which provide all the SQL. Its errors contain no password and no token.
 */
import type { EventEmitter } from "node:events";
import type {
  ConnectOptions,
  SqlValue,
  StatementResult,
  StreamingConnection,
  TableParameter,
} from "@attestry/platform/internal/sqlserver-driver";
import type * as Tedious from "tedious";
import { createEntraCredential } from "./account.ts";
import { loadSdk } from "./sdk.ts";

/** Logs in. @throws USAGE when `tedious` is not installed; otherwise an error with `number` or `code` */
export async function connectSqlServer(options: ConnectOptions): Promise<StreamingConnection> {
  const tedious = loadSdk<typeof Tedious>("tedious");
  const connection = new tedious.Connection(toConfiguration(options));
  const state = { isOpen: true };
  // Without a listener an error on an idle connection would end the process.
  connection.on("error", () => connection.close());
  connection.on("end", () => {
    state.isOpen = false;
  });
  // With encrypt=strict tedious would verify the server that it is redirected to under the first server's name.
  // The cast is needed because tedious's types lack this event.
  (connection as EventEmitter).on("rerouting", () => {
    connection.config.options.serverName = connection.routingData?.server;
  });
  let loginErrorNumber: number | undefined;
  connection.on("errorMessage", ({ number }) => {
    loginErrorNumber ??= number; // the first message has the reason; tedious's own login error has no number
  });
  await new Promise<void>((resolve, reject) => {
    connection.connect((error) => (error === undefined ? resolve() : reject(error)));
  }).catch((error) => {
    connection.close();
    throw loginErrorNumber === undefined ? error : Object.assign(error, { number: loginErrorNumber });
  });
  return createSession(tedious, connection, state);
}

function toConfiguration(options: ConnectOptions): Tedious.ConnectionConfiguration {
  const { host, port, instance, database, login, tls, timeouts } = options;
  return {
    server: host,
    authentication: toAuthentication(login),
    options: {
      ...(instance === undefined ? { port } : { instanceName: instance }),
      database,
      appName: "attestry",
      encrypt: tls !== false && (tls.mode === "strict" ? "strict" : true),
      trustServerCertificate: false,
      ...(tls === false || tls.ca === undefined ? {} : { cryptoCredentialsDetails: { ca: tls.ca } }),
      multiSubnetFailover: true, // an availability group has an address in each subnet, and only one of them answers
      connectTimeout: timeouts.connect,
      requestTimeout: timeouts.request,
      maxRetriesOnTransientErrors: 0, // the caller decides how long to retry
    },
  };
}

function toAuthentication(login: ConnectOptions["login"]): Tedious.ConnectionAuthentication {
  if (login === undefined) return { type: "token-credential", options: { credential: sharedCredential() } };
  const { user: userName, password, domain } = login;
  // For Windows logins tedious has only NTLMv2, with a password, and without channel binding.
  return domain === undefined
    ? { type: "default", options: { userName, password } }
    : { type: "ntlm", options: { userName, password, domain } };
}

let credential: ReturnType<typeof createEntraCredential> | undefined;

/** All connections share one credential, since it caches its tokens. */
function sharedCredential(): ReturnType<typeof createEntraCredential> {
  credential ??= createEntraCredential();
  return credential;
}

function createSession(
  tedious: typeof Tedious,
  connection: Tedious.Connection,
  state: { isOpen: boolean },
): StreamingConnection {
  const execute = (start: (request: Tedious.Request) => void, text: string): Promise<StatementResult> =>
    new Promise((resolve, reject) => {
      const rows: unknown[][] = [];
      let columns: string[] = [];
      const request = new tedious.Request(text, (error, affected) =>
        error ? reject(firstErrorOf(error)) : resolve({ rows, columns, affectedRows: affected ?? 0 }),
      );
      request.on("columnMetadata", (metadata) => {
        columns = [...(metadata as Iterable<{ colName: string }>)].map(({ colName }) => colName);
      });
      request.on("row", (row: readonly Cell[]) => void rows.push(row.map(toValue)));
      start(request);
    });
  return {
    get isOpen(): boolean {
      return state.isOpen;
    },
    run: (text, values) =>
      execute((request) => {
        for (const [index, value] of values.entries()) addParameter(tedious, request, String(index + 1), value);
        connection.execSql(request);
      }, text),
    batch: (text) => execute((request) => connection.execSqlBatch(request), text),
    stream: (text, maxRows) => streamRows(tedious, connection, text, maxRows),
    close(): void {
      state.isOpen = false;
      connection.close();
    },
  };
}

/** A batch of rows ends after this many characters, so that wide rows need no more memory than narrow ones. */
const maxBatchCharacters = 250_000;

/** Yields a query's rows in batches of at most `maxRows`. A caller that stops early must close the connection. */
async function* streamRows(
  tedious: typeof Tedious,
  connection: Tedious.Connection,
  text: string,
  maxRows: number,
): AsyncGenerator<unknown[][]> {
  const rows: unknown[][] = [];
  const outcome: { isDone?: true; error?: Error | null | undefined } = {};
  let batchCharacters = 0;
  let wake = (): void => {};
  const isFull = (): boolean => rows.length >= maxRows || batchCharacters >= maxBatchCharacters;
  const request = new tedious.Request(text, (error) => {
    Object.assign(outcome, { isDone: true, error });
    wake();
  });
  request.setTimeout(0); // a throttled scan may take hours
  request.on("row", (row: readonly Cell[]) => {
    rows.push(row.map(toValue));
    for (const { value } of row) batchCharacters += typeof value === "string" ? value.length : 8;
    if (!isFull()) return;
    request.pause();
    wake();
  });
  connection.execSqlBatch(request);
  while (!outcome.isDone || outcome.error || rows.length > 0) {
    if (outcome.error) throw firstErrorOf(outcome.error);
    if (outcome.isDone || isFull()) {
      batchCharacters = 0;
      yield rows.splice(0, maxRows);
    } else
      await new Promise<void>((resolve) => {
        wake = resolve;
        request.resume();
      });
  }
}

/** Several errors of one statement come as an aggregate without a number. The first has the reason. */
const firstErrorOf = (error: Error): Error => (error instanceof AggregateError ? error.errors[0] : error);

/**
 * Declares parameters with fixed lengths, so that the server caches one query plan for a statement instead of one for
 * each length of its values.
 */
function addParameter(tedious: typeof Tedious, request: Tedious.Request, name: string, value: SqlValue): void {
  const { TYPES } = tedious;
  if (typeof value === "number") {
    request.addParameter(name, TYPES.BigInt, value);
  } else if (value === null || typeof value === "string") {
    const length = value === null || value.length <= 4000 ? 4000 : Number.POSITIVE_INFINITY;
    request.addParameter(name, TYPES.NVarChar, value, { length });
  } else if (value instanceof Uint8Array) {
    const length = value.length <= 8000 ? 8000 : Number.POSITIVE_INFINITY;
    request.addParameter(name, TYPES.VarBinary, toBuffer(value), { length });
  } else {
    request.addParameter(name, TYPES.TVP, toTable(tedious, value));
  }
}

function toTable({ TYPES }: typeof Tedious, { list }: TableParameter): object {
  return {
    schema: "attestry",
    name: "list",
    columns: [
      { name: "a", type: TYPES.BigInt },
      { name: "b", type: TYPES.BigInt },
      { name: "bytes", type: TYPES.VarBinary, length: Number.POSITIVE_INFINITY },
    ],
    rows: list.map(([a, b, bytes]) => [a, b, toBuffer(bytes)]),
  };
}

function toBuffer({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}

interface Cell {
  readonly value: unknown;
  readonly metadata: { readonly type: { readonly name: string } };
}

/**
 * Converts a cell's value. tedious returns a bigint as text, which becomes a number here. If it is not a safe integer
 * it stays text, so that code that expects a number refuses it.
 */
function toValue({ value, metadata }: Cell): unknown {
  if (Buffer.isBuffer(value)) return new Uint8Array(value.buffer, value.byteOffset, value.length);
  if (typeof value !== "string" || !/^(BigInt|IntN)$/.test(metadata.type.name)) return value;
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
