/**
 * The port through which the portal plans and shows ledger networks. The code that starts the server supplies the
 * implementation: the server runs no ledger.
 */

/** The values from the portal's form. */
export interface NetworkRequest {
  readonly kind: string;
  readonly members: readonly string[];
  /** Nodes per member. Default: one, or with three or more regions, enough to survive the loss of a region. */
  readonly nodes?: number | undefined;
  readonly regions?: readonly string[] | undefined;
  /** One of the deployment targets of this kind of network. If undefined, only the plan and the keys are created. */
  readonly target?: string | undefined;
  /** For Azure: notary, portal, database and storage beside the nodes. */
  readonly withNotary?: boolean | undefined;
}

export interface NetworkAdvice {
  readonly nodes: readonly { readonly name: string; readonly member: string; readonly region: string }[];
  /** How many nodes can fail at once without stopping the network. */
  readonly spareNodes: number;
  /** Undefined if all nodes are in one region. */
  readonly survivesRegion?: boolean | undefined;
  /** Which failure the plan would not survive, and the smallest plan that would. */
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
  /** The kinds of network that can be created, with their deployment targets. */
  kinds(): Promise<readonly { readonly name: string; readonly targets: readonly string[] }[]>;
  /** The nodes of the network that this notary anchors on; undefined if none is configured. */
  status(): Promise<readonly NetworkNode[] | undefined>;
  /** @throws USAGE for an impossible plan */
  advise(request: NetworkRequest): Promise<NetworkAdvice>;
  /**
   * Creates a network as a .tar.gz: the plan, all members' keys, and deployment files. No copy is kept.
   * @throws USAGE
   */
  create(request: NetworkRequest): Promise<Uint8Array>;
}
