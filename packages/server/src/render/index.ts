/** `@attestry/server/internal/render`: the renderer of redactions, which the command shares. It promises nothing. */

export { compareWithOriginal, hasBlockOver } from "./compare.ts";
export { ffmpeg, type Probed, probeTracks } from "./ffmpeg.ts";
export type { Edit } from "./job.ts";
export { asSigned, notRedactable, type Release, render } from "./render.ts";
export { openScratch } from "./scratch.ts";
