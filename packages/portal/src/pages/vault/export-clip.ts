/** Cuts a clip out of a recording in the vault. It is made and checked in the browser, from ranges of the content. */

import { type Content, parseProofFile, type RecordingSpan } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { withBlockCache } from "@attestry/core/internal/rendering";
import { hashFile } from "../../hash/hash-file.ts";
import { formatTimecode } from "../../parts/recording/positions.ts";
import { readRange } from "../../verify/file-content.ts";
import type { ZipFile } from "../../zip.ts";
import { narrowToRange } from "./clip-source.ts";
import { contentUrlOf, fileNameOf, readToBlob } from "./download-content.ts";
import { cutPositions, type SignedFile, writeTrackViews } from "./route/cut-positions.ts";
import { type PositionsPlan, planPositions } from "./route/plan-positions.ts";
import type { RouteFile } from "./route/route-sources.ts";

export interface ClipRequest {
  /** The proof file of the whole recording. */
  readonly proof: Uint8Array;
  /** Seconds. */
  readonly range: RecordingSpan;
  /** For a video: the file whose positions go with the clip. */
  readonly routeFile?: RouteFile | undefined;
  /** For a video: whether its own data tracks go with the clip. */
  readonly keepsDataTracks?: boolean;
  /** For telemetry: the vehicle whose table and map go with the clip. */
  readonly vehicle?: string | undefined;
}

export interface ExportedClip extends SignedFile {
  /** SHA-256, hexadecimal. */
  readonly hash: string;
  /** The times of the clip's first and last frames, in seconds of the recording. */
  readonly span: RecordingSpan;
  readonly isWidened: boolean;
  readonly positions: ExportedPositions | undefined;
}

interface ExportedPositions {
  /** The table and the map; for a video also the signed bytes that they follow from, and their proof. */
  readonly files: readonly ZipFile[];
  readonly otherVehicles: readonly string[];
  /** For a video: what was cut out of which other file. */
  readonly source?: { readonly object: VaultObject; readonly plan: PositionsPlan; readonly content: Blob };
}

interface ClipContext {
  readonly vault: VaultClient;
  readonly object: VaultObject;
  readonly purpose: string;
  readonly signal: AbortSignal;
}

/**
 * Resolves once the export is recorded as a custody event. The clip's time range and hash are appended to the purpose.
 * @throws USAGE when nothing was recorded in the range; POLICY_TOO_LARGE; VERIFY_DIGEST; UNAVAILABLE_SERVER
 */
export async function exportClip(context: ClipContext, request: ClipRequest): Promise<ExportedClip> {
  const { object, signal } = context;
  const { clipRecording } = await import("@attestry/core/frames");
  const fullContent = openContent(context, object);
  const clip = await clipRecording(...narrowToRange(parseProofFile(request.proof), fullContent, request.range), {
    ...request.range,
    withoutDataTracks: !request.keepsDataTracks,
  });
  const content = await readToBlob(clip.bytes(), signal, () => {});
  const span = {
    from: Math.min(...clip.parts.map(({ from }) => from)),
    to: Math.max(...clip.parts.map(({ to }) => to)),
  };
  const stem = `${fileNameOf(object).replace(/\.\w+$/, "")}-${Math.floor(span.from)}s-${Math.ceil(span.to)}s`;
  const file = { name: stem + (clip.extension ?? extensionOf(fileNameOf(object))), content, proof: clip.proof };
  const positions =
    request.vehicle === undefined
      ? request.routeFile && (await cutRoute(context, request.routeFile, span, stem))
      : await writeTrackViews(file, request.vehicle);
  // Everything is cut before anything is recorded.
  const { source }: Partial<ExportedPositions> = positions ?? {};
  if (source !== undefined) await recordExport(context, source.object, span, source.content);
  const hash = await recordExport(context, object, span, content);
  return { ...file, hash, span, isWidened: clip.isWidened, positions };
}

/** Undefined if the file has no position in these seconds of the video. */
async function cutRoute(
  context: ClipContext,
  routeFile: RouteFile,
  span: RecordingSpan,
  stem: string,
): Promise<ExportedPositions | undefined> {
  const plan = planPositions(routeFile, span);
  if (plan === undefined) return undefined;
  const { object } = routeFile;
  const name = stem + extensionOf(object.subject).toLowerCase();
  const { content, proof } = await cutPositions(routeFile, openContent(context, object), plan.bytes, context.signal);
  const { files, otherVehicles } = await writeTrackViews({ name, content, proof });
  return {
    files: [{ name, content }, { name: `${name}.proof`, content: proof }, ...files],
    otherVehicles,
    source: { object, plan, content },
  };
}

const extensionOf = (name: string): string => name.slice(name.lastIndexOf("."));

function openContent({ purpose, signal }: ClipContext, object: VaultObject): Content {
  const url = contentUrlOf(object, purpose);
  return withBlockCache({ size: object.size, read: (from, to) => readRange(url, from, to, signal) });
}

/** @returns the hash of what was cut out of the object */
async function recordExport(
  { vault, purpose, signal }: ClipContext,
  { id }: VaultObject,
  span: RecordingSpan,
  content: Blob,
): Promise<string> {
  const hash = await hashFile(content, { signal, onBytes: () => {} });
  const note = ` [clip ${formatTimecode(span.from, "en")}-${formatTimecode(span.to, "en")}, SHA-256 ${hash}]`;
  // This export only serves to record the event, which is logged before the first byte arrives. So stop there.
  for await (const _ of await vault.export(id, truncate(purpose, maxPurposeLength - note.length) + note)) break;
  return hash;
}

const maxPurposeLength = 512;

function truncate(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).toWellFormed()}…`;
}
