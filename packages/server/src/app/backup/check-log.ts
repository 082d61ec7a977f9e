/** Keeps another log, an older copy or a fork from writing to a backup. */
import { AttestryError, decodeHex, encodeUtf8, isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { listReplacedOrigins } from "@attestry/notary/internal/log";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { Snapshot } from "./repository/snapshot.ts";
import type { StoredLog } from "./stored-log.ts";

/** @throws CONFLICT_EXISTS, VERIFY_CONSISTENCY */
export async function checkLogExtendsBackup(
  log: StoredLog,
  { origin, treeSize, rootHash, lastCheckpoint }: Snapshot,
  { data, location }: { readonly data: string; readonly location: string },
): Promise<void> {
  if (origin !== log.store.origin) {
    if (listReplacedOrigins(data).includes(origin)) return;
    const message = `${location} has the backup of the log ${origin}. Use a separate location for ${log.store.origin}.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  if (await log.hasHead({ size: treeSize, rootHash: decodeHex(rootHash) })) return;
  await saveMissingCheckpoint(log, data, encodeUtf8(lastCheckpoint));
  const message = `${location} has ${treeSize} entries of this log, and this notary lacks some of them: it is an older copy, or a fork. The backup was not changed. See docs/operate/restore.md#when-lost-entries-turn-up.`;
  throw new AttestryError("VERIFY_CONSISTENCY", message);
}

/**
 * The notary learns from this file that it is behind. Anybody could have made a backup, so the file is written only if
 * the log's own keys signed the checkpoint.
 */
export async function saveMissingCheckpoint(log: StoredLog, data: string, note: Uint8Array): Promise<void> {
  const checkpoint = await log.verifier.readOwnCheckpoint(note).catch(fallbackIf(isAttestryError, undefined));
  if (checkpoint !== undefined) await replacePrivateFile(dataFolder(data).missingCheckpoint, note);
}
