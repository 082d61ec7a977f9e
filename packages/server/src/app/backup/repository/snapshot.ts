/**
 * A snapshot: the list of a notary's files at one moment, including the vault's catalogue of objects. It is written
 * last, so it lists only data that is already in the backup, apart from `pendingObjects`.
 */

import { AttestryError, encodeUtf8 } from "@attestry/core";
import { type Schema, tryParseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import type { BackupRepository } from "./repository.ts";

export interface Snapshot {
  readonly format: 1;
  /** The snapshot's number. A backup's first snapshot has number 1. */
  readonly number: number;
  /** When the snapshot was taken, in ISO 8601. */
  readonly time: string;
  /** The version of the program that made it. */
  readonly version: string;
  readonly origin: string;
  /** A snapshot may lack it. */
  readonly writer?: SnapshotWriter;
  readonly treeSize: number;
  /** The log's root hash, in hexadecimal. */
  readonly rootHash: string;
  /** The log's checkpoint when the backup ended. On a busy log it is newer than `treeSize`. */
  readonly lastCheckpoint: string;
  /** Whether this is the final backup of a retired notary. */
  readonly isFinal: boolean;
  /** Whether increments may follow it. */
  readonly isFollowed?: boolean;
  /** The number of vault objects whose content is in the backup. */
  readonly records: number;
  /** The ids of the vault objects whose content was still on its way. */
  readonly pendingObjects?: readonly string[];
  /** Each file's path below the data folder (separated by "/"), and the names of its chunks, in order. */
  readonly files: readonly { readonly path: string; readonly chunks: readonly string[] }[];
  /** Everything that was ever erased. */
  readonly erased: Erasures;
  /** The damage that was found at the notary, as sentences. */
  readonly problems: readonly string[];
}

/** The copy of the notary that has made a snapshot. */
export interface SnapshotWriter {
  /** As `WriterState.term`. */
  readonly term: number;
  readonly host: string;
  /** The name that the log had before any successor. */
  readonly firstOrigin: string;
  /** The last snapshot of the writer before this one, and that writer's term. */
  readonly replaced?: number;
  readonly replacedTerm?: number;
  /** Whether that writer has worked beside this one. */
  readonly hasRival?: boolean;
  /** The earlier snapshots that hold entries which this one lacks, oldest first. They are never pruned. */
  readonly abandoned?: readonly number[];
  /** A rehearsal may be backed up to a place of its own. What is restored from there is a rehearsal too. */
  readonly isRehearsal?: boolean;
}

export const termOf = ({ writer }: Snapshot): number => writer?.term ?? 0;

export interface Erasures {
  /** The ids of the erased vault objects. */
  readonly objects: readonly string[];
  /** Erasures in registers: the index of each one's log entry, and the encoded erasure in base64. */
  readonly values: readonly { readonly entry: number; readonly body: string }[];
}

const textSchema = v.string();
const countSchema = wholeNumber(0);
/** A relative path that cannot leave the folder that it is joined to. */
export const relativePathSchema: Schema<string> = v.pipe(
  textSchema,
  v.regex(/^(?!(?:.*[/\\])?\.\.(?:[/\\]|$))[^/\\]/s),
);
export const erasuresSchema: Schema<Erasures> = v.object({
  objects: v.array(textSchema),
  values: v.array(v.object({ entry: countSchema, body: textSchema })),
});
const snapshotSchema: Schema<Snapshot> = v.object({
  format: v.literal(1),
  number: countSchema,
  time: textSchema,
  version: textSchema,
  origin: textSchema,
  writer: v.exactOptional(
    v.object({
      term: countSchema,
      host: textSchema,
      firstOrigin: textSchema,
      replaced: v.exactOptional(countSchema),
      replacedTerm: v.exactOptional(countSchema),
      isRehearsal: v.exactOptional(v.boolean()),
      hasRival: v.exactOptional(v.boolean()),
      abandoned: v.exactOptional(v.array(countSchema)),
    }),
  ),
  treeSize: countSchema,
  rootHash: textSchema,
  lastCheckpoint: textSchema,
  isFinal: v.boolean(),
  isFollowed: v.exactOptional(v.boolean()),
  records: countSchema,
  pendingObjects: v.exactOptional(v.array(textSchema)),
  files: v.array(v.object({ path: relativePathSchema, chunks: v.array(relativePathSchema) })),
  erased: erasuresSchema,
  problems: v.array(textSchema),
});

/** A stored snapshot may have this sentence among its problems, although it is none. */
const incrementsWarning =
  "The backup may have changes after this snapshot, which only Attestry 0.5.0 or later can restore. Use that version.";

export const snapshotName = (number: number): string => `snapshots/${String(number).padStart(8, "0")}`;

/** Identifies the state that a snapshot holds, for the files that build on it. */
export function stateIdOf(repository: BackupRepository, { number, time, rootHash, files }: Snapshot): string {
  return repository.contentIdOf(encodeUtf8(JSON.stringify([number, time, rootHash, files])));
}

/** The snapshots' numbers, newest first. */
export async function listSnapshotNumbers(repository: Pick<BackupRepository, "list">): Promise<number[]> {
  const numbers = (await repository.list("snapshots")).flatMap((name) => /^snapshots\/(\d{8})$/.exec(name)?.[1] ?? []);
  return numbers.map(Number).sort((a, b) => b - a);
}

export function writeSnapshot(repository: BackupRepository, snapshot: Snapshot): Promise<void> {
  return repository.write(snapshotName(snapshot.number), encodeUtf8(JSON.stringify(snapshot)));
}

/** Undefined if the snapshot is missing or damaged. @throws FATAL_VERSION */
export async function readSnapshot(repository: BackupRepository, number: number): Promise<Snapshot | undefined> {
  const bytes = await repository.read(snapshotName(number));
  if (bytes === undefined) return undefined;
  const snapshot = tryParseJson(bytes, snapshotSchema);
  if (snapshot !== undefined)
    return { ...snapshot, problems: snapshot.problems.filter((problem) => problem !== incrementsWarning) };
  const message = `Snapshot ${number} has a format that this version does not support. Use the version that made it.`;
  throw new AttestryError("FATAL_VERSION", message);
}

/**
 * The first of these snapshots that is not damaged; undefined for an empty list.
 * @throws FATAL_CORRUPT if all are damaged
 */
export async function readNewestSnapshot(
  repository: BackupRepository,
  numbers: readonly number[],
): Promise<Snapshot | undefined> {
  if (numbers.length === 0) return undefined;
  for (const number of numbers) {
    const snapshot = await readSnapshot(repository, number);
    if (snapshot !== undefined) return snapshot;
  }
  const message =
    "No snapshot of the backup can be read: they are damaged, or --keys names the keys of another backup.";
  throw new AttestryError("FATAL_CORRUPT", message);
}
