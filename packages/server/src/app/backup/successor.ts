/**
 * Turns a restored copy into a successor log (docs/format/backup.md). The successor has a new origin, so that it is not
 * a fork of the old log. It has the same entries at the same indexes, so that vault objects, registers and
 * administrative actions stay valid.
 */

import { existsSync, readFileSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  AttestryError,
  decodeHex,
  encodeBase64Url,
  encodeHex,
  encodeUtf8,
  keyThumbprint,
  sha256,
  signStatement,
} from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import { makeFolder, renameFileSync, syncFolderSync } from "@attestry/files";
import { encodeMarker, loadNotaryIssuer, type NotaryIssuer, readNotaryMarker } from "@attestry/notary/internal/access";
import {
  announcementName,
  archivePathOf,
  hashHeadsFile,
  listArchiveNumbers,
  listEarlierOrigins,
  openHighWaterMark,
  openLogKeys,
  successionKind,
} from "@attestry/notary/internal/log";
import { createNotary } from "@attestry/notary/internal/start";
import { type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import {
  readUnconfirmedRestores,
  reopeningFileName,
  retiredFileName,
  saveUnconfirmedRestores,
} from "@attestry/platform/internal/folder";
import { createMarkerWriter, readNotaryKeys } from "@attestry/platform/internal/keys";
import { parseStoredJson, replacePrivateFile } from "@attestry/platform/internal/system";
import type { CopyLocation } from "./require-confirmation.ts";
import { archiveHeads, beginLogTransaction, resignHeads } from "./resign-heads.ts";
import { entriesMatchRoot, type ObservedHead, openStoredLog, type StoredLog } from "./stored-log.ts";

export interface Successor {
  readonly origin: string;
  /** The successor's verifier keys, to be given to witnesses and put into trust files. */
  readonly verifierKeys: readonly string[];
  /** The entry that names the predecessor. */
  readonly index: number;
  /** The file that the entry is about; its proof is beside it. */
  readonly announcement: string;
}

export interface SuccessionPlan {
  readonly origin: string;
  /** The number of the predecessor's folder in `predecessors/`. */
  readonly archive: number;
  /** The old log's last known head, if the copy lacks it. */
  readonly missingHead?: ObservedHead | undefined;
}

export interface SuccessionOptions extends CopyLocation {
  /** Milliseconds of Unix time. Default: this machine's clock. */
  readonly clock?: (() => number) | undefined;
}

/** Files that hold only for the old log's origin. */
const originBoundFiles = [
  "missing.checkpoint",
  "ledger/contract",
  "keys/log.changes",
  reopeningFileName,
  retiredFileName,
];

const lastKnownSchema = v.object({
  predecessor: v.string(),
  lastKnown: v.object({ treeSize: v.number(), rootHash: v.string() }),
});

export function nextArchiveNumber(data: string): number {
  return (listArchiveNumbers(data).at(-1) ?? 0) + 1;
}

/** Both steps at once, for a restore. @throws as they do */
export async function beginSuccessor(
  options: SuccessionOptions,
  origin: string,
  missingHead: ObservedHead | undefined,
): Promise<Successor> {
  const plan = { origin, archive: nextArchiveNumber(options.data), missingHead };
  await renameLog(options, plan);
  return announceSuccessor(options, plan);
}

/**
 * The first step. It fills the archive, and then gives the log its new origin in one transaction. Until that commits, the
 * old log is unchanged, and the step can be repeated.
 * @throws USAGE for an origin that the log has had; FATAL_CORRUPT, VERIFY_SIGNATURE when the copy is damaged;
 *   UNAVAILABLE_STORAGE
 */
export async function renameLog({ data, database, passphrase }: CopyLocation, plan: SuccessionPlan): Promise<void> {
  const { origin, missingHead } = plan;
  const archivePath = archivePathOf(data, plan.archive);
  rmSync(archivePath, { recursive: true, force: true });
  await using oldLog = await openStoredLog(data, database);
  if ([oldLog.store.origin, ...listEarlierOrigins(data)].includes(origin))
    throw new AttestryError("USAGE", `The log has already used the origin ${origin}. A successor needs a new one.`);
  if (!(await entriesMatchRoot(oldLog)))
    throw new AttestryError(
      "FATAL_CORRUPT",
      "The snapshot's entries are damaged. Restore an earlier one: --snapshot N.",
    );
  const keys = await openLogKeys(dataFolder(data).keys, { passphrase, create: false });
  makeFolder(archivePath, 0o700);
  await using transaction = await beginLogTransaction(data, database);
  const headsPath = join(archivePath, "heads.db");
  await archiveHeads(transaction, oldLog, headsPath);
  const content = encodeAnnouncement(oldLog, origin, missingHead ?? oldLog.head, await hashHeadsFile(headsPath));
  await replacePrivateFile(join(archivePath, announcementName), content);
  for (const folder of [dirname(archivePath), data]) syncFolderSync(folder);
  await resignHeads(transaction, oldLog, origin, keys);
  await transaction.commit();
}

/** The second step. It registers the entry that names the predecessor. After an interruption it can be repeated. */
export async function announceSuccessor(
  { data, database, passphrase, clock }: SuccessionOptions,
  { origin, archive }: SuccessionPlan,
): Promise<Successor> {
  const folder = dataFolder(data);
  const archivePath = archivePathOf(data, archive);
  for (const path of originBoundFiles.map((name) => join(data, name)).filter((file) => existsSync(file))) {
    renameFileSync(path, join(archivePath, basename(path)));
    for (const changed of [archivePath, dirname(path)]) syncFolderSync(changed);
  }
  const restores = readUnconfirmedRestores(data).map((restore) => ({ ...restore, decision: "successor" as const }));
  await saveUnconfirmedRestores(data, restores);
  await resetHighWaterMark(data, database);

  await using resources = new AsyncDisposableStack();
  // Use a temporary folder for anchors. Opening the copy's own would migrate them, and then the restored copy could no
  // longer serve for a rollback.
  const anchorsFolder = join(data, "succession.tmp");
  makeFolder(anchorsFolder, 0o700);
  resources.defer(() => rmSync(anchorsFolder, { recursive: true, force: true }));
  const given = { ...(database && { database }), ...(passphrase && { passphrase }), ...(clock && { clock }) };
  const notary = resources.adopt(await createNotary({ data, anchorsFolder, ...given }), (resource) => resource.close());
  const now = (): number => Math.floor((clock ?? Date.now)() / 1000);
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  const announcement = join(archivePath, announcementName);
  const content = readFileSync(announcement);
  const { predecessor, lastKnown } = parseStoredJson(content.toString(), lastKnownSchema, announcement);
  const after = { origin: predecessor, size: lastKnown.treeSize, rootHash: decodeHex(lastKnown.rootHash) };
  const claims = { ...successionKind, issuer: issuer.name, issuedAt: now(), digest: sha256(content) };
  const [registered] = (await notary.find({ digest: claims.digest, issuer: issuer.name, limit: 1 })).entries;
  const statement = await signStatement({ ...claims, ...(after.size > 0 && { after }) }, issuer.signer);
  // The copy may have turned out to be a rehearsal after its name was chosen.
  const { index } = registered ?? (await notary.pause.suspendDuring(() => issuer.submit(statement)));
  await replacePrivateFile(`${announcement}.proof`, await notary.proofFile(index));
  await resetMarkerCounts(folder, issuer);
  return { origin, verifierKeys: notary.verifierKeys, index, announcement };
}

/** The mark may be of a head that only the predecessor had. */
async function resetHighWaterMark(data: string, database: string | undefined): Promise<void> {
  await using log = await openStoredLog(data, database);
  const watermark = openHighWaterMark(data);
  watermark.write(log.head);
  watermark.close();
}

function encodeAnnouncement(
  { store, verifier, head }: StoredLog,
  successor: string,
  lastKnownHead: ObservedHead,
  headsHash: string,
): Uint8Array {
  const toHeadJson = ({ size, rootHash, note }: ObservedHead): object => ({
    treeSize: size,
    rootHash: encodeHex(rootHash),
    checkpoint: note && new TextDecoder().decode(note),
  });
  const announcement = {
    successor,
    predecessor: store.origin,
    predecessorKeys: verifier.verifierKeys.map(({ text }) => text),
    inherited: toHeadJson(head),
    lastKnown: toHeadJson(lastKnownHead),
    headsHash,
  };
  return encodeUtf8(`${JSON.stringify(announcement, undefined, 2)}\n`);
}

/** Resets the counts in `notary.mark`, since the successor has no anchors and no cosignatures yet. */
async function resetMarkerCounts(folder: DataFolder, issuer: NotaryIssuer): Promise<void> {
  const location = { path: folder.mark, keys: await readNotaryKeys(folder) };
  const marker = await readNotaryMarker(location);
  if (marker === undefined) return;
  const issuers = new Map(marker.issuers).set(encodeBase64Url(keyThumbprint(issuer.publicKey)), {
    issuer: issuer.name,
    isRevoked: false,
  });
  await createMarkerWriter(
    location,
    issuer.seal,
  )(encodeMarker({ ...marker, issuers, anchors: new Map(), cosignedSize: 0 }));
}
