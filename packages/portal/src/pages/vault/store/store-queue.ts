/**
 * The files that this tab is storing, one after the other. It goes on while other pages are open. It is held only in
 * memory, so signing out leaves no file's name and no case number in the browser.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { VaultClient } from "@attestry/core/client";
import { isSidecarOfStem, sidecarStemOf } from "@attestry/core/internal/sidecars";
import { hashFile } from "../../../hash/hash-file.ts";
import { pathOf } from "../../../parts/dropped-files.ts";
import { listenTo, sessionState } from "../../../session-events.ts";
import { storeFile } from "./store-file.ts";

interface Destination {
  readonly vault: VaultClient;
  readonly recordClass: string;
  readonly caseNumber: string | undefined;
}

export interface StoreItem extends Destination {
  readonly id: number;
  readonly file: File;
  /** For a sidecar: the recording that lay beside it. */
  readonly recording: StoreItem | undefined;
  /** `done`: the notary has the file, and it is in its case. */
  state: "waiting" | "reading" | "sending" | "interrupted" | "done" | "failed";
  /** How much is read or sent, from 0 to 1. */
  fraction: number;
  sha256?: string;
  uploadId?: string | undefined;
  objectId?: string;
  error?: AttestryError | undefined;
}

let items: StoreItem[] = [];
let nextId = 0;
let isRunning = false;
const listeners = new Set<() => void>();

export const listStoreItems = (): readonly StoreItem[] => items;

export const isSettled = ({ state }: StoreItem): boolean => state === "done" || state === "failed";

/** Returns the function that stops listening. */
export function onStoreChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function notify(): void {
  sessionState.hasUnstoredFiles = items.some(({ state }) => state !== "done");
  for (const listener of listeners) listener();
}

function update(item: StoreItem, change: Partial<StoreItem>): void {
  Object.assign(item, change);
  notify();
}

export function enqueueFiles(files: readonly File[], destination: Destination): void {
  const toItem = (file: File, recording?: StoreItem): StoreItem => ({
    ...destination,
    id: nextId++,
    file,
    recording,
    state: "waiting",
    fraction: 0,
  });
  const stemOf = (file: File): string | undefined => sidecarStemOf(pathOf(file));
  const recordings = files.filter((file) => stemOf(file) !== undefined).map((file) => toItem(file));
  const findRecording = (sidecar: File): StoreItem | undefined =>
    recordings.find(({ file }) => isSidecarOfStem(pathOf(sidecar), stemOf(file) ?? ""));
  const others = files.filter((file) => stemOf(file) === undefined).map((file) => toItem(file, findRecording(file)));
  // Recordings go first: a sidecar that is in a case by itself joins no later recording.
  items = [...items, ...recordings, ...others];
  notify();
  void runQueue();
}

export function retryItems(failedItems: readonly StoreItem[]): void {
  for (const item of failedItems) update(item, { state: "waiting", error: undefined });
  void runQueue();
}

export function removeItems(settledItems: readonly StoreItem[]): void {
  items = items.filter((item) => !settledItems.includes(item));
  notify();
}

async function runQueue(): Promise<void> {
  if (isRunning) return;
  isRunning = true;
  const findNext = (): StoreItem | undefined => items.find(({ state }) => state === "waiting");
  for (let item = findNext(); item !== undefined; item = findNext()) {
    try {
      item.objectId ??= await sendItem(item);
      if (item.caseNumber !== undefined) await item.vault.addCase(item.objectId, item.caseNumber);
      update(item, { state: "done" });
    } catch (cause) {
      const code = cause instanceof DOMException ? "USAGE_FILE" : "FATAL_INTERNAL";
      const error = isAttestryError(cause) ? cause : new AttestryError(code, undefined, { cause });
      update(item, { state: "failed", error, ...(error.code === "VERIFY_DIGEST" && { uploadId: undefined }) });
    }
  }
  isRunning = false;
}

/** Returns the object's id. */
async function sendItem(item: StoreItem): Promise<string> {
  const { vault, file, recordClass, uploadId, recording } = item;
  update(item, { state: "reading", fraction: 0 });
  item.sha256 ??= await hashFile(file, { onBytes: (bytes) => update(item, { fraction: bytes / (file.size || 1) }) });
  const object = await storeFile(vault, file, {
    hashes: { sha256: item.sha256, ...(recording?.sha256 && { recording: recording.sha256 }) },
    recordClass,
    uploadId,
    onBegun: (id) => update(item, { uploadId: id }),
    onProgress: (fraction) => update(item, { state: "sending", fraction }),
    onInterrupted: () => update(item, { state: "interrupted" }),
  });
  return object.id;
}

addEventListener("beforeunload", (event) => {
  // Signing out has asked already.
  if (!sessionState.hasEnded && sessionState.hasUnstoredFiles) event.preventDefault();
});
// Only the same user resumes a session, so the custody record never gets another's name.
listenTo("resumed", () => retryItems(items.filter(({ state }) => state === "failed")));
