/** Works on the corrections of a set at the same time, so that they share their commits and their update of the log. */

import { isAttestryError } from "@attestry/core";
import { parseStepMeaning } from "@attestry/core/internal/register";
import { parcelsIn, type Step } from "@attestry/core/register";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import { prefetchRecords, type WriteLock } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";

/** The applications that are read together. Their histories must fit into the cache. */
export const maxPageSize = 200;
/** Requests wait while a group is decided. */
const maxGroupSize = 50;

/**
 * Gives the same results as deciding these applications of one register one after the other. One that is refused does not stop the others.
 * The first and the last are decided alone: the first may begin its set, and the last may complete it.
 */
export async function decideTogether<Item extends { readonly step: Step }, Result>(
  tx: WriteLock,
  items: readonly Item[],
  decide: (item: Item) => Promise<Result>,
): Promise<PromiseSettledResult<Result>[]> {
  const results: PromiseSettledResult<Result>[] = [];
  const group: Item[] = [];
  const usedKeys = new Set<string>();

  async function decideGroup(): Promise<void> {
    if (results.length > 0) await yieldToRequests(alwaysAwaited);
    const settled = await Promise.allSettled(group.splice(0).map(decide));
    for (const result of settled) if (result.status === "rejected" && !isRefusal(result.reason)) throw result.reason;
    results.push(...settled);
    usedKeys.clear();
  }

  const records = items.map(({ step }) => step.record);
  await prefetchRecords(tx, items[0]?.step.register ?? "", records);
  for (const [index, item] of items.entries()) {
    const isInside = index > 0 && index < items.length - 1;
    const keys = isInside ? await listKeys(tx, item.step).catch(skipMismatch(undefined)) : undefined;
    if (keys === undefined || keys.some((key) => usedKeys.has(key))) await decideGroup();

    group.push(item);
    for (const key of keys ?? []) usedKeys.add(key);
    if (keys === undefined || group.length === maxGroupSize) await decideGroup();
  }
  return results;
}

/** After any other error, a write may be pending, which later decisions would not see. */
function isRefusal(error: unknown): boolean {
  return isAttestryError(error) && /^(POLICY_|VERIFY_|CONFLICT_|NOT_FOUND|UNAVAILABLE_MISMATCH)/.test(error.code);
}

/** The record and the parcels that the decision reads or changes. Undefined if it may involve anything else. */
async function listKeys({ reader }: WriteLock, step: Step): Promise<string[] | undefined> {
  if (parseStepMeaning(step).mistake?.set === undefined || step.ledger !== undefined) return undefined;

  const record = await reader.readRecord(step.register, step.record);
  const waiting = await reader.listWaiting(step.register, [step.record]);
  if (record?.links.length !== 0 || waiting.some(({ number }) => number !== step.at.number)) return undefined;

  return [step.record, ...[...record.parcels, ...parcelsIn(step.change)].map(({ number }) => `parcel ${number}`)];
}

/** @throws the first error among the results */
export function valuesOf<Result>(results: readonly PromiseSettledResult<Result>[]): Result[] {
  return results.map((result) => {
    if (result.status === "rejected") throw result.reason;
    return result.value;
  });
}
