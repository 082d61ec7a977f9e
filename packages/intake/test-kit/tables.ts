/** Plans the import of a small table that a test writes as text. */
import assert from "node:assert/strict";
import type { OldRecord } from "@attestry/core/client";
import { parseMapping } from "../src/register/mapping-file.ts";
import { type ImportPlan, readFiles } from "../src/register/plan-import.ts";
import type { StandingTerms } from "../src/register/standing.ts";
import type { Table } from "../src/table/read-table.ts";
import { keptProposalOf, type Worded, wholePlan } from "./whole.ts";
import { type SampleSheet, workbookOf } from "./workbook.ts";

interface Given {
  readonly mapping?: object;
  readonly headerRows?: string;
  readonly sheet?: string;
  readonly hasHolders?: boolean;
  readonly standing?: StandingTerms;
}

interface Planned extends Omit<Worded<ImportPlan>, "records">, Pick<Table, "columns"> {
  readonly header: Table["header"];
  readonly records: readonly OldRecord[];
}

export async function plan(
  file: string | Uint8Array,
  { mapping: json, hasHolders = false, standing, ...options }: Given = {},
): Promise<Planned> {
  const named = json && parseMapping(JSON.stringify(json), "mapping");
  const bytes = typeof file === "string" ? new TextEncoder().encode(file) : file;
  const read = await readFiles(bytes, { ...options, mapping: named, openDatabase: () => assert.fail() });
  const done = await wholePlan(read, named ?? keptProposalOf(read.table, hasHolders, standing), {
    hasHolders,
    standing,
  });
  const { columns, header } = read.table;
  return { ...done, columns, header, records: done.records.map(({ record }) => record) };
}

export const sheetOf = (text: string, merged?: string): SampleSheet => ({
  rows: text.split("\n").map((line) => line.split(",")),
  ...(merged !== undefined && { merged }),
});
/** The table as CSV, and as a workbook with these merged cells. */
export const both = (text: string, merged?: string): (string | Uint8Array)[] => [
  text,
  workbookOf([sheetOf(text, merged)]),
];

/** Why a row is refused, followed by what each answer adds to the mapping. */
export function withAnswers(refused: Planned["refused"][number] | undefined): string {
  const answers = refused?.question?.answers.map(({ mapping }) => JSON.stringify(mapping)) ?? [];
  return [refused?.why ?? "imported", ...answers].join(" ");
}

/** The numbers of the records that would be imported, and all reasons for refused rows. */
export async function outcomeOf(...given: Parameters<typeof plan>): Promise<{ numbers: string; whys: string }> {
  const { records, refused } = await plan(...given);
  return { numbers: records.map(({ number }) => number).join(" "), whys: refused.map(({ why }) => why).join("\n") };
}
