/** Scans as their copies have them: rebuilt, or as pictures with areas blacked out. That is slow, so the latest are kept. */
import type { HiddenArea } from "@attestry/core/client";
import type { PageSurvey, ParsedScan, PdfImage, PicturePage, RebuiltPdf } from "@attestry/notary/internal/scans";
import type { PdfWorker } from "./pdf-worker.ts";
import type { ScanMemory } from "./scan-memory.ts";

export type ShownScan = Omit<RebuiltPdf, "picturePages">;

export interface RedrawnScans {
  /** As `rebuildScan`. The caller has just loaded the scan that has this id. */
  rebuild(id: string, scan: ParsedScan, pdfWorker: PdfWorker): Promise<ShownScan>;
  /**
   * The caller has just loaded the scan, so nothing is served of one that was erased.
   * @param key the same for the same pages of the same scan; it begins with `recordKeyOf`
   * @throws as `PdfWorker.run`
   */
  redraw(key: string, scan: ParsedScan, hiddenAreas: readonly HiddenArea[], pdfWorker: PdfWorker): Promise<Uint8Array>;
}

export function createRedrawnScans(memory: ScanMemory, maxBytes: number = 64 * 1024 * 1024): RedrawnScans {
  const cache = memory.createCache<Uint8Array>(maxBytes, (pdf) => pdf.length);
  const rebuiltCache = memory.createCache<ShownScan>(maxBytes, ({ pdf }) => pdf.length);
  return {
    rebuild: async (id, scan, pdfWorker) =>
      scan.hasSeparatePages ? rebuildScan(scan, pdfWorker) : rebuiltCache(id, () => rebuildScan(scan, pdfWorker)),
    redraw: (key, scan, hiddenAreas, pdfWorker) =>
      cache(`${key} ${JSON.stringify(hiddenAreas)}`, () => drawPages(scan, hiddenAreas, pdfWorker)),
  };
}

const pagesPerSurvey = 8;

/**
 * A new PDF with only what the scan's pages show. It takes many short jobs, so that other people's jobs get their turn.
 * @throws as `PdfWorker.run`
 */
export async function rebuildScan(
  { pdf, pages, hasSeparatePages }: ParsedScan,
  pdfWorker: PdfWorker,
): Promise<ShownScan> {
  // This is a TIFF's PDF, which was built from the pictures alone.
  if (hasSeparatePages) return { pdf, hasUnseenContent: false, isOriginalBare: true };

  const surveys: PageSurvey[] = [];
  for (let first = 0; first < pages; first += pagesPerSurvey)
    surveys.push(...(await pdfWorker.run("surveyPages", pdf, first, Math.min(pagesPerSurvey, pages - first))));

  const { picturePages, ...rebuilt } = await pdfWorker.run("rebuildPdf", pdf, surveys);
  if (picturePages.length === 0) return rebuilt;

  const pictures = new Map<number, PdfImage>();
  for (const page of picturePages) pictures.set(page, await pdfWorker.run("drawPage", pdf, page));
  return { ...rebuilt, pdf: await pdfWorker.run("addPictures", rebuilt.pdf, pictures) };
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
