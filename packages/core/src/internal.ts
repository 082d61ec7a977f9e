/** `@attestry/core/internal/proofs`: what only our own packages need of statements, seals and audits. Not a stable API. */

export { beginsLikePdf, headerSearchBytes } from "./document/pdf-search.ts";
export { listSeals } from "./document/sealed-pdf.ts";
export {
  auditReportSubject,
  authorSubjects,
  type CopySource,
  certificateSubject,
  copySubjects,
  voidSubject,
} from "./statement/capacity.ts";
export { encodeOpening, type HiddenClaims, openClaims } from "./statement/hidden-claims.ts";
export { checkOperatorStatement, signOperatorStatement } from "./statement/operator-statement.ts";
export { withListedMark, withOpening } from "./statement/proof-file.ts";
export {
  type EndReason,
  endReasons,
  outdatedContentType,
  type StandingMarks,
  standingMarksOf,
  standingSubjects,
} from "./statement/standing-marks.ts";
export { imitatesName, skeletonOf } from "./text/skeleton.ts";
