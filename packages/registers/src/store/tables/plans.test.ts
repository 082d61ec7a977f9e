/** Checks the query plans. SQLite has no statistics, so a statement that looks harmless can read a whole register. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { callAll } from "../../../../server/test-kit/sqlserver/register-statements.ts";
import { useRegisters } from "../../../test-kit/store.contract.ts";
import { openRegisterStore } from "../register-store.ts";

/** The tables that have rows for every record. */
const large = "steps|touched|records|found_by|secrets|places|likenesses";
const readsAll = new RegExp(`^SCAN (${large})\\b|^SEARCH (${large}) .*\\(register=\\?\\)`);
/** The statements that may scan a table: counts, and reads of the first or last row of an index. */
const mayReadAll = /count\(\*\)|max\(number\)|order by "(entry" desc|digest") limit|^select \* from "secrets" limit/;

test("no statement reads all rows of a register to find a few", async (t) => {
  const folder = temporaryFolder(t);
  const store = await openRegisterStore(filesIn(folder));
  const prepare = t.mock.method(DatabaseSync.prototype, "prepare");
  await useRegisters(store);
  await callAll(store, false);
  await store.close();
  const statements = new Set(prepare.mock.calls.map(({ arguments: [text] }) => text));
  assert.ok(statements.size > 60);

  using database = new DatabaseSync(join(folder, "registers.db"));
  const longList = `in (${new Array(64).fill("?")})`;
  const slow = [...statements]
    .flatMap((text) => [text, text.replace(/in \([?, ]+\)/g, longList)])
    .filter((text) => !mayReadAll.test(text))
    .filter((text) =>
      database
        .prepare(`EXPLAIN QUERY PLAN ${text}`)
        .all()
        .some(({ detail }) => readsAll.test(String(detail))),
    );
  assert.deepEqual(slow, []);
});
