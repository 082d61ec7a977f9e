// What a verifier learns of the papers that were out before a court struck their instrument.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { testPdf } from "../../../../../core/test-kit/pdf.ts";
import { eventually } from "../../../../../ledger/test-kit/chain.ts";
import { clerk, openCounter } from "../../../../test-kit/registers/open-counter.ts";
import { findAllEntries } from "../../../log/find-entries.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";

test("copies end when their instrument becomes void or stops being so, and the scan's step says so", async (t) => {
  const { counter, registers, notary } = await openCounter(t);
  const file = testPdf("a lien");
  const { scan } = await counter.uploadScan(clerk, file);
  const lines = [{ role: "grantor", name: "PINE, JO" }];
  const { number } = await counter.recordInstrument(clerk, { scan, values: { kind: "lien" }, lines });
  const query = { subject: `register:${clerk.register}/${number}` };
  let version = 1;
  /** Returns the statuses of all copies, newest first, and the application that has ended the scan's effect. */
  async function correct(change: object): Promise<[string[], number | undefined]> {
    await counter.renderPaper(clerk, number, version % 2 === 0 ? "stamped" : "certified", "en");
    await counter.correctIndex(clerk, number, { version: version++, note: "Order", refersOutside: true, ...change });
    const entries = await findAllEntries(notary, query, 100);
    const copies = entries.filter(({ statement }) => statement.contentType === "application/pdf");
    const { steps } = await eventually(
      () => registers.findStepsByDocument(encodeHex(sha256(file)), async () => anonymousViewer),
      (found) => found.steps.length > 0,
    );
    return [await notary.statusesOf(copies), steps[0]?.ended?.application];
  }
  const superseded = (count: number): string[] => Array(count).fill("superseded");

  assert.deepEqual(await correct({ refers: ["55"] }), [["in_force"], undefined]);
  assert.deepEqual(await correct({ voidedBy: "77" }), [superseded(2), 3]);
  assert.deepEqual(await correct({ wrongRefers: ["55"] }), [["in_force", ...superseded(2)], 3]);
  assert.deepEqual(await correct({ wrongRefers: ["77"] }), [superseded(4), undefined]);
  const endings = (await findAllEntries(notary, query, 100)).filter(({ statement }) => statement.relation);
  assert.equal(endings.length, 4, "each copy ends once");
});
