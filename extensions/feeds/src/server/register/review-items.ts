/** Decides, from a record and its history, whether it is a feed's own, and how an export's item differs from it. */

import type { FeedDifference, FeedObstacle, FeedRefusal } from "@attestry/core/client";
import {
  feedStepNameOf,
  isEndedOrderState,
  kindFields,
  namesFile,
  removedState,
  stateOfWord,
} from "@attestry/core/internal/register";
import { isByName, partyOf, type RecordState, type Rules, withoutExpiredEntries } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { findRecordFault, type ImportRefusal, readComparisons } from "@attestry/registers/internal/applications";
import { anonymousViewer, decryptNames, findSeals, readVisibility } from "@attestry/registers/internal/records";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import type { Comparison, ItemToWrite } from "../model/feed-target.ts";
import { adoptionStepName, findAdoption, repeatsOriginal } from "./adoption.ts";
import { mayUndoCorrection } from "./clerk-corrections.ts";
import {
  compareRecord,
  type RecordDelta,
  readStoredRecord,
  type StoredRecord,
  sealingKinds,
  withMappedParts,
} from "./compare-record.ts";
import { endsOrderEarly } from "./early-ending.ts";
import { hasLostScan, mayRestoreErasedPaper } from "./erased-papers.ts";
import { allowsFeedStep, defaultStateOf } from "./feed-rules.ts";
import { isImportedRow } from "./imported-row.ts";
import { listFileHashes } from "./stored-files.ts";
import { hasWithdrawn, lacksPublicImage, mayConceal, mayWithdraw } from "./withdrawn-parts.ts";

export interface Review {
  readonly comparison: Comparison;
  /** Set if the record differs. */
  readonly basis?: { readonly stored: StoredRecord; readonly delta: RecordDelta | undefined };
}

export function toRefusal({ reason, field, why }: ImportRefusal): FeedRefusal {
  if (reason === "STATE") return { code: "state" };
  return field === undefined ? { code: "rules", detail: why } : { code: "value", field, detail: why };
}

/** Whether the record was imported or fed. A feed follows no record that was made here. */
export const isFromOutside = ([first]: readonly HistoryStep[]): boolean => first?.isImported === true;

export const hasFeedStep = (history: readonly HistoryStep[]): boolean =>
  history.some(({ origin }) => origin === "feed");

/** The name of the step that gives a record the item's state. The rules may lack it. */
export function stepNameFor(
  rules: Rules,
  item: ItemToWrite,
  kind: "entry" | "correction" | "change",
  state?: string,
): string {
  if (item.isRemoved) return feedStepNameOf("removal");
  const wanted = item.record.state ?? (state === undefined || state === removedState ? defaultStateOf(rules) : state);
  return feedStepNameOf(kind, stateOfWord(rules, wanted) === (state ?? defaultStateOf(rules)) ? undefined : wanted);
}

/** Whether anybody but the notary has signed a step that changed the record. Asking for a certificate changes nothing. */
function isSignedByParty(context: ReadContext, rules: Rules, history: readonly HistoryStep[]): boolean {
  return history.some(({ parsedStep, registeredStep }) => {
    const keepers = context.ruleBook.history(rules.register).flatMap((file) => file.rules.officials["keeper"] ?? []);
    const changesRecord = parsedStep.change.length > 0 || rules.steps[parsedStep.name]?.to !== undefined;
    const isOrdered = registeredStep.orders.length > 0;
    return changesRecord && (isOrdered || registeredStep.approvals.some(({ key }) => !keepers.includes(partyOf(key))));
  });
}

/** Whether the differences touch what hides a record, or a part of it, from the public, or bring an ended order back. */
async function mayShowMore(
  context: ReadContext,
  rules: Rules,
  record: RecordState,
  differences: readonly FeedDifference[],
): Promise<boolean> {
  if (isEndedOrderState(rules, record.state) && differences.some(({ part }) => part === "state")) return true;
  const changesField = (names: readonly (string | undefined)[]): boolean =>
    differences.some(({ part, name }) => part === "field" && names.includes(name));
  const readPublic = () => readVisibility(context, anonymousViewer, record, ["access"]);
  if (changesField(kindFields) && (await readPublic()).access !== "public") return true;
  if (changesField([rules.visibility.confidentialBy]) && (await readPublic()).secrecy !== "none") return true;
  return differences.some(
    ({ part, name = "", before }) => part === "entry" && sealingKinds.includes(name) && before !== undefined,
  );
}

