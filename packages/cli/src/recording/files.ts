/** Recording files: an existing one, or each that a camera writes into a folder. The content is not copied. */

import { createReadStream, existsSync, statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import {
  headerLength,
  kindOf,
  packetFormatOf,
  peek,
  readGrowing,
  type SegmentSize,
  splitPackets,
} from "@attestry/agent";
import { equalBytes, isProofFileName } from "@attestry/core";
import { pause } from "@attestry/core/retry";
import { hashFile } from "../files/hash-file.ts";
import { mediaType } from "../files/media-type.ts";
import { readProof } from "../files/proof.ts";
import { plain } from "../terminal/output.ts";
import { fragmentsOf, type Recording } from "./recording.ts";

export async function recordFile(path: string, recording: Recording): Promise<void> {
  const { device, segment, stop, resumed, note } = recording;
  if (resumed.includes(path)) return;
  const { head, pieces } = await peek(createReadStream(path, { highWaterMark: 1024 * 1024 }), stop);
  const format = packetFormatOf(head, path);
  const isTimed = segment.unit === "seconds" && (format !== undefined || (headerLength(head) ?? 0) > 0);
  if (segment.unit === "seconds" && !isTimed)
    note(`${plain(basename(path))} has no timing information, so positions are given in bytes.`);
  const size: SegmentSize = segment.unit === "bytes" || isTimed ? segment : bytesInstead;
  const timed =
    isTimed && format !== undefined ? splitPackets(pieces, format) : fragmentsOf(pieces, isTimed, recording);
  await device.record({ pieces: timed, segment: size, path, contentType: typeOf(path, head) }, stop);
}

const bytesInstead: SegmentSize = { unit: "bytes", size: 1024 * 1024 };

function typeOf(path: string, head: Uint8Array): string | undefined {
  return (extname(path) && mediaType(path)) || kindOf(head).contentType;
}

/** Milliseconds without a write until a camera's file counts as finished. */
const quiet = 5000;
const lookEvery = 500;
/** Milliseconds since the last write until a pre-existing file counts as finished. */
const settled = 60_000;

/** Records each file while the camera writes it, in the order of their names, until stopped. */
export async function recordFolder(folder: string, recording: Recording): Promise<void> {
  const { stop, note } = recording;
  note(`Recording new files in ${plain(folder)}. Ctrl-C stops.`);
  const looks = new Map<string, number>();
  while (!stop.aborted) {
    const began = performance.now();
    const next = await nextFile(folder, recording.folder, looks);
    if (next === undefined) {
      const wait = Math.max(lookEvery, 20 * (performance.now() - began)); // a full memory card takes long to scan
      await pause(wait, { signal: stop });
      continue;
    }
    const isFinished = Date.now() - next.changed > settled || !(await isBeingWritten(next.path, stop));
    await (isFinished ? recordFile : recordWhileWritten)(next.path, recording);
    looks.set(next.path, next.changed);
  }
}

/** Bytes per second. No camera writes this fast; a copy usually does. */
const fastestCamera = 25_000_000;
const watchEvery = 250;

/**
 * Whether a camera is writing the file now, so that write times are recording times. A file that is being copied in
 * counts as finished: this waits for the copy. True when `stop` aborts, so that the existing content is recorded.
 */
async function isBeingWritten(path: string, stop: AbortSignal): Promise<boolean> {
  const look = (): { size: number; at: number } => ({
    size: statSync(path, { throwIfNoEntry: false })?.size ?? 0,
    at: performance.now(),
  });
  for (let [last, slowly] = [look(), 0]; !stop.aborted; ) {
    await pause(watchEvery, { signal: stop });
    const now = look();
    if (now.size === last.size) {
      if (now.at - last.at >= quiet) return false;
      continue;
    }
    const isSlow = now.size - last.size < (fastestCamera * (now.at - last.at)) / 1000;
    slowly = isSlow ? slowly + 1 : 0;
    if (slowly === 2) return true; // a single slow interval may just be the end of a copy
    last = now;
  }
  return true;
}

interface NextFile {
  readonly path: string;
  /** The file's modification time when its recording began, in Unix milliseconds. */
  readonly changed: number;
}

/** The first file that has no proof since it was last written to. */
async function nextFile(
  folder: string,
  proofs: string,
  known: ReadonlyMap<string, number>,
): Promise<NextFile | undefined> {
  const names = (await readdir(folder, { withFileTypes: true }))
    .filter((one) => one.isFile() && !one.name.startsWith(".") && !isProofFileName(one.name))
    .map(({ name }) => name)
    .sort();
  for (const name of names) {
    const path = join(folder, name);
    const look = statSync(path, { throwIfNoEntry: false });
    if (look === undefined || look.size === 0 || known.get(path) === look.mtimeMs) continue;
    const proof = statSync(join(proofs, `${name}.proof`), { throwIfNoEntry: false });
    if (proof === undefined || proof.mtimeMs < look.mtimeMs) return { path, changed: look.mtimeMs };
  }
  return undefined;
}

async function recordWhileWritten(path: string, recording: Recording): Promise<void> {
  const { device, segment, stop, note, folder } = recording;
  const pieces = fragmentsOf(readGrowing(path, quiet, stop), false, recording);
  await device.record({ pieces, segment, path, contentType: mediaType(path) }, stop);
  const proof = join(folder, `${basename(path)}.proof`);
  if (stop.aborted || !existsSync(path) || !existsSync(proof)) return;
  // Some cameras rewrite a file's header when they finish it. The file is then recorded again.
  const { digest } = await hashFile(path);
  if (equalBytes(readProof(proof).statement.digest, digest)) return;
  note(`${plain(basename(path))} changed when it was finished, so it is signed again.`);
  await recordFile(path, recording);
}
