/** Decides whether an application's event is worth a mail to a subscriber, and which one. */

import type { RegisterNews } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  certificateKindsOf,
  choiceLabel,
  type Profile,
  parseStepMeaning,
  profileLabelOf,
} from "@attestry/core/internal/register";
import { isGranted, type RecordState, recordsOf } from "@attestry/core/register";
import { mustAnswerRequest } from "../applications/application-documents.ts";
import { allSignersOf, signersOf } from "../applications/approvals.ts";
import { canApprove } from "../applications/describe-application.ts";
import { visibilityWithoutValues } from "../records/audience/read-visibility.ts";
import { anonymousViewer, withParties, withRemovals } from "../records/audience/viewer.ts";
import { holdsOffice, isOfficial, isRecordParty, namesAnyParty } from "../records/audience/viewer-grants.ts";
import { type NewsItem, noteEventsOf, type OvertakenNote } from "../store/register-store.ts";
import { applyRemovals } from "../store/state/agreed-rules.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { showDocumentNews } from "../views/document-news.ts";
import { createRegisterView, type RegisterView } from "../views/register-view.ts";
import type { AlertKind } from "./alert-mail-texts.ts";
import type { Mailbox } from "./mailbox.ts";
import { findRecordedUnderName } from "./name-alerts.ts";

export interface Alert {
  readonly kind: AlertKind;
  /** Whether the subscriber may open the application's page. */
  readonly canOpenApplication: boolean;
  /** Set for a recorder's instrument. A watched name has what the public index shows: "Deed" and "Grantor: WREN, OTTO". */
  readonly document?: { readonly kind?: string | undefined; readonly party?: string };
  /** The event as the public sees it. */
  readonly news?: RegisterNews | undefined;
}

/** An event, with what the subscriber may see of its register. */
interface AlertFacts {
  readonly context: ReadContext;
  readonly mailbox: Mailbox;
  readonly application: RegisterApplication;
  readonly item: NewsItem;
  readonly view: RegisterView;
  readonly profile: Profile;
}

type NewsType = RegisterNews["type"] | undefined;

const alertWithPage = (kind: AlertKind): Alert => ({ kind, canOpenApplication: true });

/** Undefined if the event does not concern the subscriber, or is hidden from them. */
export async function findAlert(
  context: ReadContext,
  mailbox: Mailbox,
  application: RegisterApplication,
  item: NewsItem,
): Promise<Alert | undefined> {
  if (await hasEndedKey(context, mailbox)) return undefined;

  const { register } = application;
  const viewer = await withRemovals(context, register, withParties(anonymousViewer, mailbox.parties));
  const view = createRegisterView(context, register, viewer);
  const facts = { context, mailbox, application, item, view, profile: await context.profiles.readParsed(register) };

  if (mailbox.name !== undefined) return findNameAlert(facts, mailbox.name.text);
  const note = noteEventsOf(application).get(item.state);
  if (note?.kind === "request") return findRequestAlert(facts);

  const news = await view.showNews(item, "");
  const signerAlert = note?.kind === "overtaken" ? await findOvertakenAlert(facts, note) : undefined;
  // The others hear of an overtaken application only if it has a notice period, which may have started again.
  const isForFollowers = note === undefined || news?.objectUntil !== undefined;
  const alert = signerAlert ?? (isForFollowers ? await findChangeAlert(facts, news?.type) : undefined);
  if (alert === undefined || mailbox.parties.length === 0) return alert && { ...alert, news };
  return { ...alert, news: await createRegisterView(context, register, anonymousViewer).showNews(item, "") };
}

/** For a recorder's instrument on followed land. Whoever follows by a key hears only while they have a right there. */
export async function findDocumentAlert(
  context: ReadContext,
  mailbox: Mailbox,
  titles: readonly RecordState[],
  item: NewsItem,
): Promise<Alert | undefined> {
  if (await hasEndedKey(context, mailbox)) return undefined;

  const ownTitles = titles.filter((title) => mailbox.record !== undefined || isRecordParty(mailbox, [title]));
  const news = await showDocumentNews(context, ownTitles, item, "");
  return news && { ...alertWithPage("document"), document: {}, news };
}

/** @param event undefined if the subscriber may not see the application */
async function findChangeAlert(facts: AlertFacts, event: NewsType): Promise<Alert | undefined> {
  const { mailbox, application, item } = facts;
  const { origin, isImported } = parseStepMeaning(application.step);
  // A feed's step is registered at once, so nobody could object to it.
  if (origin === "feed" && item.state !== "registered") return undefined;
  const isFeedChange = origin === "feed" && !isImported;

  if (mailbox.record !== undefined) return event && alertWithPage(isFeedChange ? "changed" : event);
  return findKeyAlert(facts, event, isFeedChange);
}

