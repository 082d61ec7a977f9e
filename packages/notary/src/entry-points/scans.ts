/** Reading and arranging scanned pages. */

export type { RebuiltPdf } from "../pdf/copy/rebuild-pdf.ts";
export type { PageSurvey } from "../pdf/copy/survey-page.ts";
export { arrangePages } from "../pdf/scan/arrange-pages.ts";
export { bundlePages, isPageBundle, unbundlePages } from "../pdf/scan/page-bundle.ts";
export type { PdfImage, PicturePage } from "../pdf/scan/picture-pdf.ts";
export { replacePages } from "../pdf/scan/replace-pages.ts";
export { createScanError, createUndrawableError, isUndrawable, maxScanPages } from "../pdf/scan/scan-error.ts";
export { convertTiffsToPdf, countTiffPages, isTiff, type ParsedScan } from "../pdf/scan/tiff.ts";
