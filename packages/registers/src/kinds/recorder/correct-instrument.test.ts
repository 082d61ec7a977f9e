// Cancellations at a recorder's counter. Each is filed by a registrar and approved by two recorders.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { MistakeCorrection } from "@attestry/core/client";
import { findAllEntries } from "../../../../notary/src/log/find-entries.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { officeAt, paper, secretArea, startInstruments } from "../../../test-kit/counter.ts";
import { countyAt, createPeople } from "../../../test-kit/county.ts";
import { hashOf } from "../../../test-kit/register.ts";

const register = "instruments";

test("mistakes at the counter", async (t) => {
  const server = await startTestServer(t);
  const { admin } = countyAt(server);
  const { clerk, stranger, staff, anybody, ...office } = officeAt(server.url, await startInstruments(server));
  const { officer, senior } = createPeople();
  await admin.proposeOfficials(register, { recorder: [officer.party, senior.party] });

  const record = async (title: string, kind = "lien", more = {}) =>
    (await office.record(await paper(title), kind, "PINE, AL", "PINE, AL", more)).number;
  const rescan = async (number: string, title: string, more = {}) =>
    clerk.rescan(number, {
      version: 1,
      note: "Folded",
      scan: (await clerk.storeScan(await paper(title))).scan,
      ...more,
    });
  const fieldOf = async (number: string, field: string) =>
    (await staff.record(register, number)).fields.find(({ name }) => name === field)?.value;

  /** @param position in the record's history */
  async function file(number: string, position: number, values: Partial<MistakeCorrection> = { cancel: true }) {
    const application = (await staff.record(register, number)).steps[position]?.application ?? 0;
    return staff.correctMistake(register, number, { application, reason: "By mistake.", ...values });
  }
  async function approve(filed: Awaited<ReturnType<typeof file>>) {
    for (const { sign } of [officer, senior])
      await anybody.approve(register, filed.application, await sign(hashOf(filed)));
    return staff.application(register, filed.application);
  }
  async function cancel(number: string, position = 0) {
    const { state, message } = await approve(await file(number, position));
    assert.equal(state, "registered", message);
  }

  await t.test("a canceled release ends nothing, has no papers, is refunded, and frees its file", async () => {
    const { number: mortgage } = await office.record(await paper("Mortgage"), "mortgage", "PINE, AL", "KENT BANK");
    const recordRelease = async () =>
      (await office.record(await paper("Release"), "release", "KENT BANK", "PINE, AL", { refers: [mortgage] })).number;
    const release = await recordRelease();
    await stranger.paper(release, "certified-copy");
    assert.equal((await anybody.standing(register, mortgage)).ended?.reason, "released");
    await cancel(release);

    assert.deepEqual(await anybody.standing(register, mortgage), { record: mortgage });
    const { records } = await anybody.lookUp(register, "PINE");
    assert.deepEqual(
      records.flatMap(({ number, isCanceled }) => (isCanceled ? number : [])),
      [release],
    );
    const logged = await findAllEntries(server.notary, { subject: `register:${register}/${release}` }, 10);
    const copies = logged.filter(({ statement }) => statement.contentType === "application/pdf");
    assert.deepEqual(await server.notary.statusesOf(copies), ["superseded"]);
    for (const kind of ["certified-copy", "stamped-copy", "receipt"] as const)
      await assert.rejects(clerk.paper(release, kind), /recorded in error/);
    const { bill, previousBill } = (await staff.dayBook(register, {})).lines.at(-1) ?? {};
    assert.deepEqual([bill?.total, previousBill?.total], [0, 1000]);

    assert.notEqual(await recordRelease(), release);
    await assert.rejects(file(release, 1), /now recorded as/);
  });

  await t.test("a rejection and an import can be canceled", async () => {
    const { number } = await clerk.reject({ reason: "Unsigned", request: "a".repeat(32) });
    await admin.importRecords(register, { records: [{ number: "B1", holders: [], fields: { kind: "deed" } }] });
    await rescan("B1", "Not its image");
    await cancel("B1", 1);
    await assert.rejects(clerk.paper("B1", "stamped-copy"), /no image/);

    for (const canceled of [number, "B1"]) {
      await cancel(canceled);
      assert.equal((await anybody.lookUp(register, canceled)).records[0]?.isCanceled, true);
    }
  });

  await t.test("a canceled void mark and reference stop counting, and can be made again", async () => {
    const [lien, order] = [await record("Lien"), await record("Order", "court-order")];
    const other = await record("Other");
    const change = { note: "Order", voidedBy: order, refers: [other] };
    await clerk.correct(lien, { version: 1, ...change });
    await cancel(lien, 1);
    for (const number of [lien, other]) assert.deepEqual(await anybody.standing(register, number), { record: number });

    await clerk.correct(lien, { version: 3, ...change });
    assert.equal((await anybody.standing(register, lien)).ended?.reason, "void");
    assert.equal((await anybody.record(register, lien)).links?.length, 2);
  });

  await t.test(
    "a canceled scan gives way to the earlier one, which is withheld if anything was hidden since",
    async () => {
      const [plain, hidden] = [await record("First"), await record("With a number")];
      const firstScan = await fieldOf(plain, "counter-scan");
      await rescan(plain, "Second", { pages: [{ page: 1, turns: 1 }] });
      await rescan(plain, "Third", { version: 2 });
      await assert.rejects(file(plain, 1), /A later entry/);
      await cancel(plain, 2);
      await cancel(plain, 1);
      await stranger.paper(plain, "certified-copy");
      assert.deepEqual(
        (await clerk.versions(plain)).versions.map(({ scan }) => scan),
        [firstScan],
      );
      assert.equal((await clerk.storeScan(await paper("First"))).number, plain);
      assert.equal((await clerk.storeScan(await paper("Third"))).number, undefined);

      await rescan(hidden, "With it again");
      await clerk.shield(hidden, { version: 2, hidden: [secretArea] });
      await cancel(hidden, 1);
      assert.deepEqual([await fieldOf(hidden, "copy"), await fieldOf(hidden, "counter-hidden")], ["withheld", "[]"]);
    },
  );

  await t.test("a canceled price gives way to the earlier bill, and the day book has the difference", async () => {
    const { text, version } = await admin.profile(register);
    const { fees, access = {} } = JSON.parse(text);
    const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
    fees.items.push({ label: { en: "Tax" }, for: ["record"], when: { kind: ["lease"] }, amount: 0, rate });
    await officeAt(server.url, server.token).clerk.changeTerms({ version, fees, access });
    const number = await record("Lease", "lease", { price: 100_000 });
    await clerk.correctFee(number, { version: 1, note: "Price", price: 200_000 });
    await cancel(number, 1);

    const { bill, previousBill } = (await staff.dayBook(register, {})).lines.at(-1) ?? {};
    assert.deepEqual([await fieldOf(number, "fee"), bill?.total, previousBill?.total], ["11.00 USD", 1100, 1200]);
    assert.equal((await clerk.versions(number)).versions.length, 3);
  });

  await t.test("a canceled scan takes its fee with it, and that fee cannot be canceled alone", async () => {
    const number = await record("One page");
    await rescan(number, "", { scan: (await clerk.storeScan(await paper("Four pages", "", 4))).scan });
    await assert.rejects(file(number, 2), /follows from a new scan/);
    await cancel(number, 1);

    const { bill, previousBill } = (await staff.dayBook(register, {})).lines.at(-1) ?? {};
    assert.deepEqual([await fieldOf(number, "fee"), bill?.total, previousBill?.total], ["10.00 USD", 1000, 3550]);
    assert.deepEqual(
      (await clerk.versions(number)).versions.map((version) => version.bill?.total),
      [1000, 3550, 1000],
    );
  });

  await t.test("a scan does not return if it was recorded elsewhere before the last approval", async () => {
    const number = await record("Somebody else's");
    await rescan(number, "Its own");
    const filed = await file(number, 1);
    await record("Somebody else's", "easement");
    assert.equal((await approve(filed)).state, "refused");
  });

  await t.test("no cancellation lifts a restricted kind, or brings back a masked or protected name", async () => {
    const changes = [
      { values: { kind: "military-discharge" } },
      { lines: [{ role: "grantor", name: "CONFIDENTIAL" }] },
      { lines: [{ role: "grantor", name: "PINE, AL", isProtected: true }] },
    ];
    for (const [index, change] of changes.entries()) {
      const number = await record(`Private ${index}`);
      const ended = change.lines && (await staff.record(register, number)).entries.map(({ id }) => id);
      await clerk.correct(number, { version: 1, note: "Private", ...change, ...(ended && { ended }) });
      const position = (await staff.record(register, number)).steps.findIndex(({ name }) => name === "correct-index");
      await assert.rejects(file(number, position), /could reveal/);
    }
  });

  await t.test("right values go through the counter's forms", async () => {
    const { number } = await office.record(await paper("Typed"), "deed", "OAK, BO", "ELM, CY");
    const refused: [Partial<MistakeCorrection>, RegExp][] = [
      [{ fields: { kind: "lien" } }, /Correct the index/],
      [{ names: { ["1".repeat(64)]: "OAK, BOB" } }, /Correct the index/],
      [{ documents: ["1".repeat(64)] }, /Scan it again/],
      [{ fields: { fee: "1.00 USD" } }, /Correct the price/],
      [{ fields: { fee: "1.00 USD" }, names: {}, documents: [] }, /Correct the price/],
      [{ fields: { copy: "whole" } }, /Shield a person/],
      [{ fields: { recorded: "2020-01-01" } }, /Cancel the entry/],
    ];
    for (const [values, message] of refused) await assert.rejects(file(number, 0, values), message);
  });

  await t.test("a value that the fee depends on goes through the counter's form too", async () => {
    const rules = JSON.parse((await admin.rules(register)).text);
    rules.fields.format = { type: "choice", of: ["nonstandard"] };
    const { id } = (await admin.proposeRules(register, JSON.stringify(rules))).proposal ?? assert.fail();
    await admin.approveRules(register, id, await officer.sign(id));

    const profile = JSON.parse((await admin.profile(register)).text);
    profile.fields.format = { label: { en: "Format" }, choices: { nonstandard: { en: "Nonstandard" } } };
    profile.fees.items.push({
      label: { en: "Surcharge" },
      for: ["record"],
      amount: 2500,
      when: { format: ["nonstandard"] },
    });
    await admin.proposeProfile(register, JSON.stringify(profile));

    const { number } = await office.record(await paper("Surcharged"), "lien", "ASH, DI", "YEW, ED");
    await assert.rejects(file(number, 0, { fields: { format: "nonstandard" } }), /The fee depends on "format"/);
  });
});
