/** Records, their fields, and who may see them. */

export { listMoves } from "../corrections/record-difference.ts";
export { isRespelling } from "../fields/names/respelling.ts";
export { parseProtectedNames, toProtectedName } from "../fields/protected-field.ts";
export type { Viewer } from "../model/viewer.ts";
export { findHiddenValues } from "../records/audience/former-values.ts";
export { readVisibility } from "../records/audience/read-visibility.ts";
export { findSeals, parentFields } from "../records/audience/sealed-original.ts";
export { accountViewerFor, anonymousViewer } from "../records/audience/viewer.ts";
export { hasMaskedValue, isPlaceholder } from "../records/audience/withdrawals.ts";
export { decryptNames, type RecordNames } from "../records/describe-record.ts";
export { readValueSetBy, setsField } from "../records/field-values.ts";
export { dayField, listMentions } from "../records/mentions.ts";
export { findRecordedScan, listScanSubjects } from "../records/record-scans.ts";
export { actionByStatementKind, approversOf } from "../records/recovery/recovery-history.ts";
export { computeScanHashes, scanSubjectOf } from "../records/scan-hashes.ts";
export { readSearchedFields } from "../records/search-by-words.ts";
export { showRecordDifferences } from "../views/record-differences.ts";
export { createRegisterView } from "../views/register-view.ts";
