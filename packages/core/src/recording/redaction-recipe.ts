/** What a redactor covered, muted and cut, in the form that the statement signs (docs/format/recording.md, "Recipe"). */
import { asArray, asInteger, asText, type CborValue } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";
import type { RecipeEdit } from "./redaction-edits.ts";

/** Seconds of the recording. */
export interface RecipeRange {
  readonly from: number;
  readonly to: number;
}

/** In shares of the picture as players show it, from 0 to 1, counted from its upper left corner. */
export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface BoxKeyframe extends Rectangle {
  /** Seconds of the recording. */
  readonly at: number;
}

export interface RecipeBox {
  /** Public, like the whole statement. */
  readonly reason: string;
  /** Default: solid. */
  readonly fill?: "solid" | "blur" | undefined;
  /** Seconds. Default: from the beginning, and to the end. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** In ascending order. The box moves evenly between them, and rests before the first and after the last. */
  readonly moments: readonly BoxKeyframe[];
}

export interface RecipeMute extends RecipeRange {
  readonly reason: string;
}

export interface OmittedTrack {
  /** From 1, as in `Recipe.channels`. */
  readonly channel: number;
  readonly kind: "picture" | "sound" | "data";
}

export interface Recipe {
  readonly boxes: readonly RecipeBox[];
  readonly mutes: readonly RecipeMute[];
  /** The seconds to release. Default: all. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly without?: readonly RecipeRange[] | undefined;
  /** The tracks to release, from 1. */
  readonly channels?: readonly number[] | undefined;
  /** The tracks that boxes and mutes apply to. Default: all. */
  readonly changed?: readonly number[] | undefined;
  /** Whether captions and makers' data in the pictures' stream are released. */
  readonly keepsEmbedded?: boolean | undefined;
  /** The person for whom the statement's issuer made it. */
  readonly by?: string | undefined;
  /**
   * Whether the whole file is encoded anew. Times then count from the start of its first track, and on over jumps of its
   * clock. Otherwise they count from a video's first picture.
   */
  readonly isConverted?: boolean | undefined;
  /** The tracks that were encoded anew as a whole, in a file that is not converted. The renderer sets it. */
  readonly reencoded?: readonly number[] | undefined;
  /** How much sound before the first picture is left out. No time of the recipe can name it. The renderer sets it. */
  readonly droppedSeconds?: number | undefined;
  /** The recording's tracks that are not released: not chosen, or not decodable. The renderer sets it. */
  readonly omittedTracks?: readonly OmittedTrack[] | undefined;
  /** What was hidden in a paper's pages, or that another program made the copy. The notary sets it. */
  readonly edits?: readonly RecipeEdit[] | undefined;
}

const code = "MALFORMED_STATEMENT";
/** Times are signed in milliseconds. */
const unitsPerSecond = 1000;
/** Positions are signed in ten-thousandths. */
const unitsPerSide = 10_000;
const trackKinds = ["picture", "sound", "data"] as const;
const limits = { maxItems: 200, maxKeyframes: 1500, maxTimeMs: 1e10 };
export const recipeLimits: Readonly<typeof limits> = limits;

export function recipeToCbor(recipe: Recipe): CborValue {
  const encodeTime = (seconds: number | undefined): CborValue =>
    seconds === undefined ? null : Math.round(seconds * unitsPerSecond);
  const encodeMoment = ({ at, x, y, width, height }: BoxKeyframe): CborValue => {
    const [left = 0, top = 0, right = 0, bottom = 0] = [x, y, x + width, y + height].map((side) =>
      Math.round(side * unitsPerSide),
    );
    return [encodeTime(at), left, top, right - left, bottom - top];
  };
  const { boxes, mutes, from, to, without = [], channels, changed, keepsEmbedded, by } = recipe;
  return [
    boxes.map((box) => [
      box.reason,
      box.fill ?? "solid",
      encodeTime(box.from),
      encodeTime(box.to),
      box.moments.map(encodeMoment),
    ]),
    mutes.map((mute) => [mute.reason, encodeTime(mute.from), encodeTime(mute.to)]),
    [encodeTime(from), encodeTime(to)],
    without.map((cut) => [encodeTime(cut.from), encodeTime(cut.to)]),
    ...[channels, changed].map((numbers) => (numbers === undefined ? null : [...numbers])),
    Number(keepsEmbedded === true),
    by ?? null,
  ];
}

/** The members that have a header of their own, since the format fixes the recipe's length. */
export function encodingToCbor(recipe: Recipe): CborValue | undefined {
  const { isConverted, reencoded = [], droppedSeconds = 0, omittedTracks = [] } = recipe;
  const fields = [Number(isConverted === true), [...reencoded]];
  const droppedMs = Math.round(droppedSeconds * unitsPerSecond);
  const omitted = omittedTracks.map(({ channel, kind }) => [channel, trackKinds.indexOf(kind)]);
  if (omitted.length > 0) return [...fields, droppedMs, omitted];
  if (droppedSeconds > 0) return [...fields, droppedMs];
  return isConverted || reencoded.length > 0 ? fields : undefined;
}

