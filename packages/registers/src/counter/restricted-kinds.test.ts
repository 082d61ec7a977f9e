// What the public gets of each kind of document, and of one that a court has struck.

import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import type { NewInstrument } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import type { Viewer } from "../model/viewer.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const stranger = { ...clerk, viewer: anonymousViewer, accountName: undefined };

test("kinds of document", async (t) => {
  const { counter, registers, letters, fieldsOf, publicText } = await openCounter(t);
  async function record(kind: string, name: string, more: Partial<NewInstrument> = {}): Promise<string> {
    const { scan } = await counter.uploadScan(clerk, testPdf(`${kind} of ${name}`));
    return (
      await counter.recordInstrument(clerk, { scan, values: { kind }, lines: [{ role: "grantor", name }], ...more })
    ).number;
  }
  async function setAccess(access: Record<string, string>): Promise<void> {
    const { version, text } = await registers.getProfile(register);
    const terms = { version, fees: JSON.parse(text).fees, access };
    await registers.changeCounterTerms(register, terms, { principal: localPrincipal, party: undefined });
  }
  const search = async (text: string, viewer: Viewer = anonymousViewer) =>
    (await registers.search(register, text, viewer)).records;
  const numbersFor = async (text: string, viewer?: Viewer) => (await search(text, viewer)).map(({ number }) => number);
  const alerts = () => JSON.stringify(letters.filter(({ unsubscribeUrl }) => unsubscribeUrl !== undefined));
  const publicCopyOf = (number: string) => counter.renderPaper(stranger, number, "certified", "en");

  async function assertNameWithheld(number: string, name: string): Promise<void> {
    const { steps } = await registers.getRecord(register, number, anonymousViewer);
    const answers = await Promise.all([
      ...[publicText(number), search(number), registers.readDayBook(register, {}, anonymousViewer)],
      ...steps.flatMap(({ name: step, application }) =>
        step === "take-over" ? [] : registers.getApplication(register, application, anonymousViewer),
      ),
      registers.browseNames(register, { from: name }, anonymousViewer),
    ]);
    const [surname = ""] = name.split(",");
    assert.doesNotMatch(JSON.stringify(answers), new RegExp(surname));
    assert.deepEqual([await numbersFor(name), await numbersFor(surname)], [[], []]);
    assert.deepEqual([await numbersFor(number), await numbersFor(surname, registrarViewer)], [[number], [number]]);
  }

  await t.test("a military discharge is free and for entitled persons, and alerts nobody", async () => {
    const request = { address: "watcher@example.org", language: "en", name: "Vic Zorn" } as const;
    await registers.mailAlerts.request(register, request, anonymousViewer);
    await registers.mailAlerts.confirm(/#confirm=([^\s"\\]+)/.exec(JSON.stringify(letters[0]))?.[1] ?? "");
    const number = await record("military-discharge", "ZORN, VIC");
    await counter.correctIndex(clerk, number, {
      version: 1,
      note: "Missed",
      lines: [{ role: "grantee", name: "ZORN, VIC" }],
    });
    assert.equal((await fieldsOf(number))["fee"], "0.00 USD");
    await assertNameWithheld(number, "ZORN, VIC");
    await assert.rejects(publicCopyOf(number), { code: "POLICY_FORBIDDEN" });
    await assert.rejects(counter.releaseImage(clerk, number, { version: 2 }), { data: { fault: "restricted_kind" } });
    await counter.renderPaper(clerk, number, "certified", "en");
    const deed = await record("deed", "ZORN, VIC");
    assert.equal((await eventually(alerts, (text) => text.includes(deed), 30_000)).includes(number), false);
  });

  await t.test("so is one that was imported as another kind, or corrected to that kind", async () => {
    const entries = [{ kind: "grantor", name: "QUILL, INEZ" }];
    const fields = { kind: "other", "old-kind": "DD-214" };
    await registers.importRecords(register, { records: [{ number: "1968-17", holders: [], entries, fields }] });
    await assertNameWithheld("1968-17", "QUILL, INEZ");
    const number = await record("other", "YATES, AL");
    await counter.correctIndex(clerk, number, { version: 1, note: "Misread", values: { kind: "military-discharge" } });
    await assertNameWithheld(number, "YATES, AL");
    await assert.rejects(publicCopyOf(number), { code: "POLICY_FORBIDDEN" });
  });

  const erase = (number: string, field: string) =>
    registers.erase(register, number, {
      fields: [field],
      order: "a".repeat(64),
      reason: "Order",
      logAction: async () => {},
    });

  await t.test("its old kind cannot be shielded, and outweighs a corrected kind", async () => {
    await assert.rejects(counter.shieldNames(clerk, "1968-17", { version: 1, names: ["DD-214"] }), {
      data: { fault: "name" },
    });
    await counter.correctIndex(clerk, "1968-17", { version: 1, note: "Misread", values: { kind: "release" } });
    await assertNameWithheld("1968-17", "QUILL, INEZ");
  });

  for (const [field, surname] of [
    ["kind", "VANCE"],
    ["old-kind", "WOLFE"],
  ] as const)
    await t.test(`an erased ${field} withholds the names, and alerts nobody of a new one`, async () => {
      const [number, name] = [`1970-${surname.charCodeAt(0)}`, `${surname}, UMA`];
      const fields = { kind: "other", [field]: field === "kind" ? "military-discharge" : "DD-214" };
      const entries = [{ kind: "grantor", name }];
      await registers.importRecords(register, { records: [{ number, holders: [], entries, fields }] });
      await erase(number, field);
      await assertNameWithheld(number, name);
      const lines = [{ role: "grantee", name: "ZORN, VIC" }];
      await counter.correctIndex(clerk, number, { version: 1, note: "Missed", lines });
      const deed = await record("deed", `ZORN, VIC ${surname[0]}`);
      assert.equal((await eventually(alerts, (text) => text.includes(deed), 30_000)).includes(number), false);
    });

  await t.test("a kind whose image is withheld keeps its names public, also for what is recorded already", async () => {
    const number = await record("lease", "BIRCH, EVA");
    const scanHash = encodeHex(sha256(testPdf("lease of BIRCH, EVA")));
    const stepsOfScan = async () =>
      (await registers.findStepsByDocument(scanHash, async () => anonymousViewer)).steps.length;
    assert.equal(await stepsOfScan(), 1);
    await setAccess({ lease: "image-withheld" });
    await assert.rejects(publicCopyOf(number), { code: "POLICY_FORBIDDEN" });
    assert.deepEqual([await numbersFor("Birch"), await stepsOfScan()], [[number], 0]);
    const later = await record("lease", "ELM, BO");
    await setAccess({});
    await assert.rejects(publicCopyOf(later), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("a clerk withholds one image without shielding anybody, and releases it whole", async () => {
    const number = await record("deed", "ASH, CY", { isWithheld: true });
    const copies = [(await fieldsOf(number))["copy"]];
    await counter.releaseImage(clerk, number, { version: 1 });
    copies.push((await fieldsOf(number))["copy"]);
    await counter.shieldNames(clerk, number, { version: 2, isWithheld: true });
    assert.deepEqual([...copies, (await fieldsOf(number))["copy"]], ["withheld", "whole", "withheld"]);
    await record("deed", "FIR, DI");
    await assert.rejects(record("deed", "FIR, DI", { isWithheld: true }), { code: "CONFLICT_EXISTS" });
  });

  await t.test("a struck lien is found as void, until its order is marked as wrong", async () => {
    const [lien, order] = [await record("lien", "PINE, JO"), await record("court-order", "COURT")];
    const correct = (version: number, change: object) =>
      counter.correctIndex(clerk, lien, { version, note: "Order", ...change });
    const orders: unknown[] = [];
    await assert.rejects(correct(1, { voidedBy: "77" }), { data: { fault: "not_indexed" } });
    await assert.rejects(correct(1, { voidedBy: lien }), { data: { fault: "rejected" } });
    for (const [index, change] of [{ voidedBy: order }, { wrongRefers: [order] }, { voidedBy: order }].entries()) {
      await correct(index + 1, change);
      orders.push((await search("Pine"))[0]?.voidedBy);
    }
    assert.deepEqual(orders, [order, undefined, order]);
  });
});
