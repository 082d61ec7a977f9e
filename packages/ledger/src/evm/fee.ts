/** A transaction's fee: EIP-1559, or the gas price on a chain without a base fee. */
import { looseObject, v } from "@attestry/core/internal/schema";
import { priceTooHighError } from "./fee-ceiling.ts";
import { parseQuantity, type Rpc } from "./rpc-client.ts";
import { callRpc, quantitySchema, readBlock } from "./rpc-results.ts";

/** Wei per unit of gas. */
export interface GasFee {
  /** The most that is paid: `maxFeePerGas`, or `gasPrice`. */
  readonly max: bigint;
  /** `maxPriorityFeePerGas`; undefined on a chain without a base fee. */
  readonly tip?: bigint;
}

/** What a chain asks for a unit of gas now. */
export interface FeeQuote {
  /** Wei below which no block takes a transaction: the base fee, or else the gas price. */
  readonly minimum: bigint;
  /** A fee for one of the next blocks: twice the base fee, which covers its rise over six full blocks, and the usual tip. */
  readonly suggested: GasFee;
}

/**
 * @param hasNoFunds whether the account is empty; if the base fee is also 0, the fee is 0
 * @throws UNAVAILABLE_LEDGER
 */
export async function readFeeQuote(rpc: Rpc, hasNoFunds: boolean): Promise<FeeQuote> {
  const baseFee = await readBaseFee(rpc);
  const readGasPrice = () => callRpc(rpc, quantitySchema, "eth_gasPrice");
  if (baseFee === undefined) {
    const gasPrice = await readGasPrice();
    return { minimum: gasPrice, suggested: { max: gasPrice } };
  }
  if (baseFee === 0n && hasNoFunds) return { minimum: 0n, suggested: { max: 0n, tip: 0n } };
  const tipResponse = await rpc.ask("eth_maxPriorityFeePerGas", []);
  const tip =
    "result" in tipResponse
      ? parseQuantity(tipResponse.result, "the priority fee")
      : atLeastZero((await readGasPrice()) - baseFee);
  return { minimum: baseFee, suggested: { max: 2n * baseFee + tip, tip } };
}

/** The newest block's; undefined on a chain without one. @throws UNAVAILABLE_LEDGER */
export async function readBaseFee(rpc: Rpc): Promise<bigint | undefined> {
  return (await readBlock(rpc, looseObject({ baseFeePerGas: v.optional(quantitySchema) }))).baseFeePerGas;
}

/** The suggested fee, lowered to the ceiling. @throws POLICY_LEDGER `fee-ceiling` if no block would take that */
export function chooseFee({ minimum, suggested }: FeeQuote, ceiling: bigint): GasFee {
  if (minimum > ceiling) throw priceTooHighError(minimum, ceiling);
  return capFee(suggested, ceiling);
}

/**
 * The fee for replacing a pending transaction. Nodes require each part of the fee to rise by a tenth, some by an
 * eighth, so it is raised by a quarter, which is enough for all. Undefined if the ceiling leaves less than an eighth.
 */
export function raiseFee(previousFee: GasFee, currentFee: GasFee, ceiling: bigint): GasFee | undefined {
  if (previousFee.max + previousFee.max / 8n >= ceiling) return undefined;
  const raise = (value: bigint) => value + value / 4n + 1n;
  const max = maxOf(raise(previousFee.max), currentFee.max);
  if (previousFee.tip === undefined) return capFee({ max }, ceiling);
  const tip = maxOf(raise(previousFee.tip), currentFee.tip ?? 0n);
  return capFee({ max: maxOf(max, tip), tip }, ceiling);
}

function capFee({ max, tip }: GasFee, ceiling: bigint): GasFee {
  const cap = (value: bigint) => (value > ceiling ? ceiling : value);
  return { max: cap(max), ...(tip !== undefined && { tip: cap(tip) }) };
}

function maxOf(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

function atLeastZero(value: bigint): bigint {
  return maxOf(value, 0n);
}
