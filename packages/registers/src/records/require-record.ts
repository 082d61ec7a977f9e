import type { RecordState } from "@attestry/core/register";
import { type ReadContext, recordNotFoundError } from "../store/state/register-context.ts";

/** The error says whether the record exists. Where that may be hidden, read it through a view. @throws NOT_FOUND */
export async function requireRecord({ reader }: ReadContext, register: string, number: string): Promise<RecordState> {
  const record = await reader.readRecord(register, number);
  if (record === undefined) throw recordNotFoundError(register, number);
  return record;
}
