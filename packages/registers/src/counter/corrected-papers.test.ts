// The papers of an instrument whose index was corrected.
import assert from "node:assert/strict";
import { test } from "node:test";
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { noPdfText, paper, textOf } from "../../test-kit/counter.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { registrarViewer } from "../records/audience/viewer.ts";
import type { PaperKind } from "./render-paper.ts";

test("after a correction", { skip: noPdfText }, async (t) => {
  const { register } = clerk;
  const { counter, registers } = await openCounter(t);
  const profile = JSON.parse((await registers.getProfile(register)).text);
  profile.stamp.lines = ["Stamped as {kind}", "Book {book}"];
  const rules = JSON.parse(registers.getRules(register).text);
  rules.fields.book = {};
  await registers.proposeRules(register, JSON.stringify(rules), async () => {}, {
    text: JSON.stringify(profile),
    principal: localPrincipal,
  });
  const { scan } = await counter.uploadScan(clerk, await paper("Paper"));
  const lines = [{ role: "grantor", name: "PINE, AL" }];
  const { number } = await counter.recordInstrument(clerk, { scan, lines, values: { kind: "deed", book: "Alpha" } });
  const correction = { version: 1, note: "Misread", values: { kind: "mortgage", book: "Beta" } };
  await counter.correctIndex({ ...clerk, accountName: "Olga Other" }, number, correction);
  const find = async (kind: PaperKind, pattern: RegExp) =>
    textOf(await counter.renderPaper({ ...clerk, accountName: "Pat" }, number, kind, "en")).match(pattern);
  const typedValues = /Deed|Mortgage|Alpha|Beta/g;

  await t.test("the stamp is the one on the customer's paper, and a certificate gives today's kind", async () => {
    assert.deepEqual(await find("stamped", typedValues), ["Deed", "Alpha"]);
    assert.deepEqual(await find("certified", typedValues), ["Mortgage", "Deed", "Alpha"]);
  });

  await t.test("the receipt and the day book give the kind that was charged, and the receipt its clerk", async () => {
    assert.deepEqual(await find("receipt", /Deed|Mortgage|Cleo|Olga/g), ["Deed", "Cleo"]);
    const [line] = (await registers.readDayBook(register, { from: "2020-01-01", to: "2099-01-01" }, registrarViewer))
      .lines;
    assert.deepEqual([line?.kind, line?.bill?.total], ["deed", 1000]);
  });

  await t.test("no paper shows what was since shielded or erased", async () => {
    await counter.shieldNames(clerk, number, { version: 2, names: ["Beta"] });
    assert.deepEqual(await find("stamped", typedValues), ["Deed"]);
    await registers.erase(register, number, {
      fields: ["kind"],
      order: "a".repeat(64),
      reason: "Order",
      logAction: async () => {},
    });
    assert.deepEqual([await find("stamped", typedValues), await find("receipt", typedValues)], [null, null]);
  });
});
