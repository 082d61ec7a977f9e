/** The records that wait for the office's next step, such as declared births, and for which nobody has applied. */

import { isGranted, type RecordState } from "@attestry/core/register";
import { findCandidates } from "../records/search-by-words.ts";
import { exactRange, indexKeyOf } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "./register-view.ts";
import type { SearchResult } from "./search-register.ts";
import { fieldsSetBy, summaryTextsOf } from "./summary-texts.ts";

/** The most records in one answer. */
const maxRecords = 100;

/** Empty unless the viewer may see the state and the applications of every record. */
export async function listRecordsAwaitingStep(context: ReadContext, view: RegisterView): Promise<SearchResult> {
  const { reader, searchIndex } = context;
  const { register } = view.rules;
  const seesAll = (["record", "state", "application"] as const).every((part) => isGranted(view.grants, part));
  const { states } = await context.profiles.readParsed(register);
  const waitingStates = Object.keys(states).filter((state) => states[state]?.next !== undefined);
  if (!seesAll || waitingStates.length === 0) return { records: [] };
  const isComplete = await searchIndex.catchUp();
  const records: SearchResult["records"][number][] = [];
  const stateRanges = waitingStates.map((state) => exactRange(indexKeyOf(register, "state", state)));
  const batches = await Array.fromAsync(
    findCandidates(context, [stateRanges], { exclude: [exactRange(indexKeyOf(register, "past"))] }),
  );
  for (const number of new Set(batches.flat())) {
    if (records.length === maxRecords) break;
    const [record] = await reader.readIntactRecords(register, [number]);
    if (record === undefined || !waitingStates.includes(record.state)) continue;
    const pendingApplications = await reader.listWaiting(register, [number]).catch(skipMismatch(undefined));
    const summary =
      pendingApplications?.length === 0
        ? await view.showSearchSummary(record, {}).catch(skipMismatch(undefined))
        : undefined;
    if (summary === undefined) continue;
    const about = summary.about ?? (await readDeclaredTexts(view, record).catch(skipMismatch([])));
    records.push(about.length === 0 ? summary : { ...summary, about });
  }
  return { records, ...(!isComplete && { incomplete: true }) };
}

/** What was declared, for a clerk who may not see the record's values, but may read the application of its last step. */
async function readDeclaredTexts(view: RegisterView, { changed: lastChange }: RecordState): Promise<string[]> {
  const application = await view.readApplication(lastChange.number);
  if (application === undefined) return [];
  const { values = [] } = (await view.showApplication(application)) ?? {};
  return summaryTextsOf(fieldsSetBy(application.step, values));
}
