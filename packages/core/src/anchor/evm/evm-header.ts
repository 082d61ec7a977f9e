/**
 * Block headers of Ethereum-family chains (Yellow Paper §4.3.4): 15 fields, and those that later forks appended, up to EIP-7685
 * (Prague) and the two of Amsterdam (EIP-7928, EIP-7843).
 */
import { keccak_256 } from "@noble/hashes/sha3.js";
import { AttestryError, type ErrorCode } from "../../errors.ts";
import { asRlpBytes, asRlpList, asRlpNumber, asRlpScalar, decodeRlp, encodeRlp, type RlpItem } from "./rlp.ts";

export interface EvmHeader {
  readonly parentHash: Uint8Array;
  /** Root of the trie of accounts after this block. */
  readonly stateRoot: Uint8Array;
  readonly number: number;
  /** Whole seconds since 1970, within what a `Date` holds. */
  readonly time: number;
  readonly extraData: Uint8Array;
  /** Since the Merge, `prevRandao`. */
  readonly mixHash: Uint8Array;
  /** All fields in order, unchanged. */
  readonly fields: readonly RlpItem[];
}

/** A header field's name and form: a fixed length in bytes, a whole number of at most `maxBytes`, or any length. */
type HeaderField =
  readonly [name: string, length: number] | readonly [name: string, maxBytes: number, "scalar"] | readonly [string];

const headerFields: readonly HeaderField[] = [
  ["parentHash", 32],
  ["ommersHash", 32],
  ["beneficiary", 20],
  ["stateRoot", 32],
  ["transactionsRoot", 32],
  ["receiptsRoot", 32],
  ["logsBloom", 256],
  ["difficulty", 32, "scalar"],
  ["number", 8, "scalar"],
  ["gasLimit", 8, "scalar"],
  ["gasUsed", 8, "scalar"],
  ["timestamp", 8, "scalar"],
  ["extraData"],
  ["mixHash", 32],
  ["nonce", 8],
  ["baseFeePerGas", 32, "scalar"], // London, EIP-1559
  ["withdrawalsRoot", 32], // Shanghai, EIP-4895
  ["blobGasUsed", 8, "scalar"], // Cancun, EIP-4844
  ["excessBlobGas", 8, "scalar"],
  ["parentBeaconBlockRoot", 32], // Cancun, EIP-4788
  ["requestsHash", 32], // Prague, EIP-7685
  ["blockAccessListHash", 32], // Amsterdam, EIP-7928
  ["slotNumber", 8, "scalar"], // Amsterdam, EIP-7843
];

/** How many fields a header has, by fork. */
const fieldCounts: readonly number[] = [15, 16, 17, 20, 21, 22, 23];

const extraDataIndex = 12;

/** The latest time that a `Date` can hold, in seconds. */
const maxTimeSeconds = 8_640_000_000_000;

/** Parses a header strictly; does not verify it. @throws the given code */
export function parseHeader(header: Uint8Array, code: ErrorCode = "VERIFY_ANCHOR_HEADER"): EvmHeader {
  const items = asRlpList(decodeRlp(header, code), "The header", code);
  if (!fieldCounts.includes(items.length)) {
    throw new AttestryError(code, `The header has ${items.length} fields, which matches no known fork.`);
  }
  for (const [index, item] of items.entries()) checkField(item, headerFields[index] ?? [""], code);
  const fieldBytes = (index: number): Uint8Array => asRlpBytes(items[index], "A field", code);
  const time = asRlpNumber(items[11], "The block's time", code);
  if (time > maxTimeSeconds) throw new AttestryError(code, "The block's time is out of range.");
  return {
    parentHash: fieldBytes(0),
    stateRoot: fieldBytes(3),
    number: asRlpNumber(items[8], "The block's number", code),
    time,
    extraData: fieldBytes(extraDataIndex),
    mixHash: fieldBytes(13),
    fields: items,
  };
}

function checkField(item: RlpItem, [name, length, scalar]: HeaderField, code: ErrorCode): void {
  if (scalar === undefined || length === undefined) asRlpBytes(item, `The header's ${name}`, code, length);
  else asRlpScalar(item, `The header's ${name}`, code, length);
}

/** Keccak-256 of the header, or of the same header with other extra data. */
export function headerHash(header: EvmHeader, extraData: Uint8Array = header.extraData): Uint8Array {
  return keccak_256(encodeRlp(header.fields.with(extraDataIndex, extraData)));
}
