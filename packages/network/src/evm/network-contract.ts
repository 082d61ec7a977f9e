/** The anchor contract, one for the whole network: in its first block or deployed at its first start, governed by all members. */
import { existsSync } from "node:fs";
import {
  type ConsortiumAction,
  connect,
  type DeployOptions,
  deployContract,
  type EvmAccount,
  openAccountFile,
  readChainId,
  readConsortium,
  voteTogether,
} from "@attestry/ledger/evm";
import { writeJson } from "../network-folder.ts";
import type { Ballot, VoteCount } from "../network-kind.ts";
import { type EvmMemberCard, type EvmNetwork, evmPathsOf, evmSettingsOf, readContractAddress } from "./evm-network.ts";

/**
 * The contract's address.
 * @param idleChain Nodes that are not producing blocks yet. They are started whether or not the contract exists; a new
 * contract is deployed in their first block.
 * @throws UNAVAILABLE_LEDGER, POLICY_LEDGER
 */
export async function ensureContract(
  network: EvmNetwork,
  url: string,
  idleChain?: DeployOptions["waiting"],
): Promise<string> {
  const file = evmPathsOf(network.path).contractFile;
  const existingContract = await readContractAddress(network.path);
  if (existingContract !== undefined) {
    await idleChain?.start();
    if (!existsSync(file)) await writeJson(file, { contract: existingContract }); // it shows that the network has started
    return existingContract;
  }
  const [account] = await loadLocalAccounts(network);
  if (account === undefined) throw new Error("no member of this network has its keys here");
  const members = network.cards.map((card) => card.account);
  const writers = members.map((member) => ({ member, account: member }));
  const chainId = await readChainId(url);
  const { contract } = await deployContract({ url, chainId, account, members, writers, waiting: idleChain });
  await writeJson(file, { contract });
  return contract;
}

/** The accounts of the members that this machine runs. */
export async function loadLocalAccounts({ path, cards }: EvmNetwork): Promise<EvmAccount[]> {
  const files = cards.map(({ name }) => evmPathsOf(path).accountKeyFile(name)).filter((file) => existsSync(file));
  return Promise.all(files.map(openAccountFile));
}

export interface ContractAccess {
  readonly network: EvmNetwork;
  readonly url: string;
  /** All nodes that this machine reaches. */
  readonly urls: readonly string[];
  readonly contract: string;
}

/** Lets a member's account vote and anchor, with the votes of the accounts that are here. */
export function admitAccount(access: ContractAccess, { name, account }: EvmMemberCard): Promise<Ballot> {
  const member = account as `0x${string}`;
  return voteOnActions(access, [
    [`${name} in the anchors' contract`, { kind: "add-member", member }],
    [`${name}'s right to anchor`, { kind: "add-writer", member, account: member }],
  ]);
}

/** Revokes an account's right to vote and anchor. */
export function removeAccount(access: ContractAccess, { name, account }: EvmMemberCard): Promise<Ballot> {
  const action = { kind: "remove-member", member: account as `0x${string}` } as const;
  return voteOnActions(access, [[`${name} out of the anchors' contract`, action]]);
}

/** Votes on all the proposals in one run, even if an earlier one is still undecided, so each member acts only once. */
async function voteOnActions(
  { network, url, urls, contract }: ContractAccess,
  actions: readonly (readonly [what: string, action: ConsortiumAction])[],
): Promise<Ballot> {
  const contractRef = await connect({ url: [url, ...urls], chainId: evmSettingsOf(network.plan).chainId, contract });
  const votes: VoteCount[] = [];
  for (const [subject, action] of actions) {
    const { members, writers, proposals } = await readConsortium(contractRef);
    if (isActionApplied(action, { members, writers: writers.map(({ account }) => account) })) continue;
    const [first, ...rest] = (await loadLocalAccounts(network)).filter(({ address }) => members.includes(address));
    const pendingProposal = proposals.find(
      (proposal) => JSON.stringify(proposal.action) === JSON.stringify(action),
    )?.id;
    const otherNodeUrls = urls.filter((candidate) => candidate !== url);
    const decision =
      first &&
      (await voteTogether(contractRef, {
        action,
        accounts: [first, ...rest],
        open: pendingProposal,
        others: otherNodeUrls,
      }));
    if (decision?.executed === true) continue;
    votes.push({ on: subject, given: decision?.approvals ?? 0, needed: Math.floor(members.length / 2) + 1 });
  }
  return { decided: votes.length === 0, votes };
}

function isActionApplied(
  action: ConsortiumAction,
  { members, writers }: { readonly members: readonly string[]; readonly writers: readonly string[] },
): boolean {
  if (action.kind === "add-member") return members.includes(action.member);
  if (action.kind === "add-writer") return writers.includes(action.account);
  return action.kind === "remove-member" && !members.includes(action.member);
}