/** @throws MALFORMED_STATEMENT */
export function recipeFromCbor(value: CborValue, encoding: CborValue = [0, []]): Recipe {
  const encodingLength = Array.isArray(encoding) ? Math.min(4, Math.max(2, encoding.length)) : 2;
  const [isConverted, reencodedList, droppedMs = 0, omitted] = parseFields(
    encoding,
    "A recipe's encoding",
    encodingLength,
  );
  const [boxes, mutes, range, without, channels, changed, keepsEmbedded, by] = parseFields(value, "A recipe", 8);
  const parseTrackNumbers = (list: CborValue | undefined): number[] =>
    parseItems(list, "tracks").map((item) => asInteger(item, "A track's number", code, 1));
  const reencoded = parseTrackNumbers(reencodedList);
  const recipe: Recipe = {
    boxes: parseItems(boxes, "boxes").map(parseBox),
    mutes: parseItems(mutes, "muted ranges").map((item) => {
      const [reason, ...ends] = parseFields(item, "A muted range", 3);
      return { reason: asText(reason, "A reason", code), ...parseClosedRange(ends) };
    }),
    ...parseRange(parseFields(range, "The released range", 2)),
    without: parseItems(without, "cuts").map((item) => parseClosedRange(parseFields(item, "A cut", 2))),
    ...(channels !== null && { channels: parseTrackNumbers(channels) }),
    ...(changed !== null && { changed: parseTrackNumbers(changed) }),
    ...(keepsEmbedded !== 0 && { keepsEmbedded: true }),
    ...(by !== null && { by: asText(by, "The redactor's name", code) }),
    ...(isConverted !== 0 && { isConverted: true }),
    ...(reencoded.length > 0 && { reencoded }),
    ...(droppedMs !== 0 && { droppedSeconds: parseTime(droppedMs) }),
    ...(omitted !== undefined && { omittedTracks: parseItems(omitted, "tracks").map(parseOmittedTrack) }),
  };
  if (recipe.boxes.flatMap(({ moments }) => moments).length > limits.maxKeyframes)
    throw new AttestryError(code, `All boxes together have at most ${limits.maxKeyframes} positions.`);
  return recipe;
}

function parseOmittedTrack(value: CborValue): OmittedTrack {
  const [channel, kindIndex] = parseFields(value, "A track", 2);
  const kind = trackKinds[asInteger(kindIndex, "A track's kind", code, 0)];
  if (kind === undefined) throw new AttestryError(code, "A track's kind is unknown.");
  return { channel: asInteger(channel, "A track's number", code, 1), kind };
}

function parseBox(value: CborValue): RecipeBox {
  const [reason, fill, from, to, list] = parseFields(value, "A box", 5);
  if (fill !== "solid" && fill !== "blur") throw new AttestryError(code, "A box's fill is solid or blur.");
  const moments = asArray(list, "A box's positions", code).map((item): BoxKeyframe => {
    const [at, ...sides] = parseFields(item, "A box's position", 5);
    const [x = 0, y = 0, width = 0, height = 0] = sides.map((side) => asInteger(side, "A box's position", code, 0));
    if (width === 0 || height === 0 || Math.max(x + width, y + height) > unitsPerSide)
      throw new AttestryError(code, "A box has a width and a height, and lies within the picture.");
    return {
      at: parseTime(at),
      x: x / unitsPerSide,
      y: y / unitsPerSide,
      width: width / unitsPerSide,
      height: height / unitsPerSide,
    };
  });
  if (moments.length === 0 || moments.some(({ at }, index) => at <= (moments[index - 1]?.at ?? -1)))
    throw new AttestryError(code, "A box has at least one position, and each is later than the one before.");
  return { reason: asText(reason, "A reason", code), fill, ...parseRange([from, to]), moments };
}

function parseRange([from, to]: readonly (CborValue | undefined)[]): Partial<RecipeRange> {
  const range = { ...(from !== null && { from: parseTime(from) }), ...(to !== null && { to: parseTime(to) }) };
  if ((range.to ?? limits.maxTimeMs) - (range.from ?? 0) < 0.0095)
    throw new AttestryError(code, "A range ends at least a hundredth of a second after it begins.");
  return range;
}

function parseClosedRange([from, to]: readonly (CborValue | undefined)[]): RecipeRange {
  return { from: parseTime(from), to: parseTime(to), ...parseRange([from, to]) };
}

function parseTime(value: CborValue | undefined): number {
  const time = asInteger(value, "A time", code, 0);
  if (time > limits.maxTimeMs) throw new AttestryError(code, "A time is too large.");
  return time / unitsPerSecond;
}

function parseFields(value: CborValue | undefined, label: string, count: number): readonly CborValue[] {
  const list = asArray(value, label, code);
  if (list.length !== count) throw new AttestryError(code, `${label} has ${count} members.`);
  return list;
}

function parseItems(value: CborValue | undefined, label: string): readonly CborValue[] {
  const list = asArray(value, `The list of ${label}`, code);
  if (list.length > limits.maxItems) throw new AttestryError(code, `A recipe has at most ${limits.maxItems} ${label}.`);
  return list;
}
