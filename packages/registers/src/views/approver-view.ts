/** The data that an application's approvers see beside it: names, the warnings that concern them, and its documents. */

import type { ApplicationState, RegisterRecord } from "@attestry/core/client";
import { isSealed, opensOriginal } from "@attestry/core/internal/register";
import {
  charges,
  coversDecisions,
  type Grants,
  isGranted,
  isRepresented,
  partiesIn,
  type RecordState,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import type { DocumentAccess } from "../applications/application-documents.ts";
import { documentsOf } from "../applications/application-documents.ts";
import type { WarningCode } from "../applications/application-warnings.ts";
import { allSignersOf } from "../applications/approvals.ts";
import { holdsName } from "../fields/search-words.ts";
import type { Viewer } from "../model/viewer.ts";
import { readHiddenValues } from "../records/audience/former-values.ts";
import { readRecordsForRights } from "../records/audience/hide-damage.ts";
import { readOriginalFacts } from "../records/audience/sealed-original.ts";
import { findConfirmedEntries } from "../records/audience/single-official-rights.ts";
import { hasKnownSigner, isExaminer, isRecordParty, viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { grantsAllValues } from "../records/audience/visibility.ts";
import { describeCertified } from "../records/extracts/issue-certificate.ts";
import { decryptRecordTexts, decryptSuppliedNames } from "../records/record-texts.ts";
import { findWithdrawal } from "../records/withdrawn-documents.ts";
import type { DocumentNote } from "../store/register-store.ts";
import { withoutRemovedOfficials } from "../store/state/agreed-rules.ts";
import { isDecided, isPending } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { ViewerRelation } from "./application-view.ts";

export function listVisibleWarningCodes(relation: ViewerRelation): WarningCode[] {
  const { rules, viewer, grants, isParty, isWithheld } = relation;
  const { step, state } = relation.application;
  const isStaff = viewer.roles.length > 0 && isGranted(viewerGrantsOf(rules, viewer), "application");
  const isExamining = isStaff || isExaminer(rules, viewer, step);
  const isRelevant: Readonly<Record<WarningCode, boolean>> = {
    // An official who may not see values could confirm guesses about them by lodging applications. So such an official
    // is warned only once the application is in the log, where each guess stays visible to the office.
    DUPLICATE: isExamining && isGranted(grants, "application") && (isGranted(grants, "field") || state !== "received"),
    // These warnings name other applications, or reveal something about a value, so only examiners get them.
    REPEATED: isExamining && isGranted(grants, "application"),
    LATE: isExamining && isGranted(grants, "application"),
    // As for a duplicate, this one confirms a guess: that a record exists.
    SUCCESSOR: isExamining && isGranted(grants, "application") && (isGranted(grants, "field") || state !== "received"),
    IDENTITY: isExamining,
    REPRESENTED: isExamining || isParty,
    REMAINDER: isExamining || isParty,
    // A buyer may open the application by its link alone, without a pass, and must still be warned of charges.
    CHARGE: isStaff || (coversDecisions(grants) && isWithheld !== true),
    RUNS_OUT: isExamining || isParty,
  };
  return (Object.keys(isRelevant) as WarningCode[]).filter((code) => isRelevant[code]);
}

/**
 * The names in the records of a pending application, for its parties. Anybody can name themselves in an application, and
 * an officer may sign it before the owner has seen it. So an official's signature alone does not show a title's names.
 * `nameAccess` lets pages and commands say why a name is missing.
 */
export async function readVisibleNames(
  context: ReadContext,
  relation: ViewerRelation,
): Promise<Pick<ApplicationState, "names" | "nameAccess" | "facts">> {
  const { rules, application, viewer, grants, isParty } = relation;
  const { step } = application;
  const seesAllNames = isGranted(grants, "names");
  if (relation.sealedAccess === "opened" && opensOriginal(rules.steps[step.name]))
    return { facts: await readOriginalFacts(context, step.register, step.record) };
  if (isDecided(application)) return seesAllNames ? readFormerNames(context, relation) : {};
  if (!(isParty || seesAllNames)) return {};
  const certificateFacts = await readCertificateFacts(context, relation);
  if (certificateFacts !== undefined) return { ...certificateFacts, nameAccess: "all" };
  if (!mayKnowNames(relation) || rules.held.length === 0)
    return { nameAccess: seesAllNames || step.version === 0 ? "all" : "none" };
  const closedRecords = step.change.flatMap((operation) => (operation.verb === "close" && operation.record) || []);
  const records = (await readRecordsForRights(context, rules, step)).filter(({ number }) =>
    [step.record, ...closedRecords].includes(number),
  );
  const signers = allSignersOf(application);
  const otherSigners = signers.filter((party) => !viewer.parties.includes(party));
  const actingRules = await withoutRemovedOfficials(context, rules);
  const isExamining = isExaminer(rules, viewer, step) && hasKnownSigner(actingRules, otherSigners, step, records);
  const showsAllNames = ({ holders }: RecordState): boolean =>
    isExamining || holders.some(({ party }) => signers.includes(party) || viewer.parties.includes(party));
  // Some steps have a `ground` in their rule, such as a checked identity or a death. Once an examiner has accepted that
  // ground, it replaces the owner's approval.
  const hasGround = rules.steps[step.name]?.ground !== undefined;
  // The first examiner needs the names to judge the ground, and so gets them once the application is in the log.
  const acceptors = isPending(application) ? [...signers, ...viewer.parties] : signers;
  const isGroundAccepted = hasGround && isExaminer(actingRules, { parties: acceptors }, step);
  const namedParties = isGroundAccepted ? partiesIn(step.change) : [];
  const namesByRecord = records
    .filter((record) => isGroundAccepted || showsAllNames(record) || isRecordParty(viewer, [record]))
    .map(async (record) => {
      const names = isExamining
        ? (await decryptRecordTexts(context, [record], ["names"]))(record).names
        : await decryptSuppliedNames(context, record, viewer.parties);
      const isShown = (party: RegisterParty): boolean =>
        showsAllNames(record) || [...namedParties, ...viewer.parties].includes(party);
      return [...names].flatMap(([party, name]) => (isShown(party) ? { party, name } : []));
    });
  const names = (await Promise.all(namesByRecord)).flat();
  const pendingAccess = hasGround || isExaminer(rules, viewer, step) ? "after-official" : "after-owner";
  const limitedAccess = isGroundAccepted && !isExaminer(rules, viewer, step) ? "affected" : pendingAccess;
  return {
    ...(names.length > 0 && { names }),
    nameAccess: seesAllNames || records.every(showsAllNames) ? "all" : limitedAccess,
  };
}

/** The names of those who gave a share in a decided application. They may no longer be in its record. */
async function readFormerNames(
  context: ReadContext,
  { rules, application: { step }, grants }: ViewerRelation,
): Promise<Pick<ApplicationState, "names">> {
  const transferors = new Set(
    step.change.flatMap((operation) => (operation.verb === "move" ? operation.from.party : [])),
  );
  if (transferors.size === 0) return {};
  const hidden = await readHiddenValues(context, rules, step.record, grants);
  const openings = await (await context.loadSecrets()).decryptAll(transferors).catch(skipMismatch(undefined));
  const names = [...transferors.difference(hidden)].flatMap((party) => {
    const opening = openings?.(party);
    return opening !== undefined && holdsName(opening.field) ? { party, name: opening.value } : [];
  });
  return names.length === 0 ? {} : { names };
}

function mayKnowNames({ rules, grants, isParty }: ViewerRelation): boolean {
  return isParty && coversDecisions(grants) && isGranted(rules.visibility.applicationParties, "names");
}

/**
 * The facts that the record's certificates would show, and who is entitled to it, for an official who decides a pending step
 * on it. Another official or a party of the record must have signed the step. Otherwise one official could read any
 * record by applying for a step.
 */
export async function readCertificateFacts(
  context: ReadContext,
  relation: ViewerRelation,
): Promise<Pick<ApplicationState, "facts" | "names"> | undefined> {
  const { rules, application, viewer } = relation;
  const { step } = application;
  const certificates = Object.values(rules.certificates).filter(({ steps }) => steps.length > 0);
  if (certificates.length === 0 || !isPending(application)) return undefined;
  if (!mayKnowNames(relation) || !isExaminer(rules, viewer, step)) return undefined;
  const record = await context.reader.readRecord(step.register, step.record);
  const otherSigners = allSignersOf(application).filter((party) => !viewer.parties.includes(party));
  if (record === undefined || isSealed(rules, record)) return undefined;
  const entries = await findConfirmedEntries(context, rules, viewer.parties, record);
  const actingRules = await withoutRemovedOfficials(context, rules);
  if (!hasKnownSigner(actingRules, otherSigners, step, [{ ...record, entries }])) return undefined;
  // What every certificate prints: a fact that only some have, such as a cause of death, is not for every official.
  const commonFields = certificates
    .map(({ fields }) => fields)
    .reduce((shared, certificateFields) => shared.filter((field) => certificateFields.includes(field)));
  const { fields } = await describeCertified(context, record, { fields: commonFields, parties: [] });
  const facts = fields.flatMap(({ name, value }) => (value === undefined ? [] : { name, value }));
  const names = Array.from(await decryptSuppliedNames(context, record, []), ([party, name]) => ({ party, name }));
  return { facts, ...(names.length > 0 && { names }) };
}

/** Adds the names that a title's parties know anyway: their own, and for an owner the lenders' names. */
export async function withKnownNames<T extends Pick<RegisterRecord, "holders" | "entries">>(
  context: ReadContext,
  rules: Rules,
  viewer: Viewer,
  record: RecordState,
  description: T,
): Promise<T> {
  const mayKnow = rules.held.length > 0 && isGranted(rules.visibility.applicationParties, "names");
  if (!mayKnow || !isRecordParty(viewer, [record])) return description;
  const isOwner = record.holders.some(({ party }) => viewer.parties.includes(party));
  const knownParties = [...viewer.parties, ...(isOwner ? charges(record).flatMap(({ party }) => party ?? []) : [])];
  const names = await decryptSuppliedNames(context, record, viewer.parties).catch(skipMismatch(undefined));
  const addName = <Item extends { readonly party?: RegisterParty | undefined }>(item: Item): Item => {
    const name = item.party !== undefined && knownParties.includes(item.party) ? names?.get(item.party) : undefined;
    return name === undefined ? item : { name, ...item };
  };
  return { ...description, holders: description.holders.map(addName), entries: description.entries.map(addName) };
}

/** A record's names and place, for a list of search results. */
export async function readSummaryTexts(context: ReadContext, record: RecordState, grants: Grants): Promise<string[]> {
  const { names, fieldValues } = (await decryptRecordTexts(context, [record], grants))(record);
  return [...new Set([...fieldValues, ...names.values()])].slice(0, 8);
}

/**
 * The viewer's access to each document of the application. One that was recorded in error may be somebody else's, so it
 * is only listed. Auditors can still read it.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readDocumentAccess(
  { reader }: ReadContext,
  relation: ViewerRelation,
): Promise<(note: DocumentNote) => DocumentAccess> {
  const { viewer, application } = relation;
  const mayBeWithdrawn =
    application.state === "registered" &&
    !viewer.roles.includes("auditors") &&
    documentsOf(application).some((note) => documentAccessOf(relation, note) === "read");
  const history = mayBeWithdrawn ? await reader.readSteps(application.register, application.record) : [];
  const step = history.find(({ number }) => number === application.number);

  return (note) => {
    const access = documentAccessOf(relation, note);
    return access === "read" && step && findWithdrawal(history, step, note.hash) ? "list" : access;
  };
}

/**
 * The viewer's access to a document. It may be a passport or a loan's terms, so only its sender, examiners and staff can
 * read it, and the other parties see that it exists. But they read a deed that the step names, since they sign for it,
 * unless it only shows a ground to the office, as a passport or a death certificate does.
 */
function documentAccessOf(relation: ViewerRelation, { by: readers, hash }: DocumentNote): DocumentAccess {
  const { rules, viewer, isParty, sealedAccess } = relation;
  const { step } = relation.application;
  if (sealedAccess !== undefined) return sealedAccess === "opened" ? "read" : "none";
  const isStaff = grantsAllValues(viewer.roles.flatMap((role) => rules.visibility[role]));
  if (isStaff || isExaminer(rules, viewer, step) || readers.some((party) => viewer.parties.includes(party)))
    return "read";
  const rule = rules.steps[step.name];
  const isDeed =
    rule !== undefined && (rule.ground === undefined || isRepresented(rule) || rule.checks.includes("assigns"));
  if (relation.decidesNextStep || (isParty && isDeed && step.instruments.includes(hash))) return "read";
  return isParty ? "list" : "none";
}
