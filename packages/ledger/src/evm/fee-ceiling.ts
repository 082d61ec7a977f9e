/** The highest price of gas that an account signs for. It belongs to the account, so that every transaction obeys it. */
import type { AttestryError } from "@attestry/core";
import { formatGwei, parseGwei } from "viem";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { EvmAccount } from "./evm-account.ts";

/** At this price an anchor costs at most 0.0035 ETH on Ethereum. Networks without real fees stay far below it. */
const defaultMaxGasPriceWei = parseGwei("50");

/**
 * @param gwei a decimal number; undefined for the default
 * @param onWait is called while a sent transaction waits, because only a fee above the ceiling could hurry it
 */
export function withMaxGasPrice(
  account: EvmAccount,
  gwei: string | undefined,
  onWait?: EvmAccount["onFeeWait"],
): EvmAccount {
  return { ...account, maxGasPriceWei: gwei === undefined ? undefined : parseGwei(gwei), onFeeWait: onWait };
}

/** Wei per unit of gas. */
export function feeCeilingOf(account: Pick<EvmAccount, "maxGasPriceWei">): bigint {
  return account.maxGasPriceWei ?? defaultMaxGasPriceWei;
}

const remedy = "Wait for fees to fall, or raise maxGasPrice (--max-gas-price).";

/** The error for a chain whose price of gas is above the ceiling. */
export function priceTooHighError(priceWei: bigint, ceilingWei: bigint): AttestryError {
  const message = `Gas costs ${formatGwei(priceWei)} gwei, above the ceiling of ${formatGwei(ceilingWei)} gwei, so nothing is sent. ${remedy}`;
  return ledgerRefusalError("fee-ceiling", message);
}

/** The error for a pending transaction that only a fee above the ceiling could replace. */
export function stuckAtCeilingError(ceilingWei: bigint): AttestryError {
  const message = `No block takes the transaction, and a higher fee would pass the ceiling of ${formatGwei(ceilingWei)} gwei. It stays pending. ${remedy}`;
  return ledgerRefusalError("fee-ceiling", message);
}
