/** `@attestry/core/camera`: what a camera itself signed in a file, and the boxes and fragments of MP4 files. */

export { type Box, boxAt, boxesIn, boxHeader, readHeader } from "../../media/boxes.ts";
export { type Fragment, type Movie, parseFragment, parseMovie } from "../fragment.ts";
export type { CameraSignature } from "./report.ts";
export { findCameraSignature } from "./signature.ts";
