/**
 * The secrets that a tab keeps until somebody signs out in any tab of the browser. A tab that is closed, asleep or on
 * another site hears nothing of that. So each sign-out leaves a new mark, and a secret counts only under its own mark.
 */
import { readStored, writeStored } from "./storage.ts";

const secretKeys = ["attestry.pass", "attestry.pass-session", "attestry.address-key", "attestry.lodged"] as const;
type SecretKey = (typeof secretKeys)[number];
const markKey = "attestry.signed-out";

/** Changes with each sign-out. */
export const readSignOutMark = (): string => readStored(markKey) ?? "";

export function markSignOut(): void {
  writeStored(markKey, String(Date.now()));
}

export function clearTabSecrets(): void {
  for (const key of [...secretKeys, markKey]) writeStored(key, undefined, "sessionStorage");
}

export function clearOutdatedTabSecrets(): void {
  const tabMark = readStored(markKey, "sessionStorage");
  if (tabMark !== undefined && tabMark !== readSignOutMark()) clearTabSecrets();
}

export function readTabSecret(key: SecretKey): string | undefined {
  clearOutdatedTabSecrets();
  return readStored(key, "sessionStorage");
}

/** Stores the secret, or removes it. Returns false if the storage refuses. */
export function writeTabSecret(key: SecretKey, secret: string | undefined): boolean {
  clearOutdatedTabSecrets();
  if (secret !== undefined && !writeStored(markKey, readSignOutMark(), "sessionStorage")) return false;
  return writeStored(key, secret, "sessionStorage");
}
