/**
 * The file `successor.pending`: the decision that a notary becomes a successor in its own folder. Each start carries it out
 * before it opens the log, so a process that is killed at any step ends as the same successor (docs/format/backup.md).
 */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { decodeHex, encodeHex, encodeUtf8, isAttestryError } from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import { syncFolderSync } from "@attestry/files";
import { archivePathOf, type MissingHead } from "@attestry/notary/internal/log";
import { pendingSuccessorFileName } from "@attestry/platform/internal/folder";
import { parseStoredJson, replacePrivateFile } from "@attestry/platform/internal/system";
import { acquireFolderLock } from "./folder-lock.ts";
import { requireConfirmation } from "./require-confirmation.ts";
import { readStoredOrigin } from "./resign-heads.ts";
import { announceSuccessor, nextArchiveNumber, renameLog, type SuccessionOptions } from "./successor.ts";

export interface SuccessorDecision {
  readonly origin: string;
  readonly missingHead: MissingHead | undefined;
  /** Set for a copy that did not know that it was old: the time after which its acts must be confirmed and repeated. */
  readonly backupTime: string | undefined;
}

const pendingSchema = v.object({
  origin: v.string(),
  archive: v.number(),
  missingHead: v.optional(v.object({ size: v.number(), rootHash: v.string(), note: v.optional(v.string()) })),
  backupTime: v.optional(v.string()),
});

const generatedSuffix = /\/(rehearsal-)?\d{4}-\d\d-\d\d-[0-9a-f]{12}$/;
const maxOriginBytes = 255;

/**
 * Returns the predecessor's name with the day and 48 random bits. The random bits give different names to two restores
 * of one backup, which know nothing of each other.
 */
export function nameSuccessor(predecessor: string, now: Date, isRehearsal = false): string {
  const suffix = `/${isRehearsal ? "rehearsal-" : ""}${now.toISOString().slice(0, 10)}-${encodeHex(randomBytes(6))}`;
  const characters = [...predecessor.replace(generatedSuffix, "")];
  while (encodeUtf8(characters.join("") + suffix).length > maxOriginBytes) characters.pop();
  return characters.join("") + suffix;
}

/** Durable when it resolves. @throws as `replacePrivateFile` */
export function savePendingSuccessor(
  data: string,
  { origin, missingHead, backupTime }: SuccessorDecision,
): Promise<void> {
  const head = missingHead && {
    size: missingHead.size,
    rootHash: encodeHex(missingHead.rootHash),
    note: missingHead.note && new TextDecoder().decode(missingHead.note),
  };
  const pending = { origin, archive: nextArchiveNumber(data), missingHead: head, backupTime };
  return replacePrivateFile(join(data, pendingSuccessorFileName), `${JSON.stringify(pending, undefined, 2)}\n`);
}

/**
 * Carries out the saved decision, if there is one. If the log cannot be renamed, it stays as it was, and the decision is
 * dropped, so that the notary still starts.
 * @returns why it was dropped
 * @throws CONFLICT_LOCKED, USAGE_PASSPHRASE; as `announceSuccessor`. The next start then goes on.
 */
export async function finishPendingSuccessor(options: SuccessionOptions): Promise<string | undefined> {
  const { data, database } = options;
  const path = join(data, pendingSuccessorFileName);
  if (!existsSync(path)) return undefined;
  const {
    missingHead: head,
    backupTime,
    ...pending
  } = parseStoredJson(readFileSync(path, "utf8"), pendingSchema, path);
  const missingHead = head && {
    size: head.size,
    rootHash: decodeHex(head.rootHash),
    ...(head.note !== undefined && { note: encodeUtf8(head.note) }),
  };
  const plan = { ...pending, missingHead };
  const isRenamed = async (): Promise<boolean> => (await readStoredOrigin(data, database)) === plan.origin;

  async function tryRenaming(): Promise<string | undefined> {
    using cleanup = new DisposableStack();
    cleanup.defer(acquireFolderLock(data, `Another notary is running in ${data}.`));
    try {
      if (!(await isRenamed())) await renameLog(options, plan);
      return undefined;
    } catch (error) {
      if ((isAttestryError(error) && error.code === "USAGE_PASSPHRASE") || (await isRenamed())) throw error;
      rmSync(archivePathOf(data, plan.archive), { recursive: true, force: true });
      return (error as Error).message;
    }
  }

  const problem = await tryRenaming();
  if (problem === undefined) {
    if (backupTime !== undefined) await requireConfirmation(options, { backupTime, erased: [], decision: "successor" });
    await announceSuccessor(options, plan);
  }
  rmSync(path);
  syncFolderSync(data);
  return problem;
}
