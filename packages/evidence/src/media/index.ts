/** `@attestry/server/internal/render`: the renderer of redactions, which the command shares. It promises nothing. */

export { compareWithOriginal } from "./compare-with-original.ts";
export { runFfmpeg } from "./ffmpeg.ts";
export { type ComparedTrack, findDifferences } from "./find-differences.ts";
export { type ProbedTrack, probeTracks } from "./probe.ts";
export { normalizeRecipe, type RedactedCopy, render } from "./render.ts";
export type { ExternalEdit } from "./render-job.ts";
export { openScratchFile } from "./scratch-file.ts";
