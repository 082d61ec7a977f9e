/** Finds who loses a right by a step. The answer follows from the step's effect, whatever the step is called. */

import { findLosers, isBlockingKind, parseStepMeaning } from "@attestry/core/internal/register";
import {
  type AppliedStep,
  allows,
  isRepresented,
  type RecordEntry,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";

/**
 * The parties who lose or give up a share, an entry, a rank, a parcel or their name, or whose title gets a burden. A
 * corrected area, a further parcel, a freeze and a lien that rests on a document take no right.
 * @param settledRules the rules that say what each kind of entry means, so that a new version cannot make one harmless
 */
export function findDispossessed(applied: AppliedStep, settledRules: Rules): Set<RegisterParty> {
  const { rule, step, outcome } = applied;
  const rules = {
    ...settledRules,
    held: applied.rules.held,
    entries: { ...applied.rules.entries, ...settledRules.entries },
  };
  const hasDocument = parseStepMeaning(step).documents.length > 0;

  const [before, ...others] = outcome.before.map((record) => withoutFreezes(rules, record));
  if (before === undefined) return new Set();

  const isHarmless = ({ id, kind }: RecordEntry): boolean =>
    id.startsWith(`${step.at.number}.`) && (isBlockingKind(rules, kind) || (hasDocument && isClaim(rules, kind)));
  const after = outcome.record;
  const keepsLand = before.parcels.every(({ number }) => after.parcels.some((parcel) => parcel.number === number));
  const record = {
    ...after,
    // An assignment leaves the debt and its rank as they are.
    entries: rule.checks.includes("assigns") ? before.entries : after.entries.filter((entry) => !isHarmless(entry)),
    parcels: keepsLand ? before.parcels : after.parcels,
  };

  return new Set([
    ...findLosers({ ...outcome, before: [before, ...others], record }, rules),
    ...outcome.ended.flatMap((entry) => (isFreeze(rules, entry) ? [] : (entry.party ?? []))),
    // A share that only enters or leaves a joint holding stays as large, but somebody else inherits it.
    ...step.change.flatMap((item) => (item.verb === "move" ? item.from.party : [])),
  ]);
}

/** A freeze may name the court, which has no right in the title. */
const isFreeze = ({ entries }: Rules, { kind }: RecordEntry): boolean => entries[kind]?.unless === "order";

const withoutFreezes = (rules: Rules, record: RecordState): RecordState => ({
  ...record,
  entries: record.entries.filter((entry) => !isFreeze(rules, entry)),
});

/** Whether the law lets a creditor file such an entry without the owner, like a lien for unpaid taxes. */
function isClaim({ steps }: Rules, kind: string): boolean {
  return Object.values(steps).some(
    (rule) =>
      rule.ground !== undefined &&
      !isRepresented(rule) &&
      rule.needs.flat().includes("applicant") &&
      allows(rule, "add", kind),
  );
}
