/**
 * Checks whether a keyring has the keys that the stored data needs. The ids of its keys can be read without the
 * passphrase.
 */
import { existsSync, readFileSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { parseKeyring } from "./keys/keyring-file.ts";

/**
 * `fits`: the keyring has the needed key. `unfinished`: it also has a further key, from an interrupted replacement.
 * `other`: it lacks the needed key, or is damaged.
 */
export type KeyringStatus = "fits" | "unfinished" | "missing" | "other";

/** @param wrappedKey the registers' stored key */
export function readKeyringStatus({ registersKeyring: path }: DataFolder, wrappedKey: Uint8Array): KeyringStatus {
  if (!existsSync(path)) return "missing";
  const ids = listKeyIds(path);
  if (!ids.includes(idOf(wrappedKey))) return "other";
  return ids.length > 1 ? "unfinished" : "fits";
}

/** Returns a function that tells whether a key id names a keyring key that the vault's keyring lacks. */
export function createMissingKeyCheck({ vaultKeyring }: DataFolder): (id: string) => boolean {
  const keyIds = listKeyIds(vaultKeyring);
  return (id) => id.startsWith("local:") && !keyIds.includes(id);
}

/** Empty if the keyring is missing or damaged. */
function listKeyIds(path: string): string[] {
  if (!existsSync(path)) return [];
  return readOrFallback(() => parseKeyring(readFileSync(path, "utf8"), path).names.map(({ id }) => id), []);
}

const idOf = (wrapped: Uint8Array): string => readOrFallback(() => wrapperIdOf(wrapped), "");

function readOrFallback<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return fallback;
    throw error;
  }
}

export const registersKeyMissingMessage =
  "keys/registers.keyring lacks the key that the names in the registers are encrypted with.";
export const vaultKeyMissingMessage = "keys/vault.keyring lacks a key that stored records need.";
