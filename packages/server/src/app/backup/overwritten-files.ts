/**
 * Keeps a destroyed folder out of the backup. Ransomware encrypts the small files first, since the notary does not hold
 * them open. The notary goes on, with its keys in memory, and a restore would take the ruined files as the newest.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, decodeLossyText } from "@attestry/core";
import { isMissing } from "@attestry/core/internal/fallback";

/** Files that are always text. An added extension, such as `.locked`, does not hide one. */
const textFilePattern = /^(keys\/.*\.(pem|keyring|passphrase)|settings\.yaml|notary\.mark)(\.[^/]+)?$/;
/** Files that a notary never removes. */
const permanentFilePattern = /^((log|issuers|access|vault|registers)\.db|keys\/(custody\.pem|[a-z]+\.keyring))$/;

const advice =
  "So the backup keeps the state before that, and takes no later changes. If you did not do this, disconnect the server, and restore on another.";

/** @throws FATAL_CORRUPT */
export function checkNotOverwritten(data: string, paths: Iterable<string>): void {
  for (const path of paths) {
    if (!textFilePattern.test(path)) continue;
    try {
      if (isText(readFileSync(join(data, path)))) continue;
    } catch (error) {
      if (isMissing(error)) continue;
      throw error;
    }
    throw new AttestryError("FATAL_CORRUPT", `The data folder's file ${path} is not text any more. ${advice}`);
  }
}

/** Encrypted bytes have control characters. Text has none but white space, in whichever encoding an editor saved it. */
const isText = (bytes: Uint8Array): boolean => !/[^\P{Cc}\s]/u.test(decodeLossyText(bytes));

/** @throws FATAL_CORRUPT */
export function checkNotRemoved(earlierPaths: Iterable<string>, paths: { has(path: string): boolean }): void {
  for (const path of earlierPaths)
    if (permanentFilePattern.test(path) && !paths.has(path))
      throw new AttestryError("FATAL_CORRUPT", `The data folder's file ${path} is gone. ${advice}`);
}
