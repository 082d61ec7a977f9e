/** Finds who loses a right by a step. The answer follows from the step's effect, whatever the step is called. */

import { findLosers, parseStepMeaning } from "@attestry/core/internal/register";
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
 * The parties who lose or give up a share, an entry, a rank, a parcel or their name, or whose title gets a burden or is
 * divided. A burden that names no holder is listed by its id, so nobody can sign for it.
 * @param settledRules the rules that say what each kind of entry means, so that a new version cannot make one harmless
 */
export function findDispossessed(applied: AppliedStep, settledRules: Rules): Set<RegisterParty> {
  const { step, outcome } = applied;
  const rules = withSettledEntries(applied.rules, settledRules);
  const before = outcome.before.map((record) => withoutFreezes(rules, record));
  if (before[0] === undefined) return new Set();

  const record = withoutHarmlessChanges({ ...applied, rules }, before[0]);
  const endedRights = outcome.ended.filter((entry) => !isFreeze(rules, entry));
  // The successors have new parcels, and nothing shows that those are the same land.
  const dividedHolders = outcome.opened.length > 0 ? before.flatMap(({ holders }) => holders) : [];

  return new Set([
    ...findLosers({ ...outcome, before, record }, rules),
    ...endedRights.flatMap(({ id, kind, party }) => party ?? (rules.entries[kind]?.burdens ? id : [])),
    ...dividedHolders.map(({ party }) => party),
    // A share that only enters or leaves a joint holding stays as large, but somebody else inherits it.
    ...step.change.flatMap((item) => (item.verb === "move" ? item.from.party : [])),
  ]);
}

/** A kind of entry that the settled rules lack counts as a burden. */
function withSettledEntries({ held, entries }: Rules, settledRules: Rules): Rules {
  const asBurdens = Object.entries(entries).map(([kind, rule]) => [
    kind,
    { ...rule, burdens: true, unless: undefined },
  ]);
  return { ...settledRules, held, entries: { ...Object.fromEntries(asBurdens), ...settledRules.entries } };
}

/** The step's record without what takes no right: another area, a further parcel, a freeze, and a lien with a document. */
function withoutHarmlessChanges({ rules, rule, step, outcome }: AppliedStep, before: RecordState): RecordState {
  const after = withoutFreezes(rules, outcome.record);
  const hasDocument = parseStepMeaning(step).documents.length > 0;
  // An assignment gives the same debt to another holder, so the new entry stands for the ended one.
  const [assigned] = rule.checks.includes("assigns") ? outcome.ended : [];

  const olderEntries = after.entries.filter(({ id }) => !id.startsWith(`${step.at.number}.`));
  const entries = after.entries.flatMap((entry) => {
    if (olderEntries.includes(entry)) return entry;
    if (assigned !== undefined) return { ...entry, id: assigned.id };
    return hasDocument && isClaim(rules, entry.kind) && ranksBehind(entry, olderEntries) ? [] : entry;
  });
  const keepsLand = before.parcels.every(({ number }) => after.parcels.some((parcel) => parcel.number === number));
  return { ...after, entries, parcels: keepsLand ? before.parcels : after.parcels };
}

const ranksBehind = ({ rank = Number.POSITIVE_INFINITY }: RecordEntry, others: readonly RecordEntry[]): boolean =>
  others.every((other) => (other.rank ?? 0) < rank);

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
