/** Reads a stream in pieces of a chosen length. */
import { maxBoxHeaderLength, readBoxHeader } from "@attestry/core/internal/media";
import type { SourceChunk } from "../segmenter.ts";

export interface ByteReader {
  /** The count of bytes that were taken. */
  readonly offset: number;
  /** Waits for `length` bytes, and returns all that are not taken yet. They are fewer only at the stream's end. */
  peek(length: number): Promise<Uint8Array>;
  /** Takes bytes that `peek` has returned. */
  take(length: number): Uint8Array;
  /** Takes all that is left, as it arrives. */
  rest(): AsyncGenerator<Uint8Array>;
}

export function createByteReader(chunks: AsyncIterable<SourceChunk>): ByteReader {
  const iterator = chunks[Symbol.asyncIterator]();
  let buffer: Uint8Array = new Uint8Array();
  let offset = 0;
  async function peek(length: number): Promise<Uint8Array> {
    const pieces = [buffer];
    for (let total = buffer.length; total < length;) {
      const { done, value } = await iterator.next();
      if (done) break;
      pieces.push(value.bytes);
      total += value.bytes.length;
    }
    if (pieces.length > 1) buffer = Buffer.concat(pieces);
    return buffer;
  }
  function take(length: number): Uint8Array {
    const bytes = buffer.subarray(0, length);
    buffer = buffer.subarray(bytes.length);
    offset += bytes.length;
    return bytes;
  }
  return {
    get offset() {
      return offset;
    },
    peek,
    take,
    async *rest() {
      while ((await peek(1)).length > 0) yield take(buffer.length);
    },
  };
}

/** The header of the MP4 box that follows; undefined if there is none, or if it does not state its length. */
export async function peekBoxHeader(reader: ByteReader): Promise<ReturnType<typeof readBoxHeader>> {
  const box = readBoxHeader(await reader.peek(8)) ?? readBoxHeader(await reader.peek(maxBoxHeaderLength));
  return box?.length === 0 ? undefined : box;
}
