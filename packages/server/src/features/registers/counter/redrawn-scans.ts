/**
 * Scans as pictures, with areas blacked out. Drawing is slow, so the latest results are kept. They stay in memory, and
 * never reach a disk or a backup.
 */
import type { HiddenArea } from "@attestry/core/client";
import type { PicturePage } from "../../../pdf/scan/picture-pdf.ts";
import type { ParsedScan } from "../../../pdf/scan/tiff.ts";
import type { PdfWorker } from "./pdf-worker.ts";

export interface RedrawnScans {
  /**
   * The caller has just loaded the scan, so nothing is served of one that was erased.
   * @param key the same for the same pages of the same scan
   * @throws as `PdfWorker.run`
   */
  redraw(key: string, scan: ParsedScan, hiddenAreas: readonly HiddenArea[], pdfWorker: PdfWorker): Promise<Uint8Array>;
}

export function createRedrawnScans(maxBytes: number = 64 * 1024 * 1024): RedrawnScans {
  /** The one that was used last comes last. */
  const cache = new Map<string, { readonly areasJson: string; readonly pdf: Uint8Array }>();

  return {
    async redraw(key, scan, hiddenAreas, pdfWorker) {
      const areasJson = JSON.stringify(hiddenAreas);
      const cached = cache.get(key);
      const pdf = cached?.areasJson === areasJson ? cached.pdf : await drawPages(scan, hiddenAreas, pdfWorker);
      cache.delete(key);
      cache.set(key, { areasJson, pdf });
      let cachedBytes = cache.values().reduce((sum, entry) => sum + entry.pdf.length, 0);
      for (const [oldestKey, oldest] of cache) {
        if (cachedBytes <= maxBytes) break;
        cache.delete(oldestKey);
        cachedBytes -= oldest.pdf.length;
      }
      return pdf;
    },
  };
}

/** Each page is a job of its own, so that other people's jobs take turns with a long scan's. */
async function drawPages(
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
