/**
 * Uploads recordings to the vault, oldest first, once they are registered. The queue is in the devices' spools, so it resumes after a power cut.
 * To make room it deletes a recording only when the notary has just said that it has a copy, or has erased it on purpose.
 */

import { existsSync, readdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { startOutbox } from "@attestry/core/internal/outbox";
import { msPerDay } from "@attestry/core/internal/units";
import { backOff, pause } from "@attestry/core/retry";
import { findFileState } from "@attestry/files/internal/state";
import { isDiskFull } from "../content-file.ts";
import type { Upload } from "../spool.ts";

/** The part of a device that uploads need. */
export interface UploadSource {
  readonly name: string;
  /** The disk quota for the source's recordings, in bytes. Above it, the oldest uploaded ones are deleted. */
  readonly quotaBytes?: number | undefined;
  /** Whether signed statements are waiting to be registered: they have priority. */
  isBehind(): boolean;
  uploads(): readonly Upload[];
  markAsUploaded(path: string, proof: string): void;
  uploadAgain(upload: Upload): void;
}

/** `lost`: it was stored, but the notary now lacks it or its proof. `unknown`: this content is not known to have been stored. */
export type StoredState = "stored" | "erased" | "lost" | "unknown";

/** The vault, with a local record of the files that were uploaded to it. */
export interface UploadTarget {
  /**
   * Resolves when the vault has the recording and its proof, or with the reason why not. Never rejects. If the path has
   * other content now, `data.fault` is "replaced", or "superseded" if that is the same recording, signed again.
   */
  store(upload: Upload): Promise<AttestryError | undefined>;
  /** Whether the file was stored, according to the local record. A restore may have lost it since. */
  has(path: string): boolean;
  /** Asks the present notary. @throws the reason why it does not answer */
  ask(upload: Upload): Promise<StoredState>;
  /** Removes the file from the local record. Call it when the file is no longer on the disk. */
  evict(path: string): void;
}

export interface WaitingUploads {
  readonly recordings: number;
  readonly bytes: number;
  /** When the oldest one's proof was written, in milliseconds since 1970. Undefined if none waits, or files have no times. */
  readonly oldestSinceMs: number | undefined;
  /** The newest error of an upload that still waits. */
  readonly lastError: AttestryError | undefined;
}

export interface UploadQueue {
  /** Continues with the uploads that are ready, unless a source is behind. Makes room in advance, if that is due. */
  wake(): void;
  /** Ends the waits after failures. */
  retryNow(): void;
  /**
   * Deletes the local file of the oldest uploaded recording, but not its proof. False if there is none, or if the notary
   * does not confirm it at once. Never rejects.
   */
  drop(): Promise<boolean>;
  /** Pending uploads. */
  waiting(): WaitingUploads;
  /** Resolves when `stop` has ended the uploads, or when every remaining upload waits for a retry, its missing file or a source that is behind. */
  settle(): Promise<void>;
}

export interface UploadQueueOptions {
  readonly folder: string;
  readonly target: UploadTarget;
  readonly sources: readonly UploadSource[];
  readonly stop: AbortSignal;
  /** Asked after each upload, and in between. While it is true, room is made in advance, since none can be made offline. */
  isLowOnSpace?: (() => boolean) | undefined;
  onStored(path: string): void;
  onDropped(path: string, state: StoredState): void;
  /** Called when a recording that should be deleted is kept, because of this error. */
  onKept(error: AttestryError): void;
  onProblem(path: string, error: AttestryError): void;
}

type UploadTask = { readonly source: UploadSource; readonly upload: Upload };

interface Retry {
  readonly failures: number;
  readonly firstFailedAtMs: number;
  retryAtMs: number;
  /** The stamp of the file that has taken the recording's place. */
  otherStamp: string | undefined;
}

/** Milliseconds for which a file that may be a replaced recording must stay unchanged, since it may still be copied. */
const returnDelayMs = 5000;
/** A replaced recording may be lost for good. So it is given up at this age in milliseconds, after this long a warning. */
const maxReplacedAgeMs = 30 * msPerDay;
const minWarningMs = 3600_000;
/** Milliseconds until a failed upload is retried; doubled each time. */
const initialRetryDelayMs = 60_000;
const maxRetryDelayMs = msPerDay;
/** Milliseconds that a recording on a full disk waits for the notary's word. A later answer still makes room. */
const dropTimeoutMs = 2000;
/** Milliseconds until the notary is asked again, after it has failed to answer on a full disk. */
const dropRetryDelayMs = 5000;
/** Room is made in advance only from recordings of this age in milliseconds. A restore may lose younger ones. */
const minAgeMs = 2 * 3600_000;
/** Milliseconds between checks of the free space. The recordings that are under way may need all of it. */
const spaceCheckIntervalMs = 15_000;

export function createUploadQueue(options: UploadQueueOptions): UploadQueue {
  const { folder, target, sources, stop, isLowOnSpace, onStored, onDropped, onKept, onProblem } = options;
  // An upload is known by its proof, since several cards' files may have had one path.
  const retries = new Map<string, Retry>();
  let nextSourceIndex = 0;

  /** The error of each upload that has failed, the newest last. */
  const errors = new Map<string, AttestryError>();
  function reportProblem({ path, proof }: Upload, error: AttestryError): void {
    errors.delete(proof);
    errors.set(proof, error);
    onProblem(path, error);
  }

  /** The uploads whose files were reported as missing. */
  const missingProofs = new Set<string>();

  /**
   * Returns false for a missing file outside the recorder's folder, such as one on a memory card that was pulled out.
   * Such a file stays in the queue until it is back.
   */
  function isAvailable(upload: Upload): boolean {
    const { path, proof } = upload;
    if (existsSync(path) || dirname(resolve(path)) === resolve(folder)) {
      missingProofs.delete(proof);
      return true;
    }
    if (!missingProofs.has(proof))
      reportProblem(
        upload,
        new AttestryError("USAGE_FILE", "The file is gone. Put it, or its card, back in the same place."),
      );
    missingProofs.add(proof);
    return false;
  }

  /** A replaced recording does not wait for its retry once its path has another file: its card may be back. */
  function isDue({ path, proof }: Upload, now: number): boolean {
    const retry = retries.get(proof);
    if (retry?.otherStamp === undefined) return (retry?.retryAtMs ?? 0) <= now;
    const stamp = findStamp(path) ?? retry.otherStamp;
    if (stamp !== retry.otherStamp) [retry.otherStamp, retry.retryAtMs] = [stamp, now + returnDelayMs];
    return retry.retryAtMs <= now;
  }

  function isGivenUp({ proof }: Upload, { data }: AttestryError): boolean {
    if (data["fault"] !== "replaced") return data["fault"] === "superseded";
    const ageMs = Date.now() - (findFileState(proof)?.times?.mtimeMs ?? Date.now());
    const warningMs = performance.now() - (retries.get(proof)?.firstFailedAtMs ?? Number.POSITIVE_INFINITY);
    return ageMs >= maxReplacedAgeMs && warningMs >= minWarningMs;
  }

  /** Round-robin over the sources, so that a busy one does not starve the others. */
  function* nextUpload(): Generator<UploadTask> {
    if (sources.some((source) => source.isBehind())) return;
    const now = performance.now();
    for (const [offset] of sources.entries()) {
      const source = sources[(nextSourceIndex + offset) % sources.length] as UploadSource;
      const upload = source.uploads().find((candidate) => isDue(candidate, now) && isAvailable(candidate));
      if (upload === undefined) continue;
      nextSourceIndex += offset + 1;
      return yield { source, upload };
    }
  }

  async function store({ source, upload }: UploadTask): Promise<void> {
    const { path, proof } = upload;
    const exists = existsSync(path); // otherwise somebody deleted one of the recorder's own files
    const stamp = findStamp(path);
    const refusal = exists ? await target.store(upload) : undefined;
    const problem = refusal === undefined || isGivenUp(upload, refusal) ? tryMarkAsUploaded(source, upload) : refusal;
    if (problem === undefined) {
      retries.delete(proof);
      errors.delete(proof);
      if (exists && refusal === undefined) onStored(path);
      await enforceQuota(source).then(makeRoomInAdvance).catch(reportKept);
    } else if (!stop.aborted) {
      const { failures = 0, firstFailedAtMs = performance.now() } = retries.get(proof) ?? {};
      retries.set(proof, {
        failures: failures + 1,
        firstFailedAtMs,
        retryAtMs: performance.now() + backOff(failures + 1, initialRetryDelayMs, maxRetryDelayMs),
        otherStamp: problem.data["fault"] === "replaced" ? stamp : undefined,
      });
      reportProblem(upload, problem);
    }
  }

  function reportKept(error: unknown): void {
    onKept(isAttestryError(error) ? error : new AttestryError("FATAL_INTERNAL", String(error), { cause: error }));
  }

  /** Deletes one more recording for each value that is taken, the oldest first. Queues those that the notary has lost. */
  async function* deleteUploaded(
    owners: readonly UploadSource[],
    writtenBeforeMs = Number.POSITIVE_INFINITY,
  ): AsyncGenerator<RecordingFile & { readonly state: StoredState }> {
    const pendingPaths = new Set(owners.flatMap((source) => source.uploads().map(({ path }) => path)));
    for (const file of recordingsOf(folder, owners)) {
      const { path, source, modifiedAt } = file;
      if (modifiedAt >= writtenBeforeMs || pendingPaths.has(path) || !target.has(path)) continue;
      const upload = { path, proof: `${path}.proof` };
      const state = await target.ask(upload);
      if (state === "lost") source.uploadAgain(upload);
      if (state !== "stored" && state !== "erased") continue;
      rmSync(path, { force: true });
      for (const filePath of [path, upload.proof]) target.evict(filePath);
      yield { ...file, state };
    }
  }

  async function enforceQuota(source: UploadSource): Promise<void> {
    const { quotaBytes } = source;
    if (quotaBytes === undefined) return;
    let totalBytes = recordingsOf(folder, [source]).reduce((sum, { size }) => sum + size, 0);
    if (totalBytes <= quotaBytes) return;
    for await (const { size } of deleteUploaded([source])) {
      totalBytes -= size;
      if (totalBytes <= quotaBytes) return;
    }
  }

  /** A source with a quota keeps what its quota allows. */
  async function makeRoomInAdvance(): Promise<void> {
    if (!isLowOnSpace?.()) return;
    const owners = sources.filter(({ quotaBytes }) => quotaBytes === undefined);
    for await (const _deleted of deleteUploaded(owners, Date.now() - minAgeMs)) if (!isLowOnSpace()) return;
  }

  let nextSpaceCheckAtMs = 0;
  async function makeRoomIfDue(): Promise<void> {
    if (stop.aborted || performance.now() < nextSpaceCheckAtMs) return;
    nextSpaceCheckAtMs = Number.POSITIVE_INFINITY;
    await makeRoomInAdvance().catch(reportKept);
    nextSpaceCheckAtMs = performance.now() + spaceCheckIntervalMs;
  }

  /** The attempt that is under way. Sources that meet the full disk meanwhile share its result. */
  let dropping: Promise<boolean> | undefined;
  let nextDropAtMs = 0;

  async function dropOldest(): Promise<boolean> {
    try {
      for await (const { path, state } of deleteUploaded(sources)) {
        onDropped(path, state);
        return true;
      }
    } catch (error) {
      nextDropAtMs = performance.now() + dropRetryDelayMs;
      reportKept(error);
    }
    return false;
  }

  function startDrop(): Promise<boolean> {
    const ended = new AbortController();
    const attempt = dropOldest();
    const result = Promise.race([attempt, pause(dropTimeoutMs, { signal: ended.signal }).then(() => false)]);
    void attempt.then(() => {
      dropping = undefined;
      ended.abort();
    });
    return result;
  }

  const queue = startOutbox({ takeDueItems: nextUpload }, store, { name: "uploading recordings", signal: stop });
  return {
    wake() {
      queue.wake();
      void makeRoomIfDue();
    },
    retryNow() {
      retries.clear();
      queue.wake();
    },
    async drop() {
      if (performance.now() < nextDropAtMs) return false;
      dropping ??= startDrop();
      return dropping;
    },
    waiting() {
      const uploads = sources.flatMap((source) => source.uploads());
      const bytes = uploads.reduce((sum, { path }) => sum + (findFileState(path)?.size ?? 0), 0);
      const times = uploads.flatMap(({ proof }) => findFileState(proof)?.times?.mtimeMs ?? []);
      const oldestSinceMs = times.length === 0 ? undefined : times.reduce((a, b) => Math.min(a, b));
      return { recordings: uploads.length, bytes, oldestSinceMs, lastError: [...errors.values()].at(-1) };
    },
    async settle() {
      if (!stop.aborted) await queue.waitUntilDrained();
    },
  };
}

/** Undefined if the file is missing or cannot be read. */
function findStamp(path: string): string | undefined {
  try {
    return findFileState(path)?.stamp;
  } catch {
    return undefined; // harmless: reported; its upload fails for the same reason
  }
}

/** Returns the error if the disk is too full even for that. */
function tryMarkAsUploaded(source: UploadSource, { path, proof }: Upload): AttestryError | undefined {
  try {
    source.markAsUploaded(path, proof);
    return undefined;
  } catch (error) {
    if (isAttestryError(error) && isDiskFull(error)) return error;
    throw error;
  }
}

interface RecordingFile {
  readonly path: string;
  readonly size: number;
  readonly modifiedAt: number;
  readonly source: UploadSource;
}

/** The recording files of these devices, the oldest first. */
function recordingsOf(folder: string, sources: readonly UploadSource[]): readonly RecordingFile[] {
  return readdirSync(folder)
    .filter((file) => !file.endsWith(".proof"))
    .flatMap((file) => {
      const source = sources.find(({ name }) => isRecordingOf(file, name));
      if (source === undefined) return [];
      const path = join(folder, file);
      const state = findFileState(path);
      const startedAt = /\d{8}T\d{6}Z/.exec(file)?.[0] ?? ""; // decides where the system has no times
      return state === undefined
        ? []
        : [{ path, source, size: state.size, modifiedAt: state.times?.mtimeMs ?? 0, startedAt }];
    })
    .sort((a, b) => a.modifiedAt - b.modifiedAt || a.startedAt.localeCompare(b.startedAt));
}

/** `cam-7-20261218T164400Z.mp4` belongs to cam-7; the recordings of cam-7-front do not. */
export function isRecordingOf(file: string, name: string): boolean {
  return file.startsWith(`${name}-`) && /^(\d{8}T\d{6}Z)?(-\d+)?(\.\w+)?$/.test(file.slice(name.length + 1));
}
