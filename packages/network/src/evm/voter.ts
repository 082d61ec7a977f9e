/** One of a member's own nodes, where it votes on who makes blocks. Addresses are in lower case. */
export interface Voter {
  /** As of a block, or the newest one. */
  validators(block?: number): Promise<string[]>;
  /** The node repeats its vote in the blocks that it makes, until the vote is decided. */
  propose(validator: string, join: boolean): Promise<void>;
  /** How many validators have voted so; what they have decided already is not counted. */
  countVotes(validator: string, join: boolean): Promise<number>;
  /** The number of the newest block. */
  newest(): Promise<number>;
  /** The validator that made a block. */
  makerOf(block: number): Promise<string>;
  /** Ids of the nodes that it is connected to. @throws UNAVAILABLE_LEDGER */
  peers(): Promise<string[]>;
}

/** As JSON-RPC has it. */
export const blockName = (number: number | undefined): string =>
  number === undefined ? "latest" : `0x${number.toString(16)}`;

/** More than half of the validators decide, by Clique's rule and by QBFT's. */
export const votesNeeded = (validators: number): number => Math.floor(validators / 2) + 1;

/** Clique's and GoQuorum's count of the votes that are open. */
export function votesInSnapshot(snapshot: unknown, validator: string, join: boolean): number {
  const { tally } = snapshot as { tally?: Record<string, { authorize: boolean; votes: number }> };
  const found = Object.entries(tally ?? {}).find(([address]) => address.toLowerCase() === validator.toLowerCase());
  return found !== undefined && found[1].authorize === join ? found[1].votes : 0;
}
