// What a verifier learns of the papers that were out before a court struck their instrument.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, openSealedPdf, parseProofFile, sha256 } from "@attestry/core";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { findAllEntries } from "../../../notary/src/log/find-entries.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";

test("copies end when their instrument becomes void, gets another order or stands again, and the scan's step says so", async (t) => {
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
  const revoked = (count: number): string[] => Array(count).fill("revoked");

  assert.deepEqual(await correct({ refers: ["55"] }), [["in_force"], undefined]);
  assert.deepEqual(await correct({ voidedBy: "77" }), [revoked(2), 3]);
  assert.deepEqual(await correct({ wrongRefers: ["55"] }), [revoked(3), 3]);
  assert.deepEqual(await correct({ wrongRefers: ["77"], voidedBy: "78" }), [revoked(4), 5]);
  assert.deepEqual(await correct({ wrongRefers: ["78"] }), [revoked(5), undefined]);
  const endings = (await findAllEntries(notary, query, 100)).filter(({ statement }) => statement.relation);
  assert.equal(endings.length, 5, "each copy ends once");
});

test("a copy that is made while its lien is struck is handed out as void", async (t) => {
  const { counter, notary } = await openCounter(t);
  const { scan } = await counter.uploadScan(clerk, testPdf("a lien"));
  const lines = [{ role: "grantor", name: "PINE, JO" }];
  const { number } = await counter.recordInstrument(clerk, { scan, values: { kind: "lien" }, lines });
  const { proofFile, statusesOf } = notary;
  const registered = Promise.withResolvers<void>();
  t.mock.method(notary, "proofFile", (index: number) => proofFile(index).finally(registered.resolve));
  let copy: Promise<Uint8Array> | undefined;
  // The strike has listed the copies, and is not in the log yet.
  t.mock.method(notary, "statusesOf", async (entries: Parameters<typeof statusesOf>[0]) => {
    copy ??= counter.renderPaper(clerk, number, "certified", "en");
    await registered.promise;
    return statusesOf(entries);
  });
  await counter.correctIndex(clerk, number, { version: 1, note: "Order", voidedBy: "77", refersOutside: true });
  const { proof } = openSealedPdf((await copy) ?? assert.fail()) ?? assert.fail();
  assert.match(String(parseProofFile(proof).statement.also), /void:77:/);
});
