/**
 * A recording's segment list. It is stored in the vault as an object named like the proof file: the record number plus
 * `.proof`.
 */

import { decodeHex, equalBytes, isWhole, maxProofFileLength, parseProofFile, type Recording } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { ifValid } from "@attestry/core/internal/fallback";

export interface SegmentList {
  /** The proof file that the list comes from. */
  readonly proof: Uint8Array;
  readonly recording: Recording;
  /** Whether the list belongs to exactly this content, rather than to other content with the same record number. */
  readonly matchesContent: boolean;
}

/** The maximum number of segment lists that are read for one record number, newest first. */
const maxLists = 5;

/** Finds the objects that may hold the recording's segment list. The search is not recorded as an access. */
export async function findSegmentLists(vault: VaultClient, { subject }: VaultObject): Promise<readonly VaultObject[]> {
  const { objects } = await vault.find({ subject: `${subject}.proof`, state: "whole", limit: maxLists });
  return objects.filter(({ contentType, size }) => contentType === "application/cose" && size <= maxProofFileLength);
}

/**
 * Reads the segment list of exactly this content, or else that of other content with the same record number. The read
 * is recorded like any other access.
 */
export async function readSegmentList(
  vault: VaultClient,
  object: VaultObject,
  purpose: string,
): Promise<SegmentList | undefined> {
  let fallback: SegmentList | undefined;
  for (const { id } of await findSegmentLists(vault, object)) {
    const list = parseSegmentList(await readAllBytes(await vault.read(id, purpose)), object);
    if (list?.matchesContent) return list;
    fallback ??= list;
  }
  return fallback;
}

/** Undefined when the bytes are not a proof of a whole recording. */
export function parseSegmentList(proof: Uint8Array, { hash }: VaultObject): SegmentList | undefined {
  const parsed = ifValid(() => parseProofFile(proof));
  if (parsed?.recording === undefined || !isWhole(parsed.recording)) return undefined;
  return {
    proof,
    recording: parsed.recording,
    matchesContent: equalBytes(parsed.statement.digest, decodeHex(hash)),
  };
}

async function readAllBytes(content: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of content) parts.push(part);
  return new Uint8Array(await new Blob(parts as BlobPart[]).arrayBuffer());
}
