/**
 * The objects' rows follow from their custody events. Only the data key and the place of the ciphertext do not: they are
 * taken from any copy in which they fit.
 */

import { isAttestryError } from "@attestry/core";
import { type Collection, memoizeBySources } from "@attestry/notary/internal/collections";
import { differingColumns } from "@attestry/platform/internal/sql";
import { toBuffer, toFactColumns } from "../catalogue/catalogue-rows.ts";
import { catalogueSchema, type ObjectTable } from "../catalogue/catalogue-schema.ts";
import { wrapperIdOf } from "../keys/key-wrapper.ts";
import { isCiphertextStated } from "./custody-facts.ts";
import type { ObjectHistory } from "./custody-history.ts";
import { deriveVaultState, describeLostEvents, type VaultSources } from "./derived-state.ts";

const keyColumns = ["header", "wrapped_key", "wrapper_id", "place"] as const;
type KeyColumns = Pick<ObjectTable, (typeof keyColumns)[number]>;

export const objectCollection: Collection<ObjectTable, VaultSources> = {
  trust: "derived",
  schema: catalogueSchema,
  table: "vault_object",
  key: ["id"],
  findingKind: "row",
  describeRow: ({ id, subject }) => `the stored record ${id} (${subject})`,
  locationOf: ({ id = "", subject }) => ({ object: id, ...(subject !== undefined && { subject }) }),
  storedItemOf: (_expected, { id = "" }) => ({ kind: "object", id }),
  secretColumns: ["wrapped_key"],

  async *requiredRows(sources) {
    for await (const id of (await deriveVaultState(sources)).listIds()) yield { id };
  },

  async getExpectation({ id = "" }, { stored: storedRow }, sources) {
    const derivedState = await deriveVaultState(sources);
    const { history, incompleteSubject } = await derivedState.readObjectHistory(id, storedRow?.subject);
    if (incompleteSubject !== undefined)
      return { status: "lost", isTolerated: true, missingData: describeLostEvents(incompleteSubject) }; // the event is named
    if (history === undefined)
      return {
        status: "absent",
        mayBeNeeded: true,
        finding: { problem: "extra", description: "has a row, but no custody event" },
      };
    const { row, wrongColumns, isComplete } = await rebuildRow(history, storedRow, sources);
    const storedEventCount = storedRow?.events ?? 0;
    const earlierFacts =
      storedEventCount < history.facts.events ? await derivedState.readFactsAt(history, storedEventCount) : undefined;
    const isOlder = storedRow && earlierFacts && differingColumns(storedRow, toFactColumns(earlierFacts)).length === 0;
    const isOneBehind = storedEventCount === history.facts.events - 1 && (isOlder || storedRow === undefined);
    const erasedNote =
      history.facts.state === "erased" && storedRow?.wrapped_key.length ? ", and has its erased key again" : "";
    const olderDescription = `is an older version, from before custody event ${storedEventCount} of ${row.events}${erasedNote}`;
    return {
      ...(isComplete
        ? { status: "present" }
        : {
            status: "lost",
            unrecoverableColumns: wrongColumns,
            missingData: `the data key of the stored record ${id}`,
          }),
      row,
      isTolerated: isOneBehind && (await derivedState.isPending(history)),
      finding: isOlder ? { problem: "older", description: olderDescription } : undefined,
    };
  },
};

interface RebuiltRow {
  readonly row: Partial<ObjectTable>;
  /** The columns that are wrong in every copy. */
  readonly wrongColumns: readonly string[];
  /** False also if the key that wrapped the data key is out of reach, which the audit of the content reports. */
  readonly isComplete: boolean;
}

/** Tries the stored row alone, then the object's upload and the backup, and last the rows that are damaged. */
async function rebuildRow(
  history: ObjectHistory,
  storedRow: KeyColumns | undefined,
  sources: VaultSources,
): Promise<RebuiltRow> {
  const candidates = storedRow === undefined ? [] : [storedRow];
  const fromOwnRow = await buildRow(history, candidates, sources);
  if (fromOwnRow.isComplete) return fromOwnRow;
  for (const { db } of (await deriveVaultState(sources)).copies)
    for (const table of ["vault_object", "vault_upload"] as const)
      candidates.push(...(await db.selectFrom(table).select(keyColumns).where("id", "=", history.facts.id).execute()));
  const fromCopies = await buildRow(history, candidates, sources);
  // A key unwraps only for its own object, so without keys another row's cannot be told from the right one.
  if (fromCopies.isComplete || sources.keys === undefined) return fromCopies;
  const fromDamagedRows = await buildRow(history, [...candidates, ...(await listDamagedRows(sources))], sources);
  return fromDamagedRows.isComplete ? fromDamagedRows : fromCopies;
}

/** The rows with a key or ciphertext that may be another object's. */
const listDamagedRows = memoizeBySources(async (sources: VaultSources) => {
  const { catalogue, readObjectHistory } = await deriveVaultState(sources);
  const damagedRows: KeyColumns[] = [];
  for (const row of await catalogue.tables.db.selectFrom("vault_object").selectAll().execute()) {
    const { history } = await readObjectHistory(row.id);
    const rebuilt = history && (await buildRow(history, [row], sources));
    const isIntact =
      rebuilt !== undefined && rebuilt.wrongColumns.length === 0 && differingColumns(row, rebuilt.row).length === 0;
    if (!isIntact) damagedRows.push(row);
  }
  return damagedRows;
});

async function buildRow(
  history: ObjectHistory,
  candidates: readonly KeyColumns[],
  sources: VaultSources,
): Promise<RebuiltRow> {
  const { facts, statedFacts } = history;
  const ciphertext = candidates
    .flatMap(({ header, place }) => [place, null].map((candidatePlace) => ({ header, place: candidatePlace })))
    .find(({ header, place }) => isCiphertextStated(facts.id, { header, storageId: place ?? facts.id }, statedFacts));
  const key =
    facts.state === "erased"
      ? { wrapped_key: toBuffer(new Uint8Array()), wrapper_id: candidates[0]?.wrapper_id ?? "" }
      : await findKey(facts.id, candidates, sources);
  const hasKey = typeof key === "object";
  const columnProblems = [ciphertext === undefined && "header", key === "wrong" && "wrapped_key"];
  return {
    row: { ...toFactColumns(facts), ...ciphertext, ...(hasKey && key) },
    wrongColumns: columnProblems.filter((column) => column !== false),
    isComplete: hasKey && ciphertext !== undefined,
  };
}

async function findKey(
  id: string,
  candidates: readonly KeyColumns[],
  { keys, liveState }: VaultSources,
): Promise<Pick<KeyColumns, "wrapped_key" | "wrapper_id"> | "wrong" | "out of reach"> {
  let failure: "wrong" | "out of reach" = "wrong";
  for (const { wrapped_key, wrapper_id: storedWrapperId } of candidates) {
    // A running notary finds out when it unwraps the key. An object without its key can still be held and erased.
    if (liveState) return { wrapped_key, wrapper_id: storedWrapperId };
    try {
      const wrapper_id = wrapperIdOf(wrapped_key);
      (await keys?.unwrap(wrapped_key, id))?.fill(0);
      return { wrapped_key, wrapper_id };
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      if (error.code !== "FATAL_CORRUPT") failure = "out of reach";
    }
  }
  return failure;
}
