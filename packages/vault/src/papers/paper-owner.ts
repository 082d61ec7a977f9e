/** All that the vault asks of the registers, which own their scans and documents. */
import type { Principal } from "@attestry/notary/internal/access";
import type { PaperKind } from "./paper-kind.ts";

export interface RecordName {
  readonly register: string;
  readonly number: string;
}

/** The record that a paper was stored for. A claim is logged before its step, so the record may never have taken it. */
export interface PaperClaim extends RecordName {
  readonly application?: number | undefined;
}

/** A scan or a document; or its redacted copy or that copy's proof, which have its subject, kind and claims. */
export interface Paper {
  /** The object's. */
  readonly id: string;
  /** The id of the scan or document itself. */
  readonly originalId: string;
  readonly subject: string;
  readonly kind: PaperKind;
  /** None for a scan that was never recorded. Several if a feed has sent one image for several records. */
  readonly claims: readonly PaperClaim[];
  /** It was stored without its owner, and the upgrade has not finished, so claims may be missing. */
  readonly awaitsUpgrade: boolean;
}

export interface Requester extends Principal {
  /** The header `x-attestry-pass`, by which an official proves their key. */
  readonly pass?: string | undefined;
}

/**
 * `keep`: by its id, the register's staff may see the paper's state and custody, hold it, take it out of a case and
 * erase it. They can neither find nor read it. `none`: it does not exist for them.
 */
export type PaperAccess = "read" | "keep" | "none";

/** The state in which staff decided to hand papers over. */
export interface DisclosureDecision {
  readonly logSize: number;
  /** The originals that were closed then. Undefined if that is not known. */
  readonly closedIds?: readonly string[];
}

/** All methods throw UNAVAILABLE_MISMATCH if a record is damaged. */
export interface PaperOwner {
  decideAccess(paper: Paper, requester: Requester): Promise<PaperAccess>;
  /** The records that have the paper. Show them only to those who may read it. */
  listRecords(paper: Paper): Promise<RecordName[]>;
  /** Whether it is a scan that is not public, or a document of a confidential record. */
  isClosed(paper: Paper): Promise<boolean>;
  /** Whether a disclosure or a package may still serve the paper. */
  mayStayDisclosed(paper: Paper, decision: DisclosureDecision): Promise<boolean>;
  /**
   * Returns the function that logs the erasure for the paper's records.
   * @throws POLICY_FORBIDDEN unless the principal may change those records
   */
  authorizeErasure(paper: Paper, principal: Principal): Promise<() => Promise<void>>;
}
