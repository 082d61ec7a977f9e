/** Ledger networks as the portal plans and shows them. Whoever starts the server gives what does it: the server runs no ledger. */

/** What the form asks for. */
export interface NetworkRequest {
  readonly kind: string;
  readonly members: readonly string[];
  /** Of each member. */
  readonly nodes: number;
  readonly regions?: readonly string[] | undefined;
  /** What runs it: one of its kind's targets. Undefined: the plan and the keys alone. */
  readonly target?: string | undefined;
  /** For Azure: notary, portal, database and storage beside the nodes. */
  readonly withNotary?: boolean | undefined;
}

export interface NetworkAdvice {
  readonly nodes: readonly { readonly name: string; readonly member: string; readonly region: string }[];
  /** How many can be lost at once while the network goes on. */
  readonly spareNodes: number;
  /** Undefined where all is in one region. */
  readonly survivesRegion?: boolean | undefined;
  /** What is missing, and the smallest plan that has it. */
  readonly warning?: string | undefined;
}

export interface NetworkNode {
  readonly name: string;
  readonly member: string;
  readonly region: string;
  readonly height: number | null;
  readonly peers: number | null;
  readonly healthy: boolean;
  readonly problem: string | null;
}

export interface Networks {
  /** Those that can be made, with what can run them. */
  kinds(): Promise<readonly { readonly name: string; readonly targets: readonly string[] }[]>;
  /** The nodes of the network that this notary anchors on; undefined where it anchors on none that it knows. */
  status(): Promise<readonly NetworkNode[] | undefined>;
  /** @throws USAGE for a plan that cannot be made */
  advise(wish: NetworkRequest): Promise<NetworkAdvice>;
  /** A new network: plan, keys of all members, and what runs it, as a .tar.gz. Nothing of it stays here. @throws USAGE */
  make(wish: NetworkRequest): Promise<Uint8Array>;
}
