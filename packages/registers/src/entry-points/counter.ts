/** A county recorder's counter and its scans. */

export { findHighestCount, seriesOf, yearOf } from "../counter/instrument-numbers.ts";
export { createPdfWorker, type PdfWorker } from "../counter/pdf-worker.ts";
export { withProtectedNames } from "../counter/protect-record.ts";
export { createProtectedNames } from "../counter/protected-names.ts";
export { createScanMemory, type ScanMemory } from "../counter/scan-memory.ts";
export { createScanStore, type ScanStore, scanHeadBytes } from "../counter/scan-store.ts";
