/** Parses a trust file's entry for a contract on an Ethereum-family ledger. */
import { asHex, asHexes, asObject, asString, refuse } from "../../trust-members.ts";
import type { EvmLedger } from "./ledger.ts";

/** @throws MALFORMED_TRUST_FILE */
export function parseEvmLedger(value: unknown, jsonPath: string): EvmLedger {
  const ledger = asObject(value, jsonPath, [
    "kind",
    "name",
    "chainId",
    "contract",
    "validators",
    "consensus",
    "blockHashes",
  ]);
  const { chainId, consensus, validators, blockHashes } = ledger;
  if (typeof chainId !== "number" || !Number.isSafeInteger(chainId) || chainId < 1)
    refuse(`${jsonPath}.chainId`, "it must be a chain id");
  if (consensus !== undefined && consensus !== "qbft" && consensus !== "ibft" && consensus !== "istanbul")
    refuse(`${jsonPath}.consensus`, 'it is "qbft", "ibft" or "istanbul"');
  return {
    kind: "evm",
    name: asString(ledger["name"], `${jsonPath}.name`),
    chainId,
    contract: asHex(ledger["contract"], `${jsonPath}.contract`, 20),
    ...(validators === undefined ? {} : { validators: asHexes(validators, `${jsonPath}.validators`, 20) }),
    ...(consensus === undefined ? {} : { consensus }),
    ...(blockHashes === undefined ? {} : { blockHashes: asHexes(blockHashes, `${jsonPath}.blockHashes`, 32) }),
    basis: "the trust file",
  };
}
