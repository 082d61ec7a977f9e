/**
 * The NAL units of H.264 (§7.3.1, Annex B) and H.265 (§7.3.1), and their forms in MP4 (ISO 14496-15). Containers add,
 * move and repeat some units; this module undoes that, so that a frame is the same in each of them.
 */
import { concatBytes, decodeHex, encodeHex, equalBytes } from "../bytes.ts";
import { type EntryPointKind, type FramePayload, readUintBE, UnreadableError } from "./media.ts";

export type NalCodec = "h264" | "h265";

const nalUnitTypes = {
  h264: { sequenceSet: 7, pictureSet: 8, delimiter: 9, settings: [7, 8, 13], lastSlice: 5 },
  h265: { sequenceSet: 33, pictureSet: 34, delimiter: 35, settings: [32, 33, 34], lastSlice: 31 },
};
/** H.265 Table 7-1: a key frame after a cut (BLA_W_LP), and the same frame without the cut (CRA_NUT). */
const brokenLinkType = 16;
const cleanRandomAccessType = 21;
const maxSettings = 512;

function typeOf(codec: NalCodec, unit: Uint8Array): number {
  return codec === "h264" ? (unit[0] as number) & 31 : ((unit[0] as number) >> 1) & 63;
}

/** The parameter sets, and the bytes of each unit's length, in an `avcC` or `hvcC` box (ISO 14496-15 §5.3.3, §8.3.3). */
export function parseNalConfiguration(
  codec: NalCodec,
  record: Uint8Array,
): { readonly settings: readonly Uint8Array[]; readonly lengthSize: number } {
  const units: Uint8Array[] = [];
  let offset = codec === "h264" ? 5 : 23;
  const readNumber = (length: number): number => {
    offset += length;
    return readUintBE(record, offset - length, length);
  };
  const readUnits = (count: number): void => {
    for (let remaining = count; remaining > 0; remaining--) {
      const length = readNumber(2);
      if (offset + length > record.length) throw new UnreadableError();
      units.push(trimTrailingZeros(record.subarray(offset, offset + length)));
      offset += length;
    }
  };
  if (codec === "h264") for (const mask of [31, 255]) readUnits(readNumber(1) & mask);
  else for (let arrays = readUintBE(record, 22, 1); arrays > 0; arrays--) readUnits(readNumber(3) & 0xffff);
  const settings = units.filter(
    (unit) => unit.length > 0 && nalUnitTypes[codec].settings.includes(typeOf(codec, unit)),
  );
  return { settings: mergeSettings(codec, [], settings), lengthSize: lengthSizeOf(codec, record) };
}

/** The bytes of each unit's length, by such a box; the usual four without one. */
export function lengthSizeOf(codec: NalCodec, record: Uint8Array | undefined): number {
  return ((record?.[codec === "h264" ? 4 : 21] ?? 3) & 3) + 1;
}

/** A sample's length-prefixed NAL units, as far as it has them. The last may be cut short. */
export function splitByLengthLeniently(sample: Uint8Array, lengthSize: number): Uint8Array[] {
  return walkLengths(sample, lengthSize).units;
}

/** Splits a sample into its length-prefixed NAL units. Undefined if the lengths do not add up to the sample. */
export function splitByLength(sample: Uint8Array, lengthSize: number): Uint8Array[] | undefined {
  const { units, end } = walkLengths(sample, lengthSize);
  return end === sample.length ? units : undefined;
}

function walkLengths(sample: Uint8Array, lengthSize: number): { readonly units: Uint8Array[]; readonly end: number } {
  const units: Uint8Array[] = [];
  let end = 0;
  while (end + lengthSize <= sample.length) {
    const start = end + lengthSize;
    end = start + readUintBE(sample, end, lengthSize);
    units.push(sample.subarray(start, end));
  }
  return { units, end };
}

