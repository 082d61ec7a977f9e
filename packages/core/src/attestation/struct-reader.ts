/** Reads the fixed structures that hardware writes. */
import { AttestryError } from "../errors.ts";

export class StructReader {
  readonly #bytes: Uint8Array;
  readonly #isLittleEndian: boolean;
  readonly #label: string;
  #offset = 0;

  /** @param label the structure's name in error messages: "The quote" */
  constructor(bytes: Uint8Array, label: string, order: "little-endian" | "big-endian" = "little-endian") {
    this.#bytes = bytes;
    this.#label = label;
    this.#isLittleEndian = order === "little-endian";
  }

  get offset(): number {
    return this.#offset;
  }

  /** @throws MALFORMED_EVIDENCE when fewer are left */
  bytes(length: number): Uint8Array {
    const end = this.#offset + length;
    if (end > this.#bytes.length) throw malformedAttestationError(`${this.#label} is truncated.`);
    const part = this.#bytes.subarray(this.#offset, end);
    this.#offset = end;
    return part;
  }

  u8(): number {
    return this.#view(1).getUint8(0);
  }

  u16(): number {
    return this.#view(2).getUint16(0, this.#isLittleEndian);
  }

  u32(): number {
    return this.#view(4).getUint32(0, this.#isLittleEndian);
  }

  /** Bytes with their length in two bytes before them. */
  bytesWithU16Length(): Uint8Array {
    return this.bytes(this.u16());
  }

  /** Bytes with their length in four bytes before them. */
  bytesWithU32Length(): Uint8Array {
    return this.bytes(this.u32());
  }

  expectEnd(): void {
    if (this.#offset !== this.#bytes.length) throw malformedAttestationError(`${this.#label} has trailing bytes.`);
  }

  #view(length: number): DataView {
    const part = this.bytes(length);
    return new DataView(part.buffer, part.byteOffset, length);
  }
}

export function malformedAttestationError(message: string, cause?: unknown): AttestryError {
  return new AttestryError("MALFORMED_EVIDENCE", message, { cause });
}