function readFeedHistory(history: readonly HistoryStep[]) {
  const steps = history.filter(({ origin }) => origin === "feed");
  const rows = steps.flatMap(({ sources }) => sources);
  const fileLists = steps.flatMap(({ documents }) => documents.join() || []);
  return { lastStep: (steps.at(-1) ?? history[0]) as HistoryStep, rows, fileLists };
}

/** Whether a clerk has added the record's scan, or has filed the judge's document of an order. */
function hasOwnPaper(rules: Rules, history: readonly HistoryStep[]): boolean {
  return history.some(
    ({ setsScan, parsedStep }) => setsScan || (rules.kind === "court" && parsedStep.name === "file-order"),
  );
}

/** An import can give a right to a party with a key. Only that party signs it away. */
function affectsKey({ holders, entries }: RecordState, delta: RecordDelta | undefined): boolean {
  const affected = [
    ...(delta?.differences.some(({ part }) => part === "holder") ? holders : []),
    ...entries.filter(({ id }) => delta?.endedEntryIds.includes(id)),
  ];
  return affected.some(({ party }) => party !== undefined && !isByName(party));
}

async function reviewOwn(
  context: ReadContext,
  rules: Rules,
  {
    stored,
    history,
    mappedFields,
  }: { stored: StoredRecord; history: readonly HistoryStep[]; mappedFields: readonly string[] },
  item: ItemToWrite,
): Promise<Review> {
  const { reader } = context;
  const { register, number, state } = stored.record;
  const { lastStep, rows, fileLists } = readFeedHistory(history);
  const firstStep = history[0] as HistoryStep;
  const isImported = firstStep.origin !== "feed";
  if (isImported && item.fingerprint !== rows.at(-1) && (await isImportedRow(context, rules, stored, firstStep, item)))
    rows.unshift(item.fingerprint);
  const hashes = await listFileHashes(context, rules, item.files);
  const files = hashes.join();
  const awaitsFiles = fileLists.length === 0;
  const isNamedIn = (steps: readonly HistoryStep[]) => (hash: string) => steps.some((step) => namesFile(step, hash));
  const hasOtherFiles = awaitsFiles ? !hashes.every(isNamedIn(history)) : files !== "" && files !== fileLists.at(-1);
  const hasOtherRow = item.fingerprint !== rows.at(-1);
  const isRemoved = state === removedState;
  const writtenAs = ({ entry: "added", correction: "corrected" } as const)[lastStep.feedKind as "entry"];
  const written = writtenAs && { entryIndex: lastStep.entry, as: writtenAs };
  const lacksImage = lacksPublicImage(rules, stored, item);
  const isImageWithheld = lacksImage && item.isImageWithheld === true;
  const same: Review = {
    comparison: {
      kind: "same",
      isFollowed: !isRemoved && !item.isRemoved,
      written,
      lacksImage,
      isJustSealed: lastStep.parsedStep.name === adoptionStepName,
    },
  };
  if (item.isRemoved ? isRemoved : !hasOtherRow && !hasOtherFiles && !isImageWithheld) return same;
  const isErased = (await reader.listErasures(register, number)).length > 0;
  // A record that was erased on an order is expected to vanish from the office's system too.
  if (item.isRemoved && isErased && Object.values(stored.values).every((value) => value === undefined))
    return { comparison: { kind: "same", isFollowed: false } };
  let obstacle: FeedObstacle["code"] | undefined = isErased && !item.isRemoved ? "erased" : undefined;
  if (isSignedByParty(context, rules, history)) obstacle ??= "signed";
  const delta =
    hasOtherRow && !item.isRemoved
      ? compareRecord(withMappedParts(stored, rules, item), item.record, mappedFields)
      : undefined;
  const differences: FeedDifference[] = [...(delta?.differences ?? [])];
  if (item.record.state !== undefined && stateOfWord(rules, item.record.state) !== state && hasOtherRow && !isRemoved)
    differences.push({ part: "state", before: state, after: item.record.state });
  const seal = findSeals(context, stored.record, history).at(-1);
  const sealedSteps = history.slice(0, seal ?? 0);
  const hasSealedFile = hasOtherFiles && hashes.some(isNamedIn(sealedSteps));
  if (hasSealedFile || (await repeatsOriginal(context, sealedSteps, differences))) obstacle ??= "erased";
  if (hasOtherFiles && (await mayRestoreErasedPaper(context, stored.record, history, hashes))) obstacle ??= "erased";
  if (hasOtherFiles && (await hasLostScan(context, register, item))) obstacle ??= "erased";
  const isWithdrawing = await mayWithdraw(context, rules, stored, differences);
  // Which parts differ could tell what was erased or sealed.
  if (obstacle !== undefined && differences.length > 0) differences.splice(0, differences.length, { part: "record" });
  if (item.isRemoved || isRemoved) differences.push({ part: "record" });
  const lacksFiles = hasOtherFiles && awaitsFiles && !hasOwnPaper(rules, history);
  // After an adoption, the file may show the original.
  const isFirstFile =
    lacksFiles && seal === undefined && (obstacle === undefined ? !hasWithdrawn(stored, history) : isImported);
  const isSameRow = differences.length === 0;
  const isUnwatched = lacksFiles && isImported && seal !== undefined;
  if (isFirstFile ? isSameRow : hasOtherFiles && !isUnwatched) differences.push({ part: "file" });
  if (isImageWithheld) differences.push({ part: "file", name: "withheld" });
  if (differences.length === 0) return same;
  const takenSteps = history.map(({ parsedStep }) => parsedStep.name);
  const isAllowed = allowsFeedStep(rules, stepNameFor(rules, item, "change", state), state, takenSteps);
  const endsReference = rules.kind !== "recorder" && (delta?.endedReferences.length ?? 0) > 0;
  if (!isAllowed || endsReference || differences.some(({ part }) => part === "parcel")) obstacle ??= "rules";
  if (affectsKey(stored.record, delta)) obstacle ??= "rules";
  // Nothing has changed in the office's system, and the record cannot take the file.
  if (isImported && isFirstFile && isSameRow && obstacle !== undefined) return same;
  if ((await reader.listWaiting(register, [number])).length > 0) obstacle ??= "pending";
  const isEarlierVersion =
    rows.includes(item.fingerprint) && (files === "" || fileLists.includes(files) || (isFirstFile && hasOtherRow));
  const version = String(lastStep.entry);
  const mayDisclose =
    endsOrderEarly(context, rules, stored, differences) ||
    mayUndoCorrection(history, differences) ||
    (await mayShowMore(context, rules, stored.record, differences));
  return {
    comparison: {
      kind: "different",
      version,
      differences,
      obstacle,
      isEarlierVersion,
      mayDisclose,
      mayConceal: await mayConceal(context, rules, stored, history, differences),
      mayWithdraw: isWithdrawing,
      lacksImage,
      isFirstFile,
      adoption: findAdoption(rules, state, differences),
      sealEntry: history[seal ?? -1]?.entry,
    },
    basis: { stored, delta },
  };
}

