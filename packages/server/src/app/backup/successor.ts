/**
 * Turns a restored copy into a successor log (docs/format/backup.md). The successor has a new origin, so that it is not
 * a fork of the old log. It has the same entries at the same indexes, so that vault objects, registers and
 * administrative actions stay valid.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import {
  AttestryError,
  encodeBase64Url,
  encodeHex,
  encodeUtf8,
  keyThumbprint,
  receiptToBeSigned,
  sha256,
  signStatement,
} from "@attestry/core";
import { v } from "@attestry/core/internal/schema";
import { renameFileSync } from "@attestry/files";
import { type NotaryIssuer, openNotaryIssuer } from "../../access/notary-issuer.ts";
import { encodeMark, readNotaryMark } from "../../access/notary-mark.ts";
import { type DataFolder, dataFolder } from "../../folder/data-folder.ts";
import { databasePath } from "../../folder/database-path.ts";
import { restoringName } from "../../folder/folder-state.ts";
import { markWriter } from "../../keys/mark.ts";
import { readOwnKeys } from "../../keys/own-keys.ts";
import { createHeadSigner, type LogKeys, openLogKeys } from "../../log/heads.ts";
import { headColumns, toHead } from "../../log/store/rows.ts";
import { hashHeads, successionKind } from "../../log/succession.ts";
import { createNotary } from "../../notary/create-notary.ts";
import { writePrivateFile } from "../../system/private-file.ts";
import { parseStored } from "../../system/stored-json.ts";
import { earlierNotaryMark } from "../upgrade/marks.ts";
import { hasOwnEntries, openStoredLog, type Seen, type StoredLog } from "./stored-log.ts";

export interface Successor {
  readonly origin: string;
  /** The successor's verifier keys, to be given to witnesses and put into trust files. */
  readonly verifierKeys: readonly string[];
  /** The entry that names the predecessor. */
  readonly index: number;
  /** The file that the entry is about; its proof is beside it. */
  readonly announcement: string;
}

const announcementName = "succession.json";
/** Files that are valid only for the old log's origin. */
const ofOrigin = ["missing.checkpoint", "ledger/contract", "keys/log.changes"];

/**
 * @param lacked the old log's last known head, if the restored copy does not reach that far
 * @throws USAGE for an origin that the log has had; FATAL_CORRUPT, VERIFY_SIGNATURE when the copy is damaged
 */
export async function beginSuccessor(
  data: string,
  origin: string,
  lacked: Seen | undefined,
  passphrase: string | undefined,
): Promise<Successor> {
  const folder = dataFolder(data);
  await using old = await openStoredLog(data);
  const archive = createArchive(data, old.store.origin, origin);
  if (!(await hasOwnEntries(old)))
    throw new AttestryError(
      "FATAL_CORRUPT",
      "The snapshot's entries are damaged. Restore an earlier one: --snapshot N.",
    );
  for (const path of ofOrigin.map((name) => join(data, name)))
    if (existsSync(path)) renameFileSync(path, join(archive, basename(path)));
  await signAgain(data, archive, old, origin, await openLogKeys(folder.keys, { passphrase, create: false }));

  await using opened = new AsyncDisposableStack();
  // Use a temporary folder for anchors. Opening the copy's own would migrate them, and then an earlier version could no
  // longer run the restored copy.
  const options = { data, anchorsFolder: join(data, restoringName), ...(passphrase && { passphrase }) };
  const notary = opened.adopt(await createNotary(options), (one) => one.close());
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await openNotaryIssuer({ notary, path: folder.custodyKey, passphrase, now });
  const last = lacked ?? old.head;
  const content = announce(old, origin, last, await hashHeads(join(archive, "heads.db")));
  const after = { origin: old.store.origin, size: last.size, rootHash: last.rootHash };
  const claims = { ...successionKind, issuer: issuer.name, issuedAt: now(), digest: sha256(content) };
  const { index } = await issuer.submit(
    await signStatement({ ...claims, ...(last.size > 0 && { after }) }, issuer.signer),
  );
  const announcement = join(archive, announcementName);
  await writePrivateFile(announcement, content);
  await writePrivateFile(`${announcement}.proof`, await notary.proofFile(index));
  await resetMark(folder, issuer);
  return { origin, verifierKeys: notary.verifierKeys, index, announcement };
}

