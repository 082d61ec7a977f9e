/**
 * What has become of a record, for those who check its papers (docs/format/standing.md). Of a hidden record it says
 * only what the status of its extracts says to everybody.
 */
import type { RecordStanding } from "@attestry/core/client";
import { forceOf } from "@attestry/core/internal/register";
import { extractKind } from "@attestry/core/map";
import { type Grants, type Hash, isGranted, type RecordState, recordSubject } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { isUnderReview, reviewStanding } from "../records/audience/withdrawals.ts";
import { findDispute } from "../records/find-dispute.ts";
import { compareWithLedger, isConfirmedByLedger } from "../records/ledger-check.ts";
import { hasExpired, lastDayOf } from "../records/record-expiry.ts";
import { maySeeScanHash } from "../records/scan-hashes.ts";
import { readVoidingOrder } from "../records/voiding-order.ts";
import { type ReadContext, recordNotFoundError } from "../store/state/register-context.ts";
import { describeFate, findInstrumentFate } from "./instrument-fate.ts";
import { findInstrumentsChanged, findLaterInstrumentsChanged } from "./outdated-extracts.ts";
import { readParcelIndexes } from "./parcel-instruments.ts";
import type { RegisterView, Shown } from "./register-view.ts";

type Answer = Omit<RecordStanding, "record">;

/** The SHA-256 of an instrument's scan; undefined if it has none, or if that was erased. */
export type ReadScanHash = (record: RecordState) => Promise<Hash | undefined>;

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
    (await view.describeRecords([record], async ([grants = []]) => {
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
): Promise<Answer | undefined> {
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
): Promise<Answer> {
  const { rules } = view;
  // What a court has struck stays void, whatever an export says.
  if ((await isUnderReview(context, record)) && (await readVoidingOrder(context, record)) === undefined)
    return reviewStanding;
  if (await hasExpired(context, record)) {
    const lastDay = isGranted(grants, "field", rules.expires) ? await lastDayOf(context, record) : undefined;
    return { ended: { reason: "expired", ...(lastDay && { lastDay }) } };
  }
  const readHistory = () => context.reader.readSteps(record.register, record.number);
  if (forceOf(rules, record.state) !== "full") {
    const step = (await readHistory()).findLast(({ parsedStep }) => rules.steps[parsedStep.name]?.to === record.state);
    const shownStep = step && isGranted(grants, "step", step.parsedStep.name) ? step : undefined;
    const force = forceOf(rules, record.state, shownStep?.parsedStep.name);
    if (force === "pending" || force === "full") return { isPending: true };
    return { ended: { reason: force, ...(shownStep && { at: toIsoTime(shownStep.registeredStep.entered) }) } };
  }
  const isConfirmed = isConfirmedByLedger((await compareWithLedger(context, record))?.state);
  const doubt = !isConfirmed && ({ incomplete: true } as const);
  if (rules.kind !== "recorder") {
    const lists = isGranted(grants, "parcels") ? await readParcelIndexes(context, record) : undefined;
    const instrumentsChanged = lists && (await findInstrumentsChanged(context, record, lists));
    const isIncomplete = lists?.isSettled === false;
    return { ...doubt, ...(instrumentsChanged && { instrumentsChanged }), ...(isIncomplete && { incomplete: true }) };
  }
  if (!isGranted(grants, "links")) return { isClosed: true, ...doubt };
  const history = await readHistory();
  const fate = await findInstrumentFate(context, view, record, history, grants);
  if (fate.ending !== undefined) {
    const { step, ...details } = fate.ending;
    return {
      ended: { ...details, ...(step && { at: toIsoTime(step.registeredStep.entered) }) },
      ...describeFate(fate),
    };
  }
  const scanHash = await readScanHash(record);
  const hiddenSince = (await maySeeScanHash(context, record, grants)) ? undefined : (history[0]?.entry ?? 0);
  const dispute = scanHash === undefined ? {} : await findDispute(context, scanHash, hiddenSince);
  const instrumentsChanged = fate.doubt !== "unsettled" && (await findLaterInstrumentsChanged(context, record));
  return { ...dispute, ...doubt, ...describeFate(fate), ...(instrumentsChanged && { instrumentsChanged }) };
}
