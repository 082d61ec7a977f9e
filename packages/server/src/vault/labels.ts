/**
 * Labels help people to recognize objects in a list: the file's name and time, a recording's length and thumbnail. They
 * are private and prove nothing, so they are encrypted and never reach the log.
 */
import { AttestryError, decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import type { WrappedKey } from "./catalogue/catalogue.ts";
import { openLabel, sealLabel } from "./format/label.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";
import { unlessDamaged } from "./state/history.ts";
import type { CatalogueWriter, Reader } from "./state/reader.ts";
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
      if (parts.length === 0) return {};
      const open = (dataKey: Uint8Array): Uint8Array[] => parts.map((part) => openLabel(dataKey, id, part));
      const opened = await withKey(key, open).catch(unlessDamaged);
      if (opened === undefined) throw reader.mismatch(id, "label");
      return Object.assign({}, ...opened.map((part) => JSON.parse(decodeUtf8(part))));
    },
  };
}

/**
 * Whether every part opens under that key. Also true if the key is destroyed or damaged, since the label cannot be
 * checked then.
 */
export async function isLabelWhole(
  keys: Pick<KeyWrapper, "unwrap">,
  { id, wrappedKey }: WrappedKey,
  parts: readonly Uint8Array[],
): Promise<boolean> {
  const dataKey = await keys.unwrap(wrappedKey, id).catch(() => undefined);
  if (dataKey === undefined) return true;
  try {
    for (const part of parts) openLabel(dataKey, id, part);
    return true;
  } catch (error) {
    return unlessDamaged(error) ?? false;
  } finally {
    dataKey.fill(0);
  }
}
