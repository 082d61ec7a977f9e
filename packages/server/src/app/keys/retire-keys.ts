/**
 * Replaces a stopped notary's own key, its time stamp keys and its admin token. The keys are only deleted here: the
 * notary generates new ones when their files are missing.
 */

import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, isAttestryError, type PublicKey } from "@attestry/core";
import { renameFile } from "@attestry/files";
import {
  createAdminTokenRevocation,
  localPrincipal,
  readPendingRevocations,
  writePendingRevocations,
} from "@attestry/notary/internal/access";
import { createSessionRevocation } from "@attestry/notary/internal/access-store";
import { type DataFolder, dataFolder, writeAdminToken } from "@attestry/platform/internal/data-folder";
import { lockFolder, openStorage } from "@attestry/platform/internal/db";
import { checkRestoreFinished } from "@attestry/platform/internal/folder";
import { readNotaryKeys, readPublicKey, saveOwnKeys } from "@attestry/platform/internal/keys";
import { openAccessStore } from "../upgrade/legacy-files.ts";

/**
 * Locks the folder, so that no notary starts while keys are replaced.
 * @throws USAGE for a folder without keys, CONFLICT_LOCKED while its notary runs
 */
export function lockKeys({ folder, keys }: DataFolder): Disposable {
  checkRestoreFinished(folder);
  if (!existsSync(keys))
    throw new AttestryError("USAGE", `There are no keys in ${folder}. Name the notary's folder: --data DIR.`);
  try {
    return { [Symbol.dispose]: lockFolder(folder) };
  } catch (cause) {
    if (!isAttestryError(cause) || cause.code !== "CONFLICT_LOCKED") throw cause;
    throw new AttestryError(cause.code, `A notary runs on ${folder}. Stop it, replace the key, and start it again.`, {
      cause,
    });
  }
}

/**
 * Deletes the notary's own key. Its next start creates another, and registers the replacement.
 * @returns the old key's public half, which is kept
 * @throws as `lockKeys`; NOT_FOUND
 */
export async function retireCustodyKey(data: string): Promise<PublicKey> {
  const folder = dataFolder(data);
  using _ = lockKeys(folder);
  const oldPublicKey = await readPublicKey(folder.custodyKey);
  await saveOwnKeys(folder, await readNotaryKeys(folder));
  await rm(folder.custodyKey);
  return oldPublicKey;
}

/**
 * Deletes the keys of the built-in time stamp authority. Its next stamp creates others, under a new root.
 * @returns the file with the old certificates, which earlier stamps need
 * @throws as `lockKeys`; NOT_FOUND
 */
export async function retireTimeStampKeys(data: string): Promise<string> {
  const folder = dataFolder(data);
  using _ = lockKeys(folder);
  const certificatesPath = join(folder.keys, "tsa-certificates.pem");
  if (!existsSync(certificatesPath))
    throw new AttestryError("NOT_FOUND", "The notary's time stamp authority has no keys yet: it has made no stamp.");
  for (const name of ["tsa.pem", "tsa-root.pem"]) await rm(join(folder.keys, name), { force: true });
  const movedTo = join(folder.keys, `tsa-until-${new Date().toISOString().replace(/[-:]|\.\d+/g, "")}.crt`);
  await renameFile(certificatesPath, movedTo); // last, so that an interrupted call can be repeated
  return movedTo;
}

/**
 * Replaces the administrator's token. Also ends all portal sessions, since the old token may have opened them. The
 * notary's next start records both in the log.
 * @param database the address of the notary's database, if it has one
 * @returns the path of the token's file
 * @throws as `lockKeys`
 */
export async function replaceAdminToken(data: string, database?: string | undefined): Promise<string> {
  const folder = dataFolder(data);
  using _ = lockKeys(folder);
  if (!existsSync(database === undefined ? folder.access : folder.adminToken)) {
    const message = `${data} is not a notary's folder. Name that: --data DIR, with --database URL if it has a database.`;
    throw new AttestryError("USAGE", message);
  }
  const storage = await openStorage(folder, database);
  const store = await openAccessStore(storage).finally(storage.close);
  try {
    const sessions = await store.listSessions();
    const now = Math.floor(Date.now() / 1000);
    // Read without the check of file permissions: a token that others could read is the one that most needs replacing.
    const oldToken = existsSync(folder.adminToken) ? await readFile(folder.adminToken, "utf8") : undefined;
    await writePendingRevocations(folder.unloggedEndings, [
      ...(await readPendingRevocations(folder.unloggedEndings)),
      ...(oldToken === undefined ? [] : [createAdminTokenRevocation(oldToken.trim(), now)]),
      ...sessions.map((session) => createSessionRevocation(localPrincipal, session, now)),
    ]);
    for (const { key } of sessions) await store.removeSession(key);
  } finally {
    await store.close();
  }
  await writeAdminToken(folder.adminToken);
  return folder.adminToken;
}
