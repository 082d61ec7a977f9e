/** Whether `keys/registers.keyring` fits the stored names. The ids of its keys can be read without the passphrase. */
import { existsSync, readFileSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import type { DataFolder } from "../data-folder.ts";
import { wrapperIdOf } from "../vault/keys/key-wrapper.ts";
import { parseKeyring } from "../vault/keys/keyring-file.ts";

/** `unfinished`: it fits, and has a further key from an interrupted replacement. `other`: also a damaged one. */
export type KeyringFit = "fits" | "unfinished" | "missing" | "other";

/** @param wrapped the registers' stored key */
export function fitOfKeyring({ registersKeyring: path }: DataFolder, wrapped: Uint8Array): KeyringFit {
  if (!existsSync(path)) return "missing";
  try {
    const { names } = parseKeyring(readFileSync(path, "utf8"), path);
    if (!names.some(({ id }) => id === wrapperIdOf(wrapped))) return "other";
    return names.length > 1 ? "unfinished" : "fits";
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return "other";
    throw error;
  }
}

export const lacksKey = "keys/registers.keyring lacks the key that the names in the registers are encrypted with.";
