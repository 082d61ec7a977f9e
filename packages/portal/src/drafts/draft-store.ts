/**
 * What was typed into this tab's forms and not sent. Drafts are held in memory, so they outlast a change of page. Those
 * of a signed-in user are also stored for the tab, encrypted with a key that only this user gets from the notary, so
 * they outlast a reload. Whatever is not stored makes the browser ask before the tab is left.
 */
import { readStored, writeStored } from "../storage.ts";
import { decryptDrafts, encryptDrafts } from "./draft-cipher.ts";
import { deleteDraftFile, readDraftFile, storeDraftFile } from "./draft-files.ts";
import {
  type DraftValues,
  decodeValues,
  encodeValues,
  type FileReference,
  listFileReferences,
  listFiles,
} from "./encode-values.ts";

const storageKey = "attestry.drafts";
/** Under this name, which no field has, `lostFileNames` is stored among a draft's values. */
const lostField = "\u0000lost";
/** A visitor never signs out, so the next person at a public computer could go back to their form. */
const visitorDraftLifetimeMs = 30 * 60_000;

interface Entry {
  readonly values: DraftValues;
  /** When its form was closed, in milliseconds of Unix time; undefined while the form is open. */
  readonly closedAt?: number;
  /** The attached files that could not be read again after a reload, and have not been replaced. */
  readonly lostFileNames: readonly string[];
}

const entries = new Map<string, Entry>();
const storedFiles = new Map<File, FileReference>();
let key: string | undefined;
/** Counts the changes of `entries`. */
let revision = 0;
/** The revision that the storage holds whole. */
let storedRevision = 0;
/** What this document last saw in the storage. */
let storedText = readStoredText();
let work: Promise<void> = Promise.resolve();

function readStoredText(): string | undefined {
  return readStored(storageKey, "sessionStorage");
}

/**
 * Removes the old text before it writes the new one. Otherwise a full storage would keep the old text, and bring back a
 * form that was already sent.
 */
function store(text: string | undefined): boolean {
  writeStored(storageKey, undefined, "sessionStorage");
  const isStored = writeStored(storageKey, text, "sessionStorage");
  storedText = readStoredText();
  return isStored;
}

function dropExpired(): void {
  if (key !== undefined) return;
  for (const [name, { closedAt }] of entries)
    if (closedAt !== undefined && Date.now() - closedAt > visitorDraftLifetimeMs) entries.delete(name);
}

/** Stores the drafts' new files, and deletes those that no draft has any more. */
async function storeFiles(): Promise<void> {
  const files = new Set(listFiles(entries));
  for (const [file, reference] of storedFiles) {
    if (files.has(file)) continue;
    storedFiles.delete(file);
    deleteDraftFile(reference).catch(() => {}); // harmless: clean-up; its key is gone
  }
  for (const file of files) {
    // harmless: reported; the browser asks before leaving
    const reference = storedFiles.get(file) ?? (await storeDraftFile(file).catch(() => undefined));
    if (reference !== undefined) storedFiles.set(file, reference);
  }
}

async function readFiles(references: readonly FileReference[]): Promise<Map<string, File>> {
  const filesById = new Map<string, File>();
  for (const reference of references) {
    if (filesById.has(reference.id)) continue;
    const file = await readDraftFile(reference).catch(() => undefined); // harmless: reported
    if (file === undefined) continue;
    filesById.set(reference.id, file);
    storedFiles.set(file, reference);
  }
  return filesById;
}

async function storeRevision(wanted: number): Promise<void> {
  if (wanted === revision && key !== undefined) await storeFiles();
  if (wanted !== revision || key === undefined) return;
  const encoded = [...entries].map(([name, { values, lostFileNames }]) => ({
    name,
    ...encodeValues(lostFileNames.length > 0 ? { ...values, [lostField]: lostFileNames } : values, storedFiles),
  }));
  const plaintext = JSON.stringify(Object.fromEntries(encoded.map(({ name, text }) => [name, text])));
  const text = entries.size === 0 ? undefined : await encryptDrafts(key, plaintext);
  if (wanted !== revision) return;
  if (store(text) && encoded.every(({ isComplete }) => isComplete)) storedRevision = wanted;
}

function noteChange(): void {
  const wanted = ++revision;
  work = work.then(() => storeRevision(wanted)).catch(() => {}); // harmless: reported; the browser asks before leaving
}

export function readDraft(name: string): DraftValues | undefined {
  dropExpired();
  return entries.get(name)?.values;
}

export const listLostFileNames = (name: string): readonly string[] => entries.get(name)?.lostFileNames ?? [];

export function writeDraft(name: string, values: DraftValues, lostFileNames: readonly string[] = []): void {
  entries.set(name, { values, lostFileNames });
  noteChange();
}

export function deleteDraft(name: string): void {
  if (entries.delete(name)) noteChange();
}

/** Says whether a draft's form is on the screen. */
export function markDraft(name: string, state: "open" | "closed"): void {
  const { values, lostFileNames = [] } = entries.get(name) ?? {};
  if (values !== undefined)
    entries.set(name, { values, lostFileNames, ...(state === "closed" && { closedAt: Date.now() }) });
}

/** Takes the signed-in user's key, and reads their stored drafts. Those of another user are deleted. */
export function unlockDrafts(newKey: string): Promise<void> {
  if (newKey === key) return work;
  key = newKey;
  const stored = storedText;
  work = work.then(async () => {
    const plaintext = stored && (await decryptDrafts(newKey, stored));
    const texts = Object.entries<string>(JSON.parse(plaintext ?? "{}"));
    const filesById = await readFiles(texts.flatMap(([, text]) => listFileReferences(text)));
    if (key !== newKey) return;
    for (const [name, text] of texts) {
      if (entries.has(name) || text === "{}") continue;
      const { [lostField]: lostEarlier = [], ...values } = decodeValues(text, filesById);
      const lostNow = listFileReferences(text).flatMap((file) => (filesById.has(file.id) ? [] : file.name));
      entries.set(name, { values, lostFileNames: [...(lostEarlier as string[]), ...lostNow] });
    }
    noteChange();
  });
  return work;
}

/** For signing out. Nothing is stored afterwards. */
export function destroyDrafts(): void {
  key = undefined;
  entries.clear();
  storedFiles.clear();
  revision += 1;
  store(undefined);
}

export const hasStoredDrafts = (): boolean => storedText !== undefined;

/** Whether leaving the tab now would lose something. */
export function hasUnstoredDrafts(): boolean {
  dropExpired();
  return entries.size > 0 && storedRevision !== revision;
}

/** Whether another document of this tab has changed the drafts, while this one was in the browser's history. */
export const areDraftsOutdated = (): boolean => storedText !== readStoredText();
