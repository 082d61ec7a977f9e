// Fees at the counter: which table counts, what is kept of a bill, and who may change the tables.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, type NewInstrument } from "@attestry/core/client";
import { formatDayBookTable } from "@attestry/core/internal/day-book";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { acceptLink, type Member } from "../../../notary/test-kit/access/staff.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const recording = { label: "Recording", for: ["record"], amount: 1000 };
const rate = { unit: 10_000, rounding: "up", brackets: [{ amount: 70 }] };
const tax = { label: "Tax", for: ["record"], amount: 0, rate, when: { kind: ["deed"] }, waivedBy: ["gift"] };
const fees = {
  currency: "USD",
  items: [recording],
  later: [{ from: "2027-01-01", items: [{ ...recording, amount: 1200 }, tax], exemptions: { gift: "Gift" } }],
};

test("fees", async (t) => {
  const start = Date.parse("2026-12-31T23:00:00-08:00");
  let skippedMs = start - Date.now();
  const clock = (): number => Date.now() + skippedMs;
  const { counter, registers, fieldsOf, publicText } = await openCounter(t, { timeZone: "America/Los_Angeles", clock });
  const administrator = { principal: localPrincipal, party: undefined };
  await registers.changeCounterTerms(register, { version: 0, fees, access: {} }, administrator);
  let count = 0;
  const takeScan = async (): Promise<string> => (await counter.uploadScan(clerk, testPdf(`Deed ${++count}`))).scan;
  const lines = [{ role: "grantor", name: "OAK, BEN" }];
  const send = (scan: string, change: Partial<NewInstrument> = {}) =>
    counter.recordInstrument(clerk, { scan, values: { kind: "deed" }, lines, ...change });
  const feeOf = async ({ number }: { number: string }) => (await fieldsOf(number))["fee"];
  const [oldScan, newScan] = [await takeScan(), await takeScan()];

  await t.test("a table starts at the office's midnight, and an earlier instrument keeps its fee", async () => {
    assert.equal(await feeOf(await send(oldScan, { expectedTotal: 1000 })), "10.00 USD");
    skippedMs += 3_600_000;
    assert.equal(await feeOf(await send(oldScan, { expectedTotal: 1000 })), "10.00 USD");
    assert.equal(await feeOf(await send(await takeScan(), { price: 35_000_000 })), "2462.00 USD");
  });

  await t.test("nothing is recorded without the price, or for another total than the clerk has seen", async () => {
    const day = "2027-01-01";
    await assert.rejects(send(newScan), { data: { fault: "price", day } });
    await assert.rejects(send(newScan, { price: 1, expectedTotal: 1000 }), { data: { fault: "fee_changed", day } });
    assert.equal((await counter.uploadScan(clerk, testPdf("Deed 2"))).number, undefined);
  });

  await t.test("an exemption's reason is kept for staff, and a repeated request cannot change it", async () => {
    const exemptions = [{ name: "gift", reason: "To a daughter" }];
    const { number } = await send(newScan, { exemptions });
    assert.equal((await send(newScan, { exemptions })).isRepeated, true);
    await assert.rejects(send(newScan, { price: 100 }), { code: "CONFLICT_EXISTS" });
    assert.match((await fieldsOf(number))["counter-bill"] ?? "", /Gift.*To a daughter/);
    assert.doesNotMatch(await publicText(number), /daughter/);
  });

  await t.test("the day book has each line for staff, and neither imports nor corrections count as deeds", async () => {
    const records = [{ number: "OLD-1", holders: [], fields: { kind: "deed" } }];
    await registers.importRecords(register, { records });
    await counter.correctIndex(clerk, "OLD-1", { version: 1, note: "Misread", values: { kind: "lien" } });
    const { counts, imported } = await registers.countSteps(register, {}, registrarViewer);
    assert.deepEqual(
      [counts.map(({ kind, count }) => `${kind} ${count}`), imported],
      [["correct-index 1", "deed 2"], 1],
    );
    const dayBook = await registers.readDayBook(register, {}, registrarViewer);
    assert.deepEqual(
      dayBook.lines.map(({ kind, bill }) => [kind, bill?.lines.map(({ amount }) => amount)]),
      [
        ["deed", [1200, 245_000]],
        ["deed", [1200, 0]],
        ["correct-index", undefined],
      ],
    );
    assert.match(formatDayBookTable(dayBook), /fee,Tax,,,,2450\.00,USD,.*fee,Tax,,,,0\.00,USD,Gift: To a daughter/s);
    assert.doesNotMatch(JSON.stringify(await registers.readDayBook(register, {}, anonymousViewer)), /"bill"|daughter/);
  });

  await t.test(
    "a later correction keeps the fees and exemptions of the recording, and counts on its own day",
    async () => {
      const perName = { label: "Names", for: ["record"], amount: 300, per: "name", after: 1 };
      const later = [{ ...fees.later[0], items: [recording, tax, perName] }];
      const changeFees = (version: number, changed: object) =>
        registers.changeCounterTerms(register, { version, fees: { ...changed }, access: {} }, administrator);
      await changeFees(1, { ...fees, later });
      const { number } = await send(await takeScan(), { exemptions: [{ name: "gift", reason: "To a son" }] });

      skippedMs += 2 * 86_400_000;
      await changeFees(2, { currency: "USD", items: [{ ...perName, amount: 9900 }] });
      await counter.correctIndex(clerk, number, {
        version: 1,
        note: "Left out",
        lines: [{ role: "grantee", name: "OAK, AL" }],
      });

      const billsOn = async (day: string) =>
        (await registers.readDayBook(register, { from: day, to: day }, registrarViewer)).lines.flatMap(
          ({ record, bill, previousBill }) => (record === number && bill ? [[previousBill?.total, bill.total]] : []),
        );
      assert.deepEqual(
        [await billsOn("2027-01-01"), await billsOn("2027-01-03")],
        [[[undefined, 1000]], [[1000, 1300]]],
      );
      assert.match((await fieldsOf(number))["counter-bill"] ?? "", /To a son/);
    },
  );
});

test("the recorder changes the tables, and a clerk does not", async (t) => {
  const { url, token } = await startTestServer(t, { registers: [register] });
  const staff = createStaffClient({ url, token });
  const hire = async (name: string) => acceptLink(url, (await staff.invite(name, ["registrar"])).link);
  const [recorder, colleague] = [await hire("Rita"), await hire("Cleo")];
  await staff.appoint(register, [{ office: "recorder", party: recorder.party, how: "joins" }]);
  const change = ({ fetch }: Member, terms: object = {}) =>
    createCounterClient(register, { url, fetch }).changeTerms({
      version: 0,
      fees,
      access: { lien: "entitled" },
      ...terms,
    });
  await assert.rejects(change(colleague), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(change(recorder, { access: { will: "entitled" } }), { code: "MALFORMED_RULES" });
  assert.equal((await change(recorder)).version, 1);
  await assert.rejects(change(recorder), { code: "CONFLICT_EXISTS" });
});
