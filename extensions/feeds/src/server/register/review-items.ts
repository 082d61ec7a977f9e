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
import { firstMatch } from "../model/first-match.ts";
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
import { hasFedFile, hasPublicImage, hasWithdrawn, mayConceal, mayWithdraw } from "./withdrawn-parts.ts";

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

/** A record that the feed follows, and its item in an export. */
interface Subject {
  readonly context: ReadContext;
  readonly rules: Rules;
  readonly stored: StoredRecord;
  readonly history: readonly HistoryStep[];
  readonly item: ItemToWrite;
}

const namesFileIn = (steps: readonly HistoryStep[], hash: string): boolean =>
  steps.some((step) => namesFile(step, hash));

/** Compares the item's hashes with those in the record's steps. Most items need nothing more. */
async function gatherFacts(subject: Subject) {
  const { context, rules, stored, history, item } = subject;
  const firstStep = history[0] as HistoryStep;
  const steps = history.filter(({ origin }) => origin === "feed");
  const isImported = firstStep.origin !== "feed";

  const rows = steps.flatMap(({ sources }) => sources);
  if (isImported && item.fingerprint !== rows.at(-1) && (await isImportedRow(context, rules, stored, firstStep, item)))
    rows.unshift(item.fingerprint);

  const hashes = await listFileHashes(context, rules, item.files);
  const files = hashes.join();
  const fileLists = steps.flatMap(({ documents }) => documents.join() || []);
  const awaitsFiles = fileLists.length === 0;

  const { register, number, state } = stored.record;
  const isRemoved = state === removedState;
  const seal = findSeals(context, stored.record, history).at(-1);
  const isErased = (await context.reader.listErasures(register, number)).length > 0;
  // The agency is expected to delete a file that was erased, shielded or sealed here.
  const hasFile = hasPublicImage(rules, stored) || (!isErased && hasFedFile(history.slice(seal)));
  return {
    ...subject,
    hashes,
    seal,
    isImported,
    isRemoved,
    isErased,
    awaitsFiles,
    lastStep: steps.at(-1) ?? firstStep,
    hasOtherRow: item.fingerprint !== rows.at(-1),
    hasOtherFiles: awaitsFiles
      ? !hashes.every((hash) => namesFileIn(history, hash))
      : files !== "" && files !== fileLists.at(-1),
    hasKnownRow: rows.includes(item.fingerprint),
    hasKnownFiles: files === "" || fileLists.includes(files),
    lacksImage: hasFile && files === "" && !isRemoved && !item.isRemoved,
  };
}

type Facts = Awaited<ReturnType<typeof gatherFacts>>;

function compareValues({ rules, stored, item, hasOtherRow, isRemoved }: Facts) {
  const delta =
    hasOtherRow && !item.isRemoved
      ? compareRecord(withMappedParts(stored, rules, item), item.record, item.emptyFields ?? [])
      : undefined;
  const values: FeedDifference[] = [...(delta?.differences ?? [])];
  const [before, after] = [stored.record.state, item.record.state];
  if (after !== undefined && stateOfWord(rules, after) !== before && hasOtherRow && !isRemoved)
    values.push({ part: "state", before, after });
  return { delta, values };
}

async function restoresSealedOrErased(facts: Facts, values: readonly FeedDifference[]): Promise<boolean> {
  const { context, stored, history, item, hashes } = facts;
  const sealedSteps = history.slice(0, facts.seal ?? 0);
  if (await repeatsOriginal(context, sealedSteps, values)) return true;
  return (
    facts.hasOtherFiles &&
    (hashes.some((hash) => namesFileIn(sealedSteps, hash)) ||
      (await mayRestoreErasedPaper(context, stored.record, history, hashes)) ||
      (await hasLostScan(context, stored.record.register, item)))
  );
}

/** @param isLocked whether the record is no longer the feed's to change */
function listDifferences(facts: Facts, values: readonly FeedDifference[], isLocked: boolean) {
  const { rules, stored, history, item, seal, isImported, hasOtherFiles } = facts;
  // Which parts differ could tell what was erased or sealed.
  const differences: FeedDifference[] = isLocked && values.length > 0 ? [{ part: "record" }] : [...values];
  if (item.isRemoved || facts.isRemoved) differences.push({ part: "record" });
  const isSameRow = differences.length === 0;

  const lacksFiles = hasOtherFiles && facts.awaitsFiles && !hasOwnPaper(rules, history);
  // After an adoption, the file may show the original.
  const isFirstFile = lacksFiles && seal === undefined && (isLocked ? isImported : !hasWithdrawn(stored, history));
  const isUnwatched = lacksFiles && isImported && seal !== undefined;
  if (isFirstFile ? isSameRow : hasOtherFiles && !isUnwatched) differences.push({ part: "file" });
  if (facts.lacksImage && item.isImageWithheld) differences.push({ part: "file", name: "withheld" });
  return { differences, isFirstFile, isSameRow };
}

