/**
 * Reads and erases a row's earlier values (docs/reference/guard-reference.md). They are in the guard's state, unless the
 * state has the hash of an object in the notary's vault in their place (docs/format/guard.md).
 */

import { AttestryError, decodeHex, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";
import { exactObject, parseSettings, v } from "@attestry/core/internal/schema";
import type { TableDescription } from "@attestry/core/row";
import type { Row } from "./sources/snapshot.ts";
import { createKeyHasher, mapValueOf, toBufferView } from "./state/cells.ts";
import { type GuardState, stateMismatchError, withGuardLock } from "./state/guard-state.ts";
import { wipeBaselines } from "./state/unchecked-cells.ts";

/** The content of the column `kept`: the row's values, the hash of their object in the vault, or an erasure marker. */
const storedValuesSchema = v.union([
  v.array(v.nullable(v.string())),
  exactObject({ vault: v.string() }),
  exactObject({ erased: v.literal(true) }),
]);

function parseStoredValues(text: string): v.InferOutput<typeof storedValuesSchema> {
  return parseSettings(text, storedValuesSchema, () => stateMismatchError("a row's earlier values cannot be read"));
}

/** A version that is no longer current. It was valid for the scans from `since` up to, but not including, `until`. */
interface EarlierVersion {
  readonly tbl: number;
  readonly name: string;
  readonly key: string;
  readonly since: number;
  readonly until: number;
  readonly cells: Uint8Array;
  readonly kept: string | null;
}

const selectEarlierSql = "SELECT earlier.*, name FROM earlier JOIN tables ON id = tbl";
const whereVersionSql = "WHERE tbl = ? AND key = ? AND since = ?";

/**
 * A version's values, from the state or the vault. The caller checks each against its cell.
 * @throws POLICY_ERASED, NOT_FOUND, and the vault's refusal
 */
export async function readStoredValues(text: string, getVault: () => VaultClient, purpose: string): Promise<Row> {
  const storedValues = parseStoredValues(text);
  const erasedError = new AttestryError(
    "POLICY_ERASED",
    "The values that this row had at that scan were erased by order.",
  );
  if ("erased" in storedValues) throw erasedError;
  if (!("vault" in storedValues)) return storedValues;
  const content = await getVault()
    .read(storedValues.vault, purpose)
    .catch((error: unknown) => {
      if (!isAttestryError(error)) throw error;
      if (error.code !== "NOT_FOUND") throw error.code === "POLICY_ERASED" ? erasedError : error;
      const message =
        "The notary lacks the values that this row had at that scan, and the guard keeps no copy. It may have been restored from a backup that was made before they were stored.";
      throw new AttestryError("NOT_FOUND", message, { cause: error });
    });
  const bytes = Buffer.concat(await Array.fromAsync(content));
  if (encodeHex(sha256(bytes)) === storedValues.vault) return JSON.parse(bytes.toString()).values;
  throw new AttestryError("VERIFY_DIGEST", "The vault sent other content than the guard stored there.");
}

export interface ErasureRequest {
  readonly table: TableDescription;
  /** The row's key, in the form that `keyText` returns. */
  readonly key: string;
  /** Only the version that this scan saw. Default: all that are no longer current. */
  readonly scan?: number | undefined;
  readonly order: string;
  readonly purpose: string;
  /** If false, nothing is erased, and the result lists what would be erased. */
  readonly isConfirmed: boolean;
}

export interface ErasureResult {
  /** The first and the last scan of each version. */
  readonly versions: readonly { readonly from: number; readonly to: number }[];
  /** The ids of the vault's objects. */
  readonly objects: readonly string[];
}

/**
 * Erases a row's earlier versions: first in the vault, which logs the order, and then their values and salts in the
 * state. Their hashes stay, so all other rows can still be proved. Safe to repeat.
 * @throws NOT_FOUND, POLICY_RETAINED, CONFLICT_LOCKED
 */
export function eraseEarlierVersions(
  state: GuardState,
  vault: () => VaultClient,
  erasure: ErasureRequest,
): Promise<ErasureResult> {
  return withGuardLock(state.folder, async () => {
    const versions = findVersions(state, erasure);
    const objects: VaultObject[] = [];
    for (const { kept: text } of versions) {
      const storedValues = text === null ? null : parseStoredValues(text);
      if (storedValues !== null && "vault" in storedValues)
        objects.push(...(await vault().find({ hash: decodeHex(storedValues.vault), state: "whole" })).objects);
    }
    for (const object of objects) checkErasable(object);
    if (erasure.isConfirmed) {
      for (const { id } of objects) await vault().erase(id, erasure.order, erasure.purpose);
      wipeValuesAndSalts(state, versions);
    }
    const spans = versions.map(({ since, until }) => ({ from: since, to: Math.max(since, until - 1) }));
    return { versions: spans, objects: objects.map(({ id }) => id) };
  });
}

function findVersions(state: GuardState, { table, key, scan }: ErasureRequest): EarlierVersion[] {
  const [column, value] = table.keyless
    ? ["text", key]
    : ["key", createKeyHasher(state.settings().secret, table.name)(key)];
  const rows = state.db
    .prepare(`${selectEarlierSql} WHERE name = ? AND ${column} = ? ORDER BY since`)
    .all(table.name, value);
  const versions = (rows as unknown as EarlierVersion[]).filter(
    ({ since, until }) => scan === undefined || (since <= scan && scan < until),
  );
  if (versions.length > 0) return versions;
  const hint = "Values that the source still has cannot be erased here: change or delete them there, and scan.";
  const asOfText = scan === undefined ? "" : ` as of scan ${scan}`;
  throw new AttestryError(
    "NOT_FOUND",
    `The guard has no earlier version of row ${key} of ${table.name}${asOfText}. ${hint}`,
  );
}

/**
 * The vault would refuse to erase a held or retained object too, but checking first avoids an erasure that stops
 * halfway.
 */
function checkErasable({ id, holds, retainUntil }: VaultObject): void {
  const isRetained = retainUntil !== undefined && Date.parse(retainUntil) > Date.now();
  if (holds.length === 0 && !isRetained) return;
  const reason = holds.length > 0 ? `has a legal hold: ${holds.join("; ")}` : `must be kept until ${retainUntil}`;
  throw new AttestryError("POLICY_RETAINED", `Nothing was erased, because the vault's object ${id} ${reason}.`);
}

function wipeValuesAndSalts(state: GuardState, versions: readonly EarlierVersion[]): void {
  const { db } = state;
  const update = db.prepare(`UPDATE earlier SET kept = '{"erased":true}', cells = ? ${whereVersionSql}`);
  for (const { tbl, name, key, since, cells } of versions) {
    wipeBaselines(state, name, cells);
    const unsalted = toBufferView(cells);
    update.run(unsalted.fill(0, mapValueOf(unsalted).length), tbl, key, since);
  }
  // Free pages and the write-ahead log may still have copies.
  db.exec("VACUUM");
  if (db.prepare("PRAGMA wal_checkpoint(TRUNCATE)").get()?.["busy"] === 0) return;
  const message = "Another process is reading the guard's state, so its files may still have the values. Erase again.";
  throw new AttestryError("CONFLICT_LOCKED", message);
}
