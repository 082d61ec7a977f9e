/** An imported record as it would be if it had been imported from this row. */

import type { MistakeCorrection, OldEntry, OldRecord } from "@attestry/core/client";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import { isSealed } from "@attestry/core/internal/register";
import { isNameField, nameFieldOf, partyField, type RecordEntry, type RecordState } from "@attestry/core/register";
import type { MistakenStep } from "../model/corrected-history.ts";
import { textField } from "../records/mentions.ts";
import { parseEndTime } from "../records/table-record.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { correctStep } from "./correct-step.ts";
import { correctionError } from "./correction-error.ts";
import { describeEntry, hasEnded, identify, type Parts, readTableRecord } from "./row-differences.ts";
import { checkLandUndivided, checkNobodyRelied } from "./undo-step.ts";

/** @param parts what to take from the row @throws MALFORMED_REQUEST */
export async function correctToRow(
  context: ReadContext,
  mistaken: MistakenStep,
  row: OldRecord,
  parts: Parts,
  draft: ChangeDraft,
): Promise<RecordState> {
  const { rules, record, step } = mistaken;
  if (parts.size > 0 && (await context.reader.listErasures(record.register, record.number)).length > 0)
    throw correctionError("sealed", "Values of this record were erased, and a table must not bring them back.");
  if (parts.has(":refers") || (parts.has(":entries") && rules.kind === "recorder"))
    throw correctionError("counter", "Correct this record's index lines and references at the recording desk.");
  if (parts.has(":parcels")) checkLandUndivided(mistaken);

  const people = [...row.holders, ...(row.entries ?? [])];
  const fields = [...parts].filter((part) => !part.startsWith(":") && !isNameField(part));
  const correction: MistakeCorrection = {
    application: step.number,
    reason: "",
    fields: Object.fromEntries(fields.map((field) => [field, row.fields?.[field] ?? ""])),
    ...(parts.has(":holders") && { holders: await matchHolders(context, record, row) }),
    ...(parts.has(":parcels") && { parcels: row.parcels ?? [] }),
    names: Object.fromEntries(
      people.flatMap(({ key, name }) => (key && name && parts.has(nameFieldOf(key)) ? [[key, name]] : [])),
    ),
  };
  const entries = parts.has(":entries") ? await matchEntries(context, mistaken, row, draft) : record.entries;
  const state = (parts.has(":state") && row.state) || record.state;

  const wanted = { ...(await correctStep(context, mistaken, correction, draft)), entries, state };
  if (isSealed(rules, record) && !isSealed(rules, wanted))
    throw correctionError("sealed", "The row would unseal the record. Use the step that lifts the seal.");
  return wanted;
}

/** Those who are on the record with the same name or key stay the same party. */
async function matchHolders(
  context: ReadContext,
  record: RecordState,
  row: OldRecord,
): Promise<NonNullable<MistakeCorrection["holders"]>> {
  const stored = await readTableRecord(context, record);
  const unmatched: (string | undefined)[] = stored.holders.map(identify);

  return row.holders.map(({ key, name = "", ...holding }) => {
    const position = unmatched.indexOf(identify({ ...(key && { key }), name }));
    const party = record.holders[position]?.party;
    if (party === undefined && key !== undefined) throw newKeyError();
    if (party === undefined) return { ...holding, name };

    unmatched[position] = undefined;
    return { ...holding, party };
  });
}

async function matchEntries(
  context: ReadContext,
  mistaken: MistakenStep,
  { entries = [] }: OldRecord,
  draft: ChangeDraft,
): Promise<RecordEntry[]> {
  const { rules, record } = mistaken;
  checkNobodyRelied(mistaken);

  const unmatched = new Map<RecordEntry, string>();
  for (const entry of record.entries) {
    const stored = await readTableRecord(context, { ...record, entries: [entry] });
    unmatched.set(entry, describeEntry(context, stored.entries?.[0] as OldEntry));
  }

  function draftEntry({ key, name, text, until, ...terms }: OldEntry, id: string): RecordEntry {
    if (key !== undefined && !record.entries.some(({ party }) => party === key)) throw newKeyError();
    const party = key ?? (name && draft.hashValue(partyField, name));
    return {
      ...terms,
      id,
      ...(party && { party }),
      ...(until && { until: parseEndTime(until, context.timeZone) }),
      ...(text && { digest: draft.hashValue(textField, text) }),
    };
  }

  return entries
    .filter((entry) => !hasEnded(context, entry))
    .map((entry, position) => {
      const [match] = unmatched.entries().find(([, text]) => text === describeEntry(context, entry)) ?? [];
      if (match !== undefined) unmatched.delete(match);
      const rank = rules.entries[entry.kind]?.ranked && { rank: position + 1 };
      return { ...(match ?? draftEntry(entry, `new.${position}`)), ...rank };
    });
}

function newKeyError(): Error {
  return correctionError(
    "value",
    "A correction attaches no key. Leave the key out, and identify its holder afterward.",
  );
}
