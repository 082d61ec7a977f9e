/** Who must approve a step, and who has done so. */
import { isByName, type Missing, type Need } from "@attestry/core/register";
import type { VNode } from "preact";
import { Icon } from "../../parts/icons.tsx";
import { useShell } from "../../shell.ts";
import { isSameNeed } from "./approvers.ts";
import type { DisplayContext } from "./display-context.ts";
import { PartyName } from "./party-name.tsx";
import { formatTerm } from "./terms.ts";

export interface ApprovalsProps extends DisplayContext {
  readonly requiredApprovals: readonly Missing[];
  /** The approvals that the step's rule requires. Where one lists alternatives, any of them is enough. */
  readonly approvalRules: readonly Need[];
  /** The approvers who have not approved yet; undefined before the application is made. */
  readonly missingApprovals?: readonly Missing[] | undefined;
}

export function Approvals({
  requiredApprovals,
  approvalRules,
  missingApprovals,
  ...displayContext
}: ApprovalsProps): VNode {
  const { terms, people } = displayContext;
  const { language } = useShell();
  const isApproved = (need: Missing): boolean =>
    missingApprovals !== undefined && !missingApprovals.some((missingNeed) => isSameNeed(missingNeed, need));
  return (
    <ul class="approvals">
      {groupByPerson(requiredApprovals, approvalRules).map((needs) => {
        const [{ as, party, entry }] = needs;
        const hasApproved = party === undefined ? needs.some(isApproved) : needs.every(isApproved);
        const isCalledApplicant =
          party !== undefined &&
          !people.isYou(party) &&
          !people.nameOf(party) &&
          people.roleOf(party)?.kind === "applicant";
        const roles = isCalledApplicant
          ? []
          : needs.flatMap((need) => (Object.hasOwn(terms.roles, need.as) ? formatTerm(terms.roles, need.as) : []));
        return (
          <li key={`${as}-${party}-${entry}`} class={hasApproved ? "approvals__one--done" : undefined}>
            <Icon name={hasApproved ? "check" : "dash"} />
            <span>
              {party === undefined ? (
                formatAlternatives(
                  needs.map((need) => formatTerm(terms.officeLabels, need.as)),
                  language,
                )
              ) : (
                <PartyName {...displayContext} party={party} />
              )}
              {party !== undefined && roles.length > 0 && <span class="holders__note">{roles.join(", ")}</span>}
              {party !== undefined && isByName(party) && !hasApproved && (
                <span class="holders__note">
                  {missingApprovals === undefined
                    ? terms.approval.noPasskeyBeforeApplying
                    : terms.approval.noPasskeyWhilePending}
                </span>
              )}
            </span>
            {missingApprovals !== undefined && (
              <span class="approvals__state">{hasApproved ? terms.approval.done : terms.approval.missing}</span>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Joins alternatives into a phrase: "The clerk or the registrar". */
export function formatAlternatives([first = "", ...others]: readonly string[], language: string): string {
  const lowercased = others.map(
    (alternative) => alternative.charAt(0).toLocaleLowerCase(language) + alternative.slice(1),
  );
  return new Intl.ListFormat(language, { type: "disjunction" }).format([first, ...lowercased]);
}

/**
 * Groups the needed approvals by person, since somebody required for several reasons approves only once. Alternative
 * offices form one group, since any one of them is enough.
 */
function groupByPerson(
  needed: readonly Missing[],
  approvalRules: readonly Need[],
): (readonly [Missing, ...Missing[]])[] {
  const groups = new Map<string, [Missing, ...Missing[]]>();
  for (const need of needed) {
    const key = need.party ?? approvalRules.find((alternatives) => alternatives.includes(need.as))?.join() ?? need.as;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [need]);
    else if (need.party !== undefined || !group.some(({ as }) => as === need.as)) group.push(need);
  }
  return [...groups.values()];
}
