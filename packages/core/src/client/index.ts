/** `@attestry/core/client`: HTTP clients for a notary. This is the only part of core that does I/O. */
export type { AuditLimit, CodedAuditFinding } from "../text/audit/codes.ts";
export { checkClock, createSignerClient } from "./check-clock.ts";
export { collectEntries } from "./find-entries.ts";
export { submitVouchers } from "./guard-client.ts";
export { judgePaper, type PaperAnswer } from "./judge-paper.ts";
export * from "./judging.ts";
export {
  certificateName,
  isOfForm,
  issuerId,
  type NameFormat,
  recordClassName,
  tokenId,
  tokenName,
} from "./name-formats.ts";
export { recordStateOf } from "./record-state.ts";
export { maxDocumentBytes } from "./register-casework-client.ts";
export { checkServerVersion } from "./server-version.ts";
export * from "./typed-client.ts";
