/**
 * Labels help people to recognize objects in a list: the file's name and time, a recording's length and thumbnail, a
 * title, an officer and notes. Labels are private and prove nothing, so they are encrypted and never reach the log. The
 * log only says that an object was stored with a file name, so that deleting the name is noticed. A preview can be made
 * again from the content.
 */

import { hkdfSync, randomBytes } from "node:crypto";
import { AttestryError, decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import type { Notes, ObjectLabel } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createKeyedLock } from "@attestry/core/lock";
import type { WrappedDataKey } from "./catalogue/catalogue.ts";
import { decryptLabel, encryptLabel } from "./format/label-encryption.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import { datesOf, dayPartNameOf, erasingPartName, notesPartPrefix } from "./label-parts.ts";
import { isLabelStated } from "./state/custody-facts.ts";
import { ignoreDamage } from "./state/custody-history.ts";
import type { CatalogueWriter, ObjectReader, ProvedObject } from "./state/object-reader.ts";
import type { UploadReader } from "./state/upload-reader.ts";

export interface LabelStore {
  /** Labels an upload or object. `file` and `preview` can each be set only once; later values are ignored. */
  addLabel(id: string, label: Pick<ObjectLabel, "file" | "preview">): Promise<void>;
  /**
   * Returns the object's label, which is empty if none was set.
   * @throws NOT_FOUND, POLICY_ERASED
   */
  readLabel(id: string): Promise<ObjectLabel>;
  /**
   * Replaces those of the title, officer and notes that are given. An empty text removes one.
   * @throws NOT_FOUND, POLICY_ERASED, MALFORMED_REQUEST
   */
  setNotes(id: string, notes: Notes): Promise<void>;
  /** Reads what somebody's unfinished work on the object has left, such as a draft. @throws NOT_FOUND, POLICY_ERASED */
  readWork<T>(id: string, name: string): Promise<WorkRecord<T>>;
  /**
   * Replaces it, and returns the new revision.
   * @param name at most 24 characters, without spaces
   * @param previous `revision` is the one that is replaced
   * @throws CONFLICT_EXISTS if that is not the newest; NOT_FOUND, POLICY_ERASED
   */
  writeWork<T>(id: string, name: string, previous: WorkRecord<T>): Promise<number>;
  /** A key for one purpose, which is destroyed with the object's own. @throws NOT_FOUND, POLICY_ERASED */
  deriveKey(id: string, purpose: string): Promise<Uint8Array>;
}

export interface WorkRecord<T> {
  /** 0 before the first. */
  readonly revision: number;
  readonly value: T | undefined;
}

/** All methods throw UNAVAILABLE_MISMATCH. */
export interface LabelSearch {
  /** What the object may be found by; `dates` in ISO 8601. */
  readSearchTerms(object: ProvedObject): Promise<Pick<ObjectLabel, "file" | "notes"> & { readonly dates: string[] }>;
  /** The vehicles in a fleet's feed; undefined until they were listed. @throws NOT_FOUND, POLICY_ERASED */
  readVehicles(id: string): Promise<readonly string[] | undefined>;
  addVehicles(id: string, vehicles: readonly string[]): Promise<void>;
  /** The decrypted parts of a label, by their names. @throws NOT_FOUND, POLICY_ERASED */
  readParts(id: string): Promise<object>;
  /** Notes in the label of an upload or object that it is still to be filed with its source. */
  addFiling(id: string, filing: PendingFiling): Promise<void>;
  /** @param id default: of all objects and uploads */
  listFilings(id?: string): Promise<(PendingFiling & { readonly id: string })[]>;
  removeFiling(id: string): Promise<void>;
  /** Notes in a part's label that its recording is about to be erased. @throws NOT_FOUND, POLICY_ERASED */
  addErasingNote(id: string): Promise<void>;
}

interface PendingFiling {
  readonly source: string;
  readonly actor: { readonly who: string; readonly purpose: string; readonly caseId?: string | undefined };
}

interface LabelDeps {
  readonly catalogue: CatalogueWriter;
  readonly reader: ObjectReader;
  readonly uploadReader: UploadReader;
  readonly keys: KeyWrapper;
}

