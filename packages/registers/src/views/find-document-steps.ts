/** Finds the registered steps that a document supports. A hidden step is treated as if it did not exist. */

import { encodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import type { PaperStep } from "@attestry/core/client";
import { confirmsFiles, endReasonOfStep, forceOf } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import {
  type Grants,
  type Hash,
  isGranted,
  isPartlyGranted,
  type RecordState,
  recordsOf,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { HistoryStep } from "../model/history-step.ts";
import { readShownSteps } from "../records/audience/sealed-original.ts";
import type { Viewer } from "../records/audience/viewer.ts";
import { grantsWholeStep } from "../records/audience/viewer-grants.ts";
import { isRemoved, isUnderReview, reviewStanding } from "../records/audience/withdrawals.ts";
import { fieldsSetBy } from "../records/earlier-fields.ts";
import { findDispute } from "../records/find-dispute.ts";
import { findReplacement } from "../records/find-replacement.ts";
import { findStepEnding } from "../records/find-step-ending.ts";
import { findOrdersOfKey } from "../records/order-holder.ts";
import { computeScanHashes, maySeeScanHash, type ScanHashes } from "../records/scan-hashes.ts";
import { documentKey, exactRange } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { asFileHolder, confirmsFilesOf, precedesNewParent } from "./file-holder.ts";
import { describeFate, findInstrumentFate } from "./instrument-fate.ts";
import { showOrderPaper, withoutOtherOrders } from "./order-paper-view.ts";
import { createRegisterView, type RegisterView, type Shown } from "./register-view.ts";

/** One deed may be for several titles, and the file of an import supports thousands of steps. */
const maxSteps = 8;
const maxCandidates = 200;

/** The kinds of data that are read to describe a step. */
const requiredItemKinds = ["record", "history", "record-value"];

export interface DocumentSteps {
  readonly steps: readonly Shown<PaperStep>[];
  readonly incomplete?: true;
}

/**
 * Oldest first, in each register. If damage may hide a step, every empty result is flagged as incomplete. So the
 * result neither denies that a step exists nor reveals which document has a hidden one.
 * @param viewerIn an account's roles may count in one register only
 * @param key from the code of an order's certified copy
 */
export async function findStepsByDocument(
  context: ReadContext,
  hash: Hash,
  viewerIn: (register: string) => Promise<Viewer>,
  key?: string,
): Promise<DocumentSteps> {
  const { searchIndex, ruleBook } = context;
  const { mismatches } = context.issuer.notaryState.log;
  let isComplete = await searchIndex.catchUp();
  let hasNoMismatch = true;
  const steps: Shown<PaperStep>[] = [];
  const allOrderSteps: HistoryStep[] = [];
  const instrumentsByEntry = new Map<number, readonly Hash[]>();
  for (const register of ruleBook.registers) {
    const view = createRegisterView(context, register, await viewerIn(register));
    if (!isPartlyGranted(view.grants, "step") && view.viewer.parties.length === 0 && !confirmsFiles(view.rules))
      continue;
    const hasScans = ruleBook.history(register).some((file) => "record" in file.rules.steps);
    const scan = hasScans ? await computeScanHashes(context, register, hash) : undefined;
    const keys = [hash, ...(scan ? [scan.saltedHash] : [])].map((documentHash) =>
      exactRange(documentKey(register, documentHash)),
    );
    const entries = searchIndex.find([keys], { maxCount: maxCandidates });
    const candidates = await searchIndex.readLoggedStepsAt(entries);
    const orderSteps =
      view.rules.kind === "court" ? candidates.filter(({ documents }) => documents.includes(hash)) : [];
    allOrderSteps.push(...orderSteps);
    const copiedOrders = key === undefined ? [] : await findOrdersOfKey(context, view.rules, orderSteps, hash, key);
    for (const candidate of candidates) {
      if (steps.length >= maxSteps) break;
      const hasCopy = copiedOrders.includes(candidate.parsedStep.record);
      if (copiedOrders.length > 0 && !hasCopy) continue;
      const stepContext = confirmsFilesOf(view.rules, candidate) ? asFileHolder(context, register) : context;
      const stepView = createRegisterView(stepContext, register, view.viewer);
      const pendingStep = orderSteps.includes(candidate)
        ? showOrderPaper(stepContext, stepView, candidate, hash, hasCopy)
        : describeStep(stepContext, stepView, candidate, hash, scan);
      // Damage is an error only for those who may know of every step.
      const step = await (view.seesInAllRecords(["record", "step"])
        ? pendingStep
        : pendingStep.catch(skipMismatch(undefined)));
      const isUnpublished = confirmsFiles(view.rules) && !isGranted(view.grants, "record");
      if (step === undefined) continue;
      if (isUnpublished && (await precedesNewParent(context, candidate).catch(skipMismatch(true)))) continue;
      // A file's holder learns nothing of the other records of such a register.
      const { laterInstruments: _, isUnclear: __, ...withoutOthers } = step;
      instrumentsByEntry.set(step.entryIndex, candidate.parsedStep.instruments);
      steps.push(isUnpublished ? { ...withoutOthers, unpublished: true } : step);
    }
    if (requiredItemKinds.some((kind) => mismatches.has({ register, kind }))) hasNoMismatch = false;
  }
  if (steps.length === 0)
    isComplete &&= hasNoMismatch && (await searchIndex.checkComplete().catch(skipMismatch(false)));
  const shownSteps = steps.some(({ order }) => order !== undefined)
    ? withoutOtherOrders(steps)
    : steps.map((step) =>
        carriesOutAny(instrumentsByEntry.get(step.entryIndex) ?? [], allOrderSteps) ? withoutStanding(step) : step,
      );
  return { steps: shownSteps, ...(!isComplete && { incomplete: true }) };
}

/** A freeze or release that follows from a step of the court's register names that step first, and then its documents. */
function carriesOutAny([first]: readonly Hash[], orderSteps: readonly HistoryStep[]): boolean {
  return orderSteps.some(({ registeredStep }) => encodeHex(sha256(registeredStep.step)) === first);
}

/** A freeze does not say whether its order holds: it outlasts a stay, and a reinstatement does not bring it back. */
function withoutStanding({ ended: _, ...step }: Shown<PaperStep>): Shown<PaperStep> {
  return { ...step, incomplete: true };
}

async function describeStep(
  context: ReadContext,
  view: RegisterView,
  candidate: HistoryStep,
  hash: Hash,
  scan?: ScanHashes,
) {
  const { register } = view.rules;
  const records = await context.reader.readRecords(register, recordsOf(candidate.parsedStep));
  // Whoever has a removed record's file must still learn that it has ended, so the removal takes no grant from them.
  const asIfKept = records.map((record) =>
    isRemoved(context, record) ? { ...record, state: view.rules.states[0] as string } : record,
  );
  return view.describeRecords(asIfKept, async ([grants = [], ...otherGrants]): Promise<PaperStep | undefined> => {
    const [record] = records;
    if (record === undefined || !isGranted(grants, "step", candidate.parsedStep.name)) return undefined;
    const history = await readShownSteps(context, record);
    const index = history.findIndex(({ entry }) => entry === candidate.entry);
    const step = history[index];
    if (step === undefined) return undefined;
    const isScan = scan !== undefined && step.parsedStep.instruments.includes(scan.saltedHash);
    if (
      isScan
        ? !(await maySeeScan(context, { record, history, index, grants }, scan))
        : !step.parsedStep.instruments.includes(hash)
    )
      return undefined;
    const summarizeStep = ({ number, parsedStep, registeredStep }: HistoryStep) => ({
      application: number,
      name: parsedStep.name,
      registeredAt: toIsoTime(registeredStep.entered),
      day: formatLocalDay(registeredStep.entered, context.timeZone ?? "UTC"),
    });
    // The proof is of the step's bytes, which show all its parts, and any court order behind it.
    const seesWholeStep =
      [grants, ...otherGrants].every(grantsWholeStep) &&
      (step.registeredStep.orders.length === 0 || view.viewer.roles.length > 0);
    const { ending, ...doubts } = await describeOutcome(
      context,
      view,
      { record, history, index, grants },
      isScan && { hash, saltedHash: scan.saltedHash },
      hash,
    );
    return {
      register,
      record: record.number,
      ...summarizeStep(step),
      entryIndex: step.entry,
      ...(seesWholeStep && { step: encodeBase64Url(step.step) }),
      ...(isScan && { salt: encodeBase64Url(scan.salt) }),
      ...(ending && { ended: { ...summarizeStep(ending.step), ...ending.details } }),
      ...doubts,
      ...((await isUnderReview(context, record)) && reviewStanding),
    };
  });
}

interface StepInRecord {
  readonly record: RecordState;
  readonly history: readonly HistoryStep[];
  /** The step's position in the history. */
  readonly index: number;
  readonly grants: Grants;
}

/** The position of the first later step that gave the instrument another file, or -1 if it has this step's file now. */
function findReplacingScan({ history, index }: StepInRecord, saltedHash: Hash): number {
  const isOtherScan = ({ setsScan, documents }: HistoryStep): boolean => setsScan && !documents.includes(saltedHash);
  const lastScan = history.findLast(({ setsScan }) => setsScan);
  if (lastScan === undefined || !isOtherScan(lastScan)) return -1;
  return history.findIndex((step, position) => position > index && isOtherScan(step));
}

/** A replaced scan keeps its hidden parts, although the new scan may have none. */
async function maySeeScan(
  context: ReadContext,
  stepInRecord: StepInRecord,
  { saltedHash }: ScanHashes,
): Promise<boolean> {
  const { record, history, grants } = stepInRecord;
  if (!(await maySeeScanHash(context, record, grants))) return false;
  const position = findReplacingScan(stepInRecord, saltedHash);
  return (
    position < 0 || maySeeScanHash(context, { ...record, fields: fieldsSetBy(history.slice(0, position)) }, grants)
  );
}

interface StepOutcome extends Pick<PaperStep, "disputed" | "incomplete" | "laterInstruments" | "isUnclear"> {
  readonly ending?: {
    readonly step: HistoryStep;
    readonly details: Pick<NonNullable<PaperStep["ended"]>, "reason" | "instrument" | "isPartly">;
  };
}

/** What has become of the step's effect. @param scan set if the document is the counter's scan */
async function describeOutcome(
  context: ReadContext,
  view: RegisterView,
  { record, history, index, grants }: StepInRecord,
  scan: { readonly hash: Hash; readonly saltedHash: Hash } | false,
  document: Hash,
): Promise<StepOutcome> {
  const { rules } = view;
  if (rules.kind === "recorder") {
    if (!isGranted(grants, "links")) return { incomplete: true };
    const fate = await findInstrumentFate(context, view, record, history, grants);
    const { ending } = fate;
    if (ending?.step !== undefined) {
      const details = { reason: ending.reason, instrument: ending.instrument };
      return { ending: { step: ending.step, details }, ...describeFate(fate) };
    }
    const removal =
      isRemoved(context, record) &&
      history.findLast(({ parsedStep }) => rules.steps[parsedStep.name]?.to === record.state);
    if (removal) return { ending: { step: removal, details: { reason: "revoked" } } };
    const scanSteps = history.slice(index + 1).filter(({ setsScan }) => setsScan);
    const replacingStep = scan === false ? undefined : findReplacement(scanSteps, scan.saltedHash);
    if (replacingStep !== undefined) return { ending: { step: replacingStep, details: { reason: "replaced" } } };
    const dispute = scan === false ? {} : await findDispute(context, scan.hash);
    return { ...dispute, ...describeFate(fate), ...(ending !== undefined && { incomplete: true }) };
  }
  const ending = findStepEnding(rules, record, history, index, document);
  if (ending === undefined || !isGranted(grants, "step", ending.step.parsedStep.name)) return {};
  const { name } = ending.step.parsedStep;
  const force = forceOf(rules, rules.steps[name]?.to ?? record.state, name);
  // A step on the way to full force, such as a wedding after its license, ends nothing.
  if (force === "pending" && rules.steps[name]?.to !== undefined) return {};
  const isClosing = force !== "full" && force !== "pending" && rules.steps[name]?.to !== undefined;
  const reason = isClosing ? force : (endReasonOfStep(name) ?? "replaced");
  return { ending: { step: ending.step, details: { reason, ...(ending.isPartial && { isPartly: true }) } } };
}
