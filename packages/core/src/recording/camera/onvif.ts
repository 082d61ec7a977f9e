/**
 * ONVIF Media Signing: the camera puts messages into the video (SEI, "user data unregistered") that have a hash of each slice of a group of pictures.
 * A message is signed with its certificate's key, or its own hash is in a later one that is. The hash of a group's first slice is K = SHA-256(slice),
 * that of the others SHA-256(K ‖ SHA-256(slice)), that of a message SHA-256(message).
 */
import { concatBytes, equalBytes } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { type Certificate, parseCertificate } from "../../x509/certificate.ts";
import { parsePemCertificates } from "../../x509/pem.ts";
import { isSignedWith } from "../../x509/signature.ts";
import { type Message, readMessage } from "./onvif-message.ts";
import type { Video } from "./video.ts";

/** The most slices between two signatures. No camera has more; past this limit, the oldest slices count as unsigned. */
const mostOpen = 20_000;
/** How many start positions are tried when searching for a group of pictures. */
const mostTries = 1000;
/**
 * Limits failed hash comparisons, so that a crafted video cannot take forever. A video reaches the limit only if
 * thousands of slices are missing.
 */
const mostInVain = 10_000_000;

export interface OnvifResult {
  /** The number of signed messages, and of those with a valid signature. */
  readonly signatures: number;
  readonly good: number;
  readonly frames: number;
  /** The number of slices. Each frame has one or more. */
  readonly slices: number;
  /** Slices that match a valid signature, in its order. */
  readonly asSigned: number;
  /** Signed slices that are missing, changed or moved. */
  readonly missing: number;
  /** Slices that are not signed, between others that are. */
  readonly added: number;
  /** Groups of pictures that are missing entirely between others: the signed numbers skip them. */
  readonly missingGroups: number;
  /** The camera's certificate chain, its own certificate first; empty when it does not parse. */
  readonly chain: readonly Certificate[];
}

/** A slice or a message that no signature has covered yet. */
interface Open {
  /** Its position among all of them. */
  readonly at: number;
  readonly hash: Uint8Array;
  /** SHA-256 of the unit itself. */
  readonly own: Uint8Array;
  readonly message: Message | undefined;
}

/** Undefined when the video has no such messages: the search stops after `patience` slices without one. */
export async function checkOnvif({ codec, units }: Video, patience = 500): Promise<OnvifResult | undefined> {
  let open: Open[] = [];
  let chain: readonly Certificate[] = [];
  let first: Uint8Array = new Uint8Array();
  let last: number | undefined;
  let [count, between] = [0, 0];
  /** The start and end of the signed range. */
  let [from, to] = [Number.POSITIVE_INFINITY, -1];
  const effort = { left: mostInVain };
  const result = { signatures: 0, good: 0, frames: 0, slices: 0, asSigned: 0, missing: 0, missingGroups: 0 };

  /**
   * Returns the numbers of the groups that the message vouches for: its own, and those of the messages that it has the
   * hashes of.
   */
  function accept({ general, hashes }: Message): number[] {
    const { missing, found, left } =
      hashes.length > 0 ? findEach(hashes, open, effort) : findGroup(general, open, effort);
    open = left;
    from = Math.min(from, found[0]?.at ?? from);
    to = Math.max(to, found.at(-1)?.at ?? to);
    result.missing += missing;
    result.asSigned += found.filter(({ message }) => message === undefined).length;
    const earlier = found.flatMap(({ message }) => (message === undefined ? [] : accept(message)));
    return general === undefined ? earlier : [...earlier, general.group];
  }

  for await (const padded of units) {
    const unit = withoutPadding(padded);
    const kind = kindOf(unit, codec);
    const message = kind === "message" ? readMessage(unit, codec === "H.264" ? 1 : 2) : undefined;
    if (message?.signature === undefined) {
      const hash = sha256(message?.covered ?? unit);
      if (message !== undefined) open.push({ at: count++, hash, own: hash, message });
      if (kind !== "first" && kind !== "slice") continue;
      result.slices += 1;
      if (beginsFrame(unit, codec)) result.frames += 1;
      if (result.signatures === 0 && result.slices > patience) return undefined;
      if (kind === "first") first = hash;
      const signed = kind === "first" ? hash : sha256(concatBytes(first, hash));
      open.push({ at: count++, hash: signed, own: hash, message: undefined });
      if (open.length > mostOpen) open = open.slice(mostOpen / 2);
      continue;
    }
    result.signatures += 1;
    if (message.certificates !== undefined) chain = readChain(message.certificates);
    const key = chain[0]?.subjectKey;
    const signed = { signed: message.covered, signature: message.signature };
    const isGood = key !== undefined && (await isSignedWith(key, signed, { name: "ECDSA", hash: "SHA-256" })) === true;
    if (!isGood) continue;
    result.good += 1;
    const groups = accept(message);
    between += open.filter(({ at }) => at > from && at < to).length;
    open = open.filter(({ at }) => at > to);
    for (const group of groups.sort((a, b) => a - b)) {
      if (last !== undefined && group > last + 1) result.missingGroups += group - last - 1;
      last = group;
    }
  }
  const added = Math.max(0, between - result.missing); // a changed slice appears both as missing and as added
  return result.signatures === 0 ? undefined : { ...result, added, chain };
}

