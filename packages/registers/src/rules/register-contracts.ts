/** The registers' contracts, for the agency's trust file. */
import type { Rules } from "@attestry/core/register";
import type { RegisterContracts } from "@attestry/notary/internal/anchoring";

export function listRegisterContracts(allRules: Iterable<Rules> = []): RegisterContracts {
  return [...allRules].flatMap(({ register, ledger }) =>
    ledger === undefined ? [] : { register, chainId: ledger.chainId, contract: `0x${ledger.contract}` },
  );
}
