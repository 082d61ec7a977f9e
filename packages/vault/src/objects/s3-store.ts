/**
 * The `ObjectStore` in a bucket of S3. Each segment is a file, `ID/00000007`. An empty file `ID/whole.8`, whose name
 * has the number of segments, completes the object. A multipart upload would need fewer files, but its parts cannot be
 * read back, and have at least 5 MiB. The oldest version of each file is read (see `platform/s3/original-versions.ts`).
 */

import { AttestryError } from "@attestry/core";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import {
  createNotErasedError,
  createOriginalVersions,
  type OriginalVersions,
  type VersionHistory,
} from "@attestry/platform/internal/s3";
import type { Bucket } from "@attestry/platform/internal/s3-bucket";
import {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  isObjectId,
  type ObjectState,
  type ObjectStore,
  wholeObject,
} from "./object-store.ts";

const concurrency = 8;
/** A read lists the versions of this many segments, so that the following reads need no request for a list. */
const readAheadSegments = 100;

const segmentName = (id: string, index: number): string => `${id}/${index.toString(16).padStart(8, "0")}`;
/** The name after which a listing must start in order to begin with that segment. */
const nameBefore = (id: string, index: number): string | undefined =>
  index > 0 ? segmentName(id, index - 1) : undefined;

type ParsedName = { readonly id: string } & ({ readonly index: number } | { readonly segments: number });

/** Undefined for a name that this store does not write. */
function parseName(name: string): ParsedName | undefined {
  const [, id = "", index, segments] = /^(\w+)\/(?:([0-9a-f]{8})|whole\.([1-9]\d{0,9}))$/.exec(name) ?? [];
  if (!isObjectId(id)) return undefined;
  return index === undefined ? { id, segments: Number(segments) } : { id, index: Number.parseInt(index, 16) };
}

/** @throws UNAVAILABLE_STORAGE when the bucket cannot be listed; USAGE without credentials */
export async function openS3Store(bucket: Bucket): Promise<ObjectStore> {
  await bucket.versions("", { pageSize: 1 }).next();
  const files = createOriginalVersions(bucket);
  let isClosed = false;
  const guard =
    <A extends readonly unknown[], T>(operation: (...args: A) => Promise<T>) =>
    async (...args: A): Promise<T> => {
      if (isClosed) throw new AttestryError("UNAVAILABLE_STORAGE", "The object store is closed.");
      return operation(...args);
    };

  return {
    writesAtOnce: concurrency,
    writeSegment: guard(async (id: string, index: number, segment: Uint8Array) => {
      checkSegment(id, index, segment);
      // The marker (the file `whole.N`) sorts after all segments. So one short listing shows both the marker and this
      // segment's earlier versions.
      const { markers, segments } = await listObjectFiles(files, id, index);
      if (stateOf(markers, segments)?.sealed !== undefined) throw wholeObject(id);
      await files.write(segmentName(id, index), segment, segments.get(index));
    }),
    seal: guard(async (id: string, count: number) => {
      const { markers, segments } = await listObjectFiles(files, id);
      const { sealed: finalSegmentCount, written: writtenCount = 0 } = stateOf(markers, segments) ?? {};
      if (finalSegmentCount === count) return;
      if (finalSegmentCount !== undefined) throw wholeObject(id);
      const inRangeCount = storedNumbersOf(segments).filter((index) => index < count).length;
      if (count < 1 || writtenCount !== count || inRangeCount !== count)
        throw incompleteObject(id, count, inRangeCount);
      await bucket.put(`${id}/whole.${count}`, new Uint8Array());
    }),
    readSegment: guard(async (id: string, index: number) => {
      checkObjectId(id);
      checkIndex(index);
      return files.read(segmentName(id, index), () => findSegment(files, id, index));
    }),
    stat: guard(async (id: string) => {
      const { markers, segments } = await listObjectFiles(files, id);
      return stateOf(markers, segments);
    }),
    remove: guard(async (id: string) => {
      const { markers, segments } = await listObjectFiles(files, id);
      // The marker is removed first, so that an interrupted removal leaves an unfinished object.
      for (const marker of markers.values()) await files.erase(marker);
      await mapConcurrently(segments.values(), concurrency, files.erase);
      if (markers.size + segments.size === 0) return;
      const remaining = await listObjectFiles(files, id);
      if (remaining.markers.size + remaining.segments.size > 0) throw createNotErasedError(id);
    }),
    hasRetention: guard(bucket.hasObjectLock),
    list: guard((after: string | undefined, limit: number) => listIds(bucket, after, limit)),
    check: guard(() => checkFiles(files)),
    async close() {
      isClosed = true;
    },
  };
}

