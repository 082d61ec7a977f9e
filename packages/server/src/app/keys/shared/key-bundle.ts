/** The keys that the notaries of a database share, in the clear, and the rules by which two copies are merged. */
import { AttestryError } from "@attestry/core";
import { parseJson, v } from "@attestry/core/internal/schema";
import type { ExportedKey, KeyringName } from "@attestry/vault/internal/keys";

/** The texts of files in `keys/`, by their names. Private keys are not encrypted. */
export type KeyFiles = Readonly<Record<string, string>>;

/** Files that are replaced together. */
export interface KeySet {
  /** How often these keys were replaced. The set of the higher generation wins. */
  readonly generation: number;
  readonly files: KeyFiles;
}

export interface KeyBundle {
  /** Each keyring's keys, oldest first. */
  readonly keyrings: Readonly<Record<KeyringName, readonly ExportedKey[]>>;
  /** The ids of the keyrings' deleted keys. */
  readonly retiredIds: readonly string[];
  readonly log?: KeySet | undefined;
  /** The log's next keys. They are shared before the log gets their key change, and count once it has. */
  readonly nextLog?: KeySet | undefined;
  /** The notary's own key, and the public halves of all that it has had. */
  readonly custody?: KeyFiles | undefined;
  /** `editCount` orders an operator's edits within a generation, such as another certificate. */
  readonly timeStamps?: (KeySet & { readonly editCount: number }) | undefined;
}

export const emptyBundle: KeyBundle = { keyrings: { vault: [], registers: [] }, retiredIds: [] };

const keyringSchema = v.array(v.object({ id: v.string(), created: v.string(), secret: v.string() }));
const keySetEntries = {
  generation: v.number(),
  files: v.record(v.pipe(v.string(), v.regex(/^\w[\w.-]*$/)), v.string()),
};
const bundleSchema = v.object({
  keyrings: v.object({ vault: keyringSchema, registers: keyringSchema }),
  retiredIds: v.array(v.string()),
  log: v.optional(v.object(keySetEntries)),
  nextLog: v.optional(v.object(keySetEntries)),
  custody: v.optional(keySetEntries.files),
  timeStamps: v.optional(v.object({ ...keySetEntries, editCount: v.number() })),
});

/** Equal bundles give equal texts, since the schema orders the members. */
export function encodeBundle(bundle: KeyBundle): string {
  return JSON.stringify(v.parse(bundleSchema, bundle));
}

/** @throws FATAL_VERSION, since only a notary can have encrypted the text */
export function parseBundle(text: string): KeyBundle {
  const message = "A newer version has written the keys that the notaries share. Use that version.";
  return parseJson(text, bundleSchema, () => new AttestryError("FATAL_VERSION", message));
}

/**
 * All keys of both keyrings, except the retired ones. Each keyring's order is kept, so a wrong clock cannot make an old
 * key the newest. The keys' times decide only where neither keyring has both keys.
 */
export function mergeKeyrings(
  sharedKeys: readonly ExportedKey[],
  ownKeys: readonly ExportedKey[],
  retiredIds: readonly string[],
): ExportedKey[] {
  const has = (keys: readonly ExportedKey[], { id }: ExportedKey): boolean => keys.some((key) => key.id === id);
  const merged: ExportedKey[] = [];
  for (;;) {
    const shared = sharedKeys.find((key) => !has(merged, key));
    const own = ownKeys.find((key) => !has(merged, key));
    if (shared === undefined && own === undefined) return merged.filter(({ id }) => !retiredIds.includes(id));
    const isOwnFirst =
      shared === undefined ||
      (own !== undefined && !has(sharedKeys, own) && (has(ownKeys, shared) || own.created < shared.created));
    merged.push((isOwnFirst ? own : shared) as ExportedKey);
  }
}
