/**
 * Checks that the log is still the one that others have seen. If it lacks a head that it once published, it was
 * restored from an older copy or forked, and new entries would reuse indexes. From then on it registers nothing.
 *
 * A missing head from before the copy was reopened is treated differently, because an administrator has taken
 * responsibility for what the restore lost. Such a head raises an alarm, and pauses the log only at the indexes that
 * the head shows to be taken.
 */

import { rm } from "node:fs/promises";
import {
  AttestryError,
  checkConsistency,
  checkNote as checkSignatures,
  encodeUtf8,
  equalBytes,
  isAttestryError,
  parseNote,
} from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { HeadVerifier } from "./head-signer.ts";
import { createLogReader } from "./log-reader.ts";
import type { Head, LogStore } from "./store/log-store.ts";

/** A head that the log once published. */
export type SeenHead = Pick<Head, "size" | "rootHash">;

/** A head that the log once published, and that this copy lacks. */
export interface MissingHead extends SeenHead {
  /** The checkpoint; a ledger stores none. */
  readonly note?: Uint8Array;
}

export interface ContinuityCheck {
  /** The largest head that this copy is known to lack. */
  readonly missingHead: MissingHead | undefined;
  /** Why registration has stopped; permanent until the next start. */
  readonly refusal: AttestryError | undefined;
  /** Why the log may have entries that this copy lacks. It is the message of `refusal` without the advice. */
  readonly behindReason: string | undefined;
  /**
   * Compares the log with a head that somebody has seen. The caller must know that the log published that head.
   * @param source Who has seen the head, worded as the subject of a sentence: "The ledger X"
   * @returns whether the log has it
   */
  check(seenHead: SeenHead, source: string): Promise<boolean>;
  /**
   * As `check`, for a checkpoint signed by the log's keys. If the log lacks the checkpoint, it is saved, so that
   * registration stays stopped after a restart.
   * @throws MALFORMED_*, VERIFY_* when it is not this log's
   */
  checkNote(note: Uint8Array, source: string): Promise<boolean>;
  /** As `checkNote`, for the saved checkpoint, if there is one. It is removed once the log has it. Never rejects. */
  checkSaved(source: string): Promise<void>;
  /**
   * Stops registration because of others' reports, when there is no head to compare.
   * @param hint what to do; default: the advice for an older copy
   */
  stopRegistration(problem: string, hint?: string): void;
}

export interface ContinuityOptions {
  readonly store: Pick<LogStore, "readHead" | "readTile" | "readEntries" | "shared">;
  readonly signer: Pick<HeadVerifier, "readOwnCheckpoint" | "keyChanges" | "verifierKeys">;
  /** The file in which a checkpoint is saved if the log lacks it. */
  readonly path: string;
  /** When this copy was reopened, in whole seconds of Unix time; undefined if it was not, or was restored again. */
  readReopeningTime(): number | undefined;
  /** Whether a restore awaits its decision, so that no notary of the database registers anyway. */
  isUndecided(): boolean;
  /** A rehearsal falls behind as soon as the office goes on, which is no fault. */
  isRehearsal(): boolean;
  readonly logger: Pick<Logger, "error" | "warn">;
}

