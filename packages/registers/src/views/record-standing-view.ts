/**
 * What has become of a record, for those who check its papers (docs/format/standing.md). Of a hidden record it says
 * only what the status of its papers says to everybody.
 */

import type { RecordStanding } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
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
import { openPaper, recordOfPaper } from "../store/state/hidden-papers.ts";
import { type ReadContext, recordNotFoundError } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";

export interface StandingQuery {
  readonly register: string;
  readonly number: string;
  /** The entry of the paper that the caller has. */
  readonly entry?: number | undefined;
}

/** @throws NOT_FOUND, also for a hidden record, unless `entry` is a hidden paper or an extract's entry names the record */
export async function showRecordStanding(
  context: ReadContext,
  viewOf: (register: string) => RegisterView,
  { register, number, entry }: StandingQuery,
  readScanHash: ReadScanHash,
): Promise<Shown<RecordStanding>> {
  const view = viewOf(register);
  const record = await view.readRecord(number);
  const standing =
    record &&
    (await view.describeRecord(record, ({ grants }) =>
      isGranted(grants, "state", record.state)
        ? describeVisible(context, view, record, grants, readScanHash)
        : describeByNamedExtract(context, view, record),
    ));

  const answer = standing ?? (entry === undefined ? undefined : await showByHiddenPaper(context, viewOf, entry));
  if (answer === undefined) throw recordNotFoundError(register, number);
  return { record: number, ...answer };
}

/** The answer does not depend on the record that was asked for, so it confirms no guess of the paper's record. */
async function showByHiddenPaper(
  context: ReadContext,
  viewOf: (register: string) => RegisterView,
  index: number,
): Promise<Shown<Standing> | undefined> {
  const { log } = context.issuer.notaryState;
  const entry = await log.readEntry(index).catch(fallbackIf(hasCode("MALFORMED_REQUEST"), undefined));
  const paper = entry && (await openPaper(context, entry.statement));
  const name = paper && paper !== entry.statement ? recordOfPaper(paper) : undefined;
  if (name === undefined) return undefined;

  const view = viewOf(name.register);
  const record = await view.readRecord(name.record);
  if (record === undefined) return undefined;
  const version = paper?.extract?.version ?? record.version;
  return view.describeRecord(record, () => describeHidden(view, record, version, index));
}

/** An entry that names its extract's record has made public that the record exists. */
async function describeByNamedExtract(
  { issuer: { notaryState } }: ReadContext,
  view: RegisterView,
  record: RecordState,
): Promise<Standing | undefined> {
  const index = (await notaryState.listEventIndexes(extractKind, recordSubject(record.register, record.number))).at(-1);
  const extract = index === undefined ? undefined : (await notaryState.log.readEntry(index)).statement.extract;
  return extract && describeHidden(view, record, extract.version, index);
}

async function describeHidden(
  view: RegisterView,
  record: RecordState,
  version: number,
  entry?: number,
): Promise<Standing> {
  const { standing } = await view.showExtractStatus(record, version, entry);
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