/** One review for each item. */
export async function reviewItems(
  context: ReadContext,
  rules: Rules,
  items: readonly ItemToWrite[],
  isLocked = false,
): Promise<Review[]> {
  const { reader } = context;
  const found = await reader.readRecords(
    rules.register,
    items.map(({ record }) => record.number),
  );
  const records = new Map<string, RecordState>(
    found.map((record) => [record.number, withoutExpiredEntries(record, context.now())]),
  );
  const namesOf = await decryptNames(await context.loadSecrets(), found);
  const comparisons = await readComparisons(context, rules);

  async function review(item: ItemToWrite): Promise<Review> {
    const record = records.get(item.record.number);
    const findFault = (): FeedRefusal | undefined => {
      const fault = item.isRemoved ? undefined : findRecordFault(context, rules, comparisons, item.record);
      return fault && toRefusal(fault);
    };
    if (record === undefined) {
      const refusal = stepNameFor(rules, item, "entry") in rules.steps ? findFault() : ({ code: "state" } as const);
      return { comparison: refusal === undefined ? { kind: "absent" } : { kind: "refused", refusal } };
    }
    const stored = readStoredRecord(record, namesOf(record));
    const history = await reader.readSteps(rules.register, record.number);
    if (!isFromOutside(history)) {
      const isSame =
        !item.isRemoved && item.files.length === 0 && compareRecord(stored, item.record, []).differences.length === 0;
      return {
        comparison: isSame ? { kind: "same", isFollowed: false } : { kind: "refused", refusal: { code: "not_own" } },
      };
    }
    const { comparison, basis } = await reviewOwn(
      context,
      rules,
      { stored, history, mappedFields: item.emptyFields ?? [] },
      item,
    );
    return basis === undefined
      ? { comparison }
      : { comparison: { ...comparison, refusal: findFault() } as Comparison, basis };
  }

  return Array.fromAsync(items, async (item) => {
    await yieldToRequests(() => isLocked);
    return review(item);
  });
}
