/**
 * Joining and leaving. Validators are voted on by the chain's consensus protocol, and accounts in the anchor contract.
 */

import { AttestryError } from "@attestry/core";
import { poll } from "@attestry/core/internal/every";
import { openAccountFile } from "@attestry/ledger/evm";
import type { Hex } from "viem";
import { publicKeyToAddress, verifyMessage } from "viem/utils";
import { createNetworkFolder, type NetworkFolder, networkPathsOf, writeJson } from "../network-folder.ts";
import type { Ballot, JsonFields, RequestSigner, VoteCount } from "../network-kind.ts";
import type { PlanMember } from "../network-plan.ts";
import { parseInvitation, parseJoinRequest } from "./evm-invitation.ts";
import { createMemberKeys, replaceNodeKey } from "./evm-keys.ts";
import { type EvmMemberCard, type EvmNetwork, evmPathsOf, evmSettingsOf, readCard } from "./evm-network.ts";
import { admitAccount, removeAccount } from "./network-contract.ts";
import type { EvmAccess } from "./open-chain-access.ts";
import { requiredVotesOf, type ValidatorVoter } from "./validator-voter.ts";

export async function joinEvmNetwork(
  network: NetworkFolder,
  member: PlanMember,
  fields: JsonFields,
): Promise<JsonFields> {
  const { path, plan } = network;
  const existingMembers = plan.members.filter(({ name }) => name !== member.name);
  const invitation = parseInvitation(fields, existingMembers);
  await createNetworkFolder(path, plan);
  const paths = evmPathsOf(path);
  for (const card of invitation.cards) await writeJson(networkPathsOf(path).cardFile(card.name), card);
  await writeJson(paths.genesisFile, invitation.genesis);
  await writeJson(paths.contractFile, { contract: invitation.contract });
  await writeJson(paths.peersFile, invitation.peers);
  return { chainId: evmSettingsOf(plan).chainId, card: await createMemberKeys(path, member) };
}

export async function replaceEvmNode(
  { path, plan }: NetworkFolder,
  node: { name: string; member: string },
): Promise<JsonFields> {
  const card = await replaceNodeKey(path, node.member, node.name);
  return { chainId: evmSettingsOf(plan).chainId, card };
}

/** Requests are signed by the member's account under EIP-191, so no such signature is a valid transaction. */
export const requestSigner: RequestSigner = {
  async sign({ path }, member, raw) {
    return (await openAccountFile(evmPathsOf(path).accountKeyFile(member))).signMessage({ message: { raw } });
  },
  verify: (card, raw, signature) =>
    verifyMessage({ address: card["account"] as Hex, message: { raw }, signature: signature as Hex }),
};

/**
 * False for a member's card (its public keys and addresses) that names another member's validator. The member could
 * otherwise have that validator voted out later, by claiming to replace it.
 */
export function hasOwnAddresses(cards: readonly EvmMemberCard[], card: EvmMemberCard): boolean {
  const addressesOf = ({ account, nodes, replaced = [] }: EvmMemberCard): string[] =>
    [account, ...nodes.map(({ validator }) => validator), ...replaced].map((address) => address.toLowerCase());
  const otherMembersAddresses = new Set(cards.filter(({ name }) => name !== card.name).flatMap(addressesOf));
  const keysMatchAddresses = card.nodes.every(
    ({ id, validator }) => publicKeyToAddress(`0x04${id}`).toLowerCase() === validator.toLowerCase(),
  );
  const hasNoRepeat = new Set(card.nodes.map(({ id }) => id)).size === card.nodes.length;
  return keysMatchAddresses && hasNoRepeat && !addressesOf(card).some((address) => otherMembersAddresses.has(address));
}

export interface VotingContext {
  /** The member's access to the contract, where its account votes. */
  readonly access: EvmAccess;
  /** The member's nodes, which vote on validators. */
  readonly voters: readonly ValidatorVoter[];
  /** Instructions for connecting the newcomer's nodes, if they are not connected. */
  readonly connectHint: string;
  /** How long it may take until each validator has made a block. Default: 15 seconds. */
  readonly roundMs?: number;
}

/**
 * Votes for a newcomer, or for a member's new nodes and against those that they replace. The new nodes must already
 * follow the chain, since an absent validator lowers the network's fault tolerance.
 * @throws USAGE_FILE, USAGE, UNAVAILABLE_LEDGER
 */
