/** `@attestry/core/internal/report`: the judge's answer in English words, and as JSON. */
export { describeValue } from "./claims.ts";
export { describeAnswer, type Where } from "./describe.ts";
export type { FileReport } from "./file-report.ts";
export { iso, reportJson } from "./json.ts";
export { describeMirror } from "./mirror-age.ts";
export { describeAttachments } from "./related.ts";
export { describeRecipe, describeRedacted, describeSegments, spanText } from "./segments.ts";
