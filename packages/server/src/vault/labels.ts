/**
 * Labels help people to recognize objects in a list: the file's name and time, a recording's length and thumbnail, its
 * cases. Labels are private and prove nothing, so they are encrypted and never reach the log. The log only says that an
 * object was stored with a file name, so that deleting the name is noticed. A preview can be made again from the
 * content.
 */

import { AttestryError, decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { WrappedKey } from "./catalogue/catalogue.ts";
import { openLabel, sealLabel } from "./format/label.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import { casePart, dayPart, foldCase, valuesOf } from "./label-parts.ts";
import { unlessDamaged } from "./state/history.ts";
import type { CatalogueWriter, ProvedObject, Reader } from "./state/reader.ts";
import { isLabelStated } from "./state/stated.ts";
import type { UploadReader } from "./state/uploads.ts";

export interface Labels {
  /** Labels an upload or object. `file` and `preview` can each be set only once; later values are ignored. */
  addLabel(id: string, label: Pick<ObjectLabel, "file" | "preview">): Promise<void>;
  /**
   * Returns the object's label, which is empty if none was set.
   * @throws NOT_FOUND, POLICY_ERASED
   */
  label(id: string): Promise<ObjectLabel>;
  /**
   * Files an object under a case. Safe to repeat.
   * @throws NOT_FOUND, POLICY_ERASED, MALFORMED_REQUEST
   */
  addCase(id: string, number: string): Promise<void>;
  /** Removes an object from a case. No error if it is not filed under that case. */
  removeCase(id: string, number: string): Promise<void>;
}

export interface LabelSearch {
  /** The dates (ISO 8601) and cases by which the catalogue may find the object. @throws UNAVAILABLE_MISMATCH */
  searchTerms(object: ProvedObject): Promise<Record<"dates" | "cases", readonly string[]>>;
}

const maxCases = 50;

export interface LabelParts {
  readonly catalogue: CatalogueWriter;
  readonly reader: Reader;
  readonly uploadReader: UploadReader;
  readonly keys: KeyWrapper;
}

export function createLabels({ catalogue, reader, uploadReader, keys }: LabelParts): Labels & LabelSearch {
  async function keyOf(id: string): Promise<WrappedKey> {
    const key = (await reader.object(id)) ?? (await uploadReader.find(id)) ?? (await reader.object(id));
    if (key === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    if ("state" in key && key.state === "erased") throw new AttestryError("POLICY_ERASED");
    if (key.wrappedKey.length === 0) throw reader.mismatch(id, "label");
    return key;
  }

  async function hadFileName(id: string): Promise<boolean> {
    const object = await reader.object(id);
    if (object?.state !== "whole") return false;
    return isLabelStated(id, (await reader.histories.ofObject(object.subject, id))?.stated);
  }

  async function withKey<T>({ id, wrappedKey }: WrappedKey, use: (dataKey: Uint8Array) => T): Promise<T> {
    const dataKey = await keys.unwrap(wrappedKey, id);
    try {
      return use(dataKey);
    } finally {
      dataKey.fill(0);
    }
  }

  async function addPart(key: WrappedKey, part: string, value: unknown): Promise<void> {
    const plaintext = encodeUtf8(JSON.stringify({ [part]: value }));
    const sealed = await withKey(key, (dataKey) => sealLabel(dataKey, key.id, plaintext));
    await catalogue.addLabel(key.id, part, sealed).catch((error: unknown) => {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
    });
  }

  async function open(key: WrappedKey): Promise<StoredLabel> {
    const parts = await catalogue.readLabel(key.id);
    const label = parts.length === 0 ? {} : await withKey(key, (dataKey) => openParts(dataKey, key.id, parts));
    if (label === "damaged") throw reader.mismatch(key.id, "label");
    return label;
  }

  return {
    async addLabel(id, { file, preview }) {
      const key = await keyOf(id);
      if (file !== undefined) await addPart(key, "file", file);
      if (preview !== undefined) await addPart(key, "preview", preview);
      // The date is read back from the stored label, because an earlier call may have set `file` already.
      const dated = file?.modifiedAt && (await open(key)).file?.modifiedAt;
      if (dated) await addPart(key, dayPart(dated), dated);
    },
    async label(id) {
      const label = await open(await keyOf(id));
      if (!("file" in label) && (await hadFileName(id))) throw reader.mismatch(id, "label");
      const { file, preview } = label;
      const cases = valuesOf(label, "case").sort();
      return { ...(file && { file }), ...(preview && { preview }), ...(cases.length > 0 && { cases }) };
    },
    async addCase(id, number) {
      if (foldCase(number) === "")
        throw new AttestryError("MALFORMED_REQUEST", "A case number has a letter or a digit.");
      const key = await keyOf(id);
      const [label, part] = [await open(key), await withKey(key, (dataKey) => casePart(dataKey, number))];
      if (!(part in label) && valuesOf(label, "case").length >= maxCases)
        throw new AttestryError("MALFORMED_REQUEST", `An object has at most ${maxCases} cases. Remove one first.`);
      await addPart(key, part, number);
    },
    async removeCase(id, number) {
      await catalogue.removeLabel(id, await withKey(await keyOf(id), (dataKey) => casePart(dataKey, number)));
    },
    async searchTerms(object) {
      const label = object.state === "whole" ? await open(object) : {};
      return { dates: valuesOf(label, "day"), cases: valuesOf(label, "case") };
    },
  };
}

/** `file` is null if the file name was lost, and a repair found it in no backup. */
type StoredLabel = Pick<ObjectLabel, "preview"> & { readonly file?: NonNullable<ObjectLabel["file"]> | null };

function openParts(dataKey: Uint8Array, id: string, parts: readonly Uint8Array[]): StoredLabel | "damaged" {
  try {
    return Object.assign({}, ...parts.map((part) => JSON.parse(decodeUtf8(openLabel(dataKey, id, part)))));
  } catch (error) {
    return unlessDamaged(error) ?? "damaged";
  }
}

type Unwrapper = Pick<KeyWrapper, "unwrap">;

/** Runs a function with the data key; returns undefined if the key is destroyed or damaged. */
async function withKeyIfAny<T>(
  keys: Unwrapper,
  { id, wrappedKey }: WrappedKey,
  use: (dataKey: Uint8Array) => T,
): Promise<T | undefined> {
  const dataKey = await keys.unwrap(wrappedKey, id).catch(fallbackIf(isAttestryError, undefined));
  try {
    return dataKey && use(dataKey);
  } finally {
    dataKey?.fill(0);
  }
}

/**
 * Decrypts a label for the audit and the repair. Undefined if the data key is destroyed or damaged, since nothing can
 * be checked then.
 */
export function examineLabel(
  keys: Unwrapper,
  key: WrappedKey,
  parts: readonly Uint8Array[],
): Promise<StoredLabel | "damaged" | undefined> {
  return withKeyIfAny(keys, key, (dataKey) => openParts(dataKey, key.id, parts));
}

/** The part that takes the place of a lost file name. Only a holder of the vault's keys can make it. */
export function sealLostFileName(keys: Unwrapper, key: WrappedKey): Promise<Uint8Array | undefined> {
  return withKeyIfAny(keys, key, (dataKey) => sealLabel(dataKey, key.id, encodeUtf8(JSON.stringify({ file: null }))));
}
