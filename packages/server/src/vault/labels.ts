/**
 * Labels help people to recognize objects in a list: the file's name and time, a recording's length and thumbnail. They
 * are private and prove nothing, so they are encrypted and never reach the log. The log only says that an object was
 * stored with a file name, so that its deletion is noticed. A preview can be made again from the content.
 */
import { AttestryError, decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import type { WrappedKey } from "./catalogue/catalogue.ts";
import { openLabel, sealLabel } from "./format/label.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import { unlessDamaged } from "./state/history.ts";
import type { CatalogueWriter, Reader } from "./state/reader.ts";
import { isLabelStated } from "./state/stated.ts";
import type { UploadReader } from "./state/uploads.ts";

export interface Labels {
  /** Labels an upload or object. Its file and its preview are each set once: repeating changes nothing. */
  addLabel(id: string, label: ObjectLabel): Promise<void>;
  /** Empty for an object without one. @throws NOT_FOUND, POLICY_ERASED */
  label(id: string): Promise<ObjectLabel>;
}

export interface LabelParts {
  readonly catalogue: CatalogueWriter;
  readonly reader: Reader;
  readonly uploadReader: UploadReader;
  readonly keys: KeyWrapper;
}

export function createLabels({ catalogue, reader, uploadReader, keys }: LabelParts): Labels {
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

  return {
    async addLabel(id, label) {
      const key = await keyOf(id);
      for (const part of ["file", "preview"] as const) {
        if (label[part] === undefined) continue;
        const plaintext = encodeUtf8(JSON.stringify({ [part]: label[part] }));
        const sealed = await withKey(key, (dataKey) => sealLabel(dataKey, id, plaintext));
        await catalogue.addLabel(id, part, sealed).catch((error: unknown) => {
          if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
        });
      }
    },
    async label(id) {
      const key = await keyOf(id);
      const parts = await catalogue.readLabel(id);
      const label = parts.length === 0 ? {} : await withKey(key, (dataKey) => openParts(dataKey, id, parts));
      if (label === "damaged" || (!("file" in label) && (await hadFileName(id)))) throw reader.mismatch(id, "label");
      const { file, ...rest } = label;
      return file ? { file, ...rest } : rest;
    },
  };
}

/** `file` is null if it was lost, and a repair found it in no backup. */
type StoredLabel = Omit<ObjectLabel, "file"> & { readonly file?: NonNullable<ObjectLabel["file"]> | null };

function openParts(dataKey: Uint8Array, id: string, parts: readonly Uint8Array[]): StoredLabel | "damaged" {
  try {
    return Object.assign({}, ...parts.map((part) => JSON.parse(decodeUtf8(openLabel(dataKey, id, part)))));
  } catch (error) {
    return unlessDamaged(error) ?? "damaged";
  }
}

type Unwrapper = Pick<KeyWrapper, "unwrap">;

/** Undefined if the data key is destroyed or damaged. */
async function withKeyIfAny<T>(
  keys: Unwrapper,
  { id, wrappedKey }: WrappedKey,
  use: (dataKey: Uint8Array) => T,
): Promise<T | undefined> {
  const dataKey = await keys.unwrap(wrappedKey, id).catch(() => undefined);
  try {
    return dataKey && use(dataKey);
  } finally {
    dataKey?.fill(0);
  }
}

/** For the audit and the repair. Undefined if the data key is destroyed or damaged, since nothing can be checked then. */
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
