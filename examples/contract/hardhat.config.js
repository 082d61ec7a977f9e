// `attestry ledger trial` or `attestry ledger connect ledger` writes the two files that this reads.
// See docs/develop/contracts.md.
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import hardhatIgnition from "@nomicfoundation/hardhat-ignition";
import hardhatViem from "@nomicfoundation/hardhat-viem";
import { createPublicClient, http } from "viem";

process.env.HARDHAT_DISABLE_TELEMETRY ??= "true";

const folder = new URL("./ledger/", import.meta.url);
if (!existsSync(new URL("connection.json", folder)))
  throw new Error("First run npm start, or for your own notary: attestry ledger connect ledger");
const connection = JSON.parse(readFileSync(new URL("connection.json", folder), "utf8"));
const { chainId, evmVersion, urls = [connection.url] } = connection;
const key = readFileSync(new URL("account.key", folder), "utf8").trim();

/** The first node that answers for this chain. If none does, the first of all, since compiling needs no node. */
async function chooseNode() {
  for (const url of urls) {
    const node = createPublicClient({ transport: http(url, { timeout: 5000, retryCount: 0 }) });
    if ((await node.getChainId().catch(() => undefined)) === chainId) return url;
    console.error(`The node at ${new URL(url).host} does not answer for chain ${chainId}.`);
  }
  return urls[0];
}

const compiler = {
  version: "0.8.37",
  // The compiler of the npm package, so that Hardhat downloads none.
  path: fileURLToPath(import.meta.resolve("solc/soljson.js")),
  // Without this, the compiler uses instructions that an older chain refuses as "invalid opcode".
  settings: { evmVersion },
};

// biome-ignore lint/style/noDefaultExport: Hardhat reads the default export
export default {
  plugins: [hardhatViem, hardhatIgnition],
  // Ignition builds the profile `production`, which does not inherit the default's settings.
  solidity: { profiles: { default: compiler, production: compiler } },
  // The default is five blocks, and a chain that is idle may make none.
  ignition: { requiredConfirmations: 1 },
  networks: { ledger: { type: "http", url: await chooseNode(), chainId, accounts: [`0x${key}`] } },
};
