/** `@attestry/core/internal/rendering`: what this project's renderer and editor of redactions need. Not a stable API. */

export { mediaFormatOf, type RedactableFormat } from "../media/media-format.ts";
export { parseVideo } from "../media/open-video.ts";
export { withBlockCache } from "../recording/block-cache.ts";
export { coveredArea, positionAt } from "../recording/box-position.ts";
export type { FrameTree } from "../recording/frame-tree.ts";
export { editsFromCbor, editsToCbor } from "../recording/redaction-edits.ts";
export { encodingToCbor, recipeFromCbor, recipeLimits, recipeToCbor } from "../recording/redaction-recipe.ts";
export { checkRecipeTexts, isSubject } from "../statement/statement-claims.ts";
export { clipFrames } from "./clip-frames.ts";
export { defragment } from "./defragment.ts";
export { parseSignedFrames, runEndOf } from "./frame-marks.ts";
export { shiftAt } from "./place-runs.ts";
export { hasInconsistentTables, parseSignedVideo, parseUncorrectedVideo } from "./signed-video.ts";
export { checkTimeRunsForward, findTimestampJumps } from "./timestamp-jumps.ts";
