// `attestry ledger connect ledger` writes the two files that this reads. See docs/develop/contracts.md.
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import hardhatIgnition from "@nomicfoundation/hardhat-ignition";
import hardhatViem from "@nomicfoundation/hardhat-viem";

process.env.HARDHAT_DISABLE_TELEMETRY ??= "true";

const folder = new URL("./ledger/", import.meta.url);
if (!existsSync(new URL("connection.json", folder))) throw new Error("First run: attestry ledger connect ledger");
const { url, chainId, evmVersion } = JSON.parse(readFileSync(new URL("connection.json", folder), "utf8"));
const key = readFileSync(new URL("account.key", folder), "utf8").trim();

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
  networks: { ledger: { type: "http", url, chainId, accounts: [`0x${key}`] } },
};
