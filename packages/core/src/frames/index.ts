/** `@attestry/core/frames`: signs videos by their frames, and makes clips of recordings. It runs in browsers too. */

export type { Read } from "../media/media.ts";
export { containerOf } from "../media/open.ts";
export type { Clip, ClipChoice } from "./choice.ts";
export { clipRecording, proofOfPart } from "./clip.ts";
export { type ChosenSegments, chooseSegments, readSegments } from "./clip-segments.ts";
export { durationOf, type SignedTrack, tracksOf } from "./marks.ts";
export type { Change, Redacting } from "./replace.ts";
export { frameTreeOf, type IndexedVideo, indexVideo, type Prefixes } from "./sign.ts";
