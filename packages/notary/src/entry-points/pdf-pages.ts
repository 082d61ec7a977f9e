/** Checking, drawing and copying the pages of a PDF. It loads PDFium, so only a thread imports it. */

export { countPages } from "../pdf/copy/check-pages.ts";
export { addPictures, rebuildPdf } from "../pdf/copy/rebuild-pdf.ts";
export { surveyPages } from "../pdf/copy/survey-page.ts";
export { drawPage, redrawPage, renderPagePng } from "../pdf/scan/render-pages.ts";