/** Creates `predecessors/N`. */
function createArchive(data: string, predecessor: string, origin: string): string {
  const all = join(data, "predecessors");
  const earlier = existsSync(all) ? readdirSync(all).filter((name) => /^\d+$/.test(name)) : [];
  const originOf = (name: string): string => {
    const path = join(all, name, announcementName);
    return parseStored(readFileSync(path, "utf8"), v.object({ predecessor: v.string() }), path).predecessor;
  };
  if ([predecessor, ...earlier.map(originOf)].includes(origin))
    throw new AttestryError("USAGE", `The log has already used the origin ${origin}. A successor needs a new one.`);
  const archive = join(all, String(Math.max(0, ...earlier.map(Number)) + 1));
  mkdirSync(archive, { recursive: true, mode: 0o700 });
  return archive;
}

/**
 * Signs each head under the new origin, after checking its old signatures. The old signatures and the witnesses'
 * cosignatures are saved in the archive.
 */
async function signAgain(data: string, archive: string, old: StoredLog, origin: string, keys: LogKeys): Promise<void> {
  const signer = createHeadSigner(origin, keys);
  using db = new DatabaseSync(databasePath(data));
  db.prepare("ATTACH ? AS archive").run(join(archive, "heads.db"));
  db.exec("PRAGMA synchronous = FULL; BEGIN");
  for (const table of ["log", "head", "cosigned"])
    db.exec(`CREATE TABLE archive.${table} AS SELECT * FROM main.${table}`);
  const readBelow = db.prepare(`SELECT ${headColumns} FROM head WHERE size < ? ORDER BY size DESC LIMIT 256`);
  const update = db.prepare("UPDATE head SET time = ?, note_signature = ?, receipt_signature = ? WHERE size = ?");
  let time = old.head.time;
  for (let below = old.head.size + 1; below > 0; ) {
    const heads = readBelow.all(below).map((row) => toHead(Object.values(row)));
    await Promise.all(heads.map((head) => old.verifier.check(head)));
    const signed = heads.map(async ({ size, rootHash, time: own }) => {
      time = Math.min(time, own); // times must not go back: a clock correction is valid only for the old origin
      const head = { size, rootHash, time };
      const note = await keys.ed25519.sign(encodeUtf8(signer.text(head)));
      const receipt = await keys.es256.sign(receiptToBeSigned(signer.receiptHeader(head), rootHash));
      return [head.time, note, receipt, size];
    });
    for (const values of await Promise.all(signed)) update.run(...values);
    below = heads.at(-1)?.size ?? 0;
  }
  db.prepare("UPDATE log SET origin = ?, note = ?").run(origin, (await signer.sign(old.head)).note);
  db.exec("DELETE FROM cosigned; COMMIT");
}

function announce({ store, verifier, head }: StoredLog, successor: string, last: Seen, headsHash: string): Uint8Array {
  const describe = ({ size, rootHash, note }: Seen): object => ({
    treeSize: size,
    rootHash: encodeHex(rootHash),
    checkpoint: note && new TextDecoder().decode(note),
  });
  const facts = {
    successor,
    predecessor: store.origin,
    predecessorKeys: verifier.verifierKeys.map(({ text }) => text),
    inherited: describe(head),
    lastKnown: describe(last),
    headsHash,
  };
  return encodeUtf8(`${JSON.stringify(facts, undefined, 2)}\n`);
}

/** Resets the counts in `notary.mark`, since the successor has no anchors and no cosignatures yet. */
async function resetMark(folder: DataFolder, issuer: NotaryIssuer): Promise<void> {
  const location = { path: folder.mark, keys: await readOwnKeys(folder), earlier: earlierNotaryMark };
  const mark = await readNotaryMark(location);
  if (mark === undefined) return;
  const issuers = new Map(mark.issuers).set(encodeBase64Url(keyThumbprint(issuer.publicKey)), {
    issuer: issuer.name,
    isRevoked: false,
  });
  await markWriter(location, issuer.seal)(encodeMark({ ...mark, issuers, anchors: new Map(), cosigned: 0 }));
}
