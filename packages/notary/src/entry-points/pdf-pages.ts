/** Checking, drawing and copying the pages of a PDF. It loads PDFium, so only a thread imports it. */

export { addPictures, rebuildPdf } from "../pdf/copy/rebuild-pdf.ts";
export { surveyPages } from "../pdf/copy/survey-page.ts";
export { countPages } from "../pdf/scan/check-pages.ts";
export { drawPage, redrawPage, renderPagePng } from "../pdf/scan/render-pages.ts";
