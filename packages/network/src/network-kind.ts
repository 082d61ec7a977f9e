/** The interface that each kind of network implements. A kind has one folder, and one line in kind-registry.ts. */
import type { PublicKey } from "@attestry/core";
import type { Ledger } from "@attestry/ledger";
import type { EvmAccount } from "@attestry/ledger/evm";
import type { ChannelOptions } from "@attestry/ledger/fabric";
import type { NetworkFolder } from "./network-folder.ts";
import type { MemberNode, PlanMember, PlanSettings } from "./network-plan.ts";

export interface NetworkKind extends Membership {
  /** The settings that plans of this kind have, by name. */
  readonly settings: Readonly<Record<string, SettingSpec>>;
  readonly faultTolerance: FaultTolerance;

  /** Creates every member's keys, and the first block or this kind's equivalent. The folder contains only the plan. */
  create(network: NetworkFolder): Promise<void>;

  /**
   * @throws USAGE_FILE if the plan contradicts what was fixed at the network's creation, NOT_FOUND if a part is missing
   */
  check(network: NetworkFolder): Promise<void>;

  /** @throws USAGE for a version of the nodes' program that is known not to work */
  checkVersion?(version: string): void;

  /**
   * Starts the stopped nodes whose keys are on this machine, and resolves when the network accepts anchors. Each
   * process is started by `startProcess` in a folder below `nodes/`, so that it can be found and stopped.
   * @throws UNAVAILABLE_LEDGER, USAGE if this kind runs only on dedicated machines
   */
  start(network: NetworkFolder): Promise<StartedNetwork>;

  observe(network: NetworkFolder, node: MemberNode): Promise<NodeObservation>;

  /**
   * Why an anchor sent to this healthy node would not become final, or what else its member must do, with the fix.
   * @param url the node's address, as `observe` returned it
   */
  findAnchoringProblem?(network: NetworkFolder, node: MemberNode, url: string): Promise<string | undefined>;

  /**
   * Sends a test anchor through this healthy node, and resolves when it is final.
   * @param timeoutMs Default: ample time for this kind of network.
   * @returns False if this folder sends no anchors through that node.
   * @throws an `AttestryError` that says why the anchor is not final
   */
  sendTestAnchor(
    network: NetworkFolder,
    node: MemberNode & Pick<NodeObservation, "url">,
    timeoutMs?: number,
  ): Promise<boolean>;

  /**
   * What the notary of a member needs to anchor on the network.
   * @param member Default: the first member whose keys are in the folder.
   * @throws USAGE, UNAVAILABLE_LEDGER
   */
  openMember(network: NetworkFolder, member?: string): Promise<MemberAccess>;
  /** Only the kinds of the Ethereum family have it. */
  describeChain?(network: NetworkFolder): Promise<ChainDescription>;
  /**
   * Gives somebody's own program an account or identity that may send, and writes how it reaches the network. A second
   * call keeps the program's key.
   * @throws USAGE, UNAVAILABLE_LEDGER
   */
  connectProgram?(network: NetworkFolder, options: ProgramOptions): Promise<ProgramConnection>;
  /** The names under which a member signs anchors, as a trust file's `runBy` lists them. */
  readSigners(network: NetworkFolder, member: PlanMember): Promise<string[]>;

  /** Deployment targets for real machines: `createDeploymentTargets` in deploy/ builds all from one description. */
  readonly targets: Readonly<
    Partial<
      Record<DeploymentTarget, (network: NetworkFolder, options: DeploymentFileOptions) => Promise<GeneratedFiles>>
    >
  >;
}

/**
 * Adds and removes members. membership.ts handles the files, their signatures and the plan. A request has the member's
 * card (its public addresses or certificates) as its field `card`, and `accept` saves the card in `members/`.
 */
export interface Membership {
  /** Returns the data that a newcomer needs besides the plan. It contains no secrets. @throws UNAVAILABLE_LEDGER */
  invite(network: NetworkFolder): Promise<JsonFields>;

