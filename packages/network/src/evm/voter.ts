/** The voting interface of one of a member's own nodes, for votes on the validators. Addresses are in lower case. */
export interface Voter {
  /** The validators at a block; by default at the newest one. */
  validators(block?: number): Promise<string[]>;
  /** The node repeats its vote in the blocks that it makes, until the vote is decided. */
  propose(validator: string, join: boolean): Promise<void>;
  /** The number of validators that have cast this vote. Votes in ballots that are already decided are not counted. */
  countVotes(validator: string, join: boolean): Promise<number>;
  /** The number of the newest block. */
  newest(): Promise<number>;
  /** The validator that made a block. */
  makerOf(block: number): Promise<string>;
  /** Ids of the nodes that this node is connected to. @throws UNAVAILABLE_LEDGER */
  peers(): Promise<string[]>;
}

/** A block number in JSON-RPC's form. */
export const blockName = (number: number | undefined): string =>
  number === undefined ? "latest" : `0x${number.toString(16)}`;

/** The votes needed to add or remove a validator: more than half, in both Clique and QBFT. */
export const votesNeeded = (validators: number): number => Math.floor(validators / 2) + 1;

/** Counts the open votes in a snapshot from Clique or GoQuorum. */
export function votesInSnapshot(snapshot: unknown, validator: string, join: boolean): number {
  const { tally } = snapshot as { tally?: Record<string, { authorize: boolean; votes: number }> };
  const found = Object.entries(tally ?? {}).find(([address]) => address.toLowerCase() === validator.toLowerCase());
  return found !== undefined && found[1].authorize === join ? found[1].votes : 0;
}
