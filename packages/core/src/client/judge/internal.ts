/** `@attestry/core/internal/judge`: what only our own packages need around `judgeContent`. It promises nothing. */

export { sourceNameOf } from "../../track/track-view-header.ts";
export { notarySource, withoutPinsFromProofs } from "../known-logs.ts";
export { findSignatureFault } from "./container-signature-check.ts";
export {
  createExhibitTest,
  type ExhibitTest,
  findMissingManifest,
  judgeFolder,
  withFolderComparison,
} from "./judge-folder.ts";
export { contentOf, mayEmbedProof } from "./read-content.ts";
export { unproven } from "./reliance.ts";
