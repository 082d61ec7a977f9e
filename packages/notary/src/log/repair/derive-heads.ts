/**
 * Finds the signed data in the notary's own database or in the older copy: the log's name, its heads, and the
 * checkpoints that witnesses cosigned.
 */
import { equalBytes, parseNote } from "@attestry/core";
import { type AnyRow, limitRows, readRowPairs } from "@attestry/platform/internal/sql";
import type { NoteChecker } from "../audit/note-checker.ts";
import { isSameKey } from "../cosigned-notes.ts";
import { createHeadSigner, type HeadSigner, type LogKeys } from "../head-signer.ts";
import { toBytes, toInteger } from "../store/log-rows.ts";
import type { CurrentHead, SignedHead } from "../store/log-store.ts";
import { keyedTables, type LogCopies, type LogModel, parseHeadRow, succeeds } from "./log-model.ts";

/** The signer for the origin under which a stored note or head is valid; undefined if there is none. */
export async function findSigner({ current, backup }: LogCopies, keys: LogKeys): Promise<HeadSigner | undefined> {
  const rows = await readLogRows({ current, backup });
  const notes = rows.map(({ note }) => toBytes(note));
  const noteOrigins = notes.map((note) => Buffer.from(note).toString().split("\n", 1)[0] ?? "");
  const heads = await limitRows(
    current.dialect,
    current.db.selectFrom("head").selectAll().orderBy("size"),
    16,
  ).execute();
  for (const name of new Set([...rows.map(({ origin }) => String(origin)), ...noteOrigins])) {
    try {
      const signer = createHeadSigner(name, keys);
      await Promise.any([...notes.map(signer.checkNote), ...heads.map(parseHeadRow).map(signer.check)]);
      return signer;
    } catch {
      // harmless: probe; not signed under this origin; try the next one.
    }
  }
  return undefined;
}

async function readLogRows({ current, backup }: LogCopies): Promise<AnyRow[]> {
  const copies = backup === undefined ? [current] : [current, backup];
  return (await Promise.all(copies.map(({ db }) => db.selectFrom("log").select(["origin", "note"]).execute()))).flat();
}

export interface DerivedHeads {
  /** Undefined if no head is valid. */
  readonly newestHead: CurrentHead | undefined;
  /** The sizes of heads that a later head refers to, and that neither copy has. */
  readonly lostSizes: ReadonlySet<number>;
}

/** Puts every valid head into the model. */
export async function deriveHeads(copies: LogCopies, signer: HeadSigner, model: LogModel): Promise<DerivedHeads> {
  const lostSizes = new Set<number>();
  let lastHead: SignedHead | undefined;
  function add(head: SignedHead, claimedPreviousSize: number): void {
    const { size, rootHash, time, noteSignature, receiptSignature } = head;
    const previousSize = lastHead?.size ?? 0;
    const hasGap = previousSize < claimedPreviousSize && claimedPreviousSize < size;
    if (hasGap) lostSizes.add(claimedPreviousSize);
    model.put(
      keyedTables.head,
      size,
      rootHash,
      time,
      noteSignature,
      receiptSignature,
      hasGap ? claimedPreviousSize : previousSize,
    );
    lastHead = head;
  }
  const isValid = async (row: AnyRow | undefined): Promise<boolean> =>
    !!row && succeeds(signer.check(parseHeadRow(row)));
  for await (const [currentRow, backupRow] of readRowPairs(copies.current, copies.backup, keyedTables.head)) {
    let row: AnyRow | undefined;
    if (await isValid(currentRow)) row = currentRow;
    else if (await isValid(backupRow)) row = backupRow;
    if (row !== undefined) add(parseHeadRow(row), toInteger((backupRow ?? row)["previous_size"]));
  }
  const notes = (await readLogRows(copies)).map(({ note }) => toBytes(note));
  for (const note of notes) {
    const head = await rebuildHead(signer, note, lastHead?.size ?? -1);
    if (head !== undefined) add(head, 0);
  }
  if (lastHead === undefined) return { newestHead: undefined, lostSizes };
  for (const note of [...notes, await signer.noteOf(lastHead)])
    if (await succeeds(signer.checkCurrent({ ...lastHead, note })))
      return { newestHead: { ...lastHead, note }, lostSizes };
  return { newestHead: undefined, lostSizes };
}

/**
 * Rebuilds a head from a valid checkpoint larger than `aboveSize`. The checkpoint has all the data, since the time is in
 * its ML-DSA-44 signature.
 */
async function rebuildHead(signer: HeadSigner, note: Uint8Array, aboveSize: number): Promise<SignedHead | undefined> {
  const checkpoint = await signer.checkNote(note).catch(() => undefined); // harmless: probe
  if (checkpoint === undefined || checkpoint.size <= aboveSize) return undefined;
  const [, ownKey] = signer.verifierKeys;
  const ownSignatures = parseNote(note).signatures.filter((signature) => isSameKey(signature, ownKey));
  const [ownSignature] = ownSignatures;
  if (ownSignature === undefined || ownSignatures.length > 1) return undefined;
  const time = Number(Buffer.from(ownSignature.signature).readBigUInt64BE());
  const head = { size: checkpoint.size, rootHash: checkpoint.rootHash, time };
  return { ...head, ...(await signer.sign(head)) };
}

/**
 * Puts every valid cosigned checkpoint into the model, which must already contain the heads.
 * @returns the greatest size that a valid cosigned checkpoint states
 */
export async function deriveCosigned(copies: LogCopies, noteChecker: NoteChecker, model: LogModel): Promise<number> {
  let maxSize = 0;
  for await (const rows of readRowPairs(copies.current, copies.backup, keyedTables.cosigned)) {
    for (const note of rows.toReversed().flatMap((row) => (row === undefined ? [] : [toBytes(row["note"])]))) {
      const checkpoint = await noteChecker.check(note).catch(() => undefined); // harmless: probe
      if (checkpoint === undefined) continue;
      const { size, rootHash } = checkpoint;
      maxSize = Math.max(maxSize, size);
      const head = await model.db.selectFrom("head").selectAll().where("size", "=", size).executeTakeFirst();
      if (head === undefined || equalBytes(parseHeadRow(head).rootHash, rootHash))
        model.put(keyedTables.cosigned, size, note);
    }
  }
  return maxSize;
}
