/**
 * The `Ledger` port: the operations that a notary needs from any kind of ledger. A driver stores nothing itself: its
 * state between calls is in the journal, which the caller stores. Every driver passes `ledger.contract.ts`.
 */
import type { Checkpoint, Signer } from "@attestry/core";

/** A checkpoint to be anchored. Size at least 1. */
export type AnchorTarget = Pick<Checkpoint, "origin" | "size" | "rootHash">;

/** The position of an anchor. */
export interface BlockPosition {
  /** Number of the block; 0 on a ledger without blocks. */
  readonly block: number;
  /** Hash of the block, or the transaction's id on a ledger without blocks: lower-case hexadecimal. */
  readonly id: string;
  /** The anchor's time by the ledger's own clock, in whole seconds since 1970. */
  readonly time: number;
}

/**
 * `absent`: not on the ledger, according to the node. `included`: on it, but a reorganization could still remove it.
 * `final`: permanent, by the ledger's own rule.
 */
export type AnchorPosition =
  { readonly state: "absent" } | { readonly state: "included" | "final"; readonly place: BlockPosition };

export interface Submission {
  /** The log's own ES256 key, for ledgers that check it. */
  readonly signForLedger: Signer;
  /** The last text passed to `save` for this target; undefined when it was never called. */
  readonly journal?: string | undefined;
  /** Must store the text durably before it resolves: nothing is sent before that. It contains no secret. */
  save(journal: string): Promise<void>;
}

/** An anchor's proof, in the form that `@attestry/core` verifies, and the position that it proves. */
export interface ProvenAnchor {
  readonly proof: Uint8Array;
  readonly place: BlockPosition;
}

export interface LedgerHealth {
  /** The chain or network, as this kind of ledger identifies it: "chain 31337". */
  readonly network: string;
  /** The sending account. */
  readonly account: string;
  /** The newest block and its time in whole seconds since 1970. */
  readonly block: number;
  readonly time: number;
  /** The problems that would prevent an anchor, one sentence each; empty if there are none. */
  readonly problems: readonly string[];
  /** One sentence for each of several nodes that cannot be used now; absent if there is none. */
  readonly nodeProblems?: readonly string[];
  /** Set if the problems include that fees are above the account's ceiling. */
  readonly reason?: "fee-ceiling";
  /** What an anchor costs at today's price, or at the ceiling if that is lower: in whole coins, such as ETH. */
  readonly anchorCost?: number;
  /** How many anchors the account can pay for at least, at today's price; absent if they are free. */
  readonly fundedAnchors?: number;
}

/**
 * Errors of every method: UNAVAILABLE_LEDGER when the node cannot be reached or cannot answer (try again);
 * POLICY_LEDGER when an operator must act first, e.g. fund the account (`data.reason` says what; trying again is
 * harmless).
 */
export interface Ledger {
  /** The name in the configuration; unique among a notary's ledgers. */
  readonly name: string;

  /**
   * Sends the anchor to the ledger, or advances a pending one: resends it if it was dropped, replaces it if it is
   * stuck. Does nothing when it is on the ledger already. Call it again, with the newest journal, as long as
   * `readAnchor` returns `absent`.
   *
   * Idempotent, and safe after a crash at any point: however often it is called, the ledger gets at most one anchor of
   * the target.
   * @throws CONFLICT_ANCHOR when this target can never be anchored: the ledger has another root hash for its size, or a
   *   larger size (`data.reason`)
   */
  submitAnchor(target: AnchorTarget, submission: Submission): Promise<void>;

  /** Reads the state once; does not wait or send. @throws CONFLICT_ANCHOR as `submitAnchor` */
  readAnchor(target: AnchorTarget, journal?: string): Promise<AnchorPosition>;

  /**
   * The proof of an anchor at `position`, already accepted by core's check. If the node no longer has the state of that
   * block, the proof is for a newer final one, whose position is returned with it.
   * @throws UNAVAILABLE_LEDGER also when the node's answers do not prove the anchor; with `data.reason` "not-final"
   *   when the proof only waits for its block to become final
   */
  collectProof(target: AnchorTarget, position: BlockPosition, journal?: string): Promise<ProvenAnchor>;

  /**
   * Returns an identifier of the ledger's newest final state, with at most one call to the node. Included anchors need
   * not be read again until it changes.
   */
  readProgress?(): Promise<string>;

  /** The log's largest checkpoint on the ledger, whoever sent it; undefined for ledgers that store none. */
  readNewest?(origin: string): Promise<Pick<AnchorTarget, "size" | "rootHash"> | undefined>;

  health(): Promise<LedgerHealth>;
}