/** Splits a byte stream into NAL units. Undefined if it has no start code, or anything but zeros before the first. */
export function splitByStartCode(stream: Uint8Array): Uint8Array[] | undefined {
  const units: Uint8Array[] = [];
  let start = -1;
  for (let offset = 2; offset < stream.length;) {
    const byte = stream[offset] as number;
    if (byte === 0) offset += 1;
    else if (byte === 1 && stream[offset - 1] === 0 && stream[offset - 2] === 0) {
      if (start >= 0) units.push(stream.subarray(start, offset - 2));
      else if (stream.subarray(0, offset).some((leadingByte) => leadingByte !== 0)) return undefined;
      start = offset + 1;
      offset += 3;
    } else offset += 3;
  }
  return start < 0 ? undefined : [...units, stream.subarray(start)];
}

/**
 * Turns the samples of a track, in decoding order, into frames.
 * @param initial the parameter sets in the container's header
 */
export function createNalReader(
  codec: NalCodec,
  initial: readonly Uint8Array[],
): (sample: Uint8Array, storedUnits: readonly Uint8Array[] | undefined) => FramePayload {
  const { delimiter, settings: settingTypes, lastSlice } = nalUnitTypes[codec];
  let settings = initial;
  return (sample, storedUnits) => {
    // A damaged sample gets an empty unit in front. No intact frame has one, so the sample can never pass for an intact
    // frame.
    if (storedUnits === undefined) return { entryPoint: "none", settings, units: [new Uint8Array(), sample] };
    const units: Uint8Array[] = [];
    const parameterSets: Uint8Array[] = [];
    let entryPoint: EntryPointKind | undefined;
    for (const unit of storedUnits.map(trimTrailingZeros)) {
      const type = typeOf(codec, unit);
      if (unit.length === 0 || (type === delimiter && unit.length <= 3) || isEncoderNote(codec, unit)) continue;
      if (entryPoint === undefined && settingTypes.includes(type)) parameterSets.push(unit);
      else units.push(unit);
      if (entryPoint === undefined && type <= lastSlice) entryPoint = entryPointOf(codec, unit, units);
    }
    if (parameterSets.length > 0) {
      const next = mergeSettings(codec, settings, parameterSets);
      if (!isSameSettings(next, settings)) settings = next;
    }
    return { entryPoint: settings.length === 0 ? "none" : (entryPoint ?? "none"), settings, units };
  };
}

export function isSameSettings(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  return a === b || (a.length === b.length && a.every((unit, index) => equalBytes(unit, b[index] as Uint8Array)));
}

/**
 * Adds `parameterSets`. If they include both a sequence and a picture set, they replace all earlier ones.
 */
function mergeSettings(
  codec: NalCodec,
  previous: readonly Uint8Array[],
  parameterSets: readonly Uint8Array[],
): Uint8Array[] {
  const hasUnitOfType = (type: number): boolean => parameterSets.some((unit) => typeOf(codec, unit) === type);
  const combined = [
    ...(hasUnitOfType(nalUnitTypes[codec].sequenceSet) && hasUnitOfType(nalUnitTypes[codec].pictureSet)
      ? []
      : previous),
    ...parameterSets,
  ];
  if (combined.length > maxSettings) throw new UnreadableError();
  const isNew = (unit: Uint8Array): boolean => parameterSets.includes(unit);
  return combined
    .filter(
      (unit, index) =>
        !combined.some((later, laterIndex) => laterIndex > index && isNew(later) && equalBytes(unit, later)),
    )
    .map((unit) => (isNew(unit) ? Uint8Array.from(unit) : unit))
    .sort((a, b) => typeOf(codec, a) - typeOf(codec, b));
}

/** Removes a unit's trailing zeros, with which a byte stream may pad it (H.264 §B.1.1). */
function trimTrailingZeros(unit: Uint8Array): Uint8Array {
  let length = unit.length;
  while (length > 0 && unit[length - 1] === 0) length -= 1;
  return length === unit.length ? unit : unit.subarray(0, length);
}