export function createLabelStore({ catalogue, reader, uploadReader, keys }: LabelDeps): LabelStore & LabelSearch {
  const lock = createKeyedLock();

  async function findDataKey(id: string): Promise<WrappedDataKey> {
    const key = (await reader.readObject(id)) ?? (await uploadReader.find(id)) ?? (await reader.readObject(id));
    if (key === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    if ("state" in key && key.state === "erased") throw new AttestryError("POLICY_ERASED");
    if (key.wrappedKey.length === 0) throw reader.reportMismatch(id, "label");
    return key;
  }

  async function hadFileName(id: string): Promise<boolean> {
    const object = await reader.readObject(id);
    if (object?.state !== "whole") return false;
    return isLabelStated(id, (await reader.histories.readObject(object.subject, id))?.statedFacts);
  }

  /** @throws CONFLICT_EXISTS */
  async function insertPart(key: WrappedDataKey, part: string, value: unknown): Promise<void> {
    const ciphertext = await withDataKey(keys, key, (dataKey) => encryptLabelPart(dataKey, key.id, part, value));
    await catalogue.addLabel(key.id, part, ciphertext);
  }

  const addPart = (key: WrappedDataKey, part: string, value: unknown): Promise<void> =>
    insertPart(key, part, value).catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined));

  async function readStoredLabel(key: WrappedDataKey): Promise<StoredLabel> {
    const parts = await catalogue.readLabel(key.id);
    const label =
      parts.length === 0 ? {} : await withDataKey(keys, key, (dataKey) => decryptParts(dataKey, key.id, parts));
    if (label === "damaged") throw reader.reportMismatch(key.id, "label");
    return label;
  }

  return {
    async addLabel(id, { file, preview }) {
      const key = await findDataKey(id);
      if (file !== undefined) await addPart(key, "file", file);
      if (preview !== undefined) await addPart(key, "preview", preview);
      // The date is read back from the stored label, because an earlier call may have set `file` already.
      const modifiedAt = file?.modifiedAt && (await readStoredLabel(key)).file?.modifiedAt;
      if (modifiedAt) await addPart(key, dayPartNameOf(modifiedAt), modifiedAt);
    },
    async readLabel(id) {
      const label = await readStoredLabel(await findDataKey(id));
      if (!("file" in label) && (await hadFileName(id))) throw reader.reportMismatch(id, "label");
      const { file, preview } = label;
      const notes = notesOf(label);
      return { ...(file && { file }), ...(preview && { preview }), ...(notes && { notes }) };
    },
    setNotes: (id, changes) =>
      lock.run([id], async () => {
        if (Object.values(changes).some((text) => /[^\P{C}\n\t\u200c\u200d]/u.test(text)))
          throw new AttestryError(
            "MALFORMED_REQUEST",
            "A title, an officer's name and notes have no control characters.",
          );
        const key = await findDataKey(id);
        const label = await readStoredLabel(key);
        const olderParts = listParts(label, notesPartPrefix);
        const texts = Object.entries({ ...notesOf(label), ...changes }).map(([name, text]) => [name, text.trim()]);
        const version = String(Number(olderParts.at(-1)?.split(" ")[1] ?? 0) + 1).padStart(9, "0");
        const notes = Object.fromEntries(texts.filter(([, text]) => text !== ""));
        if (changes.recorded) await addPart(key, dayPartNameOf(changes.recorded), changes.recorded);
        await addPart(key, `${notesPartPrefix}${version} ${randomBytes(4).toString("hex")}`, notes);
        for (const part of olderParts) await catalogue.removeLabel(id, part);
      }),
    async readWork<T>(id: string, name: string) {
      const label: Record<string, unknown> = await readStoredLabel(await findDataKey(id));
      const part = listParts(label, `work ${name} `).at(-1);
      return { revision: revisionOf(part), value: (label[part ?? ""] ?? undefined) as T | undefined };
    },
    writeWork: (id, name, { revision, value }) =>
      lock.run([id], async () => {
        const key = await findDataKey(id);
        const olderParts = listParts(await readStoredLabel(key), `work ${name} `);
        if (revisionOf(olderParts.at(-1)) !== revision)
          throw new AttestryError("CONFLICT_EXISTS", "It was changed meanwhile, perhaps in another window.");
        // Of two notaries that write the same revision, the table's key admits one.
        await insertPart(key, `work ${name} ${String(revision + 1).padStart(9, "0")}`, value ?? null);
        for (const part of olderParts) await catalogue.removeLabel(id, part);
        if ((await reader.readObject(id))?.state === "erased") await catalogue.removeLabel(id);
        return revision + 1;
      }),
    deriveKey: async (id, purpose) =>
      withDataKey(
        keys,
        await findDataKey(id),
        (dataKey) => new Uint8Array(hkdfSync("sha256", dataKey, "", `attestry/vault-derived ${purpose} ${id}`, 32)),
      ),
    async readSearchTerms(object) {
      const label = object.state === "whole" ? await readStoredLabel(object) : {};
      const notes = notesOf(label);
      // The day of a time that was corrected stays among the parts.
      const dates =
        notes?.recorded === undefined ? datesOf(label) : [notes.recorded, label.file?.modifiedAt ?? []].flat();
      return { dates, ...(label.file && { file: label.file }), ...(notes && { notes }) };
    },
    readVehicles: async (id) => (await readStoredLabel(await findDataKey(id))).vehicles,
    addVehicles: async (id, vehicles) => addPart(await findDataKey(id), "vehicles", vehicles),
    readParts: (id) => findDataKey(id).then(readStoredLabel),
    addFiling: async (id, filing) => addPart(await findDataKey(id), "filing", filing),
    addErasingNote: async (id) => addPart(await findDataKey(id), erasingPartName, true),
    removeFiling: (id) => catalogue.removeLabel(id, "filing"),
    async listFilings(onlyId) {
      const filings: (PendingFiling & { readonly id: string })[] = [];
      for (const id of await catalogue.findLabels("filing", onlyId)) {
        const isGone = hasCode("NOT_FOUND", "POLICY_ERASED", "UNAVAILABLE_MISMATCH"); // the audit names such a label
        const label = await findDataKey(id).then(readStoredLabel).catch(fallbackIf(isGone, undefined));
        if (label?.filing !== undefined) filings.push({ ...label.filing, id });
      }
      return filings;
    },
  };
}

