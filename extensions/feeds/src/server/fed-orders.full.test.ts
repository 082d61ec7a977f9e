// A fed or imported order answers its papers' holders as a typed one does.
import assert from "node:assert/strict";
import { test } from "node:test";
import { textOf } from "../../../../packages/registers/test-kit/counter.ts";
import {
  caption,
  codeAddressOf,
  judgeAsOfficer,
  openCourt,
  register,
} from "../../../../packages/registers/test-kit/court.ts";
import { clockFrom } from "../../../../packages/server/test-kit/clock.ts";
import { countsOf, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

const table = {
  file: "t.csv",
  number: "{no}",
  correction: "yes",
  state: { from: "{status}", codes: { A: "in force", S: "stayed", V: "vacated", E: "ended" } },
  fields: { ...caption, "last-day": "{last}", "served-on": "{served}" },
  files: ["{no}.tif"],
};
const lastDay = "2026-06-30";
const firstRows = {
  imported: `A,${lastDay},2026-01-05`,
  expired: "A,2025-06-30,",
  suspended: "A,,",
  vacated: "A,,",
  closed: "E,,",
  extended: "A,2025-06-30,",
  permanent: `A,${lastDay},2026-01-05`,
};
const exportOf = (rows: Record<string, string>) => ({
  "t.csv": ["no,status,last,served", ...Object.entries(rows).map((row) => row.join())].join("\n"),
  ...Object.fromEntries(Object.keys(rows).map((number) => [`${number}.tif`, tiffOf(number)])),
});

test("a followed court", async (t) => {
  const options = { registers: [register, "licenses"], clock: clockFrom("2026-03-02T12:00:00Z") };
  const { server, registrarToken, registrar, staff, anybody, setUp, deliver } = await startFeedOffice(t, options);
  const standingOf = async (number: string) => (await judgeAsOfficer(server, tiffOf(number))).standing;
  const fields = { ...caption, "last-day": lastDay, "served-on": "2026-01-05" };
  await staff.importRecords(register, { records: [{ number: "imported", holders: [], fields }] });
  await setUp(register, { scope: "full", tables: [table] });
  assert.deepEqual(countsOf(await deliver(register, exportOf(firstRows))), { added: 7 });
  const rows = { ...firstRows, suspended: "S,,", vacated: "V,,", extended: `A,${lastDay},`, permanent: "A,," };
  assert.deepEqual(countsOf(await deliver(register, exportOf(rows))), { corrected: 4, unchanged: 3 });

  await t.test("a visitor learns why an order is not in force", async () => {
    for (const reason of ["expired", "suspended", "vacated", "closed"])
      assert.partialDeepStrictEqual(await standingOf(reason), { state: "ended", reason });
  });

  await t.test("a new last day extends an order, and emptied cells leave no last day and no service", async () => {
    const order = { service: "none", extendedOn: "2026-03-02" };
    assert.deepEqual(await standingOf("extended"), { state: "in_force", lastDay, order: { ...order, lastDay } });
    assert.deepEqual(await standingOf("permanent"), { state: "in_force", order });
  });

  await t.test("a marked row vacates an order at once, and only a person brings it back", async () => {
    for (const [row, returned, vacatingRow] of [
      ["A,,", { state: "in_force", order: { reinstatedOn: "2026-03-02" } }, "V,2030-01-01,"],
      ["S,,", { state: "ended", reason: "suspended" }, "V,2031-01-01,"],
    ] as const) {
      // The second row is new to the record, so only its state makes it an alarm.
      assert.equal(countsOf(await deliver(register, exportOf({ ...rows, vacated: row }))).alarming, 1);
      assert.deepEqual(await standingOf("vacated"), { state: "unknown", cause: "review" });
      const [alarm] = await registrar.listAlarms(register, { state: "open" });
      await registrar.decide(register, alarm?.id ?? assert.fail(), "accepted", "The clerk had the wrong case");
      assert.partialDeepStrictEqual(await standingOf("vacated"), returned);
      assert.equal(countsOf(await deliver(register, exportOf({ ...rows, vacated: vacatingRow }))).corrected, 1);
      assert.partialDeepStrictEqual(await standingOf("vacated"), { reason: "vacated" });
    }
  });

  await t.test("an expired order does not borrow the standing of one to whose step it is attached", async () => {
    const court = await openCourt(server, undefined, registrarToken);
    await court.take(
      "permanent",
      "serve",
      { change: [{ verb: "add", kind: "service" }], document: tiffOf("expired") },
      court.clerk,
    );
    assert.partialDeepStrictEqual(await standingOf("expired"), { reason: "expired" });
  });

  await t.test("an imported order's first file is no amendment, and has a certified copy", async () => {
    const standing = { state: "in_force", lastDay, order: { service: "served", servedOn: "2026-01-05", lastDay } };
    assert.deepEqual(await standingOf("imported"), standing);
    const code = codeAddressOf(await staff.orderCopy(register, "imported"));
    assert.deepEqual((await judgeAsOfficer(server, code)).standing, standing);
  });

  const readCopy = async (number: string) => textOf(await staff.orderCopy(register, number)).replace(/\s+/g, " ");
  const listOpenAlarms = () => registrar.listAlarms(register, { state: "open" });
  const { suspended: _, vacated: _vacated, closed: _closed, imported: _imported, ...keptRows } = rows;

  await t.test("the copy of an order whose cell has changed names no later document", async () => {
    const text = await readCopy("extended");
    assert.doesNotMatch(text, /later document/);
    assert.match(text, /changed later, and no document of that change is on file/);
  });

  await t.test("under review, a paper says so in place of the order's force, and no credential is issued", async () => {
    assert.equal(countsOf(await deliver(register, exportOf(keptRows))).alarming, 4);
    const extract = textOf((await staff.extract(register, "imported")).pdf);
    for (const text of [await readCopy("imported"), await readCopy("suspended"), extract]) {
      assert.match(text, /Under review/);
      assert.doesNotMatch(text, /as of this copy|was stayed|In force/);
    }
    const headers = { authorization: `Bearer ${registrarToken}`, "content-type": "application/json" };
    const path = `/v1/registers/${register}/records/imported/credentials`;
    assert.match(await (await server.fetch(path, { method: "POST", headers, body: "{}" })).text(), /under review/);
  });

  await t.test("a certificate that staff issue under review says so too", async () => {
    const fields = { name: "{name}", "valid-until": "2999-01-01" };
    await setUp("licenses", { scope: "full", tables: [{ file: "t.csv", number: "{no}", fields }] });
    for (const name of ["Ann Roe", "Bo Roe"]) await deliver("licenses", { "t.csv": `no,name\n1,${name}\n2,Cy Roe` });
    assert.match(textOf(await staff.certificate("licenses", "1")), /Under review/);
    assert.doesNotMatch(textOf(await staff.certificate("licenses", "2")), /Under review/);
  });

  await t.test("an order is removed from any state, and then gets no paper", async () => {
    for (const { id } of await listOpenAlarms()) await registrar.decide(register, id, "accepted", "I asked");
    for (const number of ["imported", "suspended", "vacated", "closed"]) {
      assert.equal((await anybody.record(register, number)).state, "removed");
      await assert.rejects(staff.orderCopy(register, number), /has removed/);
      await assert.rejects(staff.extract(register, number), /has removed/);
    }
  });

  await t.test("a removed order returns once a person accepts that, also if it had ended", async () => {
    await deliver(register, exportOf({ ...rows, vacated: "A,,", imported: "E,," }));
    const alarms = await listOpenAlarms();
    assert.deepEqual(Object.fromEntries(alarms.map(({ number, obstacle }) => [number, obstacle?.code])), {
      imported: undefined,
      suspended: undefined,
      closed: undefined,
      vacated: undefined,
    });
    for (const { id } of alarms) await registrar.decide(register, id, "accepted", "I asked");
    assert.equal((await standingOf("vacated")).state, "in_force");
    const reasons = { imported: "closed", suspended: "suspended", closed: "closed" };
    for (const [number, reason] of Object.entries(reasons))
      assert.partialDeepStrictEqual(await standingOf(number), { state: "ended", reason });
  });

  await t.test("a marked row neither shortens a live order, nor closes it early", async () => {
    const slips = { extended: "A,2026-04-30,", unending: "A,2026-04-30,", vacated: "E,," };
    const others = { ...rows, imported: "E,,", expired: "E,2025-06-29,", suspended: "V,2026-03-01," };
    await deliver(register, exportOf({ ...others, ...slips, unending: "A,," }));
    await deliver(register, exportOf({ ...others, ...slips }));
    const alarms = await listOpenAlarms();
    assert.deepEqual(alarms.map(({ number }) => number).sort(), Object.keys(slips));
    assert.deepEqual(await standingOf("extended"), { state: "unknown", cause: "review" });
    for (const { id } of alarms) await registrar.decide(register, id, "accepted", "I asked");
    const order = { lastDay: "2026-04-30", amendedOn: "2026-03-02" };
    assert.partialDeepStrictEqual(await standingOf("extended"), { state: "in_force", order });
  });
});
