/** Scans as pictures, with areas blacked out. Drawing is slow, so the latest results are kept. */
import type { HiddenArea } from "@attestry/core/client";
import type { ParsedScan, PicturePage } from "@attestry/notary/internal/scans";
import type { PdfWorker } from "./pdf-worker.ts";
import type { ScanMemory } from "./scan-memory.ts";

export interface RedrawnScans {
  /**
   * The caller has just loaded the scan, so nothing is served of one that was erased.
   * @param key the same for the same pages of the same scan; it begins with `recordKeyOf`
   * @throws as `PdfWorker.run`
   */
  redraw(key: string, scan: ParsedScan, hiddenAreas: readonly HiddenArea[], pdfWorker: PdfWorker): Promise<Uint8Array>;
}

export function createRedrawnScans(memory: ScanMemory, maxBytes: number = 64 * 1024 * 1024): RedrawnScans {
  const cache = memory.createCache<Uint8Array>(maxBytes, (pdf) => pdf.length);
  return {
    redraw: (key, scan, hiddenAreas, pdfWorker) =>
      cache(`${key} ${JSON.stringify(hiddenAreas)}`, () => drawPages(scan, hiddenAreas, pdfWorker)),
  };
}

/** Each page is a job of its own, so that other people's jobs take turns with a long scan's. */
export async function drawPages(
  { pdf, pages, hasSeparatePages }: ParsedScan,
  hiddenAreas: readonly HiddenArea[],
  pdfWorker: PdfWorker,
): Promise<Uint8Array> {
  const coveredPages = new Set(hiddenAreas.map(({ page }) => page));
  const pictures: (PicturePage | undefined)[] = [];
  for (let page = 1; page <= pages; page++) {
    const isKept = hasSeparatePages && coveredPages.size > 0 && !coveredPages.has(page);
    pictures.push(isKept ? undefined : await pdfWorker.run("redrawPage", pdf, page, hiddenAreas));
  }
  return pdfWorker.run("replacePages", pdf, pictures);
}
