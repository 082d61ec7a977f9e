/**
 * Anchor proofs of Hyperledger Fabric: the block with the transaction that stored a log's checkpoint, the orderers'
 * signatures, and the channel's configurations, from the first to the one that was in force.
 */
import { asArray, asBytes, asInteger, asMap, asText, type CborValue, decodeCbor, encodeCbor } from "../../cose/cbor.ts";
import { AttestryError } from "../../errors.ts";
import { compressToPieces, createDecompressor } from "./compress-configurations.ts";
import type { FabricBlock } from "./fabric-block.ts";

export interface FabricAnchor {
  readonly kind: "fabric";
  readonly channel: string;
  readonly chaincode: string;
  /** The log's origin, as its checkpoints name it. */
  readonly origin: string;
  /** Tree size, at least 1. */
  readonly size: number;
  /** 32 bytes. */
  readonly rootHash: Uint8Array;
  /** Configuration blocks of the channel, oldest first, not necessarily all; the last was in force when the block was made. */
  readonly configurations: readonly FabricBlock[];
  /** The block with all its transactions. All are needed, because the header has a single hash over them. */
  readonly block: FabricBlock;
  /** Which of the block's transactions stored the checkpoint, from 0. */
  readonly transaction: number;
}

const errorCode = "MALFORMED_ANCHOR";

/** The size limit of an anchor, so that a proof file with several anchors stays below the limit for proof files. */
const maxFabricAnchorLength: number = 1024 * 1024;

/**
 * An anchor of more bytes than this is compressed (`compressToPieces`). Smaller ones stay uncompressed, since a writer
 * uses the simplest form that fits (docs/format/versions.md).
 */
const maxUncompressedLength = 150_000;

const memberNames = [
  "kind",
  "channel",
  "chaincode",
  "origin",
  "size",
  "root-hash",
  "configurations",
  "block",
  "transaction",
];

/**
 * Encodes the anchor as deterministic CBOR: a map with a text key for each member. Above 150 kB its configurations are
 * packed, and its `kind` is "fabric-2".
 * @throws MALFORMED_ANCHOR for what `parseFabricAnchor` refuses
 */
export function encodeFabricAnchor(anchor: FabricAnchor): Uint8Array {
  const { configurations } = anchor;
  const uncompressed = configurations.map((block) => blockToCbor(block));
  let bytes = encodeAs(anchor, anchor.kind, uncompressed);
  if (bytes.length > maxUncompressedLength) {
    const pieces = compressToPieces(configurations.flatMap(({ transactions }) => transactions));
    const packed = configurations.map((block) => blockToCbor(block, pieces.splice(0, block.transactions.length)));
    bytes = encodeAs(anchor, "fabric-2", packed);
  }
  parseFabricAnchor(bytes);
  return bytes;
}

function encodeAs(anchor: FabricAnchor, kind: string, configurations: CborValue[]): Uint8Array {
  const { channel, chaincode, origin, size, rootHash, block, transaction } = anchor;
  const values = [kind, channel, chaincode, origin, size, rootHash, configurations, blockToCbor(block), transaction];
  return encodeCbor(new Map(memberNames.map((member, index) => [member, values[index] ?? null])));
}

function blockToCbor(block: FabricBlock, transactions: CborValue[] = [...block.transactions]): CborValue {
  const signaturePairs = block.signatures.map(({ header, signature }) => [header, signature]);
  return [block.number, block.previousHash, transactions, block.metadata, signaturePairs];
}

/** Reads an anchor proof strictly; does not verify it. @throws MALFORMED_ANCHOR */
export function parseFabricAnchor(bytes: Uint8Array): FabricAnchor {
  if (bytes.length > maxFabricAnchorLength)
    throw new AttestryError(errorCode, `The anchor has more than ${maxFabricAnchorLength} bytes.`);
  const map = asMap(decodeCbor(bytes, { code: errorCode }), "The anchor", errorCode);
  const kind = map.get("kind");
  if (kind !== "fabric" && kind !== "fabric-2")
    throw new AttestryError(errorCode, "The anchor is not from a Fabric channel.");
  if (map.size !== memberNames.length || !memberNames.every((member) => map.has(member))) {
    throw new AttestryError(errorCode, `The members of an anchor are ${memberNames.join(", ")}.`);
  }
  const configurations = asArray(map.get("configurations"), "The configurations", errorCode);
  if (configurations.length === 0)
    throw new AttestryError(errorCode, "The anchor has no configuration of its channel.");
  const readTransaction = kind === "fabric" ? asTransaction : createDecompressor();
  return {
    kind: "fabric",
    channel: asText(map.get("channel"), "The channel", errorCode),
    chaincode: asText(map.get("chaincode"), "The chaincode", errorCode),
    origin: asText(map.get("origin"), "The origin", errorCode),
    size: asInteger(map.get("size"), "The tree size", errorCode, 1),
    rootHash: asBytes(map.get("root-hash"), "The root hash", errorCode, 32),
    configurations: configurations.map((block) => asBlock(block, "A configuration block", readTransaction)),
    block: asBlock(map.get("block"), "The block"),
    transaction: asInteger(map.get("transaction"), "The transaction's number", errorCode, 0),
  };
}

const asTransaction = (value: CborValue): Uint8Array => asBytes(value, "A transaction", errorCode);

function asBlock(value: CborValue | undefined, label: string, readTransaction = asTransaction): FabricBlock {
  const [number, previousHash, transactions, metadata, signatures, ...extraItems] = asArray(value, label, errorCode);
  if (extraItems.length > 0) throw new AttestryError(errorCode, `${label} has more than five parts.`);
  const hash = asBytes(previousHash, `${label}'s previous hash`, errorCode);
  if (hash.length !== 32 && hash.length !== 0)
    throw new AttestryError(errorCode, `${label}'s previous hash does not have 32 bytes.`);
  return {
    number: asInteger(number, `${label}'s number`, errorCode, 0),
    previousHash: hash,
    transactions: asArray(transactions, `${label}'s transactions`, errorCode).map(readTransaction),
    metadata: asBytes(metadata, `${label}'s metadata`, errorCode),
    signatures: asArray(signatures, `${label}'s signatures`, errorCode).map((pair) => {
      const [header, signature, ...rest] = asArray(pair, "A signature", errorCode);
      if (rest.length > 0) throw new AttestryError(errorCode, "A signature has more than two parts.");
      return {
        header: asBytes(header, "A signature's header", errorCode),
        signature: asBytes(signature, "A signature", errorCode),
      };
    }),
  };
}
