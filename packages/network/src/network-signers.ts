/**
 * Who signs for a network, for a trust file. It is read from the network's own files, and anew each time, since members
 * join while a notary runs.
 */
import { existsSync } from "node:fs";
import { findValidators } from "@attestry/ledger/evm";
import { loadEvmNetwork } from "./evm/evm-network.ts";
import { kindForPlan } from "./kind-registry.ts";
import { networkPathsOf } from "./network-folder.ts";
import { loadNetworkFolder } from "./network-operations.ts";

export interface MemberSigners {
  readonly name: string;
  readonly signers: readonly string[];
  /** Whether this folder has its keys. */
  readonly isOwn: boolean;
}

/** @throws NOT_FOUND, USAGE_FILE */
export async function readMemberSigners(path: string): Promise<MemberSigners[]> {
  const network = await loadNetworkFolder(path);
  return Promise.all(
    network.plan.members.map(async (member) => ({
      name: member.name,
      signers: await kindForPlan(network.plan).readSigners(network, member),
      isOwn: existsSync(networkPathsOf(path).keysFolder(member.name)),
    })),
  );
}

/**
 * For an Ethereum-family network: the validators of its first block, and those of today's plan. Empty if its blocks
 * carry no signature.
 * @throws NOT_FOUND, USAGE_FILE
 */
export async function readValidatorSets(path: string): Promise<string[][]> {
  const founders = findValidators((await loadEvmNetwork(await loadNetworkFolder(path))).genesis);
  if (founders === undefined) return [];
  return [founders, (await readMemberSigners(path)).flatMap(({ signers }) => signers).sort()];
}

/** For an Ethereum-family network: the members' names, by their accounts in lower case. @throws NOT_FOUND, USAGE_FILE */
export async function readMemberNames(path: string): Promise<Map<string, string>> {
  const { cards } = await loadEvmNetwork(await loadNetworkFolder(path));
  return new Map(cards.map(({ account, name }) => [account.toLowerCase(), name]));
}