async function findNameAlert(facts: AlertFacts, name: string): Promise<Alert | undefined> {
  const { context, mailbox, application, item, profile } = facts;
  const found = item.state === "registered" && (await findRecordedUnderName(context, application, name));
  if (!found) return undefined;

  const kind = found.kind && choiceLabel(profile, "kind", found.kind, mailbox.language);
  const party = `${profileLabelOf(profile, "entries", found.role, mailbox.language)}: ${found.name}`;
  return { ...alertWithPage("recorded"), document: { kind, party } };
}

async function findRequestAlert({ context, application, view }: AlertFacts): Promise<Alert | undefined> {
  const isAsked = await mustAnswerRequest(context, application, view.viewer);
  return isAsked && (await view.showApplicationSummary(application)) ? alertWithPage("asked") : undefined;
}

async function findOvertakenAlert(facts: AlertFacts, { signers }: OvertakenNote): Promise<Alert | undefined> {
  const { mailbox, application, view } = facts;
  const hasSigned = mailbox.parties.some((party) => signers.includes(party));
  return hasSigned && (await view.showApplicationSummary(application)) ? alertWithPage("overtaken") : undefined;
}

/** For a subscriber who follows their own keys. @param event undefined if they may not see the application */
async function findKeyAlert(facts: AlertFacts, event: NewsType, isFeedChange: boolean): Promise<Alert | undefined> {
  const { mailbox, application, view, profile } = facts;
  const { step, approvals } = application;

  if (event === "lodged") {
    if (mailbox.parties.includes(step.applicant) && signersOf(approvals).includes(step.applicant)) return undefined;
    // An official approves a whole set at once, and is asked with its first application.
    const { set = application.number } = parseStepMeaning(step).mistake ?? {};
    const wasAsked = set !== application.number && isOfficial(view.rules, view.viewer);
    if (!wasAsked && (await awaitsViewer(view, application))) return alertWithPage("approval");
    // People expect the step that follows their own, such as the registration of a birth, so they are not warned of it.
    if (view.rules.steps[step.name]?.from.every((state) => awaitsOffice(profile, state))) return undefined;
  }
  if (event === "refused" && hasSignedAsCourt(view, application)) return alertWithPage("refused");

  return findPartyAlert(facts, event, isFeedChange);
}

/**
 * Other events go only to the people whom the step names, or who now have a right in its records. So officials get
 * only requests for approval, and a former owner gets no more mail about the title.
 */
async function findPartyAlert(facts: AlertFacts, event: NewsType, isFeedChange: boolean): Promise<Alert | undefined> {
  const { context, mailbox, application, item, view } = facts;
  const { register, step } = application;
  const isNamedInStep = namesAnyParty(step, mailbox.parties);
  const records = isNamedInStep ? [] : await context.reader.readRecords(register, recordsOf(step));
  if (!isNamedInStep && !isRecordParty(mailbox, records)) return undefined;

  if (event === "registered") return alertWithPage(isFeedChange ? "changed" : registeredKindOf(facts));
  if (event !== undefined) return alertWithPage(event);

  // A record's party who may not see the application is still told of a step that they see in the record's history.
  const visibilities = records.map((record) => visibilityWithoutValues(context, view.viewer, record));
  const isInHistory =
    item.state === "registered" &&
    visibilities.some(({ ownGrants }) => isGranted(ownGrants, "step", step.name)) &&
    !visibilities.some(({ isHiddenBySeal }) => isHiddenBySeal);
  return isInHistory ? { kind: isFeedChange ? "changed" : "registered", canOpenApplication: false } : undefined;
}

/** The notary applies for what a court orders, so the step does not name the court. A ledger may refuse it much later. */
function hasSignedAsCourt({ rules, viewer }: RegisterView, application: RegisterApplication): boolean {
  return (
    holdsOffice(rules, viewer, "court") && allSignersOf(application).some((party) => viewer.parties.includes(party))
  );
}

function registeredKindOf({ view: { rules }, application: { step }, profile }: AlertFacts): AlertKind {
  if (certificateKindsOf(rules, step.name).length > 0) return "ready";
  return awaitsOffice(profile, rules.steps[step.name]?.to) ? "accepted" : "registered";
}

const awaitsOffice = ({ states }: Profile, state = ""): boolean => states[state]?.next !== undefined;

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