/** The parts of a new upload's label, as `addLabel` would store them. */
export function encryptFileLabel(
  dataKey: Uint8Array,
  id: string,
  file: NonNullable<ObjectLabel["file"]>,
): Record<string, Uint8Array> {
  const parts = { file, ...(file.modifiedAt && { [dayPartNameOf(file.modifiedAt)]: file.modifiedAt }) };
  return Object.fromEntries(
    Object.entries(parts).map(([part, value]) => [part, encryptLabelPart(dataKey, id, part, value)]),
  );
}

function encryptLabelPart(dataKey: Uint8Array, id: string, part: string, value: unknown): Uint8Array {
  return encryptLabel(dataKey, id, encodeUtf8(JSON.stringify({ [part]: value })));
}

const revisionOf = (part: string | undefined): number => Number(part?.split(" ")[2] ?? 0);

const listParts = (label: object, prefix: string): string[] =>
  Object.keys(label)
    .filter((part) => part.startsWith(prefix))
    .sort();

function notesOf(label: StoredLabel): Notes | undefined {
  const notes = (label as Record<string, Notes | undefined>)[listParts(label, notesPartPrefix).at(-1) ?? ""];
  return Object.keys(notes ?? {}).length === 0 ? undefined : notes;
}

/** `file` is null if the file name was lost, and a repair found it in no backup. */
type StoredLabel = Pick<ObjectLabel, "preview"> & {
  readonly file?: NonNullable<ObjectLabel["file"]> | null;
  readonly filing?: PendingFiling;
  readonly vehicles?: readonly string[];
};

function decryptParts(dataKey: Uint8Array, id: string, parts: readonly Uint8Array[]): StoredLabel | "damaged" {
  try {
    return Object.assign({}, ...parts.map((part) => JSON.parse(decodeUtf8(decryptLabel(dataKey, id, part)))));
  } catch (error) {
    return ignoreDamage(error) ?? "damaged";
  }
}

type Unwrapper = Pick<KeyWrapper, "unwrap">;

async function withDataKey<T>(
  keys: Unwrapper,
  { id, wrappedKey }: WrappedDataKey,
  use: (dataKey: Uint8Array) => T,
): Promise<T> {
  const dataKey = await keys.unwrap(wrappedKey, id);
  try {
    return use(dataKey);
  } finally {
    dataKey.fill(0);
  }
}

/** Undefined if the key is destroyed or damaged. */
const tryWithDataKey = <T>(
  keys: Unwrapper,
  key: WrappedDataKey,
  use: (dataKey: Uint8Array) => T,
): Promise<T | undefined> => withDataKey(keys, key, use).catch(fallbackIf(isAttestryError, undefined));

/**
 * Decrypts a label for the audit and the repair. Undefined if the data key is destroyed or damaged, since nothing can
 * be checked then.
 */
export function inspectLabel(
  keys: Unwrapper,
  key: WrappedDataKey,
  parts: readonly Uint8Array[],
): Promise<StoredLabel | "damaged" | undefined> {
  return tryWithDataKey(keys, key, (dataKey) => decryptParts(dataKey, key.id, parts));
}

/** The part that takes the place of a lost file name. Only a holder of the vault's keys can make it. */
export function encryptLostFileName(keys: Unwrapper, key: WrappedDataKey): Promise<Uint8Array | undefined> {
  return tryWithDataKey(keys, key, (dataKey) => encryptLabelPart(dataKey, key.id, "file", null));
}
