/** `@attestry/core/row`: the documents that a guard registers, and the proofs of its rows (docs/format/guard.md). */

export { describeFinding, describeReason, reasonCodes } from "./finding-reasons.ts";
export { encodeRowProof, hashCell, maxRowProofLength, readRowProof, type ShownRow, saltLength } from "./row-proof.ts";
export {
  type Column,
  encodeScan,
  encodeTableDescription,
  guardSubject,
  hashDocument,
  parseScan,
  parseTableDescription,
  type Scan,
  scanContentType,
  type TableDescription,
} from "./scan-document.ts";
export { encodeScanReport, parseScanReport, type RowCounts, type ScanFinding, type ScanReport } from "./scan-report.ts";
