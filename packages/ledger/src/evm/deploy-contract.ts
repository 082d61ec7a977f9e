/** Deploys the contract: a new one, or a replacement. */
import type { PublicKey } from "@attestry/core";
import { zeroAddress } from "viem";
import { ledgerRefusalError } from "../ledger-errors.ts";
import { type Address, encodeDeployment, keyCoordinates } from "./anchors-contract.ts";
import { connect, parseAddress } from "./connect-contract.ts";
import { type Consortium, type LogKey, readConsortium } from "./consortium.ts";
import type { EvmAccount } from "./evm-account.ts";
import { createChainClient, type Nodes } from "./rpc-client.ts";
import { broadcast, sendWithoutWaiting, transact } from "./transact.ts";

export interface DeployOptions {
  readonly url: Nodes;
  readonly chainId: number;
  /** The account that pays for the deployment. It has no rights in the contract unless it is listed below. */
  readonly account: EvmAccount;
  /** The first members. Default: those of the replaced contract, otherwise the account alone. */
  readonly members?: readonly string[];
  /** Writers and their members. Default: those of the replaced contract, otherwise the first member itself. */
  readonly writers?: readonly { readonly member: string; readonly account: string }[];
  /** Logs and their ES256 keys, in addition to those of the replaced contract. */
  readonly logs?: readonly { readonly origin: string; readonly publicKey: PublicKey }[];
  /** The contract that this one replaces: its logs continue at their current size. */
  readonly replaces?: string;
  /**
   * For a chain that makes no blocks yet: the transaction is also sent to the nodes at `urls`, and then `start` is
   * called.
   */
  readonly waiting?: { readonly urls: readonly string[]; start(): Promise<void> } | undefined;
}

export interface Deployment {
  readonly contract: Address;
  readonly block: number;
  readonly gasUsed: number;
}

/**
 * Resolves when the contract is in a block. Until then nothing uses it, so deploying again is safe.
 * @throws POLICY_LEDGER, UNAVAILABLE_LEDGER
 */
export async function deployContract(options: DeployOptions): Promise<Deployment> {
  const { url, chainId, account, replaces, waiting: idleChain } = options;
  const predecessor =
    replaces === undefined ? undefined : await readConsortium(await connect({ url, chainId, contract: replaces }));
  const members = options.members?.map(parseAddress) ?? predecessor?.members ?? [account.address];
  const [firstMember = account.address] = members;
  const writers = options.writers?.map(({ member, account: writer }) => ({
    member: parseAddress(member),
    account: parseAddress(writer),
  }));
  const data = encodeDeployment({
    members,
    writers: writers ?? predecessor?.writers ?? [{ member: firstMember, account: firstMember }],
    logs: [...mergeLogs(predecessor, options.logs)].map(([origin, { x, y }]) => ({ origin, keyX: x, keyY: y })),
    predecessor: replaces === undefined ? zeroAddress : parseAddress(replaces),
  });
  const request = { rpc: createChainClient(url, { chainId }), chainId, account, getCallData: async () => data };
  const previousTransaction = idleChain && (await sendWithoutWaiting(request));
  if (idleChain && previousTransaction) await broadcast(idleChain.urls, previousTransaction).then(idleChain.start);
  const { block, gasUsed, createdContract } = await transact({ ...request, previousTransaction });
  if (createdContract === undefined) throw ledgerRefusalError("refused", "The node created no contract.");
  return { contract: parseAddress(createdContract), block, gasUsed };
}

function mergeLogs(predecessor: Consortium | undefined, extraLogs: DeployOptions["logs"] = []): Map<string, LogKey> {
  const logs = new Map(predecessor?.logs.map(({ origin, key }) => [origin, key]));
  for (const { origin, publicKey } of extraLogs) logs.set(origin, keyCoordinates({ publicKey }));
  return logs;
}
