/** Runs all planning steps of an import at once, without sending anything. Its reasons are put into English. */

import { birthRules, landRules, parseRules } from "@attestry/core/register";
import { chooseMapping } from "../src/register/choose-mapping.ts";
import { withKeptColumns } from "../src/register/field-name.ts";
import { createRecordGatherer, type GatherResult } from "../src/register/gather-records.ts";
import type { JoinedParcels } from "../src/register/join-parcels.ts";
import type { Mapping } from "../src/register/mapping.ts";
import { findOpenChoices } from "../src/register/open-choices.ts";
import { type ImportPlan, type PlanOptions, planImport, planOptionsOf } from "../src/register/plan-import.ts";
import type { RefusedRow } from "../src/register/row-reader.ts";
import { fieldOfPart, type StandingTerms } from "../src/register/standing.ts";
import type { Table } from "../src/table/read-table.ts";
import { formatReason } from "../src/words/reason.ts";

export type Worded<T> = Omit<T, "refused" | "notes"> & {
  readonly refused: readonly (Omit<RefusedRow, "why"> & { readonly why: string })[];
  readonly notes: readonly string[];
};

function worded<T extends Pick<ImportPlan, "refused" | "notes">>(all: T): Worded<T> {
  const refused = all.refused.map((one) => ({ ...one, why: formatReason(one.why) }));
  return { ...all, refused, notes: all.notes.map((note) => formatReason(note)) };
}

function resultOf<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}

export function gatherRecords(
  ...[table, mapping, options]: Parameters<typeof createRecordGatherer>
): Worded<GatherResult> {
  return worded(resultOf(createRecordGatherer(table, withKeptColumns(mapping, []), options).steps));
}

const usualTerms = [birthRules, landRules].map((text) => planOptionsOf(parseRules(text)).standing);

/** The terms of the register of land, or else of births. */
export const termsOf = (hasHolders: boolean): StandingTerms => usualTerms[Number(hasHolders)] as StandingTerms;

type GivenOptions = Omit<PlanOptions, "standing"> & { readonly standing?: StandingTerms | undefined };

/** The mapping of a clerk who keeps or ignores the remaining columns, and answers "None" to each other choice. */
function decideRest(table: Table, mapping: Mapping, use: "keep" | "ignore", options: GivenOptions): Mapping {
  const { hasHolders, standing = termsOf(hasHolders) } = options;
  const { columns, parts } = findOpenChoices(table, mapping, hasHolders, standing);
  let decided = columns.length === 0 ? mapping : { ...mapping, [use]: [...(mapping[use] ?? []), ...columns] };
  for (const part of parts) {
    const field = fieldOfPart(part, standing);
    const none = { text: "" };
    decided = { ...decided, ...(field ? { fields: { ...decided.fields, [field]: none } } : { [part]: none }) };
  }
  return decided;
}

/** The proposed mapping, with the remaining columns kept as text. */
export function keptProposalOf(table: Table, hasHolders = true, standing = termsOf(hasHolders)): Mapping {
  const { mapping } = chooseMapping(table, undefined, { hasHolders, standing });
  return decideRest(table, mapping, "keep", { hasHolders, standing });
}

/** Whatever the mapping leaves open is ignored. */
export async function wholePlan(
  files: JoinedParcels,
  mapping: Mapping,
  options: GivenOptions,
): Promise<Worded<ImportPlan>> {
  const { hasHolders, standing = termsOf(hasHolders) } = options;
  const decided = decideRest(files.table, mapping, "ignore", options);
  return worded(resultOf((await planImport(files, decided, { ...options, standing })).steps));
}
