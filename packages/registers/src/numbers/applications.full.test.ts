// After a restore, a register without a counter skips application numbers, and so the numbers of new records.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import type { UnconfirmedRestore } from "../../../platform/src/folder/unconfirmed-restores.ts";
import { requireConfirmation } from "../../../server/src/app/backup/require-confirmation.ts";
import { repair } from "../../../server/src/app/repair/repair.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";

async function restoreCounty(t: TestContext, facts: Partial<UnconfirmedRestore>) {
  const clock = clockFrom("2026-06-01T09:00:00Z");
  const people = createPeople();
  const first = await startTestServer(t, { clock });
  await populate(countyAt(first), people);
  const declareAt = (server: typeof first, record = "new") =>
    countyAt(server).apply({ about: ["births", record, "declare"], change: [opening], assign: true }, people.mother);
  const { application: last } = await declareAt(first);
  await first.close();
  await requireConfirmation({ data: first.data }, { backupTime: "2026-06-01T08:00:00Z", erased: [], ...facts });
  const server = await startTestServer(t, { data: first.data, clock });
  const admin = createRestoreClient({ url: server.url, token: server.token });
  return { server, admin, last, declareAt, restart: () => startTestServer(t, { data: first.data, clock }) };
}

test("a new record never gets a lost number, assigned or typed, and the gap is proved state", async (t) => {
  const { server, admin, last, declareAt, restart } = await restoreCounty(t, {
    lostSubjects: ["register:land/2026-70"],
  });
  await assert.rejects(admin.giveLastNumber({ register: "land", lastNumber: "69" }), { message: /shows 70/ });
  await admin.confirm("all");
  assert.ok((await declareAt(server)).application > last + 1900);
  await assert.rejects(declareAt(server, "B-2026-50"), { code: "MALFORMED_STEP", message: /lost/ });
  await assert.rejects(countyAt(server).admin.record("births", "B-2026-50.4711"), { message: /lost/ });
  const stranger = createRegisterClient({ url: server.url });
  await assert.rejects(stranger.record("births", "B-2026-50"), { message: /There is no record/ });
  assert.deepEqual(await stranger.lostNumbers("births"), []);
  const lost = await stranger.lostNumbers("land");
  assert.equal(lost.length, 1);
  await server.close();

  const { data } = server;
  assert.deepEqual(await findingsOf({ data }), []);
  {
    using db = new DatabaseSync(join(data, "access.db"));
    db.exec("DELETE FROM number_gaps WHERE register = 'land'");
  }
  assert.match((await findingsOf({ data })).join(), /lost numbers of the register "land"/);
  assert.equal((await repair({ data })).ok, true);
  assert.deepEqual(await createRegisterClient({ url: (await restart()).url }).lostNumbers("land"), lost);
});

test("numbers are also skipped if version 0.5 took the copy for whole", async (t) => {
  const { server, admin, last, declareAt } = await restoreCounty(t, { decision: "clean-stop" as never });
  await admin.confirm("all");
  assert.ok((await declareAt(server)).application > last + 1900);
});
