/**
 * Sealed and expunged records (docs/format/register.md). Both are entries, so they leave the record's state as it is. A
 * rule file says all of this with members that every verifier knows, since a verifier cannot check an extract whose rule
 * file has an unknown member.
 */
import type { RecordState } from "./record-state.ts";
import { refuseStep } from "./refusal-reasons.ts";
import type { Rules, StepRule } from "./register-rules.ts";
import { hasSealing } from "./visibility.ts";

/** The kind of entry that hides a record until the entry ends. */
export const sealKind = "seal";

/** The kind of entry that hides a record for good. The notary then erases its values and documents. */
export const expungementKind = "expungement";

type Entries = Pick<RecordState, "entries">;

const entriesOf = (record: Entries | undefined, kind: string): RecordState["entries"] =>
  record?.entries.filter((entry) => entry.kind === kind) ?? [];

/**
 * Whether the law hides a record's successor, as after an adoption: a court orders the step, the step closes the
 * record, and the link to the new one is a salted hash.
 */
export function hidesLink({ change, needs, opens }: StepRule): boolean {
  return change.includes("close") && change.includes("link") && opens === undefined && needs.flat().includes("order");
}

/** An expunged record is sealed too, and so is one that was closed with a hidden link to its successor. */
export function isSealed(
  rules: Rules,
  { entries, state, links }: Pick<RecordState, "entries" | "state" | "links">,
): boolean {
  const isReplaced =
    links.some(({ digest }) => digest !== undefined) &&
    Object.values(rules.steps).some((step) => step.to === state && hidesLink(step));
  return (isReplaced || entries.some(({ kind }) => kind === sealKind || kind === expungementKind)) && hasSealing(rules);
}

export function isExpunged(rules: Rules, record: Entries): boolean {
  return entriesOf(record, expungementKind).length > 0 && hasSealing(rules);
}

/**
 * Refuses every step on an expunged record, and a step that would be registered as a sealing, an unsealing or an
 * expungement without being one.
 * @throws Refused
 */
export function checkSealing(rules: Rules, rule: StepRule, before: Entries | undefined, after: Entries): void {
  if (!hasSealing(rules)) return;
  if (before !== undefined && isExpunged(rules, before)) refuseStep("STATE", "The record is expunged.");
  const soleChange = rule.change.join();
  for (const kind of [sealKind, expungementKind]) {
    const entries = entriesOf(after, kind);
    const countBefore = entriesOf(before, kind).length;
    if (entries.length > 1) refuseStep("ENTRY", `The record has the entry "${kind}" already.`);
    if (entries.some(({ until, party }) => until !== undefined || party !== undefined))
      refuseStep("CHANGE", `The entry "${kind}" has no holder, and does not expire.`);
    if (soleChange === `add ${kind}` && entries.length === countBefore)
      refuseStep("CHANGE", `This step must add the entry "${kind}".`);
    if (soleChange !== `end ${kind}`) continue;
    if (countBefore === 0) refuseStep("ENTRY", `The record has no entry "${kind}".`);
    if (entries.length > 0) refuseStep("CHANGE", `This step must end the entry "${kind}".`);
  }
}
