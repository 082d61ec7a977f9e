/** Gives somebody's own program an account on a chain, and writes down how the program reaches that chain. */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { createAccountFile, openAccountFile } from "@attestry/ledger/evm";
import { type NetworkFolder, writeJson } from "../network-folder.ts";
import type { ChainDescription, ProgramConnection, ProgramOptions } from "../network-kind.ts";
import { ignoreInGit } from "../program-folder.ts";
import { describeChain } from "./describe-chain.ts";
import { loadEvmNetwork } from "./evm-network.ts";
import { type EvmAccess, openChainAccess } from "./open-chain-access.ts";

/** Lets the account send transactions, unless it can already. @returns what remains to be done, if anything */
type AllowAccount = (account: string) => Promise<string | undefined>;

/**
 * Keeps the key that the folder already has.
 * @param urls All nodes that the program can reach, in the order in which it should try them.
 * @throws USAGE_FILE, MALFORMED_KEY, UNAVAILABLE_LEDGER
 */
export async function connectToChain(
  folder: string,
  chain: ChainDescription & { readonly url: string },
  allowAccount: AllowAccount,
  urls: readonly string[] = [chain.url],
): Promise<ProgramConnection> {
  const keyFile = join(folder, "account.key");
  const connectionFile = join(folder, "connection.json");
  await mkdir(folder, { recursive: true });
  await ignoreInGit(keyFile);
  const { address: account } = await (existsSync(keyFile) ? openAccountFile : createAccountFile)(keyFile);
  const next = await allowAccount(account);
  await writeJson(connectionFile, { ...chain, urls, account });
  return { account, chain, files: [keyFile, connectionFile], next };
}

/** Implements `NetworkKind.connectProgram` for the Ethereum family. */
export function createProgramConnector(
  allowAccount: (access: EvmAccess, account: string) => Promise<string | undefined>,
): (network: NetworkFolder, options: ProgramOptions) => Promise<ProgramConnection> {
  return async (network, { folder, member }) => {
    const access = await openChainAccess(await loadEvmNetwork(network), member);
    const chain = { url: access.url, ...(await describeChain(network)) };
    return connectToChain(folder, chain, (account) => allowAccount(access, account), access.urls);
  };
}
