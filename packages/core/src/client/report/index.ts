/** `@attestry/core/internal/report`: the result of `judgeContent` as English text, and as JSON. */

export { formatIsoTime } from "../../verify/run-check.ts";
export { findBlockingCheck } from "../../verify/verdict.ts";
export { describeParticulars } from "../../verify/verdict-summary.ts";
export { describeContainer } from "./container-report.ts";
export { describeValue } from "./describe-claims.ts";
export { describeAttachments } from "./describe-related.ts";
export { describeResult, describeWarning, missingProofAdvice, type ReportContext } from "./describe-result.ts";
export { describeRecipe, describeRedacted, describeSegments, formatSpan } from "./describe-segments.ts";
export { describeStanding } from "./describe-standing.ts";
export type { AskedNotary, FileReport } from "./file-report.ts";
export { describeMirrorAge } from "./mirror-age.ts";
export { reportToJson } from "./report-json.ts";