  /**
   * Creates the newcomer's folder (`createFolder`) and keys.
   * @param network Has the newcomer in its plan, and no folder yet.
   * @param invitation The result of `invite`. It is untrusted, and must be parsed before anything is written.
   * @returns The newcomer's data that the members need. No secrets.
   */
  join(network: NetworkFolder, member: PlanMember, invitation: JsonFields): Promise<JsonFields>;

  /**
   * Votes for a newcomer or for a member's new card, and saves the card.
   * @param request The result of `join`, `replace` or `renew`. A member's signature on it is verified; its content is
   * not parsed yet.
   * @param carriedSignatures The untrusted `Ballot.signaturesToCarry` of the previous voter.
   */
  accept(network: NetworkFolder, member: PlanMember, request: JsonFields, carriedSignatures?: unknown): Promise<Ballot>;

  /** Votes for a member of the plan to leave. */
  remove(network: NetworkFolder, member: string, carriedSignatures?: unknown): Promise<Ballot>;

  /**
   * Replaces a lost or expiring node key.
   * @returns A request for the members to accept, like that of `join`.
   */
  replace?(network: NetworkFolder, node: MemberNode): Promise<JsonFields>;

  /** Reissues a member's certificates. @returns a request that the members accept */
  renew?(network: NetworkFolder, member: string): Promise<JsonFields>;

  /** Signs and verifies requests. If a kind has no signer, no request can change an existing member's card. */
  readonly requestSigner?: RequestSigner;
}

/** Signs with the member's own key, which is not a node key. */
export interface RequestSigner {
  sign(network: NetworkFolder, member: string, content: Uint8Array): Promise<string>;
  /**
   * Returns false or throws if the signature is invalid.
   * @param card The member's card as stored here, or a newcomer's untrusted card.
   */
  verify(card: JsonFields, content: Uint8Array, signature: string): Promise<boolean>;
}

export type JsonFields = Readonly<Record<string, unknown>>;

export interface SettingSpec {
  /**
   * The setting's value in a new plan; undefined if the plan leaves it out.
   * @param userSettings the settings that the user chose
   */
  initialValue(userSettings: PlanSettings): number | string | undefined;
  /** The allowed values, for error messages: "a whole number from 1 to 3600". */
  readonly description: string;
  accepts(value: unknown): boolean;
}

export function createWholeNumberSetting(
  min: number,
  max: number,
  initialValue: (userSettings: PlanSettings) => number,
): SettingSpec {
  const accepts = (value: unknown) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
  return { initialValue, description: `a whole number from ${min} to ${max}`, accepts };
}

export interface FaultTolerance {
  /** How many of `count` nodes the network needs to keep running. */
  requiredNodes(count: number): number;
  /**
   * The smallest number of nodes that can outvote one dishonest node; 1 if this kind of network cannot do that at all.
   */
  readonly minByzantineNodes: number;
  /** Set if every plan has one node that the network cannot do without: the warning that says so. */
  readonly warning?: string;
}

export interface StartedNetwork {
  /** Where anchors are stored: a contract's address, a channel, … */
  readonly contract: string;
  readonly nodes: readonly { readonly name: string; readonly url: string }[];
  /** What must still happen before the network accepts this member's anchors. */
  readonly next?: string | undefined;
  /** A warning about the nodes' program, or about how this start has affected the existing blocks. */
  readonly warning?: string | undefined;
}

export interface ChainDescription {
  readonly chainId: number;
  /** The newest version that the chain runs, by solc's name for it. */
  readonly evmVersion: string;
  /** The address of the anchors' contract, once it is deployed. */
  readonly anchors: string | undefined;
}

export interface ProgramOptions {
  /** Where the program's files are written. */
  readonly folder: string;
  /** Default: the first member whose keys are in the network's folder. */
  readonly member?: string | undefined;
}

export interface ProgramConnection {
  /** The account's address, or on Fabric the identity's organization and channel. */
  readonly account: string;
  readonly chain?: ChainDescription & { readonly url: string };
  readonly files: readonly string[];
  /** What must still happen before the program can send. */
  readonly next?: string | undefined;
}

