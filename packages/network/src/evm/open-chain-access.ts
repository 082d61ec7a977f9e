/** Gives a member's notary access to a chain, and registers its log there. */
import { existsSync } from "node:fs";
import { AttestryError, type PublicKey } from "@attestry/core";
import {
  connect,
  hasLogKey,
  keyCoordinates,
  openAccountFile,
  readConsortium,
  voteTogether,
} from "@attestry/ledger/evm";
import type { ChainAccess, LogRegistration } from "../network-kind.ts";
import { type EvmNetwork, evmPathsOf, evmSettingsOf, readContractAddress } from "./evm-network.ts";
import { type ContractAccess, loadLocalAccounts } from "./network-contract.ts";
import { type EvmNodeAddress, listNodeAddresses } from "./node-addresses.ts";

export interface EvmAccess extends ChainAccess {
  readonly network: EvmNetwork;
}

/**
 * @param name The member. Default: the first one, other than `excludedMember`, whose keys are in this folder.
 * @throws USAGE, UNAVAILABLE_LEDGER if no node is known to run
 */
export async function openChainAccess(network: EvmNetwork, name?: string, excludedMember?: string): Promise<EvmAccess> {
  const { path } = network;
  const paths = evmPathsOf(path);
  const localCards = network.cards.filter((card) => existsSync(paths.accountKeyFile(card.name)));
  const candidates = localCards.filter((card) => card.name !== excludedMember);
  const card = name === undefined ? candidates[0] : candidates.find((candidate) => candidate.name === name);
  if (card === undefined) {
    const names = candidates.map((candidate) => candidate.name).join(", ");
    throw new AttestryError(
      "USAGE",
      `${path} has no keys of ${name ?? "any member"}. It has keys of: ${names || "nobody"}.`,
    );
  }
  const nodes = await listNodeAddresses(network);
  const rankOf = ({ member, mayBeRunning }: EvmNodeAddress) => (mayBeRunning ? 0 : 2) + (member === card.name ? 0 : 1);
  const urls = nodes.toSorted((a, b) => rankOf(a) - rankOf(b)).map(({ url }) => url);
  const [url] = urls;
  if (url === undefined || !nodes.some(({ mayBeRunning }) => mayBeRunning)) {
    throw new AttestryError("UNAVAILABLE_LEDGER", `No node is running. Start the network: attestry network up ${path}`);
  }
  const contract = await readContractAddress(path);
  if (contract === undefined) {
    const message = `The network has no contract for anchors yet. One member runs attestry network up ${path}, and gives the others its contract.json.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message);
  }
  return {
    url,
    urls,
    chainId: evmSettingsOf(network.plan).chainId,
    contract,
    account: await openAccountFile(paths.accountKeyFile(card.name)),
    finality: undefined,
    network,
    registerLog: (log) => registerLog({ url, urls, contract, network }, log),
  };
}

/** Registers a notary's log with its key, by the votes of the members whose accounts are here. */
async function registerLog(
  { url, urls, contract, network }: ContractAccess,
  log: { readonly origin: string; readonly publicKey: PublicKey },
): Promise<LogRegistration> {
  const contractRef = await connect({ url: urls, chainId: evmSettingsOf(network.plan).chainId, contract });
  const key = keyCoordinates(log);
  if (await hasLogKey(contractRef, log.origin, key)) return { registered: true };
  const { logs, proposals } = await readConsortium(contractRef);
  const isForThisLog = (candidate: { readonly origin: string; readonly key: typeof key }): boolean =>
    candidate.origin === log.origin && candidate.key.x === key.x && candidate.key.y === key.y;
  if (logs.some(isForThisLog)) return { registered: true }; // the deciding vote has just come
  const [first, ...otherAccounts] = await loadLocalAccounts(network);
  if (first === undefined) return { registered: false };
  const pendingProposal = proposals.find(({ action }) => action?.kind === "set-log-key" && isForThisLog(action));
  const action = { kind: "set-log-key", origin: log.origin, key } as const;
  // A notary repeats its request while it waits for the other members, so its own member may have voted already. If
  // this folder has only that member's account, an open proposal is reported without another vote.
  const decision =
    pendingProposal !== undefined && otherAccounts.length === 0
      ? { ...pendingProposal, executed: false, members: network.cards.length }
      : await voteTogether(contractRef, {
          action,
          accounts: [first, ...otherAccounts],
          open: pendingProposal?.id,
          others: urls.filter((candidate) => candidate !== url),
        });
  if (decision.executed) return { registered: true };
  const { id, approvals, members } = decision;
  return { registered: false, proposal: { id, approvals, members } };
}
