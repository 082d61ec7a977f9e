/** Compares a file with the segment marks in its recording's proof. */
import {
  AttestryError,
  type Content,
  compareContent,
  decodeHex,
  isAttestryError,
  type ProofFile,
  parseProofFile,
  type Recording,
  type SegmentsReport,
  type Span,
  segmentsOf,
  startOf,
} from "@attestry/core";

/** Content that the notary serves by range. */
export interface RemoteContent {
  readonly address: string;
  /** Bytes. */
  readonly size: number;
}

export interface RecordingFound extends SegmentsReport {
  /** The recording's name, as its device signed it. */
  readonly name: string;
  /** When the device began to sign it, by its own clock: milliseconds of Unix time. */
  readonly began: number;
  /** Whether the recording is a video that was signed as bytes instead of frames, as happens to a damaged video. */
  readonly lacksFrames?: boolean | undefined;
  /** The recording's span, in its unit. For a part of a recording: from that part's first position to its last. */
  readonly extent: Span;
  /**
   * Where the segments are in the file; `start` and `length` are in bytes. Empty if the file differs from what was
   * signed.
   */
  readonly pieces: readonly (Span & { readonly start: number; readonly length: number })[];
  /**
   * For a redacted file: its signer, and the signer of the recording that its `parts` are from. `altered` and `added`
   * parts are attributed to the file's signer.
   */
  readonly redacted?:
    | { readonly by: string; readonly recordedBy: string; readonly reason?: string | undefined }
    | undefined;
}

/**
 * Undefined when the proof is not of a recording. The file is read again only if it is not the whole signed recording;
 * if it is needed but missing, the result is undefined too.
 * @param hash SHA-256 of the file, hexadecimal
 * @param onRead called with the offset read so far; throwing ends the comparison
 * @throws USAGE_FILE when the file cannot be read any more; UNAVAILABLE_SERVER
 */
export async function findRecording(
  proof: Uint8Array,
  hash: string,
  file: Blob | RemoteContent | undefined,
  onRead: (bytes: number) => void = () => {},
): Promise<RecordingFound | undefined> {
  const parsed = tryParse(proof);
  const recording = parsed?.recording ?? parsed?.source?.proof.recording;
  if (parsed === undefined || recording === undefined) return undefined;
  const given = file && (file instanceof Blob ? contentOf(file) : remoteContent(file));
  const followed = ({ size, read }: Content): Content => ({
    size,
    read(from, to) {
      onRead(to);
      return read(from, to);
    },
  });
  const report = await compareContent(parsed, decodeHex(hash), given && followed(given));
  if (report === undefined) return undefined;
  const { statement, source } = parsed;
  const { subject: name, issuer: recordedBy } = source?.proof.statement ?? statement;
  const { time: began, unit } = startOf(recording);
  const isVideo = statement.contentType?.startsWith("video/") === true;
  const found = { ...report, name, began, ...(isVideo && report.unit === "bytes" && { lacksFrames: true }) };
  if (parsed.frames !== undefined && report.unit !== unit && report.parts === undefined) {
    // A video that was signed while it grew has its segments measured in bytes, so its duration is taken from its
    // frames.
    const extent = { from: 0, to: (await import("@attestry/core/frames")).durationOf(parsed.frames) };
    const length = segmentsOf(recording).reduce((sum, segment) => sum + segment.length, 0);
    return { ...found, extent, pieces: report.isIntact ? [{ ...extent, start: 0, length }] : [] };
  }
  if (source === undefined)
    return { ...found, extent: extentOf(recording, report), pieces: piecesOf(recording, report) };
  return {
    ...found,
    extent: extentOf(recording, { ...report, parts: [...(report.parts ?? []), ...report.altered, ...report.added] }),
    pieces: [],
    redacted: { by: statement.issuer, recordedBy, ...(statement.redaction && { reason: statement.redaction.reason }) },
  };
}

function piecesOf(recording: Recording, { isIntact, unit }: SegmentsReport): RecordingFound["pieces"] {
  if (!isIntact) return [];
  let start = 0;
  return segmentsOf(recording).map(({ from, duration, offset, length }) => {
    const span =
      unit === "bytes" ? { from: offset, to: offset + length } : { from: from / 1000, to: (from + duration) / 1000 };
    const piece = { ...span, start, length };
    start += length;
    return piece;
  });
}

function extentOf(recording: Recording, { parts }: SegmentsReport): Span {
  if (parts !== undefined) {
    const [first] = parts;
    // Each channel counts positions from the beginning, so the parts overlap and are not in order.
    return {
      from: parts.reduce((least, { from }) => Math.min(least, from), first?.from ?? 0),
      to: parts.reduce((most, { to }) => Math.max(most, to), 0),
    };
  }
  const isTimed = startOf(recording).unit === "seconds";
  const ends = recording.marks.map(({ mark }) => {
    if (mark.kind === "start") return 0;
    const [duration, length] = [mark.kind === "end" ? 0 : mark.duration, mark.kind === "segment" ? mark.length : 0];
    return isTimed ? (mark.from + duration) / 1000 : mark.offset + length;
  });
  return { from: 0, to: ends.reduce((last, end) => Math.max(last, end), 0) };
}

function tryParse(proof: Uint8Array): ProofFile | undefined {
  try {
    return parseProofFile(proof);
  } catch (error) {
    if (isAttestryError(error)) return undefined; // the verdict says what is wrong with the proof
    throw error;
  }
}

function remoteContent({ address, size }: RemoteContent): Content {
  return { size, read: (from, to) => readRange(address, from, to) };
}

/**
 * Fetches a range of bytes.
 * @throws UNAVAILABLE_SERVER when the range does not arrive completely
 */
export async function readRange(address: string, from: number, to: number, signal?: AbortSignal): Promise<Uint8Array> {
  try {
    const headers = { range: `bytes=${from}-${to - 1}` };
    const answer = await fetch(address, { headers, ...(signal && { signal }) });
    const bytes = new Uint8Array(await answer.arrayBuffer());
    if (answer.status === 206 && bytes.length === to - from) return bytes;
  } catch (cause) {
    throw new AttestryError("UNAVAILABLE_SERVER", undefined, { cause });
  }
  throw new AttestryError("UNAVAILABLE_SERVER");
}

function contentOf(file: Blob): Content {
  return {
    size: file.size,
    async read(from, to) {
      try {
        return new Uint8Array(await file.slice(from, to).arrayBuffer());
      } catch (cause) {
        throw new AttestryError("USAGE_FILE", "The file cannot be read to its end.", { cause });
      }
    },
  };
}
