/**
 * What has become of a record, for those who check its papers (docs/format/standing.md). Of a hidden record it says
 * only what the status of its extracts says to everybody.
 */

import type { RecordStanding } from "@attestry/core/client";
import { forceOf } from "@attestry/core/internal/register";
import { extractKind } from "@attestry/core/map";
import { type Grants, isGranted, type RecordState, recordSubject } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { correctHistory } from "../model/corrected-history.ts";
import type { ReadScanHash, Standing } from "../model/register-kind.ts";
import type { Shown } from "../model/viewer.ts";
import { isUnderReview, reviewStanding } from "../records/audience/withdrawals.ts";
import { compareWithLedger, isConfirmedByLedger } from "../records/ledger-check.ts";
import { hasExpired, lastDayOf } from "../records/record-expiry.ts";
import { readVoidingOrder } from "../records/voiding-order.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import { type ReadContext, recordNotFoundError } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";

/** @throws NOT_FOUND, also for a hidden record without an extract */
export async function showRecordStanding(
  context: ReadContext,
  view: RegisterView,
  number: string,
  readScanHash: ReadScanHash,
): Promise<Shown<RecordStanding>> {
  const record = await view.readRecord(number);
  const standing =
    record &&
    (await view.describeRecord(record, async ({ grants }) => {
      const isVisible = isGranted(grants, "state", record.state);
      const answer = await (isVisible
        ? describeVisible(context, view, record, grants, readScanHash)
        : describeHidden(context, view, record));
      return answer && { record: number, ...answer };
    }));
  if (standing === undefined) throw recordNotFoundError(view.rules.register, number);
  return standing;
}

async function describeHidden(
  { issuer: { notaryState } }: ReadContext,
  view: RegisterView,
  record: RecordState,
): Promise<Standing | undefined> {
  const index = (await notaryState.listEventIndexes(extractKind, recordSubject(record.register, record.number))).at(-1);
  const extract = index === undefined ? undefined : (await notaryState.log.readEntry(index)).statement.extract;
  if (extract === undefined) return undefined;
  const { standing } = await view.showExtractStatus(record, extract.version, index);
  if (standing === "revoked" || standing === "expired") return { isClosed: true, ended: { reason: standing } };
  return { isClosed: true, ...(standing === "unknown" && { incomplete: true }) };
}

async function describeVisible(
  context: ReadContext,
  view: RegisterView,
  record: RecordState,
  grants: Grants,
  readScanHash: ReadScanHash,
): Promise<Standing> {
  const { rules } = view;
  // What a court has struck stays void, whatever an export says.
  if ((await isUnderReview(context, record)) && (await readVoidingOrder(context, record)) === undefined)
    return reviewStanding;
  if (await hasExpired(context, record)) {
    const lastDay = isGranted(grants, "field", rules.expires) ? await lastDayOf(context, record) : undefined;
    return { ended: { reason: "expired", ...(lastDay && { lastDay }) } };
  }
  if (forceOf(rules, record.state) !== "full") {
    const history = await context.reader.readSteps(record.register, record.number);
    const cancellation = findRecordCancellation(history);
    const step =
      cancellation ??
      correctHistory(history).findLast(({ parsedStep }) => rules.steps[parsedStep.name]?.to === record.state);
    const shownStep = step && isGranted(grants, "step", step.parsedStep.name) ? step : undefined;
    const force = forceOf(rules, record.state, shownStep?.parsedStep.name);
    if (force === "pending" || force === "full") return { isPending: true };
    const details = shownStep && {
      at: toIsoTime(shownStep.registeredStep.entered),
      ...(cancellation && { isMistake: true }),
    };
    return { ended: { reason: force, ...details } };
  }
  const standing = await context
    .kindOf(record.register)
    .describeStanding(context, { viewer: view.viewer, record, grants }, readScanHash);
  const isConfirmed = isConfirmedByLedger((await compareWithLedger(context, record))?.state);
  return isConfirmed || standing.ended ? standing : { ...standing, incomplete: true };
}
