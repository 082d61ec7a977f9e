/**
 * A ring buffer in shared memory, so that two threads can use a file that is read only once. One thread reads the file
 * into the ring from beginning to end, and the other takes the ranges that it needs from the ring.
 */
import { readSync } from "node:fs";

export interface RingBuffer {
  readonly bytes: Uint8Array;
  /** Two counters: how many blocks were read, and the index of the first block that is still needed. */
  readonly counters: Int32Array;
}

const blockLength = 512 * 1024;
const slotCount = 12;
const ringLength = slotCount * blockLength;
/** Extra bytes after the last slot. Data that wraps around is copied there, so that it is contiguous. */
const overflowBytes = 1024 * 1024;
const filledCounter = 0;
const neededCounter = 1;
const pastLastBlock = 2 ** 31 - 1;

export function createRingBuffer(): RingBuffer {
  const bytes = new Uint8Array(new SharedArrayBuffer(ringLength + overflowBytes));
  return { bytes, counters: new Int32Array(new SharedArrayBuffer(8)) };
}

function setCounter({ counters }: RingBuffer, counter: number, value: number): void {
  Atomics.store(counters, counter, value);
  Atomics.notify(counters, counter);
}

/** Reads the file through the ring. It blocks its thread while the ring is full. */
export function* fillRing(ring: RingBuffer, descriptor: number, size: number): Generator<Uint8Array> {
  const { bytes, counters } = ring;
  for (let block = 0; block * blockLength < size; block++) {
    for (
      let firstNeededBlock = Atomics.load(counters, neededCounter);
      block - firstNeededBlock >= slotCount;
      firstNeededBlock = Atomics.load(counters, neededCounter)
    )
      Atomics.wait(counters, neededCounter, firstNeededBlock);
    const slot = bytes
      .subarray((block % slotCount) * blockLength)
      .subarray(0, Math.min(blockLength, size - block * blockLength));
    for (let offset = 0; offset < slot.length;) {
      const count = readSync(descriptor, slot, offset, slot.length - offset, block * blockLength + offset);
      if (count === 0) throw new RangeError("The file has become shorter.");
      offset += count;
    }
    setCounter(ring, filledCounter, block + 1);
    yield slot;
  }
}

/**
 * The bytes from `from` up to `to`, valid until the next call; earlier bytes are released. Undefined if the ring no
 * longer has them, or cannot hold them in one piece.
 * @param failure rejects if the thread that fills the ring fails
 */
export async function readFromRing(
  ring: RingBuffer,
  from: number,
  to: number,
  failure: Promise<unknown>,
): Promise<Uint8Array | undefined> {
  const { bytes, counters } = ring;
  const firstBlock = Math.floor(from / blockLength);
  const endBlock = Math.ceil(to / blockLength);
  if (firstBlock < Atomics.load(counters, neededCounter) || endBlock - firstBlock > slotCount) return undefined;
  setCounter(ring, neededCounter, firstBlock);
  for (
    let count = Atomics.load(counters, filledCounter);
    count < endBlock;
    count = Atomics.load(counters, filledCounter)
  )
    await Promise.race([Atomics.waitAsync(counters, filledCounter, count).value, failure]);
  const start = from % ringLength;
  const stop = start + to - from;
  if (stop > bytes.length) return undefined;
  if (stop > ringLength) bytes.copyWithin(ringLength, 0, stop - ringLength);
  return bytes.subarray(start, stop);
}

/** Lets the reading thread run to the end of the file. */
export function releaseRing(ring: RingBuffer): void {
  setCounter(ring, neededCounter, pastLastBlock);
}
