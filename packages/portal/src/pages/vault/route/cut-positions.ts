/** The files that give a clip its positions: signed bytes with their proof, and the table and map that follow from them. */
import { AttestryError, type Content, parseProofFile, type RecordingSpan } from "@attestry/core";
import { maxTrackBytes, readSourceTracks, trackViewKinds, writeTrackView } from "@attestry/core/internal/track";
import { notary } from "../../../notary-api.ts";
import type { ZipFile } from "../../../zip.ts";
import { readToBlob } from "../download-content.ts";
import type { RouteFile } from "./route-sources.ts";

export interface SignedFile {
  readonly name: string;
  readonly content: Blob;
  readonly proof: Uint8Array;
}

export interface TrackViewFiles {
  readonly files: readonly ZipFile[];
  /** The other vehicles that the signed bytes show. */
  readonly otherVehicles: readonly string[];
}

/** @throws VERIFY_DIGEST; UNAVAILABLE_SERVER */
export async function cutPositions(
  { object, segmentList }: RouteFile,
  content: Content,
  bytes: RecordingSpan,
  signal: AbortSignal,
): Promise<Omit<SignedFile, "name">> {
  if (segmentList === undefined)
    return {
      content: new Blob([(await content.read(0, content.size)) as BlobPart]),
      proof: await notary.proofFile(object.entryIndex),
    };
  const { clipRecording } = await import("@attestry/core/frames");
  const clip = await clipRecording(parseProofFile(segmentList.proof), content, { ...bytes, unit: "bytes" });
  return { content: await readToBlob(clip.bytes(), signal, () => {}), proof: clip.proof };
}

/**
 * @param vehicle default: the first
 * @throws POLICY_TOO_LARGE if a verifier would not read that much; USAGE if the vehicle has no position in the file
 */
export async function writeTrackViews({ name, content, proof }: SignedFile, vehicle?: string): Promise<TrackViewFiles> {
  if (content.size > maxTrackBytes) throw new AttestryError("POLICY_TOO_LARGE");
  const tracks = readSourceTracks(new Uint8Array(await content.arrayBuffer()), parseProofFile(proof));
  const track = tracks.find((candidate) => candidate.name === (vehicle ?? candidate.name));
  if (track === undefined) throw new AttestryError("USAGE", "There are no positions between these times.");
  return {
    files: trackViewKinds.map((kind) => ({ name: `${name}.${kind}`, content: writeTrackView(kind, track) })),
    otherVehicles: tracks.filter((other) => other !== track).map((other) => other.name),
  };
}