/** Segment files by their index, or markers (`whole.N`) by their number of segments. */
type FilesByNumber = Map<number, VersionHistory>;

/** @param fromSegment the first segment to list */
async function listObjectFiles(
  files: OriginalVersions,
  id: string,
  fromSegment = 0,
): Promise<Record<"markers" | "segments", FilesByNumber>> {
  checkObjectId(id);
  const markers: FilesByNumber = new Map();
  const segments: FilesByNumber = new Map();
  for await (const history of files.listHistories(`${id}/`, { after: nameBefore(id, fromSegment) })) {
    const parsedName = parseName(history.name);
    if (parsedName === undefined) continue;
    if ("index" in parsedName) segments.set(parsedName.index, history);
    else markers.set(parsedName.segments, history);
  }
  return { markers, segments };
}

/** The numbers of the files that have a real version, not only delete markers. */
function storedNumbersOf(files: FilesByNumber): number[] {
  return [...files].flatMap(([number, { original }]) => (original === undefined ? [] : [number]));
}

function stateOf(markers: FilesByNumber, segments: FilesByNumber): ObjectState | undefined {
  const counts = storedNumbersOf(markers);
  const writtenCount = storedNumbersOf(segments).length;
  // This store never writes a second marker, so `check` reports one if it exists.
  const finalSegmentCount = counts.includes(writtenCount) ? writtenCount : counts[0];
  return finalSegmentCount === undefined && writtenCount === 0
    ? undefined
    : { sealed: finalSegmentCount, written: writtenCount };
}

async function findSegment(files: OriginalVersions, id: string, index: number): Promise<VersionHistory | undefined> {
  const histories: VersionHistory[] = [];
  for await (const history of files.listHistories(`${id}/`, {
    after: nameBefore(id, index),
    pageSize: readAheadSegments + 1,
  }))
    if (histories.push(history) === readAheadSegments) break;
  return histories.find(({ name }) => name === segmentName(id, index));
}

/**
 * A list with a delimiter would be shorter, but servers with real folders also list those that are empty. So this lists
 * files, and after each page skips the rest of the last object.
 */
async function listIds(bucket: Bucket, after: string | undefined, limit: number): Promise<string[]> {
  const ids: string[] = [];
  for (let hasMore = true; hasMore && ids.length < limit;) {
    const lastId = ids.at(-1) ?? after;
    let listedCount = 0;
    hasMore = false;
    // "0" sorts right after "/", and so after every file of that object.
    for await (const { name } of bucket.versions("", { after: lastId && `${lastId}0` })) {
      const id = parseName(name)?.id;
      if (id === undefined) continue;
      if (id > (ids.at(-1) ?? after ?? "")) ids.push(id);
      hasMore = ++listedCount === 1000 && ids.at(-1) !== lastId && ids.length > 0;
      if (hasMore || ids.length >= limit) break;
    }
  }
  return ids;
}

async function checkFiles(files: OriginalVersions): Promise<string[]> {
  const findings: string[] = [];
  let currentId = "";
  let writtenCount = 0;
  for await (const { name, original } of files.listHistories("")) {
    if (original === undefined) continue;
    const parsedName = parseName(name);
    if (parsedName !== undefined && parsedName.id !== currentId) [currentId, writtenCount] = [parsedName.id, 0];
    if (parsedName === undefined) findings.push(`${name} is not an object's file`);
    else if ("index" in parsedName) writtenCount += 1;
    else if (parsedName.segments !== writtenCount)
      findings.push(`${parsedName.id} should have ${parsedName.segments} segments, but has ${writtenCount}`);
  }
  return findings;
}
