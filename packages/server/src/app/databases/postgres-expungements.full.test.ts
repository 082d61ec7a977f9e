import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { createAccessClient, createVaultClient } from "@attestry/core/client";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { openCourt } from "../../../../registers/test-kit/court.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

const postgres = postgresForTests();

test("a blocked expungement fails the check of a notary that did not take the step", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  const database = await server.createDatabase();
  const first = await startTestServer(t, { database });
  const court = await openCourt(first);
  await court.enter("PO-1");
  const vault = createVaultClient({ url: first.url, token: first.token });
  const { id } = (await vault.find({ limit: 1 })).objects[0] ?? assert.fail();
  await vault.hold(id, "suit 7", "pending");
  const data = temporaryFolder(t);
  cpSync(first.data, data, { recursive: true });
  const { url, token } = await startTestServer(t, { database, data });
  const check = async () =>
    (await createAccessClient({ url, token }).checks()).items
      .filter(({ check }) => check === "expungements")
      .map(({ result, code, about }) => [result, code, about]);
  await court.take("PO-1", "set-aside");
  assert.deepEqual(await check(), []);
  await court.take("PO-1", "expunge", { change: [{ verb: "add", kind: "expungement" }] }, court.judge, court.clerk);
  assert.deepEqual(await check(), [["fail", "erasure-held", "court-orders/PO-1"]]);
  await vault.release(id, "suit 7", "settled");
  assert.deepEqual([await check(), (await vault.object(id)).state], [[], "erased"]);

  await court.enter("PO-2");
  await server.sql(database, "DELETE FROM attestry.register_step");
  for (const run of ["first", "next"])
    assert.deepEqual(await check(), [["unknown", "not-checked", undefined]], `the ${run} run after a step is lost`);
});
