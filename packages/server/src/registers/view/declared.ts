/** The births that are declared, but for whose registration nobody has applied. No list of applications shows them. */
import { isDeclared, isGranted } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import type { SearchResult } from "./queries.ts";
import type { View } from "./view.ts";

/** The most records in one answer. */
const mostListed = 100;

/** Empty unless the viewer may see the state and the applications of every record. */
export async function listDeclared({ reader, words }: ReadContext, view: View): Promise<SearchResult> {
  const { register } = view.rules;
  const seesAll = (["record", "state", "application"] as const).every((part) => isGranted(view.grants, part));
  if (!seesAll || !isDeclared({ register, state: "declared" })) return { records: [] };
  const isComplete = await words.catchUp(register);
  const records: SearchResult["records"][number][] = [];
  for (const number of words.declared(register)) {
    if (records.length === mostListed) break;
    const [record] = await reader.readIntact(register, [number]);
    if (record === undefined || !isDeclared(record)) continue;
    const waiting = await reader.listWaiting(register, [number]).catch(skipMismatch(undefined));
    const found = waiting?.length === 0 ? await view.found(record, true).catch(skipMismatch(undefined)) : undefined;
    if (found !== undefined) records.push(found);
  }
  return { records, ...(!isComplete && { incomplete: true }) };
}
