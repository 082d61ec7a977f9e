/**
 * Signed transactions (EIP-155, EIP-1559), built from bytes: register transactions are long, and viem processes them
 * one hex digit at a time.
 */
import { hash } from "node:crypto";
import { keccak256, toRlp } from "viem";
import type { Address, Hex } from "./anchors-contract.ts";
import type { EvmAccount } from "./evm-account.ts";
import type { GasFee } from "./fee.ts";
import { feeCeilingOf, priceTooHighError } from "./fee-ceiling.ts";

export interface UnsignedTransaction {
  readonly chainId: number;
  readonly nonce: number;
  readonly gas: number;
  readonly fee: GasFee;
  /** The recipient. If it is omitted, the transaction creates a contract. */
  readonly to?: Address | undefined;
  readonly data: Hex;
}

/** @throws POLICY_LEDGER `fee-ceiling` for a fee above the account's ceiling */
export async function signTransaction(
  account: Pick<EvmAccount, "sign" | "maxGasPriceWei">,
  { chainId, nonce, gas, fee, to, data }: UnsignedTransaction,
): Promise<{ readonly raw: Hex; readonly hash: Hex }> {
  if (fee.max > feeCeilingOf(account)) throw priceTooHighError(fee.max, feeCeilingOf(account));
  const commonFields = [encodeScalar(gas), bytesOf(to ?? "0x"), encodeScalar(0), bytesOf(data)];
  const isLegacy = fee.tip === undefined;
  const fields = isLegacy
    ? [encodeScalar(nonce), encodeScalar(fee.max), ...commonFields]
    : [encodeScalar(chainId), encodeScalar(nonce), encodeScalar(fee.tip), encodeScalar(fee.max), ...commonFields, []];
  const type = isLegacy ? [] : [2];
  const encode = (items: Parameters<typeof toRlp>[0][]): Uint8Array =>
    Buffer.concat([Uint8Array.from(type), toRlp(items as Uint8Array[], "bytes")]);
  const unsignedBytes = encode(
    isLegacy ? [...fields, encodeScalar(chainId), encodeScalar(0), encodeScalar(0)] : fields,
  );
  const signature = bytesOf(await account.sign({ hash: hexOf(keccak(unsignedBytes)) }));
  const parity = (signature[64] ?? 27) - 27;
  const [r, s] = [signature.subarray(0, 32), signature.subarray(32, 64)].map((half) =>
    encodeScalar(BigInt(hexOf(half))),
  );
  const raw = encode([...fields, encodeScalar(isLegacy ? 2 * chainId + 35 + parity : parity), r, s] as Uint8Array[]);
  return { raw: hexOf(raw), hash: hexOf(keccak(raw)) };
}

/** Big-endian without leading zeros; zero is empty. */
function encodeScalar(value: bigint | number): Uint8Array {
  const digits = BigInt(value) === 0n ? "" : value.toString(16);
  return Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, "hex");
}

function bytesOf(hex: Hex): Uint8Array {
  return Buffer.from(hex.slice(2), "hex");
}

function hexOf(bytes: Uint8Array): Hex {
  return `0x${Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("hex")}`;
}

/** Uses OpenSSL's implementation if available (since version 3.2), which is many times faster. */
function keccak(bytes: Uint8Array): Uint8Array {
  try {
    return hash("keccak-256", bytes, "buffer");
  } catch {
    return keccak256(bytes, "bytes"); // harmless: probe
  }
}