export interface NodeObservation {
  /** The node's address; null if it has none that this machine uses, as for another member's node. */
  readonly url: string | null;
  readonly height?: number | undefined;
  /** The hash of the first block of the node's chain. */
  readonly genesisHash?: string | undefined;
  /** The number of other nodes that this node is connected to. */
  readonly peerCount?: number | undefined;
  /** The problem and its fix: the node is not running, or does not answer. */
  readonly failure?: string | undefined;
  /**
   * A lesser problem, such as no new block for a while or certificates that expire soon. It is reported only if there
   * is no other problem.
   */
  readonly warning?: string | undefined;
}

/** Access to an Ethereum-family chain (which can also hold registers), to a Fabric channel, or to any other ledger. */
export type MemberAccess = ChainAccess | ChannelAccess | LedgerAccess;

export interface ChannelAccess {
  /** One or more peers, the member's own first. */
  readonly gateways: readonly Omit<ChannelOptions, "libraries">[];
}

export interface ChainAccess {
  /** The JSON-RPC address of one of the member's nodes or, if none of them runs, of another member's node. */
  readonly url: string;
  /** All fallback nodes, the best first. */
  readonly urls: readonly string[];
  readonly chainId: number;
  readonly contract: string;
  readonly account: EvmAccount;
  /** The number of confirmations after which a block is final; undefined if the chain reports finality itself. */
  readonly finality: number | undefined;
  /** Lets a notary's log be anchored, by the votes of the members whose keys are here. */
  registerLog(log: { readonly origin: string; readonly publicKey: PublicKey }): Promise<LogRegistration>;
}

export interface LogRegistration {
  readonly registered: boolean;
  /** If the log is not registered: the proposal for other members to approve, and how many have approved it. */
  readonly proposal?: { readonly id: string; readonly approvals: number; readonly members: number };
}

export interface LedgerAccess {
  /** A provisional name for the ledger, used until `open` has returned. */
  readonly name: string;
  /** @param log The notary's log, which the members may have to accept first (POLICY_LEDGER). */
  open(log: { readonly origin: string; readonly receiptKey: PublicKey }): Promise<{
    readonly ledger: Ledger;
    readonly about: Readonly<Record<string, string | number>>;
    readTrustEntries(): Promise<readonly Readonly<Record<string, unknown>>[]>;
    close?(): Promise<void>;
  }>;
}

export interface Ballot {
  /** Whether the change is decided; otherwise other members have to vote too. */
  readonly decided: boolean;
  /** If undecided: the votes so far. */
  readonly votes?: readonly VoteCount[] | undefined;
  /** What must be done before the members can vote. */
  readonly next?: string | undefined;
  /**
   * The signatures so far, as JSON, if the ledger does not collect votes itself. A file carries them to the next
   * member.
   */
  readonly signaturesToCarry?: unknown;
}

export interface VoteCount {
  /** The subject of the vote: a node or a member. */
  readonly on: string;
  readonly given: number;
  readonly needed: number;
}

export const targetNames = ["azure", "compose", "kubernetes", "systemd"] as const;
export type DeploymentTarget = (typeof targetNames)[number];

export interface DeploymentFileOptions {
  /** Also deploys notary, portal, database and storage beside the nodes. */
  readonly withNotary?: boolean;
  /** For Azure: the folder in which its portal can read one member's template and form. */
  readonly filesUrl?: string | undefined;
}

export type FileContent = string | Uint8Array;

export interface GeneratedFiles {
  /** A note for the operator. */
  readonly note?: string | undefined;
  /** Paths and contents. No secrets. */
  readonly files: Readonly<Record<string, FileContent>>;
  /** Private key files. Those of other members are not on this machine, and are left out. */
  readonly keys: readonly {
    readonly node: string;
    /** Its path below the network's folder. */
    readonly sourcePath: string;
    /** The key's path on the machine that runs the node; undefined if the key goes into a secret of the cluster. */
    readonly path: string | undefined;
  }[];
}
