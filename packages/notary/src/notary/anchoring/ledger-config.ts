/** A ledger or time stamp authority as it is configured: when to anchor on it, and how to open it. */
import type { PublicKey } from "@attestry/core";
import type { TrustJson } from "@attestry/core/internal/trust-draft";
import type { LedgerAddress, RegisterParty } from "@attestry/core/register";
import type { Ledger, LedgerKind, RegisterLedger } from "@attestry/ledger";

/**
 * When an anchor is due: the log has grown, and either this much time has passed since the last anchor or this many
 * entries were added.
 */
export interface Schedule {
  readonly everyMs: number;
  readonly everyEntries: number;
}

/** The log to be anchored, as ledgers need it. */
export interface AnchoredLog {
  readonly origin: string;
  readonly receiptKey: PublicKey;
}

/**
 * A ledger's identifiers for display: chain id, contract and account, or the authority's address. It contains no
 * secret.
 */
export type LedgerDetails = Readonly<Record<string, string | number>>;

export interface LedgerConfig extends Schedule {
  /** The name to use until the ledger is open; `Ledger.name` applies from then on. */
  readonly name: string;
  readonly kind: LedgerKind;
  /** Milliseconds beyond `everyMs` after which a missing anchor is reported. Default: an hour. */
  readonly overdueAfterMs?: number;
  /** The address of the ledger's node. It is used to compare the notary's clock with the node's. */
  readonly url?: string;
  /**
   * True if the ledger is stored in the data folder. It then cannot know a newer head of the log than `anchors.db`
   * does.
   */
  readonly isLocal?: boolean;
  /** The ledger as a host for registers; resolves once it is open. */
  readonly registers?: Promise<RegisterHost>;
  /** For a time stamp authority: the DER certificates that its chain must lead to. */
  readonly roots?: readonly Uint8Array[];
  /** For a network whose plan is at hand: its members today. For a public authority: who runs it. */
  readMembers?(): Promise<readonly LedgerMember[]>;
  /** Opens the ledger. Retried with growing pauses while it fails. */
  open(log: AnchoredLog): Promise<OpenLedger>;
}

export interface LedgerMember {
  readonly name: string;
  /** The names under which it signs anchors: validators' addresses, an MSP ID, or Corda's legal names. */
  readonly signers: readonly string[];
  /** Whether its keys are in the agency's own folder. */
  readonly isOwn: boolean;
}

/** A ledger that can keep registers, too. */
export interface RegisterHost {
  /**
   * @param knownAddresses The first of these contracts that is on this ledger is opened. If none is, a new one is deployed.
   * @param log The log as a party. The contract accepts only steps that its key has signed.
   * @throws UNAVAILABLE_LEDGER, POLICY_LEDGER
   */
  openRegister(knownAddresses: readonly LedgerAddress[], log: RegisterParty): Promise<RegisterLedger>;
}

export interface OpenLedger {
  /** The ledger's anchors are stored under its name, which must be the same at every start. */
  readonly ledger: Ledger;
  readonly about: LedgerDetails;
  /**
   * Its entries for a trust file, one for each known set of validators or members. None if only a block's hash can
   * vouch for an anchor.
   * @throws UNAVAILABLE_LEDGER
   */
  readTrustEntries?(): Promise<readonly TrustJson[]>;
  close?(): Promise<void>;
}
