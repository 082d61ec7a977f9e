import assert from "node:assert/strict";
import { test } from "node:test";
import { refusal } from "../../../../server/test-kit/notary.ts";
import { type ConnectionPool, createConnectionPool } from "./connection-pool.ts";
import type { SqlServerConnection } from "./sqlserver-driver.ts";

interface Counted {
  readonly pool: ConnectionPool;
  /** How many connections were opened in all, and how many of them are open now. */
  readonly count: { opened: number; open: number; most: number };
}

/** A pool over connections that do nothing; `failing` decides whether each attempt to connect fails. */
function counted(
  options: { queueTimeoutMs?: number; idleTimeoutMs?: number } = {},
  failing: () => boolean = () => false,
): Counted {
  const count = { opened: 0, open: 0, most: 0 };
  const connect = async (): Promise<SqlServerConnection> => {
    count.opened += 1;
    await new Promise(setImmediate);
    if (failing()) throw new Error("refused");
    count.open += 1;
    count.most = Math.max(count.most, count.open);
    let isOpen = true;
    const none = async () => ({ rows: [], columns: [], affectedRows: 0 });
    return {
      run: none,
      batch: none,
      get isOpen() {
        return isOpen;
      },
      close() {
        if (isOpen) count.open -= 1;
        isOpen = false;
      },
    };
  };
  return {
    pool: createConnectionPool({
      connect,
      maxConnections: 3,
      connectTimeoutMs: 60_000,
      queueTimeoutMs: 60_000,
      idleTimeoutMs: 60_000,
      ...options,
    }),
    count,
  };
}

async function use(pool: ConnectionPool, isGood: boolean = true): Promise<void> {
  const connection = await pool.acquire();
  await new Promise(setImmediate);
  pool.release(connection, isGood);
}

test("callers share a few connections, and a failed one is replaced", async () => {
  const { pool, count } = counted();
  await Promise.all(Array.from({ length: 100 }, (_, at) => use(pool, at % 10 !== 0)));
  assert.equal(count.most, 3);
  assert.ok(count.opened >= 10 && count.opened <= 13, String(count.opened));
  await pool.close();
  assert.equal(count.open, 0);
});

test("a connection that cannot be opened does not block the queue", async () => {
  let attempts = 0;
  const { pool } = counted({}, () => attempts++ % 2 === 0);
  const outcomes = await Promise.allSettled(Array.from({ length: 20 }, () => use(pool, false)));
  assert.equal(outcomes.filter(({ status }) => status === "fulfilled").length, 10);
  await pool.close();
});

test("waiting too long is an error, and frees the place in the queue", async () => {
  const { pool, count } = counted({ queueTimeoutMs: 20 });
  const taken = await Promise.all([pool.acquire(), pool.acquire(), pool.acquire()]);
  await assert.rejects(pool.acquire(), refusal("UNAVAILABLE_STORAGE"));
  for (const connection of taken) pool.release(connection, true);
  await Promise.all([use(pool), use(pool), use(pool)]);
  assert.equal(count.opened, 3);
  await pool.close();
});

test("a caller that is not queued waits for a slow login, as during a failover", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const { pool } = counted({ queueTimeoutMs: 20 });
  const acquiring = pool.acquire();
  t.mock.timers.tick(30_000);
  pool.release(await acquiring, true);
  await pool.close();
});

test("idle connections are closed, broken ones are not reused, and closing waits for those in use", async () => {
  const { pool, count } = counted({ idleTimeoutMs: 1 });
  await use(pool);
  while (count.open > 0) await new Promise((resolve) => setTimeout(resolve, 1).ref());
  const other = counted();
  const connection = await other.pool.acquire();
  other.pool.release(connection, true);
  connection.close();
  const lent = await other.pool.acquire();
  assert.notEqual(lent, connection);
  let isClosed = false;
  const closing = other.pool.close().then(() => {
    isClosed = true;
  });
  await new Promise(setImmediate);
  assert.equal(isClosed, false);
  other.pool.release(lent, true);
  await closing;
  assert.equal(other.count.open, 0);
  await pool.close();
});

test("a pool that is closing tells a waiting caller and a later one so, at once", async () => {
  const { pool } = counted();
  const lent = await Promise.all(Array.from({ length: 3 }, () => pool.acquire()));
  const waiting = assert.rejects(pool.acquire(), { code: "UNAVAILABLE_STORAGE" });
  const closing = pool.close();
  await assert.rejects(pool.acquire(), { code: "UNAVAILABLE_STORAGE" });
  await waiting;
  for (const connection of lent) pool.release(connection, true);
  await closing;
});
