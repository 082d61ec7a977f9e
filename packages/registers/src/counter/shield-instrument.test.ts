// A clerk shields a person: all of their instruments are listed, and one request shields those that the clerk confirms.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { toProblem } from "../../../platform/src/http/problem.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";

const { register } = clerk;

test("shielding a person", async (t) => {
  const data = temporaryFolder(t);
  const { counter, registers, notary, fieldsOf, publicText } = await openCounter(t, { data });
  let count = 0;
  async function record(name: string, parcel = "1-1", values = {}): Promise<string> {
    const { scan } = await counter.uploadScan(clerk, testPdf(`Deed ${++count}`));
    const lines = [
      { role: "grantee", name },
      { role: "parcel", name: parcel },
    ];
    return (await counter.recordInstrument(clerk, { scan, values: { kind: "deed", ...values }, lines })).number;
  }
  const listNumbers = async (...names: string[]) =>
    (await counter.findUnshielded(clerk, names)).instruments.map(({ number }) => number);

  await t.test(
    "the list has other spellings, former lines and fields, and no stranger with the same parcel or book",
    async () => {
      const deed = await record("MC DONALD, RONA A", "LOT 7", { book: "12/34" });
      const mortgage = await record("Rona McDonald", "LOT 7");
      const inField = await record("ELM, BO", "2-2", { book: "File of Rona A McDonald 1999" });
      const corrected = await record("MCDONALD, R A");
      const [wrongLine] = (await registers.getRecord(register, corrected, anonymousViewer)).entries;
      await counter.correctIndex(clerk, corrected, { version: 1, note: "Misread", ended: [wrongLine?.id ?? ""] });
      await record("FORMER, OWEN", "LOT 7", { book: "12/34" });
      assert.deepEqual(await listNumbers("MC DONALD, RONA A", "LOT 7", "12/34"), [deed, mortgage, inField, corrected]);
    },
  );

  await t.test(
    "the list has a name that stands on a parcel's line, and shows it as a party's if it is one",
    async () => {
      const homestead = await record("ELM, BO", "Ida Voss homestead");
      const corrected = await record("ELM, BO", "VOSS, IDA");
      const lines = [{ role: "grantor", name: "VOSS, IDA" }];
      await counter.correctIndex(clerk, corrected, { version: 1, note: "Wrong line", lines });
      const { instruments } = await counter.findUnshielded(clerk, ["VOSS, IDA"]);
      const roles = instruments.map(({ number, texts }) => [number, texts.find(({ like }) => like.length > 0)?.role]);
      assert.deepEqual(Object.fromEntries(roles), { [homestead]: "parcel", [corrected]: "grantor" });
    },
  );

  await t.test("one request shields the confirmed ones and their images, and leaves out a namesake", async () => {
    const deed = await record("QUILL, UNA");
    const mortgage = await record("Una Quill");
    const namesake = await record("QUILL, UNA B");
    const reason = "Una Quill has not signed";
    const { number: rejection } = await counter.reject(clerk, { reason, request: "1" });
    assert.deepEqual(await listNumbers("QUILL, UNA"), [deed, mortgage, namesake, rejection]);
    const others = [
      { number: mortgage, names: ["Una Quill"] },
      { number: rejection, names: [reason] },
    ];
    const shield = () => counter.shieldNames(clerk, deed, { version: 1, names: ["QUILL, UNA"], others });
    await shield();
    for (const number of [deed, mortgage, rejection]) assert.doesNotMatch(await publicText(number), /quill/i);
    assert.equal((await fieldsOf(mortgage))["copy"], "withheld");
    assert.equal((await fieldsOf(namesake))["copy"], "whole");
    assert.deepEqual(await listNumbers("QUILL, UNA"), [namesake]);
    const { size } = notary.status.head;
    await shield();
    assert.equal(notary.status.head.size, size);
  });

  await t.test("a mistake in any instrument changes none", async () => {
    const names = ["YEW, IVO"];
    const deed = await record("YEW, IVO");
    const other = { number: await record("YEW, IVO"), names };
    const { size } = notary.status.head;
    for (const [version, others, refusal] of [
      [1, [other, { number: "none", names }], { code: "NOT_FOUND" }],
      [1, [{ ...other, names: ["YEW, EVE"] }], { data: { fault: "name" } }],
      [1, [{ number: deed, names }], { data: { fault: "listed_twice" } }],
      [2, [other], { code: "CONFLICT_EXISTS" }],
    ] as const)
      await assert.rejects(counter.shieldNames(clerk, deed, { version, names, others }), refusal);
    assert.equal(notary.status.head.size, size);
  });

  await t.test("a save that stops anywhere says what is left, erases last, and can be repeated", async (t) => {
    const { context } = registers.keeper;
    const { transact } = context;
    const leftCounts: number[] = [];
    for (const [position, name] of ["ALDER, AL", "BEECH, BEA", "CEDAR, CY"].entries()) {
      const deed = await record(name);
      const mortgage = await record(name);
      const shield = () =>
        counter.shieldNames(clerk, deed, { version: 1, names: [name], others: [{ number: mortgage, names: [name] }] });
      const failing = t.mock.method(context, "transact", transact);
      // The check of the mortgage and the step of the deed come first.
      failing.mock.mockImplementationOnce(() => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE")), position + 2);
      const error: AttestryError = await shield().then(
        () => assert.fail("it must stop"),
        (cause) => cause,
      );
      failing.mock.restore();
      const left = await listNumbers(name);
      const { data, detail } = toProblem(error);
      assert.deepEqual(data, { fault: "half_shielded", numbers: left.toReversed() });
      assert.match(detail, /Send the request again/);
      assert.ok(left.includes(deed));
      leftCounts.push(left.length);
      await shield();
      assert.deepEqual(await listNumbers(name), []);
    }
    assert.deepEqual(leftCounts, [2, 2, 1]);
  });

  await t.test("a damaged record makes the list incomplete", async () => {
    const number = await record("LARCH, ZED");
    assert.equal((await counter.findUnshielded(clerk, ["LARCH, ZED"])).isComplete, true);
    edit(join(data, "registers.db"), `DELETE FROM records WHERE record = '${number}'`);
    assert.equal((await counter.findUnshielded(clerk, ["LARCH, ZED"])).isComplete, false);
  });
});
