// New versions of a recorded instrument: another scan, and a corrected price.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import type { IndexCorrection, NewInstrument, Rescan } from "@attestry/core/client";
import { formatDayBookTable } from "@attestry/core/internal/day-book";
import { recordSubject } from "@attestry/core/register";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { findNewestEntry } from "../../../notary/src/log/find-entries.ts";
import { noPdfText, paper, secretArea, textOf } from "../../test-kit/counter.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";
import { scanSubjectOf } from "../records/scan-hashes.ts";
import type { PaperKind } from "./render-paper.ts";

const { register } = clerk;
const visitor = { register, viewer: anonymousViewer, accountName: undefined };
const lines = [{ role: "grantor", name: "PINE, AL" }];
const hasFault = (fault: string) => (error: { data: Record<string, unknown> }) => error.data["fault"] === fault;

test("versions of an instrument", { skip: noPdfText }, async (t) => {
  const { counter, registers, notary, vault, fieldsOf } = await openCounter(t);
  const profile = JSON.parse((await registers.getProfile(register)).text);
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  profile.fees.items.push({
    label: { en: "Transfer tax" },
    for: ["record"],
    when: { kind: ["deed"] },
    amount: 0,
    rate,
  });
  const rules = JSON.parse(registers.getRules(register).text);
  const propose = (changes: object) =>
    registers.proposeRules(register, JSON.stringify({ ...rules, ...changes }), async () => {}, {
      text: JSON.stringify(profile),
      principal: localPrincipal,
    });
  await propose({});
  const upload = async (title: string, pages = 1) =>
    (await counter.uploadScan(clerk, await paper(title, "", pages))).scan;
  async function record(title: string, more: Partial<NewInstrument> = {}): Promise<string> {
    const instrument = { scan: await upload(title), lines, values: { kind: "lien" }, ...more };
    return (await counter.recordInstrument(clerk, instrument)).number;
  }
  const rescan = async (number: string, title: string, more: Partial<Rescan> = {}) =>
    counter.rescan(clerk, number, { version: 1, note: "Folded page", scan: await upload(title), ...more });
  const listCharges = async (number: string) =>
    (await registers.readDayBook(register, {}, registrarViewer)).lines.flatMap(({ record, bill, previousBill }) =>
      record === number ? (bill?.total ?? 0) - (previousBill?.total ?? 0) : [],
    );
  const findSteps = async (title: string, viewer = anonymousViewer) =>
    (await registers.findStepsByDocument(encodeHex(sha256(await paper(title))), async () => viewer)).steps;

  await t.test("a new scan replaces the image and the earlier copies, and the old scan is kept", async () => {
    const number = await record("Folded");
    await counter.renderPaper(visitor, number, "certified", "en");
    const copy = await findNewestEntry(notary, { subject: recordSubject(register, number) });
    await rescan(number, "Flat");
    await rescan(number, "Flat");
    assert.deepEqual(await notary.statusesOf(copy ? [copy] : []), ["superseded"]);
    const text = textOf(await counter.renderPaper(visitor, number, "certified", "en"));
    assert.match(text, /Flat/);
    assert.match(text, /Scanned again/);
    const scans = (await counter.listVersions(clerk, number)).versions.map(({ scan }) => scan);
    assert.deepEqual(scans, [await upload("Folded"), await upload("Flat")]);
    await assert.rejects(counter.listVersions(visitor, number), { code: "POLICY_FORBIDDEN" });
    assert.equal((await findSteps("Folded"))[0]?.ended?.reason, "replaced");
    assert.deepEqual(
      (await findSteps("Flat")).map(({ name, ended }) => ({ name, ended })),
      [{ name: "rescan", ended: undefined }],
    );
    assert.equal((await counter.uploadScan(clerk, await paper("Flat"))).number, number);
    await assert.rejects(rescan(number, "Flat", { version: 2 }), hasFault("same_scan"));
    await assert.rejects(rescan(number, "Other"), { code: "CONFLICT_EXISTS" });
    await assert.rejects(rescan(number, "Other", { version: 2, note: " " }), hasFault("reason"));
    await assert.rejects(rescan(await record("Second"), "Flat"), hasFault("other_instrument"));
  });

  await t.test("a replaced scan can be recorded where it belongs, and then verifies only as that", async () => {
    const lien = await record("The next customer's deed");
    await rescan(lien, "The lien");
    assert.equal(await record("The next customer's deed"), lien, "a late repetition of the first request");
    assert.equal((await counter.uploadScan(clerk, await paper("The next customer's deed"))).number, undefined);

    const deed = await record("The next customer's deed", { values: { kind: "easement" } });
    assert.notEqual(deed, lien);
    assert.equal(await record("The next customer's deed", { values: { kind: "easement" } }), deed);
    await assert.rejects(record("The next customer's deed"), hasFault("other_details"));
    const steps = await findSteps("The next customer's deed");
    assert.deepEqual(
      steps.map(({ record, ended }) => [record, ended]),
      [[deed, undefined]],
    );
    const stored = await vault.papers.find(scanSubjectOf(register, await upload("The next customer's deed")));
    assert.equal((await counter.storedScans.findInstrument(stored?.id ?? "", registrarViewer, "en"))?.number, deed);

    await counter.shieldNames(clerk, deed, { version: 1, hidden: [secretArea] });
    assert.deepEqual(await findSteps("The next customer's deed"), []);
  });

  await t.test("the earlier choice of pages does not apply to the new scan", async () => {
    const number = await record("", { scan: await upload("Long", 3), pages: [{ page: 3, turns: 1 }] });
    await rescan(number, "", { scan: await upload("Short", 2) });
    assert.match(textOf(await counter.renderPaper(clerk, number, "stamped", "en")), /Short, continued/);
    assert.equal((await fieldsOf(number))["fee"], "18.50 USD");
  });

  await t.test("the right PDF gets the right fee, on the receipt, on the stamp and in the day book", async () => {
    const number = await record("", { scan: await upload("The wrong PDF", 4) });
    for (const _ of ["once", "repeated"]) await rescan(number, "The right PDF");

    const print = async (kind: PaperKind) => textOf(await counter.renderPaper(clerk, number, kind, "en"));
    assert.match(await print("receipt"), /Pages +1\n.*Total +\$10\.00.*To be refunded +\$25\.50/s);
    for (const kind of ["stamped", "certified"] as const)
      assert.match(await print(kind), /Pages: 1 · Fee: \$10\.00.*Fee corrected/s);
    assert.deepEqual(await listCharges(number), [3550, 0, -2550]);

    const lines = ["A", "B", "C", "D"].map((name) => ({ role: "grantee", name }));
    await counter.correctIndex(clerk, number, { version: 3, note: "Misread", lines });
    assert.match(await print("receipt"), /To be refunded +\$25\.50.*Still to pay +\$\d/s);
  });

  await t.test("the fee follows the names and the kind, and a kind that is taxed needs a price", async () => {
    const number = await record("Indexed");
    const correct = async (correction: Partial<IndexCorrection>) => {
      const { version } = await registers.getRecord(register, number, registrarViewer);
      await counter.correctIndex(clerk, number, { version, note: "Misread", ...correction });
    };
    await correct({ lines: ["A", "B", "C", "D"].map((name) => ({ role: "grantee", name })) });
    await correct({ values: { book: "7" } });
    await assert.rejects(correct({ values: { kind: "deed" } }), hasFault("needs_price"));
    await correct({ values: { kind: "deed" }, price: 100_000 });
    assert.match(textOf(await counter.renderPaper(clerk, number, "stamped", "en")), /Deed · Pages: 1 · Fee: \$12\.00/);
    await correct({ values: { kind: "lien" } });
    await correct({ values: { kind: "deed" } });
    await correct({ values: { kind: "military-discharge" } });
    assert.deepEqual((await listCharges(number)).filter(Boolean), [1000, 100, 100, -100, 100, -1200]);
  });

  await t.test("what was hidden stays hidden, on the new scan and on the old one", async () => {
    const number = await record("With a number", { hidden: [secretArea] });
    await rescan(number, "Without it");
    assert.equal((await fieldsOf(number))["copy"], "withheld");
    await counter.releaseImage(clerk, number, { version: 2 });
    assert.equal((await findSteps("Without it")).length, 1);
    assert.deepEqual(await findSteps("With a number"), []);
    assert.equal((await findSteps("With a number", registrarViewer)).length, 1);
  });

  await t.test("a corrected price changes only the tax, and the day book has both bills", async () => {
    const number = await record("Deed", { values: { kind: "deed" }, price: 200_000_000 });
    profile.fees.items[0].amount = 9900;
    await propose({});
    const correction = { version: 1, note: "A zero too many", price: 20_000_000 };
    await assert.rejects(
      counter.correctFee(clerk, number, { ...correction, expectedTotal: 1 }),
      hasFault("other_total"),
    );
    await counter.correctFee(clerk, number, correction);
    await counter.correctFee(clerk, number, correction);
    assert.equal((await fieldsOf(number))["fee"], "210.00 USD");
    await assert.rejects(counter.correctFee(clerk, number, { ...correction, version: 2 }), hasFault("unchanged"));
    const receipt = textOf(await counter.renderPaper(clerk, number, "receipt", "en"));
    assert.match(receipt, /Total +\$210\.00/);
    assert.match(receipt, /To be refunded +\$1,800\.00/);
    const lastLine = async (viewer = registrarViewer) =>
      (await registers.readDayBook(register, {}, viewer)).lines.at(-1);
    const table = formatDayBookTable(await registers.readDayBook(register, {}, registrarViewer));
    assert.match(table, /Transfer tax,.*,-2000\.00,/);
    assert.equal((await lastLine())?.bill?.total, 21_000);
    assert.equal((await lastLine())?.previousBill?.total, 201_000);
    assert.equal((await lastLine(anonymousViewer))?.previousBill, undefined);
    assert.equal((await lastLine(anonymousViewer))?.previousFee, "2010.00 USD");
  });

  await t.test("rules without the step refuse it, and say what to do", async () => {
    const number = await record("Old rules");
    delete profile.steps.rescan;
    await propose({ steps: { ...rules.steps, rescan: undefined } });
    await assert.rejects(rescan(number, "Refused"), hasFault("old_rules"));
  });
});
