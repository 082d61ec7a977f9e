/** Decides whether an application's event is worth a mail to a subscriber, and which one. */

import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { certificateKindsOf, choiceLabel, parseStepName, profileLabelOf } from "@attestry/core/internal/register";
import { isGranted, type Rules, recordsOf, type Step } from "@attestry/core/register";
import { mustAnswerRequest } from "../applications/application-documents.ts";
import { signersOf } from "../applications/approvals.ts";
import { canApprove } from "../applications/describe-application.ts";
import { anonymousViewer, withParties, withRemovals } from "../records/audience/viewer.ts";
import { holdsOffice, isRecordParty, namesAnyParty, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { isRequestEvent, type NewsItem } from "../store/register-store.ts";
import { applyRemovals } from "../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import { readProfile } from "../store/state/profile-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { createRegisterView, type RegisterView } from "../views/register-view.ts";
import type { AlertKind } from "./alert-mail-texts.ts";
import type { Mailbox } from "./mailbox.ts";
import { findRecordedUnderName } from "./name-alerts.ts";

export interface Alert {
  readonly kind: AlertKind;
  /** Whether the subscriber may open the application's page. */
  readonly canOpenApplication: boolean;
  /** For a watched name, what the public index shows: "Deed" and "Grantor: WREN, OTTO". */
  readonly document?: { readonly kind: string | undefined; readonly party: string };
}

/** Undefined if the event does not concern the subscriber, or is hidden from them. */
export async function findAlert(
  context: ReadContext,
  mailbox: Mailbox,
  application: RegisterApplication,
  item: NewsItem,
): Promise<Alert | undefined> {
  if (await hasEndedKey(context, mailbox)) return undefined;
  const { register, step } = application;
  const viewer = await withRemovals(context, register, withParties(anonymousViewer, mailbox.parties));
  const view = createRegisterView(context, register, viewer);
  const profile = await readProfile(context, register);
  const { states } = profile;
  const awaitsOffice = (state = ""): boolean => states[state]?.next !== undefined;
  const alertWithPage = (kind: AlertKind): Alert => ({ kind, canOpenApplication: true });
  if (mailbox.name !== undefined) {
    const found = item.state === "registered" && (await findRecordedUnderName(context, application, mailbox.name.text));
    if (!found) return undefined;
    const { language } = mailbox;
    const kind = found.kind && choiceLabel(profile, "kind", found.kind, language);
    const party = `${profileLabelOf(profile, "entries", found.role, language)}: ${found.name}`;
    return { ...alertWithPage("recorded"), document: { kind, party } };
  }
  if (isRequestEvent(item.state)) {
    const isAsked = await mustAnswerRequest(context, application, view.viewer);
    return isAsked && (await view.showApplicationSummary(application)) ? alertWithPage("asked") : undefined;
  }
  const news = await view.showNews(item, "");
  const feedStepKind = parseStepName(step.name).feedKind;
  // A feed's step is registered at once, so nobody could object to it.
  if (feedStepKind !== undefined && item.state !== "registered") return undefined;
  const isFeedChange = feedStepKind !== undefined && feedStepKind !== "entry";
  if (mailbox.record !== undefined) return news && alertWithPage(isFeedChange ? "changed" : news.type);
  if (news?.type === "lodged") {
    if (mailbox.parties.includes(step.applicant) && signersOf(application.approvals).includes(step.applicant))
      return undefined;
    if (await awaitsViewer(view, application)) return alertWithPage("approval");
    // People expect the step that follows their own, such as the registration of a birth, so they are not warned of it.
    if (view.rules.steps[step.name]?.from.every((state) => awaitsOffice(state))) return undefined;
  }
  if (news?.type === "refused" && hasSignedAsCourt(view, application)) return alertWithPage("refused");
  // Other events go only to the people whom the step names, or who now have a right in its records. So officials get
  // only requests for approval, and a former owner gets no more mail about the title.
  const isNamedInStep = namesAnyParty(step, mailbox.parties);
  const records = isNamedInStep ? [] : await context.reader.readRecords(register, recordsOf(step));
  if (!isNamedInStep && !isRecordParty(mailbox, records)) return undefined;
  const registeredKind = isFeedChange ? "changed" : registeredKindOf(view.rules, step, awaitsOffice);
  if (news !== undefined) return alertWithPage(news.type === "registered" ? registeredKind : news.type);
  // A record's party who may not see the application is still told of a step that they see in the record's history.
  const isInHistory =
    item.state === "registered" && isGranted(viewerGrantsOf(view.rules, view.viewer, records), "step", step.name);
  return isInHistory ? { kind: isFeedChange ? "changed" : "registered", canOpenApplication: false } : undefined;
}

/** The notary applies for what a court orders, so the step does not name the court. A ledger may refuse it much later. */
function hasSignedAsCourt({ rules, viewer }: RegisterView, { approvals }: RegisterApplication): boolean {
  return holdsOffice(rules, viewer, "court") && signersOf(approvals).some((party) => viewer.parties.includes(party));
}

function registeredKindOf(rules: Rules, { name }: Step, awaitsOffice: (state?: string) => boolean): AlertKind {
  if (certificateKindsOf(rules, name).length > 0) return "ready";
  return awaitsOffice(rules.steps[name]?.to) ? "accepted" : "registered";
}

async function awaitsViewer(view: RegisterView, application: RegisterApplication): Promise<boolean> {
  const { missing = [] } = (await view.showApplicationSummary(application)) ?? {};
  const signers = signersOf(application.approvals);
  const rules = applyRemovals(view.rules, view.viewer.removals);
  return view.viewer.parties.some((party) => !signers.includes(party) && canApprove(party, missing, rules));
}

/** A mail shows what the keys may see, so it ends with them. */
async function hasEndedKey(context: ReadContext, { parties }: Mailbox): Promise<boolean> {
  const checks = Promise.all(parties.map((party) => context.checkKeyMayAct(party)));
  return checks.then(() => false, fallbackIf(hasCode("POLICY_FORBIDDEN"), true));
}
