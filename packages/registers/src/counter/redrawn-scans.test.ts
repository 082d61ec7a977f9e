// Which pages of a copy are drawn anew, what is left of them, and who waits meanwhile.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createLongScan } from "../../../notary/test-kit/long-scan.ts";
import { createPdfWorker, type PdfWorker } from "./pdf-worker.ts";
import { createRedrawnScans } from "./redrawn-scans.ts";
import { createScanMemory } from "./scan-memory.ts";

const memory = createScanMemory({ onErased() {} }, { subscribe() {}, isShared: false });
const areaOn = (page: number) => ({ page, left: 0.1, top: 0.1, width: 0.5, height: 0.1 });

test("a covered page's bytes are in no strip of the copy, and other pages stay as they are", async (t) => {
  const pdfWorker = createPdfWorker(1);
  t.after(pdfWorker.close);
  async function listKeptMarks(pages: number, hasOverlap: boolean): Promise<string[]> {
    const scan = await pdfWorker.run("read", createLongScan(pages, { markOf: (page) => `mark ${page}`, hasOverlap }));
    assert.equal(scan.hasSeparatePages, !hasOverlap);
    const copy = await createRedrawnScans(memory).redraw("deed", scan, [areaOn(2)], pdfWorker);
    return (
      Buffer.from(copy)
        .toString("latin1")
        .match(/mark \d/g) ?? []
    );
  }
  assert.deepEqual(await listKeptMarks(3, false), ["mark 1", "mark 3"]);
  assert.deepEqual(await listKeptMarks(2, true), []);
});

/** A stand-in for the thread, which notes each page that it draws as the scan's first byte and the page's number. */
function createDrawingLog(): { pdfWorker: PdfWorker; drawn: string[] } {
  const drawn: string[] = [];
  async function run(job: string, pdf: Uint8Array, page: number): Promise<unknown> {
    return job === "redrawPage" ? drawn.push(`${pdf[0]}/${page}`) : new Uint8Array(10);
  }
  return { pdfWorker: { run } as unknown as PdfWorker, drawn };
}
const scanOf = (id: number, pages: number) => ({ pdf: Uint8Array.of(id), pages, hasSeparatePages: false });

test("every page of a PDF is drawn, and a short copy does not wait for the end of a long one", async () => {
  const [{ pdfWorker, drawn }, scans] = [createDrawingLog(), createRedrawnScans(memory)];
  await Promise.all([3, 1].map((pages) => scans.redraw(String(pages), scanOf(pages, pages), [areaOn(1)], pdfWorker)));
  assert.deepEqual(drawn, ["3/1", "1/1", "3/2", "3/3"]);
});

test("a copy is drawn again only when its areas have changed, or newer ones have taken its room", async () => {
  const [{ pdfWorker, drawn }, scans] = [createDrawingLog(), createRedrawnScans(memory, 20)];
  const isDrawn = async (id: number, areas = [areaOn(1)]): Promise<boolean> => {
    await scans.redraw(String(id), scanOf(id, 1), areas, pdfWorker);
    return drawn.splice(0).length > 0;
  };
  assert.deepEqual(await Array.fromAsync([1, 1, 2, 1, 3, 1, 2], (id) => isDrawn(id)), [
    true,
    false,
    true,
    false,
    true,
    false,
    true,
  ]);
  assert.equal(await isDrawn(2, [areaOn(1), { ...areaOn(1), top: 0.5 }]), true);
});
