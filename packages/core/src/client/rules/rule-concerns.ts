/** Which changes of the rules an officer must read first. */

import { proofsMark, setAsideGrantOf } from "../../register/proofs-only.ts";
import { certificateAudiences, type Need, type Rules, type StepRule } from "../../register/register-rules.ts";
import { type Grants, hasSealing, isGranted, type Part, seesSealed } from "../../register/visibility.ts";
import { itemsOnlyIn, type RuleEdit } from "./rule-edits.ts";

/** In the order in which they are shown. `consent` also stands for the other safeguards of somebody's rights. */
export const ruleConcerns = ["ledger", "consent", "official", "visibility", "other"] as const;
export type RuleConcern = (typeof ruleConcerns)[number];

export function concernOf(edit: RuleEdit, before: Rules, after: Rules): RuleConcern {
  const [member] = edit.path;
  if (edit.kind !== "value") return "other";
  if (member === "ledger") return "ledger";
  if (member === "officials" || member === "names") return "official";
  if (member === "visibility")
    return widensGrants(edit, hasSealing(before)) || (hasSealing(before) && !hasSealing(after))
      ? "visibility"
      : "other";
  if (member === "certificates") return widensCertificate(edit) ? "visibility" : "other";
  return weakensSafeguard(edit) ? "consent" : "other";
}

/** The approvals that are no longer certain. A further choice makes one avoidable, and each counts only once. */
export function findLostNeeds(before: readonly Need[], after: readonly Need[]): Need[] {
  const unmatched = [...after];
  return before
    .toSorted((a, b) => a.length - b.length)
    .filter((need) => {
      const index = unmatched.findIndex((candidate) => candidate.every((role) => need.includes(role)));
      if (index >= 0) unmatched.splice(index, 1);
      return index < 0;
    });
}

function weakensSafeguard({ path, before, after }: RuleEdit): boolean {
  const [member, , property] = path;
  if (member === "steps" && property === undefined) return after !== undefined && mayTakeRights(after as StepRule);
  switch (property ?? member) {
    case "amend":
    case "needs":
      return findLostNeeds(before as Need[], after as Need[]).length > 0;
    case "apart":
    case "stops":
      return after !== "all" && (before === "all" || itemsOnlyIn(before, after).length > 0);
    case "change":
      return itemsOnlyIn(after, before).length > 0;
    case "ground":
    case "unless":
    case "replaces":
      return Boolean(after);
    case "notice":
    case "reserves":
    case "instrument":
    case "burdens":
    case "ranked":
    case "own":
      return Number(after ?? 0) < Number(before ?? 0);
    // Some checks waive an approval. The page's owner chooses what a passkey signs.
    case "checks":
    case "ordersFrom":
    case "page":
      return true;
    default:
      return false;
  }
}

/** Such a new step can be a way around the approvals of an old one. */
function mayTakeRights({ ground, change }: StepRule): boolean {
  return ground !== undefined || change.some((item) => /^(move|end|close)\b/.test(item));
}

/** @param hadSealing if no record could be sealed, to see sealed ones is no gain */
function widensGrants({ path, before, after }: RuleEdit, hadSealing: boolean): boolean {
  if (path[1] === "confidentialBy") return before !== undefined;
  return itemsOnlyIn(after, before).some((grant) =>
    seesSealed([grant]) ? hadSealing : !isCovered(grant, (before ?? []) as Grants),
  );
}

function isCovered(grant: string, grants: Grants): boolean {
  if (setAsideGrantOf(grant) !== undefined) return true;
  if (grant === proofsMark) return isGranted(grants, "record");
  if (grant.startsWith("all")) return grants.includes("all");
  return isGranted(grants, (grant === "field names" ? grant : grant.split(" ")[0]) as Part);
}

function widensCertificate({ path: [, , property], before, after }: RuleEdit): boolean {
  if (property === undefined) return after !== undefined;
  const audiences: readonly unknown[] = certificateAudiences;
  if (property === "for") return audiences.indexOf(after) > audiences.indexOf(before);
  // Without steps, it is issued at any time.
  return itemsOnlyIn(after, before).length > 0 || (property === "steps" && (after as string[]).length === 0);
}
