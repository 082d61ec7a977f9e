// The counter of a followed register. A rejection takes its number in the same way as a recording.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import { countyAt } from "../../../../../packages/registers/test-kit/county.ts";
import { createPerson } from "../../../../../packages/registers/test-kit/register.ts";
import { clockFrom } from "../../../../../packages/server/test-kit/clock.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice } from "../../../test-kit/server/feeds.ts";

const register = "instruments";
const closed = { code: "POLICY_FORBIDDEN", message: /follows your own system/ };

async function start(t: TestContext) {
  const { server, registrarToken, admin, setUp, deliver } = await startFeedOffice(t, {
    clock: clockFrom("2026-06-01T12:00:00Z"),
  });
  const clerk = createCounterClient(register, { url: server.url, token: registrarToken });
  return {
    admin,
    operator: countyAt(server).admin,
    follow: () => setUp(register, { ...browardMapping, scope: "changes", isFileOptional: true }),
    feed: async (number: string) => countsOf(await deliver(register, browardExport([{ number, image: "" }]))),
    takeNumber: async (paper: string) =>
      (await clerk.reject({ reason: "Unsigned", request: `the paper called ${paper}` })).number,
  };
}

test("the counter leaves the series to the followed system, until the feed is stopped", async (t) => {
  const { admin, follow, feed, takeNumber } = await start(t);
  assert.equal(await takeNumber("a"), "2026-000001");
  assert.equal((await follow()).counter, "closed");
  await assert.rejects(takeNumber("b"), closed, "before the first night");
  assert.equal(await takeNumber("a"), "2026-000001", "a repeated request takes no number");
  await feed("2025-000900");
  await assert.rejects(takeNumber("b"), closed, "before the system's first number of the year");
  await feed("96000");
  await assert.rejects(takeNumber("b"), closed, "after a night of old books, by last year's numbers");
  assert.deepEqual(await feed("2026-000002"), { added: 1 });
  await feed("96001");
  await assert.rejects(takeNumber("b"), closed, "after a night of old books");
  await admin.stop(register);
  assert.equal(await takeNumber("b"), "2026-000003");
});

test("the counter works beside a system with other numbers, until that exports one like its own", async (t) => {
  const { admin, follow, feed, takeNumber } = await start(t);
  await follow();
  await feed("96001");
  assert.equal((await admin.get(register)).counter, "unused");
  assert.equal(await takeNumber("a"), "2026-000001");
  assert.equal((await admin.get(register)).counter, "open");
  assert.deepEqual(await feed("2026-000001"), { refused: 1 });
  await assert.rejects(takeNumber("b"), closed);
});

test("the counter does not continue imported numbers after a night that has none like them", async (t) => {
  const { operator, follow, feed, takeNumber } = await start(t);
  await operator.importRecords(register, {
    records: [{ number: "2026-000002", holders: [], fields: { kind: "deed" } }],
  });
  await follow();
  await feed("PLAT-17");
  await assert.rejects(takeNumber("a"), closed);
});

test("a feed that awaits approval stops only a counter that would continue imported numbers", async (t) => {
  const { operator, follow, takeNumber } = await start(t);
  await operator.proposeOfficials(register, { recorder: [createPerson().party] });
  assert.equal((await follow()).settings, undefined);
  assert.equal(await takeNumber("a"), "2026-000001");
  await operator.importRecords(register, {
    records: [{ number: "2026-000500", holders: [], fields: { kind: "deed" } }],
  });
  await assert.rejects(takeNumber("b"), closed);
});
