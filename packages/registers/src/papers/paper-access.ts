/** Decides by a record's rules who gets one of its papers from the stored files. */

import type { RecordState } from "@attestry/core/register";
import type { Paper, PaperClaim } from "@attestry/vault/internal/papers";
import { documentsOf } from "../applications/application-documents.ts";
import type { Viewer } from "../model/viewer.ts";
import { imageFacts, readVisibility, visibilityWithoutValues } from "../records/audience/read-visibility.ts";
import { hasSealedOriginal, isOriginalOpenTo } from "../records/audience/sealed-original.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { viewerGrantsOf } from "../records/audience/viewer-grants.ts";
import { grantsAllValues } from "../records/audience/visibility.ts";
import { findRecordedScan, listScanSubjects } from "../records/record-scans.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { findRelation } from "../views/application-view.ts";
import { readDocumentAccess } from "../views/approver-view.ts";

/**
 * The claims that count. A scan's claim does not if its step failed, since its number then went to another paper. A
 * record that no longer has the scan keeps its claim only until the file is recorded as another instrument.
 */
export async function listValidClaims(
  context: ReadContext,
  { kind, subject, claims }: Paper,
): Promise<readonly PaperClaim[]> {
  if (kind === "document") return claims;
  const current: PaperClaim[] = [];
  const former: PaperClaim[] = [];
  for (const claim of claims) {
    const record = await context.reader.readRecord(claim.register, claim.number);
    const subjects = record === undefined ? [] : await listScanSubjects(context, record);
    if (!subjects.includes(subject) && !subjects.includes(undefined)) continue;
    const isCanceled =
      findRecordCancellation(await context.reader.readSteps(claim.register, claim.number)) !== undefined;
    (!isCanceled && (subjects.at(-1) ?? subject) === subject ? current : former).push(claim);
  }
  return current.length > 0 ? current : former;
}

export async function isPublicPaper(
  context: ReadContext,
  { kind, subject, originalId }: Paper,
  record: RecordState,
): Promise<boolean> {
  return (
    kind === "scan" &&
    (await listScanSubjects(context, record)).at(-1) === subject &&
    (await findRecordedScan(context, record, subject))?.id === originalId &&
    (await readVisibility(context, anonymousViewer, record, imageFacts)).isScanPublic
  );
}

export async function mayReadPaper(
  context: ReadContext,
  paper: Paper,
  claim: PaperClaim,
  viewer: Viewer,
): Promise<boolean> {
  const { reader, ruleBook } = context;
  const { register, number } = claim;
  const { rules } = ruleBook.current(register);
  // No document is public. Reading its record could only tell an outsider that the record is damaged.
  if (paper.kind === "document" && viewer.roles.length + viewer.parties.length === 0) return false;
  const record = await reader.readRecord(register, number);
  const visibility = record && visibilityWithoutValues(context, viewer, record);
  if (visibility?.secrecy === "expunged" || visibility?.isHiddenBySeal) return false;
  const attachment = paper.kind === "document" ? await findAttachment(context, paper, claim) : undefined;
  if (attachment !== undefined) {
    const relation = await findRelation(context, rules, viewer, attachment.application);
    return relation !== undefined && (await readDocumentAccess(context, relation))(attachment.note) === "read";
  }
  if (record === undefined) return grantsAllValues(viewerGrantsOf(rules, viewer));
  if (await hasSealedOriginal(context, record))
    return isOriginalOpenTo(context, viewer, record, await reader.readSteps(register, number));
  return grantsAllValues(visibility?.ownGrants ?? []) || isPublicPaper(context, paper, record);
}

/** Undefined for a document that no application has taken, such as a feed's that waits for an officer's decision. */
async function findAttachment({ reader }: ReadContext, { originalId }: Paper, claim: PaperClaim) {
  const numbers =
    claim.application === undefined
      ? (await reader.readSteps(claim.register, claim.number)).map(({ number }) => number)
      : [claim.application];
  for (const number of numbers) {
    const application = await reader.readApplication(claim.register, number);
    const note = application && documentsOf(application).find(({ object }) => object === originalId);
    if (application !== undefined && note !== undefined) return { application, note };
  }
  return undefined;
}