export async function acceptEvmMember(
  network: EvmNetwork,
  member: PlanMember,
  fields: JsonFields,
  createVotingContext: () => Promise<VotingContext>,
): Promise<Ballot> {
  const { chainId, card } = parseJoinRequest(fields, member);
  if (evmSettingsOf(network.plan).chainId !== chainId) {
    throw new AttestryError("USAGE", `${member.name} asks to join another network: chain ${chainId}.`);
  }
  if (!hasOwnAddresses(network.cards, card))
    throw new AttestryError("USAGE", `The request of ${card.name} names a key that is not its own. Nothing was voted.`);
  const existingCard = network.cards.find(({ name }) => name === member.name);
  if (existingCard !== undefined && existingCard.account !== card.account) {
    const message = `There is a member ${member.name} already, with another account. Ask it whether this request is its own.`;
    throw new AttestryError("USAGE", message);
  }
  const replacedValidators = [
    ...(existingCard?.nodes.map(({ validator }) => validator) ?? []),
    ...(existingCard?.replaced ?? []),
  ].filter((validator) => !card.nodes.some((node) => node.validator === validator));
  await writeJson(
    networkPathsOf(network.path).cardFile(member.name),
    replacedValidators.length === 0 ? card : { ...card, replaced: replacedValidators },
  );
  const voting = await createVotingContext();
  const { access, voters, connectHint } = voting;
  const connectedIds = new Set((await Promise.all(voters.map((voter) => voter.readPeerIds()))).flat());
  // A node that is already a validator need not be among the peers. Once its nodes are voted in, the newcomer itself
  // runs this to cast the remaining votes, and a node is not its own peer.
  const validators = (await voters[0]?.readValidators()) ?? [];
  const unconnectedNode = card.nodes.find(
    ({ id, validator }) => !connectedIds.has(id) && !validators.includes(validator.toLowerCase()),
  );
  if (unconnectedNode !== undefined)
    return { decided: false, next: `${unconnectedNode.name} is not connected yet. ${connectHint}` };
  // The replaced nodes are already down, and one validator fewer lowers the votes needed, so they are voted out first.
  const formerNodes = replacedValidators.map((validator) => ({ name: `${member.name}'s former node`, validator }));
  const removalBallot = await voteOnValidators(voting, formerNodes, false);
  const [joinBallot, accountBallot] = await Promise.all([
    voteOnValidators(voting, card.nodes, true),
    admitAccount(access, card),
  ]);
  if (removalBallot.decided) await writeJson(networkPathsOf(network.path).cardFile(member.name), card);
  return mergeBallots(removalBallot, joinBallot, accountBallot);
}

export async function removeEvmMember(network: EvmNetwork, name: string, voting: VotingContext): Promise<Ballot> {
  const card = await readCard(network.path, name);
  const formerNodes = (card.replaced ?? []).map((validator) => ({ name: `${name}'s former node`, validator }));
  return mergeBallots(
    ...(await Promise.all([
      voteOnValidators(voting, [...card.nodes, ...formerNodes], false),
      removeAccount(voting.access, card),
    ])),
  );
}

const pendingBallot: Ballot = { decided: false };

function mergeBallots(...ballots: readonly Ballot[]): Ballot {
  const votes = ballots.flatMap((ballot) => ballot.votes ?? []);
  return ballots.every(({ decided }) => decided) ? { decided: true } : { decided: false, votes };
}

/** Votes on validators. A vote counts only once its node has made a block, which can take a round of all validators. */
async function voteOnValidators(
  { voters, roundMs = 15_000 }: VotingContext,
  nodes: readonly { readonly name: string; readonly validator: string }[],
  shouldJoin: boolean,
): Promise<Ballot> {
  const [firstVoter] = voters;
  if (firstVoter === undefined) return pendingBallot;
  const listUndecided = async (): Promise<{ name: string; validator: string }[]> => {
    const validators = await firstVoter.readValidators();
    return nodes
      .map(({ name, validator }) => ({ name, validator: validator.toLowerCase() }))
      .filter(({ validator }) => validators.includes(validator) !== shouldJoin);
  };
  // A node keeps its vote for a newcomer, and casts it again once that validator is out. So a vote to remove replaces it
  // even if the others have decided already.
  for (const { validator } of shouldJoin ? await listUndecided() : nodes) {
    await Promise.all(voters.map((voter) => voter.propose(validator.toLowerCase(), shouldJoin)));
  }
  const countVotes = async (): Promise<Ballot> => {
    const undecidedNodes = await listUndecided();
    if (undecidedNodes.length === 0) return { decided: true };
    const needed = requiredVotesOf((await firstVoter.readValidators()).length);
    const votes = await Promise.all(
      undecidedNodes.map(async ({ name, validator }): Promise<VoteCount> => {
        return { on: name, given: await firstVoter.countVotes(validator, shouldJoin), needed };
      }),
    );
    return { decided: false, votes };
  };
  const deadline = Date.now() + roundMs;
  const isCounted = ({ votes = [] }: Ballot): boolean => votes.every(({ given }) => given >= voters.length);
  return poll(countVotes, (ballot) => isCounted(ballot) || Date.now() > deadline, 200);
}
