/**
 * The records as a step found them. They fix who is a party to its application, so that a right which somebody gains
 * later opens no earlier case.
 */

import { outcomeOn } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { relatedSteps } from "../records/related-steps.ts";
import { type Application, isDecided } from "../state/application.ts";
import type { ReadContext } from "../state/context.ts";

/**
 * A registered step found the versions just before it. An open one finds the current versions, as long as it can still
 * be registered on them. Any other found the versions that it was made for.
 * @param current the step's records as they are now
 * @throws UNAVAILABLE_MISMATCH
 */
export async function recordsAsFound(
  context: ReadContext,
  application: Application,
  current: readonly RecordState[],
): Promise<RecordState[]> {
  const { step, state } = application;
  const versions = new Map([[step.record, step.version]]);
  for (const one of step.change) if (one.verb === "close" && one.record) versions.set(one.record, one.version ?? 0);
  const found = current.map(async (record) => {
    const version = versions.get(record.number) ?? 0;
    if (version === 0) return undefined;
    if (version === record.version || (!isDecided(application) && version >= record.base)) return record;
    return replay(context, record, (before, next) =>
      state === "registered" ? next === application.number : before.version === version,
    );
  });
  return (await Promise.all(found)).filter((record) => record !== undefined);
}

/**
 * The record's first earlier version that is wanted. The steps are in the log, so their approvals are not checked again.
 * @param isWanted gets a version, and the number of the step that followed it
 */
async function replay(
  { reader, rules }: ReadContext,
  record: RecordState,
  isWanted: (before: RecordState, next: number) => boolean,
): Promise<RecordState | undefined> {
  const records = new Map<string, RecordState>();
  for (const { number, parsed, registered } of await relatedSteps(reader, record)) {
    const before = records.get(record.number);
    if (before !== undefined && isWanted(before, number)) return before;
    const outcome = outcomeOn(rules.rulesOf(record.register, parsed.rules), parsed, [...records.values()], registered.entered); // biome-ignore format: one line
    if (outcome === undefined) return undefined;
    for (const after of [outcome.record, ...outcome.closed, ...outcome.opened]) records.set(after.number, after);
  }
  return undefined;
}
