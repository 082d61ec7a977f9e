/** Stored files that belong to a register's record. */

export { paperContentTypes } from "../papers/paper-kind.ts";
export type {
  DisclosureDecision,
  Paper,
  PaperAccess,
  PaperClaim,
  PaperOwner,
  RecordName,
  Requester,
} from "../papers/paper-owner.ts";
export type { NewClaim, VaultPapers } from "../papers/vault-papers.ts";
