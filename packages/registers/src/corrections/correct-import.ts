/** Imports the right table over a mistaken one: corrects the imported records that differ, and imports the other rows. */

import type { ImportAnswer, OldRecord } from "@attestry/core/client";
import { correctionNameOf, haveSameLand } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { readComparisons } from "../applications/compare-dates.ts";
import type { ProtectedNames } from "../counter/protected-names.ts";
import { protectAll } from "../import/import-records.ts";
import { draftOpening, findRecordFault } from "../import/import-step.ts";
import { findImportedState } from "../import/imported-states.ts";
import type { MistakenStep } from "../model/corrected-history.ts";
import { replayUntil } from "../records/audience/records-before-step.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import { prefetchRecords, type ReadContext, type RegisterContext } from "../store/state/register-context.ts";
import type { RegisterView } from "../views/register-view.ts";
import { correctToRow } from "./correct-to-row.ts";
import { correctionError } from "./correction-error.ts";
import { fileSet, readVisibleHistory, type SetMember, type SetRequest } from "./correction-set.ts";
import { findDifferences } from "./row-differences.ts";

/** @param importRows gets the rows that are new, and those whose records are hidden or were not imported */
export async function correctImport(
  context: RegisterContext,
  protectedNames: ProtectedNames,
  view: RegisterView,
  rows: readonly OldRecord[],
  request: Omit<SetRequest, "register" | "cancel">,
  importRows: (rows: readonly OldRecord[]) => Promise<ImportAnswer>,
): Promise<ImportAnswer> {
  const members: SetMember[] = [];
  const otherRows: OldRecord[] = [];
  const numbers = rows.map(({ number }) => number);
  await prefetchRecords(context, view.rules.register, numbers);
  for (const [index, row] of (await protectAll(context, protectedNames, view.rules.register, rows)).entries()) {
    const [first] = await readVisibleHistory(context, view, row.number);
    if (first?.origin === "import") members.push(toMember(row, first.number));
    else otherRows.push(rows[index] as OldRecord);
  }

  const setRequest = { ...request, register: view.rules.register, cancel: false };
  const { refused, ...corrections } = await fileSet(context, setRequest, members);
  const answer = await importRows(otherRows);

  const refusedCorrections = refused
    .filter(({ fault }) => fault !== "unchanged")
    .map((refusal) => ({
      ...refusal,
      at: rows.findIndex(({ number }) => number === refusal.number),
      reason: "CORRECTION",
    }));
  const refusedImports = answer.refused.map((refusal) => ({
    ...refusal,
    at: rows.indexOf(otherRows[refusal.at] as OldRecord),
  }));
  return {
    ...answer,
    unchanged: answer.unchanged + refused.length - refusedCorrections.length,
    corrections,
    refused: [...refusedCorrections, ...refusedImports].sort((a, b) => a.at - b.at),
  };
}

function toMember(tableRow: OldRecord, application: number): SetMember {
  return {
    number: tableRow.number,
    application,
    async findWanted(context, mistaken, draft) {
      const row = await checkRow(context, mistaken, tableRow);
      const restored = await withoutCancellation(context, mistaken);
      const parts = new Set(await findDifferences(context, restored, row));
      // A more exact figure for the same area must not keep a title from being restored.
      if (restored !== mistaken && haveSameLand(restored.record, { parcels: row.parcels ?? [] }))
        parts.delete(":parcels");
      if (restored !== mistaken && parts.has(":parcels")) checkMayRestoreWithParcels(restored);
      return correctToRow(context, restored, row, parts, draft);
    },
  };
}

/** The row with the state that an import would give it. @throws MALFORMED_REQUEST if an import would refuse it */
async function checkRow(context: ReadContext, { rules }: MistakenStep, row: OldRecord): Promise<OldRecord> {
  const state = findImportedState(rules, row, formatLocalDay(context.now(), context.timeZone ?? "UTC"));
  if (state === undefined)
    throw correctionError("value", `No record is imported as "${row.state}". Apply for that change instead.`);

  const fault =
    findRecordFault(context, rules, await readComparisons(context, rules), row) ??
    draftOpening(row, context.timeZone, () => "");
  if ("why" in fault) throw correctionError("value", `The row is refused: ${fault.why}.`);
  return { ...row, state };
}

/** The right table restores a record that was canceled with its whole import. */
async function withoutCancellation(context: ReadContext, mistaken: MistakenStep): Promise<MistakenStep> {
  const { record, history } = mistaken;
  const cancellation = findRecordCancellation(history);
  if (cancellation === undefined) return mistaken;

  const before = await replayUntil(context, record, (_, next) => next === cancellation.number);
  if (before === undefined) throw new TypeError("a canceled record has a version before its cancellation");
  return { ...mistaken, record: { ...record, state: before.state } };
}

function checkMayRestoreWithParcels({ rules, record }: MistakenStep): void {
  if (rules.steps[correctionNameOf(record.state)]?.change.includes("set parcels")) return;
  throw correctionError(
    "value",
    "The rules restore a canceled title only with the parcels that it had. Import the earlier table as a correction, have that approved, and then repeat this one.",
  );
}
