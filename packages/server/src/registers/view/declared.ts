/** The births that are declared, but for whose registration nobody has applied. No list of applications shows them. */
import { isDeclared, isGranted, type RecordState } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";
import { skipMismatch } from "../state/mismatch.ts";
import { fieldsSetBy, textsOf } from "./about.ts";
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
    if (found === undefined) continue;
    const about = found.about ?? (await showDeclared(view, record).catch(skipMismatch([])));
    records.push(about.length === 0 ? found : { ...found, about });
  }
  return { records, ...(!isComplete && { incomplete: true }) };
}

/** What was declared, for a clerk who may not see the record's values, but may read the application of its last step. */
async function showDeclared(view: View, { changed }: RecordState): Promise<string[]> {
  const application = await view.readApplication(changed.number);
  if (application === undefined) return [];
  const { values = [] } = (await view.application(application)) ?? {};
  return textsOf(fieldsSetBy(application.step, values));
}