function breaksRules({ rules, stored: { record }, history, item }: Facts, delta: RecordDelta | undefined): boolean {
  const takenSteps = history.map(({ parsedStep }) => parsedStep.name);
  return (
    !allowsFeedStep(rules, stepNameFor(rules, item, "change", record.state), record.state, takenSteps) ||
    (rules.kind !== "recorder" && Boolean(delta?.endedReferences.length)) ||
    Boolean(delta?.differences.some(({ part }) => part === "parcel")) ||
    affectsKey(record, delta)
  );
}

function toSame({ item, isRemoved, lacksImage, lastStep }: Facts): Review {
  const writtenAs = ({ entry: "added", correction: "corrected" } as const)[lastStep.feedKind as "entry"];
  const written = writtenAs && { entryIndex: lastStep.entry, as: writtenAs };
  const isJustSealed = lastStep.parsedStep.name === adoptionStepName;
  return { comparison: { kind: "same", isFollowed: !isRemoved && !item.isRemoved, written, lacksImage, isJustSealed } };
}

function isUnchanged({ item, isRemoved, hasOtherRow, hasOtherFiles, lacksImage }: Facts): boolean {
  return item.isRemoved ? isRemoved : !hasOtherRow && !hasOtherFiles && !(lacksImage && item.isImageWithheld);
}

async function reviewOwn(subject: Subject): Promise<Review> {
  const facts = await gatherFacts(subject);
  if (isUnchanged(facts)) return toSame(facts);

  const { context, rules, stored, history, item, isErased } = facts;
  const { delta, values } = compareValues(facts);
  const lock = firstMatch<FeedObstacle["code"]>([
    [isErased && !item.isRemoved, "erased"],
    [isSignedByParty(context, rules, history), "signed"],
    [await restoresSealedOrErased(facts, values), "erased"],
  ]);
  const { differences, isFirstFile, isSameRow } = listDifferences(facts, values, lock !== undefined);
  const obstacle = lock ?? (breaksRules(facts, delta) ? "rules" : undefined);

  const agreement = firstMatch<Review>([
    // A record that was erased on an order is expected to vanish from the agency's system too.
    [
      item.isRemoved && isErased && Object.values(stored.values).every((value) => value === undefined),
      { comparison: { kind: "same", isFollowed: false } },
    ],
    [differences.length === 0, toSame(facts)],
    // Nothing has changed in the agency's system, and the record cannot take the file.
    [facts.isImported && isFirstFile && isSameRow && obstacle !== undefined, toSame(facts)],
  ]);
  if (agreement !== undefined) return agreement;

  const { register, number, state } = stored.record;
  const isPending = (await context.reader.listWaiting(register, [number])).length > 0;
  return {
    comparison: {
      kind: "different",
      version: String(facts.lastStep.entry),
      differences,
      obstacle: obstacle ?? (isPending ? "pending" : undefined),
      isEarlierVersion: facts.hasKnownRow && (facts.hasKnownFiles || (isFirstFile && facts.hasOtherRow)),
      mayDisclose:
        endsOrderEarly(context, rules, stored, differences) ||
        mayUndoCorrection(history, differences) ||
        (await mayShowMore(context, rules, stored.record, differences)),
      mayConceal: await mayConceal(context, rules, stored, history, differences),
      mayWithdraw: await mayWithdraw(context, rules, stored, values),
      lacksImage: facts.lacksImage,
      isFirstFile,
      adoption: findAdoption(rules, state, differences),
      sealEntry: history[facts.seal ?? -1]?.entry,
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
    const { comparison, basis } = await reviewOwn({ context, rules, stored, history, item });
    return basis === undefined
      ? { comparison }
      : { comparison: { ...comparison, refusal: findFault() } as Comparison, basis };
  }

  return Array.fromAsync(items, async (item) => {
    await yieldToRequests(() => isLocked);
    return review(item);
  });
}
