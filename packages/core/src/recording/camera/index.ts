/** `@attestry/core/camera`: what a camera itself signed in a file, and the boxes and fragments of MP4 files. */

export { boxAt, boxesIn, readBoxHeader } from "../../media/boxes.ts";
export { type Fragment, type Movie, parseFragment, parseMovie } from "../fragmented-mp4.ts";
export { findCameraSignature } from "./find-camera-signature.ts";
export type { CameraSignature } from "./signature-report.ts";
