/**
 * Encodes the receipts and proof files of a batch of new entries, whose shared parts are encoded only once. The verify
 * page does not load this module.
 */
import { CborWriter, encodeCbor, headLength } from "../cose/cbor.ts";
import { coseSign1Tag, type Sign1 } from "../cose/sign1.ts";
import { hashLength } from "../merkle/hash.ts";
import { headerLabels } from "./header-labels.ts";
import { encodeWithInclusion, type SharedReceiptFields } from "./receipt.ts";
import { type Evidence, encodeEvidence } from "./statement-evidence.ts";

/** Makes the receipts of one head. */
export interface ReceiptEncoder {
  encode(index: number, path: readonly Uint8Array[]): Uint8Array;
  /** One receipt for each index and its path. They are views of one buffer, which costs less than a buffer for each. */
  encodeAll(indexes: readonly number[], paths: readonly (readonly Uint8Array[])[]): Uint8Array[];
  /** Writes the receipt as a byte string. */
  write(writer: CborWriter, index: number, path: readonly Uint8Array[]): void;
}

/** Encodes many receipts of one tree head as `encodeReceipt` does; the parts that they share are encoded once. */
export function receiptEncoder(parts: SharedReceiptFields): ReceiptEncoder {
  const { size } = parts;
  const [prefix, suffix] = encodePrefixAndSuffix((inclusion) => encodeWithInclusion(parts, inclusion));

  function proofLength(index: number, { length }: readonly Uint8Array[]): number {
    const hashesLength = length * (headLength(hashLength) + hashLength);
    return headLength(3) + headLength(size) + headLength(index) + headLength(length) + hashesLength;
  }

  function receiptLength(proofBytes: number): number {
    return prefix.length + headLength(proofBytes) + proofBytes + suffix.length;
  }

  function write(writer: CborWriter, index: number, path: readonly Uint8Array[]): void {
    writer.encoded(prefix);
    writer.head(2, proofLength(index, path));
    writer.head(4, 3);
    writer.item(size);
    writer.item(index);
    writer.head(4, path.length);
    for (const hash of path) writer.string(hash);
    writer.encoded(suffix);
  }

  const encodeAll: ReceiptEncoder["encodeAll"] = (indexes, paths) => {
    const pathAt = (position: number): readonly Uint8Array[] => paths[position] as readonly Uint8Array[];
    const length = indexes.reduce(
      (sum, index, position) => sum + receiptLength(proofLength(index, pathAt(position))),
      0,
    );
    const writer = new CborWriter(length);
    return indexes.map((index, position) => {
      const start = writer.length;
      write(writer, index, pathAt(position));
      return writer.bytes.subarray(start, writer.length);
    });
  };

  return {
    encode: (index, path) => encodeAll([index], [path])[0] as Uint8Array,
    encodeAll,
    write(writer, index, path) {
      writer.head(2, receiptLength(proofLength(index, path)));
      write(writer, index, path);
    },
  };
}

/**
 * Writes a proof file with a single receipt, in the same bytes as `encodeProofFile`. `writeReceipt` must write the
 * receipt as a byte string.
 */
export type WriteProofFile = (writer: CborWriter, statement: Sign1, writeReceipt: (writer: CborWriter) => void) => void;

/** Returns a writer for many proof files with the same evidence, which is encoded only once. */
export function createProofFileWriter(evidence: Evidence): WriteProofFile {
  const [prefix, suffix] = encodePrefixAndSuffix((receipt) =>
    encodeCbor(encodeEvidence(evidence).set(headerLabels.receipts, [receipt])),
  );
  return (writer, { protectedBytes, payload, signature }, writeReceipt) => {
    writer.head(6, coseSign1Tag);
    writer.head(4, 4);
    writer.string(protectedBytes);
    writer.encoded(prefix);
    writeReceipt(writer);
    writer.encoded(suffix);
    writer.item(payload);
    writer.string(signature);
  };
}

/**
 * The bytes before and after one byte string in an encoding, for writing many encodings that differ only in that
 * string. The string must not be nested in another byte string, whose length would then vary too.
 */
function encodePrefixAndSuffix(encode: (string: Uint8Array) => Uint8Array): readonly [Uint8Array, Uint8Array] {
  // The two encodings first differ where the byte string begins.
  const withEmpty = encode(new Uint8Array());
  const withOneByte = encode(new Uint8Array(1));
  const offset = withEmpty.findIndex((byte, i) => byte !== withOneByte[i]);
  return [withEmpty.subarray(0, offset), withEmpty.subarray(offset + headLength(0))];
}
