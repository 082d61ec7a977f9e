/**
 * Processes dropped files: records them in the journal, hashes them one by one, signs a statement for each, records
 * that too, and passes it to the outbox.
 */

import { decodeHex, defaultSubject, isAttestryError, type QuotedCheckpoint, signStatement } from "@attestry/core";
import type { NotaryClient } from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { DeviceKey } from "./device-key.ts";
import type { SignedItem } from "./find-duplicate.ts";
import { itemStatus } from "./item-status.ts";
import {
  type DroppedEntry,
  type DuplicateDecision,
  type JournalEntry,
  overrulingOptions,
  type SignedEntry,
  type StoreRequest,
} from "./journal.ts";
import type { PendingItem } from "./notarize-item.ts";
import { sampleHashOf } from "./sample-hash.ts";
import { createOutbox, type OutboxDeps } from "./statement-outbox.ts";
import { currentTabId } from "./tab.ts";
import type { Uploader } from "./uploader.ts";

export interface NotarizerDeps extends OutboxDeps {
  readonly key: DeviceKey;
  /** The name that the key is enrolled under: the `iss` of statements. */
  readonly issuer: string;
  readonly notary: OutboxDeps["notary"] & Pick<NotaryClient, "newestCheckpoint">;
  hashFile(file: File, onProgress: (fraction: number) => void): Promise<string>;
  /** Finds the item with that content and record number. If `subject` is undefined, any record number matches. */
  findDuplicate(digest: Uint8Array, subject: string | undefined): SignedItem | undefined;
  readonly uploader: Pick<Uploader, "holdFile" | "releaseFile" | "acceptIfAwaited" | "store" | "storeUnderEntry">;
  /** Called when an item is removed, such as when its file turns out to belong to another item. */
  onRemoved(id: number): void;
  /** Called for a file that was already in the list. */
  onDuplicate(name: string): void;
}

export interface Notarizer {
  /**
   * @param subjectOf Returns a file's record number; undefined for none.
   * @param storeRequest Undefined if the files are not stored in the vault.
   */
  add(
    files: readonly File[],
    subjectOf: (file: File) => string | undefined,
    storeRequest: StoreRequest | undefined,
  ): void;
  /** Sends signed, unanswered statements, including those of earlier visits, and resumes uploads. */
  resume(entries: readonly JournalEntry[]): void;
  /** Saves the user's decision on statements that were held back, and passes them to the outbox again. */
  decideDuplicates(pendingEntries: readonly SignedEntry[], decision: DuplicateDecision): void;
  /** Sends refused statements again with the option that overrules the refusal, or else gives them up. */
  answerRefusals(refusedEntries: readonly SignedEntry[], overrules: boolean): void;
  /** Stops waiting for the user to drop the files of these unfinished items again. */
  abandon(ids: readonly number[]): void;
  /** Whether any file is not signed yet. If the page were closed now, the user would have to drop it again. */
  readonly isReading: boolean;
  close(): void;
}

/** How many files are written to the journal together, before the first of them is hashed. */
const journalBatchSize = 100;

interface QueuedFile {
  readonly entry: DroppedEntry;
  readonly file: File;
}