/** If an earlier run saved a checkpoint at `path`, checks at once whether the log still lacks it. */
export async function createContinuityCheck({
  store,
  signer,
  path,
  readReopeningTime,
  isUndecided,
  isRehearsal,
  logger,
}: ContinuityOptions): Promise<ContinuityCheck> {
  const reader = createLogReader(store);
  let refusal: AttestryError | undefined;
  let behindReason: string | undefined;
  let missingHead: MissingHead | undefined;

  const saveLock = createLock();
  const saveNote = (note: Uint8Array): Promise<void> => saveLock.run(() => replacePrivateFile(path, note));

  function stopRegistration(problem: string, hint = isRehearsal() ? rehearsalHint : restoreHint): void {
    if (refusal !== undefined) return;
    behindReason = problem;
    refusal = new AttestryError("UNAVAILABLE_LOG", `${problem} ${hint}`);
    logger[hint === rehearsalHint ? "warn" : "error"]({ err: refusal }, "registration has stopped");
  }

  async function isConsistentWith(seenHead: SeenHead, head: SeenHead): Promise<boolean> {
    if (seenHead.size > head.size) return false;
    const path = await reader.consistencyPath(seenHead.size, head.size);
    try {
      checkConsistency({
        size1: seenHead.size,
        root1: seenHead.rootHash,
        size2: head.size,
        root2: head.rootHash,
        path,
      });
      return true;
    } catch (error) {
      if (isAttestryError(error)) return false;
      throw error;
    }
  }

  async function check(seenHead: MissingHead, source: string): Promise<boolean> {
    if (seenHead.size === 0) return true;
    // Read from the store: another notary of the same database may have written entries that this one has not read yet.
    const head = await store.readHead();
    if (head !== undefined && (await isConsistentWith(seenHead, head))) return true;
    const { size, rootHash, note } = seenHead;
    const isExplained = note !== undefined && (await wasLostInRestore(note));
    const isLargest = size > (missingHead?.size ?? 0);
    if (isLargest) missingHead = { size, rootHash, ...(note && { note }) };
    if (isExplained) {
      if (isLargest) logger.error({ source, size }, "entries that the restore lost have turned up");
      if (isLargest && refusal === undefined) await saveNote(note);
      return false;
    }
    const localSize = head?.size ?? 0;
    const problem =
      size > localSize ? `${size} entries, but this copy has ${localSize}` : `entries that differ from this copy`;
    stopRegistration(`${source} has seen this log with ${problem}.`);
    // Tell the other notaries of the database: they may have no witness or ledger from which to learn of the loss.
    if (!isUndecided())
      await store.shared
        ?.reportLoss(seenHead)
        .catch((err: unknown) => logger.error({ err }, "the other notaries could not be told"));
    if (note !== undefined) await saveNote(note);
    return false;
  }

  /**
   * Whether the checkpoint is from before this copy was reopened. Only the log's own ML-DSA signature states a time. A
   * checkpoint without that signature counts as earlier, so that nobody can close the office by leaving the signature
   * out.
   */
  async function wasLostInRestore(note: Uint8Array): Promise<boolean> {
    const reopenedAt = readReopeningTime();
    if (reopenedAt === undefined) return false;
    const signed = await checkSignatures(parseNote(note), signer.verifierKeys).catch(
      fallbackIf(isAttestryError, undefined),
    );
    return (signed?.cosignatures ?? []).every(({ timestamp }) => timestamp <= reopenedAt);
  }

  async function checkNote(note: Uint8Array, source: string): Promise<boolean> {
    const seenHead = await signer.readOwnCheckpoint(note);
    const lastKeyChange = signer.keyChanges.at(-1);
    // The key change fixed the tree up to its size. Somebody who holds the replaced keys must not be able to stop the
    // log with another checkpoint.
    if (
      lastKeyChange !== undefined &&
      seenHead.size > 0 &&
      seenHead.size <= lastKeyChange.size &&
      !(await isConsistentWith(seenHead, lastKeyChange))
    ) {
      logger.error(
        { size: seenHead.size },
        "a checkpoint from before the key change is not of this log: old keys may be stolen",
      );
      throw new AttestryError(
        "VERIFY_UNTRUSTED",
        "The checkpoint is not of the tree that the log's new keys took over.",
      );
    }
    return check({ ...seenHead, note }, source);
  }

  async function checkSavedCheckpoint(source: string): Promise<void> {
    const savedNote = await readPrivateFile(path).catch(fallbackIf(isMissing, undefined));
    if (savedNote !== undefined && (await checkNote(encodeUtf8(savedNote), source))) await rm(path, { force: true });
  }

  const checkSaved = (source: string): Promise<void> =>
    checkSavedCheckpoint(source).catch((err: unknown) =>
      logger.error({ err }, "a saved checkpoint cannot be compared"),
    );

  await checkSaved("Somebody");
  return {
    get missingHead(): MissingHead | undefined {
      return missingHead;
    },
    get refusal(): AttestryError | undefined {
      return refusal;
    },
    get behindReason(): string | undefined {
      return behindReason;
    },
    check,
    checkNote,
    checkSaved,
    stopRegistration,
  };
}

/** Whether the log has this head, signed by its keys. */
export async function hasSignedHead(
  store: Pick<LogStore, "readHeadOf">,
  signer: Pick<HeadVerifier, "check">,
  { size, rootHash }: SeenHead,
): Promise<boolean> {
  const head = await store.readHeadOf(size - 1);
  if (head?.size !== size || !equalBytes(head.rootHash, rootHash)) return false;
  return signer.check(head).then(
    () => true,
    () => false, // harmless: probe
  );
}

const restoreHint =
  "This copy is old, or a fork, so registration has stopped. If a newer copy exists, stop the notary and restore the " +
  "newest copy. Otherwise run attestry reopen --decide to go on with a successor log (docs/reference/recovery.md#a-successor).";

const rehearsalHint =
  "That is expected of a rehearsal, since the office has gone on after its backup. To practice, give this copy a name of " +
  "its own: attestry reopen --decide (docs/operate/backup.md#rehearse-a-recovery).";
