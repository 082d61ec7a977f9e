/** Connects to a contract through a node, after checking both. */

import { type Address, getAddress, isAddress } from "viem";
import { ledgerRefusalError } from "../ledger-errors.ts";
import { type ContractRef, type Hex, noContractError, runtimeBytecode } from "./anchors-contract.ts";
import { createChainClient, createRpcClient, type Nodes, type Rpc } from "./rpc-client.ts";
import { callRpc, countSchema, quantitySchema } from "./rpc-results.ts";

export interface ConnectOptions {
  readonly url: Nodes;
  /** Required EIP-155 chain id of the node. */
  readonly chainId: number;
  /** 0x-prefixed address of the contract. */
  readonly contract: string;
}

/**
 * Checks the chain id, and that the deployed code is this version's contract.
 * @throws UNAVAILABLE_LEDGER; POLICY_LEDGER with the reason `wrong-chain`, `no-contract` or `other-contract`; USAGE
 *   when the node's address is malformed
 */
export async function connect(options: ConnectOptions): Promise<ContractRef> {
  return connectToContract(options, "AttestryAnchors", runtimeBytecode);
}

/**
 * @param name of the contract
 * @param code its expected code
 */
export async function connectToContract(options: ConnectOptions, name: string, code: Hex): Promise<ContractRef> {
  const { url, chainId } = options;
  const contract = parseAddress(options.contract.toLowerCase()); // no checksum is needed: the code there is checked
  const rpc = createChainClient(url, { chainId, contract });
  await checkChain(rpc, chainId);
  const deployedCode = await rpc.call("eth_getCode", [contract, "latest"]);
  if (deployedCode === "0x") throw noContractError(contract, name);
  if (deployedCode !== code) {
    throw ledgerRefusalError(
      "other-contract",
      `Unexpected contract code at ${contract}: it is not this version of ${name}.`,
    );
  }
  return { rpc, chainId, contract };
}

/**
 * Checks the node's chain id. Callers repeat this, since the node behind an address can be replaced.
 * @throws POLICY_LEDGER, UNAVAILABLE_LEDGER
 */
export async function checkChain(rpc: Rpc, chainId: number): Promise<void> {
  const actualChainId = await callRpc(rpc, quantitySchema, "eth_chainId");
  if (actualChainId === BigInt(chainId)) return;
  const message = `The node at ${rpc.node} is on chain ${actualChainId}, not on ${chainId}. Nothing was sent.`;
  throw ledgerRefusalError("wrong-chain", message, { found: Number(actualChainId), expected: chainId });
}

/**
 * Returns the address in EIP-55 form. An address in mixed case must have that form already: its case is a checksum.
 * @throws POLICY_LEDGER
 */
export function parseAddress(text: string): Address {
  if (!isAddress(text, { strict: false }))
    throw ledgerRefusalError("no-contract", `"${text.slice(0, 60)}" is not an address: 0x and 40 hexadecimal digits.`);
  const address = getAddress(text);
  if (address === text || !/[a-f]/.test(text) || !/[A-F]/.test(text)) return address;
  throw ledgerRefusalError(
    "no-contract",
    `The address ${text} is mistyped: its checksum (EIP-55) is wrong. Copy it again.`,
  );
}

/** The chain id according to the node. @throws UNAVAILABLE_LEDGER, USAGE when the address is malformed */
export async function readChainId(url: Nodes): Promise<number> {
  return callRpc(createRpcClient(url), countSchema, "eth_chainId");
}
