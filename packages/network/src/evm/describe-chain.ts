/** What a developer's tool, such as Hardhat, must know of a network's chain. */
import { anyObject } from "@attestry/core/internal/schema";
import type { NetworkFolder } from "../network-folder.ts";
import type { ChainDescription } from "../network-kind.ts";
import { evmSettingsOf, genesisConfigOf, loadEvmNetwork, readContractAddress } from "./evm-network.ts";

/** The forks after London, newest first, by solc's names. A genesis block enables each with `NAMETime`. */
const laterForks = ["osaka", "prague", "cancun", "shanghai"];

/** The EVM version comes from the genesis block, since a chain may have another one than a new chain gets. */
export async function describeChain(folder: NetworkFolder): Promise<ChainDescription> {
  const config = genesisConfigOf(await loadEvmNetwork(folder), anyObject);
  return {
    chainId: evmSettingsOf(folder.plan).chainId,
    evmVersion: laterForks.find((fork) => config[`${fork}Time`] === 0) ?? "london",
    anchors: await readContractAddress(folder.path),
  };
}
