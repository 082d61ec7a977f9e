import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { openCourt, register } from "../../../../registers/test-kit/court.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

test("a logged erasure of values fails a check until the database has deleted them", async (t) => {
  const server = await startTestServer(t);
  const admin = { url: server.url, token: server.token };
  await (await openCourt(server)).enter("PO-1");
  const check = async () =>
    (await createAccessClient(admin).checks()).items.filter(({ check }) => check === "erasures");
  using db = new DatabaseSync(join(server.data, "registers.db"));
  const countValues = () => db.prepare("SELECT 1 FROM secrets").all().length;
  const countBefore = countValues();
  db.exec("CREATE TRIGGER broken BEFORE DELETE ON secrets BEGIN SELECT raise(abort, 'broken'); END");
  const request = { order: "1".repeat(64), reason: "court order", fields: ["petitioner"] };
  const response = await server.fetch(`/v1/registers/${register}/records/PO-1/erasures`, {
    method: "POST",
    headers: { authorization: `Bearer ${server.token}`, "content-type": "application/json" },
    body: JSON.stringify(request),
  });
  assert.equal(response.status, 500);
  assert.partialDeepStrictEqual(await check(), [
    { result: "fail", code: "erasure-failed", about: "court-orders/PO-1" },
  ]);
  db.exec("DROP TRIGGER broken");
  assert.deepEqual([await check(), countValues()], [[], countBefore - 1]);
});
