/**
 * Passphrases from files that users saved. What editors add (a byte order mark, blank lines, UTF-16) is ignored, so
 * that the same passphrase can be typed. A key may be encrypted with the whole file as its passphrase, and opens too.
 */
import { AttestryError, decodeSavedText, isAttestryError, isInCodePage } from "@attestry/core";
import { sanitize } from "../terminal/output.ts";
import { readBytes } from "./cli-settings.ts";
import { importKeysModule } from "./import-keys-module.ts";

/** A passphrase for new keys, from a file or $ATTESTRY_PASSPHRASE. @throws USAGE_PASSPHRASE, USAGE_FILE */
export function readNewPassphrase(file: string | undefined): string | undefined {
  if (file === undefined) return process.env["ATTESTRY_PASSPHRASE"] || undefined;
  const bytes = readBytes(file);
  const passphrase = readPassphrase(file, bytes);
  if (isInCodePage(bytes))
    process.stderr.write(
      `${sanitize(file)} is not in UTF-8, and is read as Windows-1252. Keep it until the typed passphrase has opened the key.\n`,
    );
  return passphrase;
}

/**
 * Calls `unlock` with the passphrase from a file or $ATTESTRY_PASSPHRASE. If `unlock` throws USAGE_PASSPHRASE, calls it
 * again with the file's whole content, with which a key may be encrypted.
 * @throws USAGE_PASSPHRASE, USAGE_FILE, and the errors of `unlock`
 */
export async function unlockWithPassphrase<T>(
  file: string | undefined,
  unlock: (passphrase: string | undefined) => Promise<T>,
): Promise<T> {
  if (file === undefined) return unlock(readNewPassphrase(file));
  const bytes = readBytes(file);
  const rawContent = bytes.toString("utf8").replace(/\r?\n$/, ""); // a key may be encrypted with the whole file
  let passphrase: string | undefined;
  try {
    passphrase = readPassphrase(file, bytes);
    return await unlock(passphrase);
  } catch (error) {
    if (!isPassphraseError(error) || rawContent === "" || rawContent === passphrase) throw error;
    try {
      return await unlock(rawContent);
    } catch (retryError) {
      throw isPassphraseError(retryError) ? error : retryError;
    }
  }
}

/**
 * The passphrase for existing keys, as `unlockWithPassphrase` finds it.
 * @param keyPath the path of an existing key file, on which the passphrase is tried; undefined if there is no key yet
 */
export async function readExistingPassphrase(
  file: string | undefined,
  keyPath: string | undefined,
): Promise<string | undefined> {
  if (file === undefined || keyPath === undefined) return readNewPassphrase(file);
  const { createFileSigner } = await importKeysModule();
  return unlockWithPassphrase(file, async (passphrase) => {
    await createFileSigner(keyPath, { passphrase });
    return passphrase;
  });
}

function isPassphraseError(error: unknown): boolean {
  return isAttestryError(error) && error.code === "USAGE_PASSPHRASE";
}

function trimBlankLines(text: string): string {
  return text.replace(/^\s*[\r\n]|[\r\n]\s*$/g, "");
}

function readPassphrase(file: string, bytes: Uint8Array): string {
  const fileError = (problem: string, cause?: unknown): AttestryError =>
    new AttestryError("USAGE_PASSPHRASE", `The passphrase file ${file} ${problem}`, { cause });
  let text: string;
  try {
    text = decodeSavedText(bytes, "windows-1252")
      .normalize("NFC")
      .replace(/\p{Zs}/gu, " "); // RFC 8265 §4.2.2
  } catch (cause) {
    throw fileError("is not in UTF-8. Save it in that encoding, with only the passphrase in it.", cause);
  }
  const passphrase = trimBlankLines(text);
  if (passphrase === "") throw fileError("is empty.");
  if (/[\r\n]/.test(passphrase)) throw fileError("has several lines. Leave only the passphrase in it.");
  return passphrase;
}
