/**
 * A member's votes on validators. Besu keeps them only in memory (VoteProposer), so they lapse when a node restarts, as
 * it does for its daily backup. They are also saved in the folder, so that `status` can report a lapsed vote.
 */

import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { looseObject, recordSchemaOf, v } from "@attestry/core/internal/schema";
import { msPerDay } from "@attestry/core/internal/units";
import { loadEvmNetwork } from "../evm/evm-network.ts";
import type { EvmNodeAddress } from "../evm/node-addresses.ts";
import type { ValidatorVoter } from "../evm/validator-voter.ts";
import { findJson, type NetworkFolder, writeJson } from "../network-folder.ts";
import { createOperatorRpc } from "./operator-auth.ts";
import { createQbftVoter } from "./qbft-voter.ts";

/** Votes by the address of the validator that they are about. `made` is in milliseconds since 1970. */
type SavedVotes = Record<string, v.InferOutput<typeof voteSchema>>;
const voteSchema = looseObject({ isToJoin: v.boolean(), made: v.number() });

/** How long a vote is remembered: as long as the matching proposal stays open in the anchors' contract. */
const voteTtlMs = 30 * msPerDay;

const votesFileOf = ({ path }: NetworkFolder): string => join(path, "votes.json");

async function readVotes(folder: NetworkFolder): Promise<SavedVotes> {
  const votes = (await findJson(votesFileOf(folder), recordSchemaOf(voteSchema))) ?? {};
  return Object.fromEntries(Object.entries(votes).filter(([, { made }]) => Date.now() - made < voteTtlMs));
}

/** Wraps a voter so that its votes are also written to the folder. */
export function withSavedVotes(folder: NetworkFolder, voter: ValidatorVoter): ValidatorVoter {
  return {
    ...voter,
    async propose(validator, isToJoin) {
      await voter.propose(validator, isToJoin);
      await writeJson(votesFileOf(folder), {
        ...(await readVotes(folder)),
        [validator]: { isToJoin, made: Date.now() },
      });
    },
  };
}

/** Describes an undecided vote that this node no longer casts, if there is one. */
export async function findLapsedVote(
  folder: NetworkFolder,
  nodeAddress: Omit<EvmNodeAddress, "mayBeRunning">,
): Promise<string | undefined> {
  const votes = await readVotes(folder);
  const { cards } = await loadEvmNetwork(folder);
  const knownValidators = cards.flatMap(({ name, nodes, replaced = [] }) => [
    ...nodes.map(({ validator }) => ({ member: name, validator: validator.toLowerCase(), isReplaced: false })),
    ...replaced.map((validator) => ({ member: name, validator: validator.toLowerCase(), isReplaced: true })),
  ]);
  const votedValidators = knownValidators.flatMap((node) =>
    votes[node.validator] ? [{ ...node, ...votes[node.validator] }] : [],
  );
  if (votedValidators.length === 0) return undefined;
  try {
    const voter = await createQbftVoter(createOperatorRpc(folder, nodeAddress));
    const [validators, pending] = await Promise.all([voter.readValidators(), voter.readPendingVotes()]);
    const lapsedVote = votedValidators.find(
      ({ validator, isToJoin }) => validators.includes(validator) !== isToJoin && pending.get(validator) !== isToJoin,
    );
    if (lapsedVote === undefined) return undefined;
    const command = lapsedVote.isToJoin || lapsedVote.isReplaced ? "accept" : "remove";
    return `It makes blocks, but has forgotten your undecided vote on ${lapsedVote.member}, as it does when it restarts. Run attestry network ${command} again.`;
  } catch (error) {
    if (isAttestryError(error)) return error.message;
    throw error;
  }
}
