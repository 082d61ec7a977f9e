/** Votes on the validators of an Ethereum-family chain. */
import { looseObject, recordSchemaOf, type Schema, v, withParser } from "@attestry/core/internal/schema";

/** The voting interface of one of a member's own nodes, for votes on the validators. Addresses are in lower case. */
export interface ValidatorVoter {
  /** The validators at a block; by default at the newest one. */
  readValidators(block?: number): Promise<string[]>;
  /** The node repeats its vote in the blocks that it makes, whenever the validators differ from it. */
  propose(validator: string, shouldJoin: boolean): Promise<void>;
  /** The number of validators that have cast this vote. Votes in ballots that are already decided are not counted. */
  countVotes(validator: string, shouldJoin: boolean): Promise<number>;
  /** The number of the newest block. */
  readNewestBlockNumber(): Promise<number>;
  /** The validator that made a block. */
  readProposer(block: number): Promise<string>;
  /** Ids of the nodes that this node is connected to. @throws UNAVAILABLE_LEDGER */
  readPeerIds(): Promise<string[]>;
}

/** A block number in JSON-RPC's form. */
export const toBlockTag = (number: number | undefined): string =>
  number === undefined ? "latest" : `0x${number.toString(16)}`;

/** The votes needed to add or remove a validator: more than half, in both Clique and QBFT. */
export const requiredVotesOf = (validatorCount: number): number => Math.floor(validatorCount / 2) + 1;

export const addressSchema: Schema<string> = v.pipe(v.string(), v.toLowerCase());
export const addressesSchema: Schema<string[]> = v.array(addressSchema);

/** The result of `admin_peers`, as the nodes' ids. */
export const peerIdsSchema: Schema<string[]> = v.array(
  withParser(
    looseObject({ enode: v.nullish(v.string(), "") }),
    ({ enode }) => /^enode:\/\/([0-9a-f]{128})@/.exec(enode)?.[1] ?? "",
  ),
);

/** A snapshot from Clique or GoQuorum, as the number of open votes of one kind. */
export function createSnapshotVotesSchema(validator: string, shouldJoin: boolean): Schema<number> {
  const votes = recordSchemaOf(looseObject({ authorize: v.boolean(), votes: v.number() }), addressSchema);
  return withParser(looseObject({ tally: v.nullish(votes, {}) }), ({ tally }) => {
    const validatorTally = tally[validator.toLowerCase()];
    return validatorTally?.authorize === shouldJoin ? validatorTally.votes : 0;
  });
}
