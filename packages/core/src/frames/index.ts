/** `@attestry/core/frames`: signs videos by their frames, and makes clips of recordings. It runs in browsers too. */

export type { ReadRange } from "../media/media.ts";
export { containerOf } from "../media/open-video.ts";
export type { Clip, ClipChoice } from "./clip-choice.ts";
export { clipRecording, proofOfPart } from "./clip-recording.ts";
export { chooseSegments, readSegments } from "./clip-segments.ts";
export { durationOf, tracksOf } from "./frame-marks.ts";
export { frameTreeOf, type IndexedVideo, indexVideo } from "./index-video.ts";
export type { RedactionOptions, ReplacementRequest } from "./replace-runs.ts";
