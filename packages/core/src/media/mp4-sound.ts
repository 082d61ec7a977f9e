/**
 * Sound whose tables count single samples and not frames: uncompressed sound, and ADPCM (QuickTime File Format, "Sound
 * Sample Descriptions").
 */
import { type Box, boxesIn, requireSingleBox } from "./boxes.ts";
import { ifReadable, type Pcm, pcmOf, readUintBE, UnreadableError } from "./media.ts";

/** Compressed sound in blocks of one size. Each block is a frame. */
interface AdpcmBlocks {
  readonly samples: number;
  /** Bytes of one block, for all channels together. */
  readonly bytes: number;
}

/** Undefined unless the description is of version 1, and declares a fixed compression. @throws UnreadableError */
export function blocksOf({ type, body }: Box): AdpcmBlocks | undefined {
  const isAdpcm = ["ima4", "ms\0\x02", "ms\0\x11"].includes(type);
  if (!isAdpcm || readUintBE(body, 8, 2) !== 1 || readUintBE(body, 20, 2) !== 0) return undefined;
  const samples = readUintBE(body, 28, 4);
  const bytes = readUintBE(body, 36, 4);
  return samples > 1 && bytes > 0 ? { samples, bytes } : undefined;
}

/** The bits of one channel's sample, for the types that fix them. A description often says 16 nevertheless. */
const fixedBits: ReadonlyMap<string, number> = new Map([
  ["ulaw", 8],
  ["alaw", 8],
  ["in24", 24],
  ["in32", 32],
  ["fl32", 32],
  ["fl64", 64],
]);
/** The types of uncompressed sound whose description gives the bits. */
const plainTypes = new Set(["twos", "sowt", "raw ", "NONE", "lpcm", "\0\0\0\0"]);
/** Where the bits are in the body of `stsd`: after its own fields, the entry's header, and 18 bytes of the entry. */
const bitsOffset = 8 + 8 + 18;

/** The bytes of one sample of all channels, as a player takes them. Undefined for other types. */
function knownSampleBytesOf({ type, body }: Box): number | undefined {
  // ISO 23003-5 §5.1 gives the bits in a box of their own.
  if (type === "ipcm" || type === "fpcm")
    return (readUintBE(body, 16, 2) * readUintBE(requireSingleBox(body.subarray(28), "pcmC"), 5, 1)) / 8;
  if (!fixedBits.has(type) && !plainTypes.has(type)) return undefined;
  const version = readUintBE(body, 8, 2);
  if (version === 1 && plainTypes.has(type)) return readUintBE(body, 36, 4) || undefined;
  const isVersion2 = version === 2;
  const channels = isVersion2 ? readUintBE(body, 40, 4) : readUintBE(body, 16, 2);
  const bits = fixedBits.get(type) ?? (isVersion2 ? readUintBE(body, 48, 4) : readUintBE(body, 18, 2));
  return (channels * bits) / 8;
}

/**
 * The body of `stsd` with the true bits of a sample, if the size of the samples depends on wrong ones. Otherwise
 * undefined. The corrected description is signed and written into clips, so that a reader who believes it reads those
 * rightly.
 * @param sizes the body of `stsz`
 * @throws UnreadableError
 */
export function correctSampleBits(description: Uint8Array, sizes: Uint8Array): Uint8Array | undefined {
  const [entry] = boxesIn(description.subarray(8));
  const bits = entry && fixedBits.get(entry.type);
  if (entry === undefined || bits === undefined || readUintBE(sizes, 4, 4) !== 1) return undefined;
  const hasShortHeader = readUintBE(description, 8, 4) !== 1;
  if (!hasShortHeader || readUintBE(entry.body, 8, 2) !== 0 || readUintBE(entry.body, 18, 2) === bits) return undefined;
  const corrected = Uint8Array.from(description);
  corrected.set([0, bits], bitsOffset);
  return corrected;
}

export interface SampleGrouping {
  readonly pcm?: Pcm | undefined;
  /** Set for ADPCM whose tables count single samples. */
  readonly blocks?: AdpcmBlocks | undefined;
  /** Whether players may take another size for a sample than we do. */
  readonly hasDoubtfulSize?: boolean | undefined;
}

/**
 * How the samples of the tables form frames. With neither `pcm` nor `blocks`, each is a frame itself.
 * @param durations the body of `stts`
 * @param sizes the body of `stsz`
 * @throws UnreadableError
 */
export function sampleGroupingOf(
  entry: Box,
  durations: Uint8Array,
  sizes: Uint8Array,
  timescale: number,
): SampleGrouping {
  const { body } = entry;
  const size = readUintBE(sizes, 4, 4);
  const knownBytes = ifReadable(() => knownSampleBytesOf(entry));
  if (size === 0 || readUintBE(durations, 4, 4) !== 1 || readUintBE(durations, 12, 4) !== 1)
    return { hasDoubtfulSize: size === 1 && knownBytes !== 1 };
  if (size > 1) return { pcm: pcmOf(timescale, size), hasDoubtfulSize: knownBytes !== size };
  // Old QuickTime files give 1 as the size, and the true one in the description.
  const blocks = blocksOf(entry);
  if (blocks !== undefined) return { blocks };
  const isExtended = readUintBE(body, 8, 2) === 1;
  const bytesPerSample = isExtended ? readUintBE(body, 36, 4) : (readUintBE(body, 16, 2) * readUintBE(body, 18, 2)) / 8;
  if ((isExtended && readUintBE(body, 28, 4) !== 1) || !Number.isInteger(bytesPerSample) || bytesPerSample < 1)
    throw new UnreadableError();
  return { pcm: pcmOf(timescale, bytesPerSample), hasDoubtfulSize: knownBytes !== bytesPerSample };
}
