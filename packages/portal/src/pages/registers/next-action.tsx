/** Who must do what next, for an application that waits. */
import type { ApplicationNeed, ApplicationSummary } from "@attestry/core/client";
import { isCorrectionName } from "@attestry/core/internal/register";
import {
  findVacancies,
  isByName,
  type Need,
  type RegisterParty,
  type Rules,
  stepsToEnd,
} from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import { formatAlternatives } from "./approvals.tsx";
import { hasOpenRequest } from "./approvers.ts";
import type { People } from "./people.ts";
import { formatTerm, type Terms } from "./terms.ts";

export interface NextActionProps {
  readonly terms: Terms;
  readonly application: Pick<
    ApplicationSummary,
    "name" | "reason" | "missing" | "requests" | "officesTurn" | "ledgerWait" | "reapproval"
  >;
  /** Undefined until the rules are loaded. */
  readonly rules: Rules | undefined;
  /** The parties' names. Without a name here or in `missing`, a party is described by their role in the step. */
  readonly people?: People | undefined;
  readonly applicant?: RegisterParty | undefined;
}

export function NextAction(props: NextActionProps): VNode {
  const { language } = useShell();
  return (
    <p class="next">
      <RequestsAnswered {...props} /> {describeNextAction(props, language)}
    </p>
  );
}

/** Says that the office's requests for more are answered. It stands out while an official has yet to approve. */
function RequestsAnswered({ terms, application }: Pick<NextActionProps, "terms" | "application">): VNode | null {
  if (application.requests === undefined || hasOpenRequest(application)) return null;
  const { answered, officesTurn } = terms.next;
  return application.officesTurn ? <strong>{`${answered} ${officesTurn}`}</strong> : <span>{answered}</span>;
}

function describeNextAction(props: NextActionProps, language: string): string {
  const { terms, application, rules, people, applicant } = props;
  const { name, reason, missing = [], ledgerWait } = application;
  if (ledgerWait !== undefined) return terms.next.members(ledgerWait.needed, ledgerWait.members.join(", "));
  if (reason === undefined) return terms.next.ledger;
  if (reason === "IMPOSSIBLE") return terms.waits.IMPOSSIBLE;
  // Any other official will do, so the offices that are listed as missing would mislead.
  if (reason === "SECOND_OFFICIAL" && isCorrectionName(name)) return terms.waits.SECOND_OFFICIAL;
  if (reason === "NOTICE" && missing.length > 0) {
    const confirmers = missing.map(({ as }) => as);
    return `${terms.waits.NOTICE} ${terms.next.confirmers(formatOffices(terms, confirmers, language))}`;
  }
  const needs = rules?.steps[name]?.needs ?? [];
  if (reason === "STRANGER" && needs.length > 0)
    return terms.next.firstApproval(needs.map((need) => formatOffices(terms, need, language)).join("; "));
  const endingSteps = missing.map((missingNeed) => rules && stepsToEnd(rules, missingNeed));
  const stepLabels = [...new Set(endingSteps.flatMap((stepNames) => stepNames ?? []))].map(
    (step) => `“${formatTerm(terms.steps, step)}”`,
  );
  const approvals = missing.filter((_, index) => endingSteps[index] === undefined);
  const describeApprover = ({ as, party, name: listedName }: ApplicationNeed): string => {
    if (party !== undefined && people?.isYou(party)) return terms.people.you;
    const alternatives = needs.find((need) => need.includes(as)) ?? [as];
    const offices = alternatives.filter(
      (office) => office === as || approvals.some((approval) => approval.as === office && !approval.party),
    );
    return (
      listedName ||
      (party && people?.nameOf(party)) ||
      formatOffices(terms, party === undefined ? offices : [as], language)
    );
  };
  const keylessApprovals = approvals.filter(({ party }) => party !== undefined && isByName(party));
  const vacancies = rules === undefined || missing.length === 0 ? [] : findVacancies(rules, needs, applicant);
  const isExplainedBelow =
    (stepLabels.length > 0 && reason === "RESTRICTED") || (reason === "APPROVALS" && approvals.length > 0);
  return [
    application.reapproval !== undefined && approvals.length > 0 ? terms.next.reapproval : "",
    isExplainedBelow ? "" : formatTerm({ ...terms.refusals, ...terms.waits }, reason),
    stepLabels.length > 0
      ? terms.next.mustEndEntry(new Intl.ListFormat(language, { type: "disjunction" }).format(stepLabels))
      : "",
    approvals.length > 0 ? terms.next.approvals([...new Set(approvals.map(describeApprover))].join("; ")) : "",
    keylessApprovals.length > 0
      ? terms.next.cannotApprove([...new Set(keylessApprovals.map(describeApprover))].join("; "))
      : "",
    hasOpenRequest(application) ? terms.next.moreRequested : "",
    describeVacancies(terms, vacancies, language),
  ]
    .filter((sentence) => sentence !== "")
    .join(" ");
}

/** A sentence that names the vacant offices; empty if there are none. */
export function describeVacancies(terms: Terms, vacancies: readonly Need[], language: string): string {
  const offices = vacancies.map((need) => formatOffices(terms, need, language));
  return offices.length === 0 ? "" : terms.next.vacant(offices.join("; "));
}

export function formatOffices(terms: Terms, offices: Need, language: string): string {
  return formatAlternatives(
    offices.map((office) => formatTerm(terms.officeLabels, office)),
    language,
  );
}
