/** Exports all records of a register, page by page, in the import format. */
import type { ExportPage } from "@attestry/core/client";
import { current } from "@attestry/core/register";
import { openNames } from "../records/describe.ts";
import type { ReadContext } from "../state/context.ts";
import { oldRecordOf } from "./table-record.ts";

const pageLength = 500;

/**
 * @param after the number of the last record of the previous page
 * @throws NOT_FOUND for an unknown register
 */
export async function exportRecords(context: ReadContext, register: string, after = ""): Promise<ExportPage> {
  context.rules.current(register);
  const page = await context.reader.scanRecords(register, after, pageLength);
  const states = page.map((state) => current(state, context.now()));
  const names = await openNames(await context.secrets(), states);
  const records = states.map((state) => oldRecordOf(state, names(state)));
  const next = page.length < pageLength ? undefined : page.at(-1)?.number;
  return { records, ...(next === undefined ? {} : { next }) };
}
