/** The thread of `pdf-worker.ts`. */
import { isAttestryError } from "@attestry/core";
import { serveTasks } from "@attestry/files/internal/serve";
import {
  type CopyCertificate,
  certifyCopy,
  createPaper,
  type Endorsement,
  stampEndorsement,
} from "@attestry/notary/internal/pdf";
import {
  addPictures,
  countPages,
  drawPage,
  rebuildPdf,
  redrawPage,
  renderPagePng,
  surveyPages,
} from "@attestry/notary/internal/pdf-pages";
import {
  arrangePages,
  convertTiffsToPdf,
  countTiffPages,
  createScanError,
  isPageBundle,
  isTiff,
  type ParsedScan,
  replacePages,
  unbundlePages,
} from "@attestry/notary/internal/scans";

export type PdfJobs = typeof jobs;

/** Undefined for a PDF. @throws MALFORMED_REQUEST */
function listTiffs(file: Uint8Array): Uint8Array[] | undefined {
  if (isTiff(file)) return [file];
  if (isPageBundle(file)) return unbundlePages(file);
  if (!Buffer.from(file.subarray(0, 1024)).includes("%PDF-")) throw createScanError("not_scan");
  return undefined;
}

const jobs = {
  /** The scan as a PDF. */
  async read(file: Uint8Array): Promise<ParsedScan> {
    const tiffs = listTiffs(file);
    return tiffs ? convertTiffsToPdf(tiffs) : { pdf: file, pages: await countPages(file), hasSeparatePages: false };
  },
  /** Decodes no TIFF, so it also counts a TIFF's pages that cannot be drawn. */
  async countPages(file: Uint8Array): Promise<number> {
    const tiffs = listTiffs(file);
    if (tiffs === undefined) return countPages(file);
    const count = countTiffPages(tiffs);
    (file.buffer as ArrayBuffer).transfer(0); // frees this thread's copy at once, since a feed sends thousands
    return count;
  },
  picture: renderPagePng,
  arrangePages,
  redrawPage,
  replacePages,
  surveyPages,
  rebuildPdf,
  drawPage,
  addPictures,
  /** Undefined for a file that can be shown but not added to, such as a signed one. It must be redrawn first. */
  stamp(pdf: Uint8Array, endorsement: Endorsement, certificate?: CopyCertificate): Uint8Array | undefined {
    try {
      return certificate === undefined
        ? stampEndorsement(pdf, endorsement)
        : certifyCopy(pdf, endorsement, certificate);
    } catch (error) {
      if (isAttestryError(error) && error.code === "USAGE_FILE") return undefined;
      throw error;
    }
  },
  paper: createPaper,
};

serveTasks(([job, ...args]: [keyof PdfJobs, ...never[]]) => (jobs[job] as (...args: never[]) => unknown)(...args));
