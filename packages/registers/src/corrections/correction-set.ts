/**
 * Files a correction of the first entry for each of many imported records. Each is an ordinary application, since ledgers
 * and verifiers check every step by itself. Their steps name one set, so that officials can approve them together.
 */

import { AttestryError, isAttestryError, tidyText } from "@attestry/core";
import type { CanceledImport, FiledCorrections } from "@attestry/core/client";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import { parseStepMeaning } from "@attestry/core/internal/register";
import type { Hash, RecordState, Step } from "@attestry/core/register";
import { alwaysAwaited, inChunks, yieldToRequests } from "@attestry/platform/internal/system";
import { examineDraft, notaryAsSender, requireApplication, signAsNotary } from "../applications/application-actions.ts";
import { decideTogether, maxPageSize, valuesOf } from "../applications/decide-together.ts";
import { createEvaluator, isUnsigned } from "../applications/evaluator.ts";
import type { MistakenStep } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import { decryptNames } from "../records/describe-record.ts";
import { checkNoLedgerMismatch } from "../records/ledger-check.ts";
import type { EncryptedSecret } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import { withCachedSecrets } from "../store/state/cached-secrets.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "../views/register-view.ts";
import { correctionError } from "./correction-error.ts";
import { draftCorrection, findMistakenStep, listValues } from "./file-correction.ts";
import { findPendingCorrection, hasSameEffect, pendingError } from "./pending-correction.ts";

export interface SetRequest {
  readonly register: string;
  readonly reason: string;
  readonly cancel: boolean;
  /** The set to join. */
  readonly with?: number | undefined;
  readonly dryRun?: boolean | undefined;
  /** The hash of the table that has the right values. */
  readonly table?: Hash | undefined;
}

export interface SetMember {
  readonly number: string;
  /** The record's first entry. */
  readonly application: number;
  /** The record as it should be. @throws MALFORMED_REQUEST with a `fault` */
  findWanted(context: ReadContext, mistaken: MistakenStep, draft: ChangeDraft): Promise<RecordState>;
}

export type SetRefusal = CanceledImport["refused"][number];

/** An application that has its number, and is not stored yet. */
interface DraftedMember {
  readonly step: Step;
  readonly application: RegisterApplication;
  readonly secrets: readonly EncryptedSecret[];
}

/** Each page of records has its own transaction, so other work goes on meanwhile. @throws MALFORMED_REQUEST */
export async function fileSet(
  context: RegisterContext,
  request: SetRequest,
  members: readonly SetMember[],
): Promise<FiledCorrections & { readonly refused: SetRefusal[] }> {
  let set = await findSet(context, request, members);
  const totals = { filed: 0, pending: 0, refused: [] as SetRefusal[] };

  /** The applications get their numbers in the order of the records, and are then stored together. */
  async function filePage(tx: WriteLock, page: readonly SetMember[]): Promise<void> {
    let number = await tx.nextApplicationNumber(request.register);
    const drafts: DraftedMember[] = [];
    // The lock keeps erasures out, so the page's values are decrypted once.
    const drafting = { ...tx, ...withCachedSecrets(tx) };
    const numbers = page.map((member) => member.number);
    const records = request.cancel ? [] : await tx.reader.readIntactRecords(request.register, numbers);
    await decryptNames(await drafting.loadSecrets(), records).catch(skipMismatch(undefined));

    for (const member of page) {
      await yieldToRequests(alwaysAwaited);
      if (drafts.some(({ step }) => step.record === member.number)) await fileDrafts(tx, drafts.splice(0));
      try {
        const result = await draftMember(drafting, { ...request, with: set }, member, number);
        if (typeof result === "string") totals[result] += 1;
        else {
          drafts.push(result);
          set ??= number;
          number += 1;
        }
      } catch (error) {
        totals.refused.push(toRefusal(member, error));
      }
    }
    await fileDrafts(tx, drafts);
  }

  async function fileDrafts(tx: WriteLock, drafts: readonly DraftedMember[]): Promise<void> {
    const results = await decideTogether(tx, drafts, async ({ application, secrets }) =>
      signAsNotary(tx, await tx.putApplication(application, application, secrets)),
    );
    for (const { state, record, message } of valuesOf(results).map(({ application }) => application))
      if (state === "refused") totals.refused.push({ number: record, why: message, fault: "value", details: {} });
      else totals.filed += 1;
  }

  for await (const page of inChunks(members, maxPageSize)) await context.transact((tx) => filePage(tx, page));
  return { ...totals, ...(set !== undefined && { set }) };
}

