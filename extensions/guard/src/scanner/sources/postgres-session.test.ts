// Which of the driver's errors concern one table. The rest needs a real server, and is in the command's full tests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type PostgresSession, rollBackAndThrow, rollbackSavepointSql } from "./postgres-session.ts";
import { unreadableSourceError } from "./snapshot.ts";

const failure = (code: string | undefined): Error =>
  unreadableSourceError("no.", Object.assign(new Error("no"), { code }));

test("a statement's error is one table's fault, after which the transaction goes on", async (t) => {
  for (const [code, message] of [
    ["42501", /PostgreSQL says: no/],
    ["57014", /PostgreSQL says: no/],
    ["55P03", /It is locked/],
  ] as const) {
    const query = t.mock.fn(async (_text: string) => []);
    await assert.rejects(rollBackAndThrow({ query } as unknown as PostgresSession, failure(code)), {
      data: { scope: "table" },
      message,
    });
    assert.deepEqual(query.mock.calls[0]?.arguments, [rollbackSavepointSql]);
  }
});

test("an error of the connection, the transaction or the server ends the scan", async () => {
  for (const code of ["08006", "25P02", "40001", "53100", "57P01", "EPIPE", "ECONNRESET", undefined]) {
    const error = failure(code);
    await assert.rejects(
      rollBackAndThrow({ query: assert.fail } as unknown as PostgresSession, error),
      (thrown) => thrown === error,
      String(code),
    );
  }
});
