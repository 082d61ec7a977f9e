// An erasure reaches what the counter keeps of a name: the protected names, and the public's image.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ErasureRequest } from "@attestry/core/client";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer, registrarViewer } from "../records/audience/viewer.ts";

const { register } = clerk;
const stranger = { register, viewer: anonymousViewer, accountName: undefined };

test("erasing in a recorder's index", async (t) => {
  const { counter, registers, notary, fieldsOf } = await openCounter(t);
  async function record(...names: string[]): Promise<string> {
    const { scan } = await counter.uploadScan(clerk, testPdf(`Deed of ${names}`));
    const lines = names.map((name) => ({ role: "grantor", name }));
    return (await counter.recordInstrument(clerk, { scan, values: { kind: "deed", book: "7" }, lines })).number;
  }
  const erase = (number: string, what: Pick<ErasureRequest, "holders" | "fields">) =>
    registers.erase(register, number, { ...what, order: "a".repeat(64), reason: "order", async logAction() {} });
  const staffFind = async (name: string) =>
    (await registers.search(register, name, registrarViewer)).records.map(({ number }) => number);
  const publicCopy = (number: string) => counter.renderPaper(stranger, number, "certified", "en");

  await t.test("a shielded name is erased for staff too", async () => {
    const number = await record("SPRUCE, SUE", "ELM, BO");
    await counter.shieldNames(clerk, number, { version: 1, names: ["SPRUCE, SUE"] });
    await erase(number, { holders: ["Spruce, Sue"] });
    assert.deepEqual([await staffFind("Sue Spruce"), await staffFind("Bo Elm")], [[], [number]]);
    await assert.rejects(erase(number, { holders: ["SPRUCE, SUE"] }), { code: "NOT_FOUND" });
  });

  await t.test("names that are shielded together are erased only together", async () => {
    const number = await record("MARSH, JOHN", "TILLER, JANE");
    await counter.shieldNames(clerk, number, { version: 1, names: ["MARSH, JOHN"] });
    await counter.shieldNames(clerk, number, { version: 2, names: ["TILLER, JANE"] });
    const { size } = notary.status.head;
    await assert.rejects(erase(number, { holders: ["MARSH, JOHN"] }), {
      code: "POLICY_FORBIDDEN",
      message: /^Nothing was erased: .*the field "protected"/,
    });
    assert.equal(notary.status.head.size, size);
    await erase(number, { holders: ["MARSH, JOHN", "TILLER, JANE"] });
    assert.deepEqual([await staffFind("Marsh"), await staffFind("Tiller")], [[], []]);
  });

  await t.test("after the protected names are erased, a clerk shields again those that stay", async () => {
    const number = await record("OAK, BEN", "YEW, KIM");
    await counter.shieldNames(clerk, number, { version: 1, names: ["OAK, BEN", "YEW, KIM"] });
    await erase(number, { holders: ["OAK, BEN"], fields: ["protected"] });
    const lines = [{ role: "grantor", name: "YEW, KIM", isProtected: true }];
    await counter.correctIndex(clerk, number, { version: 2, note: "Shielded again", lines });
    assert.deepEqual([await staffFind("Ben Oak"), await staffFind("Kim Yew")], [[], [number]]);
  });

  await t.test("an erased name or typed value withholds the image, until a clerk releases it", async () => {
    for (const what of [{ holders: ["LARCH, ZED"] }, { fields: ["book"] }]) {
      const number = await record("LARCH, ZED", Object.keys(what).join());
      await erase(number, { fields: ["fee"] });
      await assert.rejects(erase(number, { holders: ["NOBODY"] }), { code: "NOT_FOUND" });
      assert.equal((await fieldsOf(number))["copy"], "whole");
      await erase(number, what);
      await assert.rejects(publicCopy(number), { code: "POLICY_FORBIDDEN" });
      const hidden = [{ page: 1, left: 0, top: 0, width: 1, height: 0.5 }];
      await counter.releaseImage(clerk, number, { version: 1, hidden });
      assert.equal((await fieldsOf(number))["copy"], "redacted");
    }
  });
});