/** The set that the request names, or else the one that an interrupted request has begun. */
async function findSet(
  context: ReadContext,
  request: SetRequest,
  members: readonly SetMember[],
): Promise<number | undefined> {
  if (request.with === undefined) {
    const numbers = members.map(({ number }) => number);
    const waiting = await context.reader.listWaiting(request.register, numbers);
    return waiting.map(({ step }) => setOf(step, request)).findLast((set) => set !== undefined);
  }

  const { step } = await requireApplication(context, request.register, request.with);
  if (setOf(step, request) === request.with) return request.with;
  const message = `Application ${request.with} does not begin such a set. Leave out "with", or give the previous answer's "set".`;
  throw new AttestryError("MALFORMED_REQUEST", message);
}

/** A set has either cancellations or corrections. */
function setOf(step: Step, { cancel }: SetRequest): number | undefined {
  const { mistake } = parseStepMeaning(step);
  return mistake?.isCanceled === cancel ? mistake.set : undefined;
}

/** If there is nothing to store, resolves to the total that the record counts for. */
async function draftMember(
  tx: WriteLock,
  request: SetRequest,
  member: SetMember,
  number: number,
): Promise<DraftedMember | "pending" | "filed"> {
  const { register, reason, cancel, table, with: set = number } = request;
  const correction = { application: member.application, reason, cancel };
  const mistaken = await findMistakenStep(tx, register, member.number, correction, !cancel);
  if (mistaken.history.some(({ origin }) => origin === "feed"))
    throw correctionError("fed", "This record follows the agency's own system. Correct it there.");

  const pending = await findPendingCorrection(tx, mistaken.record);
  if (pending !== undefined && setOf(pending.step, request) === undefined) throw pendingError(pending);

  const draft = createChangeDraft(tidyText);
  const wanted = await member.findWanted(tx, mistaken, draft);
  const step = await draftCorrection(tx, mistaken, wanted, { ...correction, set, table, number }, draft);
  if (pending !== undefined) {
    if (await hasSameEffect(tx, pending, step, draft)) return "pending";
    throw pendingError(pending);
  }

  await checkNoLedgerMismatch(tx, step);

  if (request.dryRun) {
    const decision = await createEvaluator(tx, mistaken.rules).decide(step, []);
    if (decision.decision === "refuse" && !isUnsigned(decision)) throw correctionError("value", decision.message);
    return "filed";
  }

  const values = await listValues(tx, mistaken.record, step, draft);
  const { secrets, toApplication } = await examineDraft(tx, step, values, notaryAsSender(tx));
  const { application } = await toApplication(number);
  if (application.state === "refused") throw correctionError("value", application.message);
  return { step: application.step, application, secrets };
}

/** @throws the error, unless it concerns only this record */
function toRefusal({ number }: SetMember, error: unknown): SetRefusal {
  if (!isAttestryError(error)) throw error;
  if (error.code === "MALFORMED_STEP") return { number, why: error.message, fault: "value", details: {} };

  const { fault, details = {} } = (error.data ?? {}) as Partial<SetRefusal>;
  if (fault === undefined || fault === "old_rules" || fault === "reason") throw error;
  return { number, why: error.message, fault, details };
}

/** Empty if there is no such record, or if it is hidden from the viewer. */
export async function readVisibleHistory(
  { reader }: ReadContext,
  view: RegisterView,
  number: string,
): Promise<readonly HistoryStep[]> {
  const record = await view.readRecord(number);
  if (record === undefined) return [];

  const { grants, isHiddenBySeal } = await view.visibilityOf(record);
  return grants.length === 0 || isHiddenBySeal ? [] : reader.readSteps(record.register, number);
}
