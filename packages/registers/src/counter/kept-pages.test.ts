// Pages that a clerk turns or removes before recording, and the papers of a void instrument.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { KeptPage } from "@attestry/core/client";
import { createPdfReader, pagesOf } from "@attestry/core/internal/pdf";
import { noPdfText, paper, textOf } from "../../test-kit/counter.ts";
import { clerk, openCounter } from "../../test-kit/open-counter.ts";
import { registrarViewer } from "../records/audience/viewer.ts";

const tiff = readFileSync(new URL("../../../notary/test-kit/tiff/group4.tif", import.meta.url));
const kept = (...pages: [page: number, turns: number][]): KeptPage[] => pages.map(([page, turns]) => ({ page, turns }));
const rotationsOf = (pdf: Uint8Array): number[] =>
  Array.from(pagesOf(createPdfReader(pdf)), (page) => Number(page.inheritedAttribute("/Rotate") ?? 0));

test("a scan's pages", { skip: noPdfText }, async (t) => {
  const { counter, registers, fieldsOf } = await openCounter(t);
  async function record(file: Uint8Array, pages: KeptPage[]): Promise<string> {
    const { scan } = await counter.uploadScan(clerk, file);
    const lines = [{ role: "grantor", name: "OAK, BEN" }];
    return (await counter.recordInstrument(clerk, { scan, values: { kind: "lien" }, lines, pages })).number;
  }
  const stampedOf = (number: string) => counter.renderPaper(clerk, number, "stamped", "en");

  await t.test("pages that the scan lacks, or in another order, are refused", async () => {
    for (const pages of [kept([4, 0]), kept([2, 0], [1, 0]), kept([1, 0], [1, 1]), []])
      await assert.rejects(record(tiff, pages), { data: { fault: "page" } });
  });

  await t.test("a removed page is neither charged nor copied", async () => {
    const number = await record(tiff, kept([1, 2], [3, 0]));
    const { pages, fee } = await fieldsOf(number);
    assert.deepEqual([pages, fee, rotationsOf(await stampedOf(number))], ["2", "18.50 USD", [180, 0]]);
    await assert.rejects(record(tiff, kept([1, 2])), { code: "CONFLICT_EXISTS" });
  });

  await t.test("a PDF's copy holds nothing of a removed page", async () => {
    const copy = await stampedOf(await record(await paper("STRAY", "Somebody else's", 2), kept([2, 1])));
    assert.deepEqual([rotationsOf(copy), Buffer.from(copy).includes("Somebody else")], [[90], false]);
  });

  await t.test("a PDF whose pages are only turned keeps its text, and every paper says when it is void", async () => {
    const number = await record(await paper("LIEN", "", 2), kept([1, 0], [2, 3]));
    await counter.correctIndex(clerk, number, { version: 1, note: "Order", voidedBy: "77", refersOutside: true });
    const copy = await counter.renderPaper(clerk, number, "certified", "en");
    assert.deepEqual(rotationsOf(copy), [0, 0, 270]);
    assert.match(textOf(copy), /VOID by the court order recorded as 77.*LIEN, continued/s);
    const extract = await registers.issueExtract(
      clerk.register,
      number,
      { baseUrl: "https://example.org", language: "en" },
      registrarViewer,
    );
    assert.match(textOf(extract.pdf), /VOID by the court order recorded as 77/);
    assert.doesNotMatch(textOf(extract.pdf), /In force/);
  });

  await t.test("a page is shown as it is turned", async () => {
    const { scan } = await counter.uploadScan(clerk, await paper("DEED"));
    const widthOf = async (turns: number) =>
      Buffer.from(await counter.renderPage(clerk, scan, 1, turns)).readUInt32BE(16);
    assert.deepEqual([await widthOf(0), await widthOf(1)], [1020, 1320]);
  });
});
