/**
 * The port for a ledger that stores a register's records: the ledger must accept each step before it counts. A driver
 * is stateless. The ledger shows a step's progress, so an interrupted operation is simply repeated.
 */
import type { Signer } from "@attestry/core";
import type {
  Approval,
  Hash,
  LedgerAddress,
  LedgerReason,
  LedgerRecord,
  LedgerStep,
  Rules,
} from "@attestry/core/register";
import type { ProvenAnchor } from "./ledger.ts";

/** A step with all approvals, the log's own among them. */
export interface ApprovedStep extends LedgerStep {
  /** As `encodeStep` gives it. */
  readonly step: Uint8Array;
  readonly approvals: readonly Approval[];
}

/** A step as a ledger has it. */
export interface AcceptedStep {
  /** As `encodeStep` gives it. */
  readonly step: Uint8Array;
  /** The approvals that the ledger checked, without the log's own. */
  readonly approvals: readonly Approval[];
}

/** One version of a record on a ledger. `final`: permanent, by the ledger's own rule. */
export interface LedgerVersion {
  readonly head: Hash;
  readonly state: "included" | "final";
}

export interface ProvenRecord extends ProvenAnchor {
  /** As `Evidence.ledgerHeaders`. */
  readonly laterHeaders?: readonly Uint8Array[];
}

/** Whose approval of a register's rules the ledger still lacks. */
export interface MissingApprovals {
  /** The other members that have not approved: their names, or else their accounts. */
  readonly members: readonly string[];
  /** How many of them must approve. */
  readonly needed: number;
}

export interface RegisterLedgerHealth {
  /** Whether the ledger has exactly the rules and officials that were asked about. */
  readonly hasRules: boolean;
  /** The version of the ledger's rules; 0 before the first. */
  readonly rulesVersion: number;
  /** One sentence for each node that cannot be used now. */
  readonly nodeProblems: readonly string[];
  /** Describes a ledger that answers, but has stopped making blocks. */
  readonly stall?: string | undefined;
}

/**
 * How long the log's signature on a step (its "admission") is valid, in seconds by the ledger's clock. The signature
 * names the rules and record versions that it is for. Once it has expired the ledger refuses the step, so the log knows
 * that the outcome can no longer change.
 */
export const admissionTtlSeconds = 300;

/**
 * The methods throw UNAVAILABLE_LEDGER when the node cannot answer, and POLICY_LEDGER when somebody must act first
 * (`data.reason`).
 */
export interface RegisterLedger {
  readonly address: LedgerAddress;
  /**
   * Installs these rules and officials on the ledger. When it resolves they are final, and steps sent under earlier
   * rules are refused.
   * @throws POLICY_LEDGER `rules-unapproved` when other members must approve them, `other-rules` when the ledger has
   *   newer ones
   */
  follow(rules: Rules): Promise<void>;
  /** Asks the ledger now, and sends nothing. */
  readHealth(rules: Rules): Promise<RegisterLedgerHealth>;
  /** Sends nothing. Undefined if these rules wait for no other member. */
  readMissingApprovals?(rules: Rules): Promise<MissingApprovals | undefined>;
  /**
   * Imports missing records and sends the steps. Resolves when they are in a block, whether or not each succeeded.
   * Sending a step again changes nothing.
   */
  send(rules: Rules, steps: readonly ApprovedStep[], logSigner: Signer): Promise<void>;
  /** Imports records unchanged, skipping existing ones. */
  adopt(rules: Rules, records: readonly LedgerRecord[], logSigner: Signer): Promise<void>;
  /** Announces a step that has an objection period. */
  announce(record: Hash, step: Hash): Promise<void>;
  /** Why the ledger would reject the step now; undefined if it would accept it. */
  ask(rules: Rules, step: ApprovedStep, logSigner: Signer): Promise<LedgerReason | undefined>;
  /** Whether the ledger can check such a signature at all. @param step the step's hash */
  canCheck(rules: Rules, step: Uint8Array, approval: Approval): boolean;
  read(record: Hash, version: number): Promise<LedgerVersion | undefined>;
  /** The accepted steps, block by block from the newest; within a block in their order. */
  readBack(rules: Rules): AsyncIterable<readonly AcceptedStep[]>;
  /** The number of the block that recorded a version; undefined if the node no longer knows. */
  blockOf(record: Hash, version: number): Promise<number | undefined>;
  /**
   * Proves that the ledger holds this final version of a record. `checkAnchor` verifies the proof.
   * @param subject the record's subject in the log
   */
  prove(subject: string, version: number, head: Hash): Promise<ProvenRecord>;
}