export function createNotarizer(deps: NotarizerDeps): Notarizer {
  const { key, issuer, journal, uploader, onItem } = deps;
  const queue: QueuedFile[] = [];
  /** The items whose files must be dropped again. */
  const awaitingRedrop = new Map<number, DroppedEntry>();
  const outbox = createOutbox(deps);
  let pendingAdds = 0;
  let isReading = false;
  let closed = false;

  function removeItem(id: number): void {
    deps.onRemoved(id);
    void journal.delete([id]);
  }

  /** Writes the files to the journal in order. A file that was dropped again replaces its unfinished item. */
  async function enqueueBatch(batch: readonly QueuedFile[]): Promise<void> {
    const samples = await Promise.all(batch.map(({ file }) => sampleHashOf(file)));
    const queued = batch.map(({ entry, file }, index) => {
      const sampledEntry = { ...entry, sample: samples[index] ?? "" };
      const earlierEntry = [...awaitingRedrop.values()].find((missingEntry) => isSameFile(missingEntry, sampledEntry));
      if (earlierEntry === undefined) return { entry: sampledEntry, file };
      awaitingRedrop.delete(earlierEntry.id);
      removeItem(earlierEntry.id);
      // The record number and vault settings from the first drop apply, unless this drop has its own.
      const { subject = earlierEntry.subject, keep = earlierEntry.keep } = sampledEntry;
      return { entry: { ...sampledEntry, subject, keep }, file };
    });
    // harmless: tried again; a storage failure is reported later, when the file is signed
    await journal.write(...queued.map(({ entry }) => entry)).catch(() => {});
    queue.push(...queued);
    void drainQueue();
  }

  async function drainQueue(): Promise<void> {
    if (isReading) return;
    isReading = true;
    // A statement quotes a checkpoint to prove that it was signed after that checkpoint. If the notary does not answer,
    // the statement is signed without one.
    const newestCheckpoint = deps.notary.newestCheckpoint().catch(fallbackIf(isAttestryError, undefined));
    for (let next = queue.shift(); next !== undefined && !closed; next = queue.shift()) {
      const signedEntry = await signFile(next, newestCheckpoint);
      if (signedEntry !== undefined) outbox.send([signedEntry]);
    }
    isReading = false;
  }

  async function signFile(
    { entry, file }: QueuedFile,
    newestCheckpoint: Promise<QuotedCheckpoint | undefined>,
  ): Promise<SignedEntry | undefined> {
    const { id, name, size, keep, tab, drop } = entry;
    const showState = (state: PendingItem["state"], progress = 0): void =>
      onItem({ id, name, size, state, fraction: progress });
    const fail = (state: "unreadable" | "unsigned"): void => {
      awaitingRedrop.set(id, entry);
      showState(state);
    };
    showState("reading");
    const hash = await deps.hashFile(file, (progress) => showState("reading", progress)).catch(() => undefined); // harmless: reported
    if (hash === undefined) return void fail("unreadable");
    if (uploader.acceptIfAwaited(hash, file)) return void removeItem(id);
    const digest = decodeHex(hash);
    const duplicate = deps.findDuplicate(digest, entry.subject);
    if (duplicate !== undefined && (keep === undefined || uploader.storeUnderEntry(duplicate, keep, file))) {
      deps.onDuplicate(name);
      return void removeItem(id);
    }
    const checkpoint = await newestCheckpoint;
    try {
      const claims = {
        issuer,
        subject: entry.subject ?? defaultSubject(digest),
        issuedAt: Math.floor(Date.now() / 1000),
        digest,
        ...(file.type !== "" && { contentType: file.type }),
        ...(checkpoint && { after: checkpoint }),
      };
      const statement = await signStatement(claims, key);
      const signedEntry: SignedEntry = {
        id,
        name,
        size,
        state: "signed",
        statement,
        digest,
        drop,
        ...(keep && { keep, tab }),
      };
      await journal.write(signedEntry);
      if (keep !== undefined) uploader.holdFile(id, file);
      onItem(signedEntry);
      return signedEntry;
    } catch {
      // harmless: reported; the device's storage is full, or the record number is not valid in a statement
      return void fail("unsigned");
    }
  }

  return {
    async add(files, subjectOf, storeRequest) {
      const drop = nextId();
      const queuedFiles = files.map((file): QueuedFile => {
        const { name, size } = file;
        const entry = { id: nextId(), name, size, state: "dropped", sample: "", tab: currentTabId() } as const;
        onItem({ id: entry.id, name, size, state: "waiting", fraction: 0 });
        return { entry: { ...entry, subject: subjectOf(file), drop, keep: storeRequest }, file };
      });
      pendingAdds += 1;
      while (queuedFiles.length > 0 && !closed) await enqueueBatch(queuedFiles.splice(0, journalBatchSize));
      pendingAdds -= 1;
    },
    resume(entries) {
      outbox.send(
        entries.filter((entry) => entry.state === "signed").filter((entry) => itemStatus(entry) !== "undecided"),
      );
      for (const entry of entries) {
        if (entry.state === "dropped") awaitingRedrop.set(entry.id, entry);
        if (entry.state === "registered") uploader.store(entry);
      }
    },
    decideDuplicates(pendingEntries, decision) {
      const decided = pendingEntries.map((signedEntry) => ({ ...signedEntry, decision }));
      for (const signedEntry of decided) onItem(signedEntry);
      void journal.write(...decided).catch(() => {}); // harmless: tried again; at worst the next visit asks again
      outbox.send(decided);
    },
    answerRefusals(refusedEntries, overrules) {
      const answered = refusedEntries.map(({ refusal = "POLICY_WITHDRAWN", ...signedEntry }): JournalEntry => {
        const { id, name, size, declared } = signedEntry;
        if (overrules) return { ...signedEntry, declared: { ...declared, [overrulingOptions[refusal]]: true } };
        uploader.releaseFile(id);
        return { id, name, size, state: "refused", code: refusal };
      });
      for (const entry of answered) onItem(entry);
      void journal.write(...answered).catch(() => {}); // harmless: tried again; at worst the next visit asks again
      outbox.send(answered.filter((entry) => entry.state === "signed"));
    },
    abandon(ids) {
      for (const id of ids) awaitingRedrop.delete(id);
    },
    get isReading() {
      return isReading || pendingAdds > 0 || queue.length > 0;
    },
    close() {
      closed = true;
      outbox.close();
    },
  };
}

/** Compares name, size and sample. The sample is ignored if the earlier file could not be read, and so has none. */
function isSameFile(earlier: DroppedEntry, { name, size, sample }: DroppedEntry): boolean {
  return earlier.name === name && earlier.size === size && (earlier.sample === "" || earlier.sample === sample);
}

let lastId = 0;

/** Ids increase, even from one visit to the next. */
function nextId(): number {
  lastId = Math.max(Date.now() * 1000, lastId + 1);
  return lastId;
}
