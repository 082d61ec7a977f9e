// No number is given out twice after a restore.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { backUp } from "../../../server/src/app/backup/backup.ts";
import { markAsCopied } from "../../../server/src/app/backup/require-confirmation.ts";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { type Office, officeAt, startInstruments } from "../../test-kit/counter.ts";
import { recordDeed, restoreOffice } from "../../test-kit/restored-office.ts";

/** The backup has 2026-000001. Two more deeds are lost. */
async function loseTwoDeeds(t: TestContext) {
  const clock = clockFrom("2026-06-01T09:00:00Z");
  const location = join(temporaryFolder(t), "backup");
  const first = await startTestServer(t, { clock });
  const token = await startInstruments(first);
  const office = officeAt(first.url, token);
  await recordDeed(office, "KEPT");
  await backUp({ data: first.data, location });
  const lost = [await recordDeed(office, "LOST"), await recordDeed(office, "ALSO LOST")];
  await first.close();
  return { clock, location, token, lost };
}

const firstApplicationOf = async ({ staff }: Office, number: string): Promise<number> =>
  (await staff.record("instruments", number)).steps[0]?.application ?? 0;

test("without an answer, no deed, rejection or application gets a lost number, and the gap is listed", async (t) => {
  const { token, lost, ...backup } = await loseTwoDeeds(t);
  const copy = await restoreOffice(t, token, backup);
  await copy.admin.confirm("all");
  const deed = await recordDeed(copy, "NEW");
  assert.ok(deed > "2026-000003", `${deed} was given out before`);
  assert.ok((await copy.clerk.reject({ reason: "unsigned", request: "r1" })).number > deed);
  assert.ok((await firstApplicationOf(copy, deed)) > 3);

  const [number = ""] = lost;
  await assert.rejects(copy.anybody.record("instruments", number), { message: /2026-000002 .* lost/ });
  await assert.rejects(copy.anybody.record("instruments", "2026-900000"), { message: /There is no record/ });
  assert.equal((await copy.anybody.lookUp("instruments", "LOST")).lost?.[0]?.first, "2026-000002");
  assert.equal((await copy.anybody.dayBook("instruments", { from: "2026-06-01", to: "2099-01-01" })).lost?.length, 1);
  await assert.rejects(copy.admin.giveLastNumber({ register: "instruments", lastNumber: "3" }), {
    code: "CONFLICT_EXISTS",
  });
});

test("with the last number, the counter goes on after it, also after a restart", async (t) => {
  const { token, lost, ...backup } = await loseTwoDeeds(t);
  const copy = await restoreOffice(t, token, backup);
  const question = (await copy.admin.lastNumbers()).find(({ register }) => register === "instruments");
  assert.equal(question?.known, "2026-000001");
  const answer = (lastNumber: string) => copy.admin.giveLastNumber({ register: "instruments", lastNumber });
  await assert.rejects(answer("0"), { message: /2026-000001/ });
  await assert.rejects(answer("soon"), { code: "MALFORMED_REQUEST" });
  await answer("2026-2");
  await copy.admin.confirm("access");
  await answer(" 2026 000003 ");
  await copy.admin.confirm("all");
  await copy.server.close();
  const office = officeAt((await startTestServer(t, { data: copy.server.data, clock: backup.clock })).url, token);
  assert.equal(await recordDeed(office, "NEW"), "2026-000004");
  const imported = await office.staff.importRecords("instruments", {
    records: [{ number: "2026-000003", holders: [] }],
  });
  assert.equal(imported.imported, 1);
});

test("a second restore, and a backup of a closed copy, go on after the numbers of the first", async (t) => {
  const { token, location } = await loseTwoDeeds(t);
  const inHours = (hours: number) => () => Date.now() + hours * 3_600_000;
  const first = await restoreOffice(t, token, { location, clock: inHours(1) });
  const whileClosed = join(temporaryFolder(t), "backup");
  await backUp({ data: first.server.data, location: whileClosed });
  // The holder of admin.token needs no confirmation.
  const given = [await recordDeed(officeAt(first.server.url, first.server.token), "FIRST")];
  await first.server.close();
  for (const [position, from] of [location, whileClosed].entries()) {
    const next = await restoreOffice(t, token, { location: from, clock: inHours(1.1 + position / 10) });
    await next.admin.confirm("all");
    given.push(await recordDeed(next, "NEXT"));
    await next.server.close();
  }
  assert.deepEqual(given, [...new Set(given)].sort());
  assert.ok(given.every((number) => Number(number.slice(5)) > 3));
});

test("a copy that is put back in the new year skips numbers of both years", async (t) => {
  const old = await startTestServer(t, { clock: clockFrom("2026-12-31T22:00:00Z") });
  const token = await startInstruments(old);
  await recordDeed(officeAt(old.url, token), "KEPT");
  await old.close();
  await markAsCopied({ data: old.data });
  const copy = await startTestServer(t, { data: old.data, clock: clockFrom("2027-01-04T09:00:00Z") });
  const admin = createRestoreClient({ url: copy.url, token: copy.token });
  await assert.rejects(admin.giveLastNumber({ register: "instruments", lastNumber: "7" }), { message: /year/ });
  await admin.giveLastNumber({ register: "instruments", lastNumber: "2026-000007" });
  await admin.confirm("all");
  const office = officeAt(copy.url, token);
  assert.ok((await recordDeed(office, "NEW")) > "2027-001000");
  const { lost = [] } = await office.anybody.lookUp("instruments", "KEPT");
  assert.deepEqual(
    lost.map(({ first, isExact }) => ({ first, isExact })),
    [
      { first: "2026-000002", isExact: true },
      { first: "2027-000001", isExact: false },
    ],
  );
});
