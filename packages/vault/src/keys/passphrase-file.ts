/**
 * A generated passphrase in a file beside the keyring, so that a notary on one machine starts without asking. Anybody
 * who can read the folder can read the vault; a passphrase supplied by the operator is safer, and takes precedence.
 */

import { randomBytes } from "node:crypto";
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { readPrivateFile, writePrivateFile } from "@attestry/platform/internal/system";

/**
 * The file's passphrase, its first line. If the file does not exist, one with 192 random bits is created, mode 0600.
 * @throws USAGE_PASSPHRASE when the file is empty, USAGE_FILE, UNAVAILABLE_STORAGE
 */
export async function readOrCreatePassphrase(path: string): Promise<string> {
  const existing = await readPassphrase(path).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  if (existing !== undefined) return existing;
  // Another process may create it first.
  const newPassphrase = `${randomBytes(24).toString("base64url")}\n`;
  await writePrivateFile(path, newPassphrase).catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined));
  return readPassphrase(path);
}

async function readPassphrase(path: string): Promise<string> {
  const [line = ""] = (await readPrivateFile(path)).split(/\r?\n/, 1);
  if (line === "") throw new AttestryError("USAGE_PASSPHRASE", `${path} has no passphrase in its first line.`);
  return line;
}
