/**
 * `@attestry/core/internal/versions`: the rules for replacing and revoking an issuer's files. The command,
 * the library, the portal and the server all use these functions, so keys and tokens follow the same rules.
 */

export { printedNumberOf, recordNumberOf } from "../record-number.ts";
export { type EntrySource, entrySourceOf, hasEnded, mayBeInForce } from "./entry-source.ts";
export { findRelatives, type KnownRelatives } from "./find-relatives.ts";
export { checkOneSuccessor, describeEnding } from "./one-successor.ts";
export {
  type EndingPlan,
  type EndingRequest,
  type EndingScope,
  parseScope,
  planEnding,
} from "./plan-ending.ts";
