// The thread that reads and stamps scans: its queue, its time limit, and what a stamped file keeps of the original.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import type { Endorsement } from "../../../notary/src/pdf/pades/endorsement.ts";
import { createPdfWorker } from "./pdf-worker.ts";

const pdf = Buffer.from(testPdf("The secret"));
const refused = (fault: string) => ({ code: "MALFORMED_REQUEST", data: { fault } });

test("a job that takes two minutes is refused, and its thread is ended", async (t) => {
  const press = createPdfWorker(1);
  t.after(press.close);
  const terminate = t.mock.method(Worker.prototype, "terminate");
  t.mock.method(Worker.prototype, "postMessage", () => {});
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const errors: Error[] = [];
  press.run("read", pdf).catch((error: Error) => errors.push(error));
  await nextTurn();
  t.mock.timers.tick(119_999);
  await nextTurn();
  assert.equal(errors.length, 0);
  t.mock.timers.tick(1);
  await nextTurn();
  assert.partialDeepStrictEqual({ ...errors[0] }, refused("too_large"));
  assert.equal(terminate.mock.callCount(), 1);
});

test("the thread", async (t) => {
  const press = createPdfWorker(2);
  t.after(press.close);

  await t.test("refuses a job while its queue is full, and has room again after jobs that failed", async () => {
    for (const _ of [1, 2]) {
      const results = await Promise.allSettled([1, 2, 3].map(() => press.run("read", Buffer.from("a letter"))));
      assert.deepEqual(
        results.map((result) => result.status === "rejected" && result.reason.code),
        ["MALFORMED_REQUEST", "MALFORMED_REQUEST", "PUSHBACK"],
      );
    }
  });

  await t.test("takes a PDF whose header is within its first 1,024 bytes, and no other", async () => {
    const after = (length: number): Buffer => Buffer.concat([Buffer.alloc(length, " "), pdf]);
    assert.equal((await press.run("read", after(1019))).pages, 1);
    await assert.rejects(press.run("read", after(1020)), refused("not_scan"));
  });

  await t.test("turns a TIFF into a PDF", async () => {
    const scan = await press.run(
      "read",
      readFileSync(new URL("../../../notary/test-kit/tiff/group4.tif", import.meta.url)),
    );
    assert.deepEqual([Buffer.from(scan.pdf).toString("latin1", 0, 5), scan.pages], ["%PDF-", 3]);
  });

  const endorsement: Endorsement = { corner: "top-right", width: 216, height: 72, linesByPage: [["Instrument 7"]] };
  const signed = Buffer.from(testPdf("The secret", { object: "<</Type/Sig/ByteRange[0 1 2 3]>>" }));

  await t.test("stamps a file without altering it", async () => {
    const stamped = Buffer.from((await press.run("stamp", pdf, endorsement)) ?? []);
    assert.deepEqual([stamped.subarray(0, pdf.length), stamped.includes("/AttestrySalt")], [pdf, true]);
  });

  const unstampable = {
    "a signed file": signed,
    "a file that cannot be added to": pdf.subarray(0, pdf.indexOf("startxref")),
  };
  for (const [name, file] of Object.entries(unstampable))
    await t.test(`stamps ${name} only as pictures`, async () => {
      assert.equal(await press.run("stamp", file, endorsement), undefined);
      const pictures = await press.run("replacePages", file, [await press.run("redrawPage", file, 1, [])]);
      const stamped = Buffer.from((await press.run("stamp", pictures, endorsement)) ?? []);
      assert.deepEqual([stamped.includes("The secret"), stamped.includes("/AttestrySalt")], [false, true]);
    });

  await t.test("is not ended by the time limit of a job that is done", async (t) => {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    await press.run("read", pdf);
    t.mock.timers.tick(59_000);
    for (const _ of [1, 2]) {
      const reading = press.run("read", pdf);
      await nextTurn();
      t.mock.timers.tick(59_000);
      await reading;
    }
  });
});