interface WorkBudget {
  left: number;
}

interface Comparison {
  readonly found: readonly Open[];
  readonly missing: number;
  readonly left: Open[];
}

/** Finds each hash that a message lists in `open`, in order, and removes it. */
function findEach(hashes: readonly Uint8Array[], open: readonly Open[], effort: WorkBudget): Comparison {
  if (effort.left <= 0) return { found: [], missing: hashes.length, left: [...open] };
  const found: Open[] = [];
  const left: Open[] = [];
  const [first = new Uint8Array()] = hashes;
  // If a group's first slice was changed, the list still has its original hash, so the other slices are hashed with
  // that one.
  const isThere = open.some(({ hash }) => equalBytes(hash, first));
  const other = isThere ? [] : open.map(({ own }) => sha256(concatBytes(first, own)));
  let next = 0;
  for (const hash of hashes) {
    const isIt = (one: Open, at: number): boolean =>
      equalBytes(one.hash, hash) || equalBytes(other[at] ?? new Uint8Array(), hash);
    const at = open.findIndex((one, index) => index >= next && isIt(one, index));
    if (at < 0) {
      effort.left -= open.length - next;
      continue;
    }
    left.push(...open.slice(next, at));
    found.push(open[at] as Open);
    next = at + 1;
  }
  return { found, missing: hashes.length - found.length, left: [...left, ...open.slice(next)] };
}

/**
 * As `findEach`, for a camera that omits the list of hashes. The group then matches either completely or not at all.
 */
function findGroup(general: Message["general"], open: readonly Open[], effort: WorkBudget): Comparison {
  if (general === undefined) return { found: [], missing: 0, left: [...open] };
  const { count, hash } = general;
  const newest = open.length - count;
  const oldest = effort.left > 0 ? Math.max(0, newest - mostTries) : newest + 1;
  for (let start = newest; start >= oldest; start--) {
    const group = open.slice(start, start + count);
    if (equalBytes(sha256(concatBytes(...group.map((one) => one.hash))), hash))
      return { found: group, missing: 0, left: [...open.slice(0, start), ...open.slice(start + count)] };
  }
  effort.left -= count * Math.max(0, newest + 1 - oldest);
  return { found: [], missing: count, left: [...open] };
}

/**
 * Classifies a unit for the signature check; parameter sets and delimiters are not signed. H.264 table 7-1, H.265 table
 * 7-1.
 */
function kindOf(unit: Uint8Array, codec: Video["codec"]): "first" | "slice" | "message" | undefined {
  const [header = 0] = unit;
  const type = codec === "H.264" ? header & 31 : (header >> 1) & 63;
  if (codec === "H.264") {
    if (type === 5) return beginsFrame(unit, codec) ? "first" : "slice";
    return type === 1 ? "slice" : type === 6 ? "message" : undefined;
  }
  if (type >= 16 && type <= 21) return beginsFrame(unit, codec) ? "first" : "slice";
  return type <= 1 ? "slice" : type === 39 || type === 40 ? "message" : undefined;
}

/**
 * A slice's first bit shows whether it begins a frame: H.264 §7.3.3 (its first macroblock is number 0), H.265 §7.3.6.1.
 */
function beginsFrame(unit: Uint8Array, codec: Video["codec"]): boolean {
  return ((unit[codec === "H.264" ? 1 : 2] ?? 0) & 128) !== 0;
}

/** A unit ends with a bit that is set (H.264 §7.4.1, H.265 §7.4.2); some programs that write MP4 add zeros. */
function withoutPadding(unit: Uint8Array): Uint8Array {
  let end = unit.length;
  while (end > 0 && unit[end - 1] === 0) end -= 1;
  return unit.subarray(0, end);
}

function readChain(pem: Uint8Array): readonly Certificate[] {
  try {
    const text = new TextDecoder("latin1").decode(pem);
    return parsePemCertificates(text.slice(Math.max(0, text.indexOf("-----BEGIN")))).map(parseCertificate);
  } catch {
    return [];
  }
}