/** @param units those of the frame up to its first slice */
function entryPointOf(codec: NalCodec, slice: Uint8Array, units: readonly Uint8Array[]): EntryPointKind {
  const type = typeOf(codec, slice);
  if (codec === "h265") {
    if (type === cleanRandomAccessType) return "open";
    return type >= brokenLinkType && type <= 20 ? "clean" : "none";
  }
  if (type === 5) return "clean";
  // An intra slice (§7.3.3: first_mb_in_slice 0, slice_type 2 or 7) at a recovery point (§D.1.8).
  const isIntra = (slice[1] ?? 0) >> 4 === 0b1011 || slice[1] === 0b1000_1000;
  return isIntra && units.some(hasRecoveryPoint) ? "open" : "none";
}

function hasRecoveryPoint(unit: Uint8Array): boolean {
  if (typeOf("h264", unit) !== 6) return false;
  for (let offset = 1; offset + 1 < unit.length; offset += 2 + (unit[offset + 1] as number))
    if (unit[offset] === 6) return true;
  return false;
}

/** The UUIDs of the notes that x264, x265 and Apple's encoder write about themselves. */
const encoderUuids = [
  "dc45e9bde6d948b7962cd820d923eeef",
  "2ca2de09b51747dbbb55a4fe7fc2fc4e",
  "47564adc5c4c433f94efc5113cd143a8",
];

/**
 * Whether the unit has data that decoding does not need, and that may be captions, a position or the device's name: user
 * data (H.264 §D.1.6, §D.1.7) other than an encoder's note or HDR10+, or a type that the standard leaves to makers.
 */
export function hasUserData(codec: NalCodec, unit: Uint8Array): boolean {
  const type = typeOf(codec, unit);
  if (codec === "h264" ? type === 0 || type >= 24 : type >= 48 && type < 62) return true; // 62, 63: Dolby Vision
  if (codec === "h264" ? type !== 6 : type !== 39 && type !== 40) return false;
  const bytes = unit.filter((byte, index) => byte !== 3 || unit[index - 1] !== 0 || unit[index - 2] !== 0);
  let offset = codec === "h264" ? 1 : 2;
  const readNumber = (): number => {
    let sum = 0;
    while (bytes[offset] === 255) sum += bytes[offset++] as number;
    return sum + (bytes[offset++] ?? 0);
  };
  while (offset + 2 < bytes.length) {
    const kind = readNumber();
    const length = readNumber();
    const start = encodeHex(bytes.subarray(offset, offset + 16));
    if (kind === 4 ? !start.startsWith("b5003c") : kind === 5 && !encoderUuids.includes(start)) return true;
    offset += length;
  }
  return false;
}

const x265Uuid = decodeHex("2ca2de09b51747dbbb55a4fe7fc2fc4e");

/** Whether the unit is x265's note of its version and options. Remuxers copy it from the header into each key frame. */
function isEncoderNote(codec: NalCodec, unit: Uint8Array): boolean {
  if (codec !== "h265" || typeOf(codec, unit) !== 39 || unit[2] !== 5) return false;
  let offset = 3;
  while (unit[offset] === 255) offset += 1;
  const text = unit.subarray(offset + 17, -1);
  const isAlone = (offset - 3) * 255 + (unit[offset] ?? 0) === 16 + text.length;
  return isAlone && equalBytes(unit.subarray(offset + 1, offset + 17), x265Uuid) && text.every((byte) => byte >= 32);
}

/**
 * Marks an open key frame of H.265 as following a cut, so that decoders skip the frames that refer to what was cut
 * (§8.1.3). Only the type of its slices changes.
 */
export function markAsAfterCut(units: readonly Uint8Array[]): readonly Uint8Array[] {
  return changeUnitType(units, cleanRandomAccessType, brokenLinkType);
}

/** Undoes `markAsAfterCut`. */
export function removeCutFlag(units: readonly Uint8Array[]): readonly Uint8Array[] {
  return changeUnitType(units, brokenLinkType, cleanRandomAccessType);
}

function changeUnitType(units: readonly Uint8Array[], from: number, to: number): readonly Uint8Array[] {
  return units.map((unit) =>
    unit.length > 0 && typeOf("h265", unit) === from
      ? concatBytes(Uint8Array.of(((unit[0] as number) & 0x81) | (to << 1)), unit.subarray(1))
      : unit,
  );
}
