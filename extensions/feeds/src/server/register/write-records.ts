/** Takes a feed's steps, as the register's keeper. Each is decided again under the registers' lock. */
import { isAttestryError, tidyText } from "@attestry/core";
import type { FeedRefusal, OldRecord } from "@attestry/core/client";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import { parseWrongReferences, referenceLinkKind, rewriteMark } from "@attestry/core/internal/register";
import { type Change, isGranted, partyField, type Rules, type Step } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import {
  applyAsNotary,
  createEvaluator,
  createImportStepBuilder,
  draftOpening,
  encryptAhead,
  endApplication,
  type ImportedStep,
  readComparisons,
  registerImportedSteps,
  type StepHeader,
  toTableRecord,
} from "@attestry/registers/internal/applications";
import { hasMaskedValue } from "@attestry/registers/internal/records";
import { findFollowedNameTargets } from "@attestry/registers/internal/registers";
import type { ApplicationNote, RegisterContext, WriteLock } from "@attestry/registers/internal/store";
import type { ItemToWrite, TargetChange } from "../model/feed-target.ts";
import { parseStoredFiles } from "../model/stored-papers.ts";
import { adoptionStepName, completeAdoption } from "./adoption.ts";
import { draftMoves, withoutSealNames } from "./compare-record.ts";
import { type CounterPolicy, isRestricted, withCounterValues } from "./counter-values.ts";
import { reviewItems, stepNameFor, toRefusal } from "./review-items.ts";
import { listFileHashes, mayBeRewrite } from "./stored-files.ts";
import { masksValue } from "./withdrawn-parts.ts";

export interface Writer {
  readonly context: RegisterContext;
  readonly register: string;
  /** Undefined for a register without a counter. */
  readonly policy: CounterPolicy | undefined;
}

/** A smaller backlog is encrypted on the main thread, since another would take longer to start than it saves. */
const minRecordsForThread = 500;

async function headerOf(tx: WriteLock, rules: Rules, item: ItemToWrite, name: string): Promise<StepHeader> {
  const files = item.storedFiles === undefined ? [] : item.files;
  return { name, instruments: [item.fingerprint, ...(await listFileHashes(tx, rules, files))] };
}

interface Application {
  readonly step: Pick<Step, "record" | "version" | "name" | "instruments" | "change">;
  readonly draft: ChangeDraft;
  readonly item: ItemToWrite;
  /** The names that it makes public, for those who follow them. */
  readonly names: readonly string[];
}

/** An application is what tells subscribers of a step, and what holds its documents. */
async function apply(
  tx: WriteLock,
  rules: Rules,
  { step, draft, item, names }: Application,
): Promise<FeedRefusal | undefined> {
  const { register, hash } = rules;
  const followed = isGranted(rules.visibility.public, "names")
    ? await findFollowedNameTargets(tx, register, names)
    : [];
  const time = tx.now();
  const notes: ApplicationNote[] = [
    ...(parseStoredFiles(item).documents ?? []).map(
      (document) => ({ kind: "document", ...document, by: [], time }) as const,
    ),
    ...(followed.length > 0 ? [{ kind: "names", followed, time } as const] : []),
  ];
  const wholeStep = { ...step, register, rules: hash, applicant: tx.notaryParty, at: { number: 1, time: 0 } };
  try {
    const { application } = await applyAsNotary(tx, wholeStep, draft.values, async (received) =>
      notes.length === 0 ? received : { ...received, notes },
    );
    if (application.state === "registered" || application.state === "submitted") return undefined;
    // The application is withdrawn, so that it is not registered later, when nobody compares it with the export.
    if (application.state === "waiting") await endApplication(tx, application, "WITHDRAWN", application.message);
    return { code: "rules", detail: application.message };
  } catch (error) {
    if (isAttestryError(error) && error.code === "MALFORMED_STEP") return { code: "rules", detail: error.message };
    throw error;
  }
}

function listPublicNames(
  policy: CounterPolicy | undefined,
  { entries = [], fields }: Pick<OldRecord, "entries" | "fields">,
  values = {},
): string[] {
  return policy === undefined || isRestricted(policy, { ...values, ...fields })
    ? []
    : entries.flatMap(({ name }) => name ?? []);
}

function toRecord({ policy }: Writer, item: ItemToWrite): OldRecord {
  const { parcels = [], ...row } = item.record;
  const record = { ...row, ...(parcels.length > 0 && { parcels }), entries: withoutSealNames(row.entries) };
  return policy === undefined ? record : withCounterValues(policy, record, parseStoredFiles(item).scan);
}

/**
 * Explains a record that exists already. Another notary may have added the same record a moment ago, which is no reason
 * for a refusal.
 */
async function explainExisting(tx: WriteLock, rules: Rules, item: ItemToWrite): Promise<FeedRefusal | undefined> {
  const [review] = await reviewItems(tx, rules, [item], true);
  return review?.comparison.kind === "same" ? undefined : { code: "not_own" };
}

export function addRecord(writer: Writer, item: ItemToWrite): Promise<FeedRefusal | undefined> {
  return writer.context.transact(async (tx) => {
    const { rules } = await tx.beginRegister(writer.register);
    const record = toRecord(writer, item);
    if ((await tx.reader.readRecord(rules.register, record.number)) !== undefined)
      return explainExisting(tx, rules, item);
    const draft = createChangeDraft(tidyText);
    const opening = draftOpening(record, tx.timeZone, draft.hashValue);
    if ("why" in opening) return toRefusal(opening);
    const header = await headerOf(tx, rules, item, stepNameFor(rules, item, "entry"));
    const step = { ...header, record: record.number, version: 0, change: opening.change };
    return apply(tx, rules, { step, draft, item, names: listPublicNames(writer.policy, record) });
  });
}

/** Adds records as an import does: quickly, and without applications. */
export async function addBacklog(writer: Writer, items: readonly ItemToWrite[]): Promise<(FeedRefusal | undefined)[]> {
  const { context, register } = writer;
  const records = items.map((item) => toRecord(writer, item));
  const secrets = await context.loadSecrets();
  const encryptorOf = await encryptAhead(secrets, records.length < minRecordsForThread ? [] : records);
  using _postponed = context.searchIndex.postponeIndexing();
  return await context.transact(async (tx) => {
    const { rules } = await tx.beginRegister(register);
    const evaluator = createEvaluator(tx, rules);
    const buildStep = createImportStepBuilder(tx, {
      rules,
      evaluator,
      secrets,
      sourceFileHash: undefined,
      comparisons: await readComparisons(tx, rules),
      lastApplicationNumber: (await tx.nextApplicationNumber(register)) - 1,
    });
    const parcels = records.flatMap((record) => record.parcels ?? []).map(({ number }) => number);
    await evaluator.prefetch(
      records.map(({ number }) => number),
      parcels,
    );
    const refusals: (FeedRefusal | undefined)[] = [];
    async function* decideAll(): AsyncGenerator<ImportedStep[]> {
      for (const [index, item] of items.entries()) {
        await yieldToRequests();
        const record = records[index] as OldRecord;
        if ((await evaluator.readRecord(record.number)) !== undefined) {
          refusals.push(await explainExisting(tx, rules, item));
          continue;
        }
        const header = await headerOf(tx, rules, item, stepNameFor(rules, item, "entry"));
        const result = await buildStep(record, encryptorOf(record), header);
        refusals.push("why" in result ? toRefusal(result) : undefined);
        if (!("why" in result)) yield [result];
      }
    }
    await registerImportedSteps(tx, register, decideAll());
    return refusals;
  });
}

export function changeRecord(
  { context, register, policy }: Writer,
  { item, version, acceptedBy, isAdoption = false, keepsEarlierFiles = false }: TargetChange,
): Promise<FeedRefusal | undefined> {
  return context.transact(async (tx) => {
    const { rules } = await tx.beginRegister(register);
    const [{ comparison, basis } = { comparison: undefined }] = await reviewItems(tx, rules, [item], true);
    if (comparison?.kind === "same") return undefined;
    if (
      comparison?.kind !== "different" ||
      basis === undefined ||
      comparison.version !== version ||
      comparison.obstacle !== undefined
    )
      return { code: "rules", detail: "The record has just changed." };
    const { stored, delta } = basis;
    const { record, values } = stored;
    const bringsFiles = item.storedFiles !== undefined;
    const history = bringsFiles ? await tx.reader.readSteps(register, record.number) : [];
    if (keepsEarlierFiles && !mayBeRewrite(item, values, history, comparison.sealEntry))
      return { code: "rules", detail: "The new file needs a decision of its own." };
    const plain = delta?.additions ?? { fields: {}, entries: [], refers: [] };
    const additions =
      policy === undefined ? plain : withCounterValues(policy, plain, parseStoredFiles(item).scan, values);
    // The record may have been imported before one of its names was protected.
    const showsProtected =
      bringsFiles &&
      !("counter-scan" in values) &&
      item.record.entries?.some(({ name = "" }) => policy?.isProtected(name));
    // Only an image that replaces another is known to have been changed together with the row.
    const isImageReplaced = bringsFiles && !comparison.isFirstFile;
    // The step sets `copy`, which would count as a release.
    const wasMasked = bringsFiles && policy !== undefined && (await hasMaskedValue(tx, record, history));
    const isFileLost = comparison.lacksImage && item.isImageWithheld;
    const isImageHidden =
      showsProtected || wasMasked || isFileLost || (!isImageReplaced && masksValue(comparison.differences));
    const copyField = isImageHidden &&
      ("counter-scan" in values || "counter-scan" in additions.fields) && { copy: "withheld" };
    const wrongBefore = parseWrongReferences(values["counter-wrong"]);
    const wrong = [
      ...wrongBefore.filter((number) => !plain.refers.includes(number)),
      ...(delta?.endedReferences ?? []),
    ];
    const wrongField = rules.kind === "recorder" &&
      wrong.join() !== wrongBefore.join() && { "counter-wrong": JSON.stringify(wrong) };
    const draft = createChangeDraft(tidyText);
    const hasOtherHolders = delta?.differences.some(({ part }) => part === "holder");
    const moves = hasOtherHolders ? draftMoves(stored, item.record, draft) : [];
    if (moves === undefined) return { code: "share" };
    const isLinked = (number: string): boolean =>
      record.links.some((link) => link.kind === referenceLinkKind && link.record === number);
    const change: Change[] = [
      ...moves,
      ...(delta?.endedEntryIds ?? []).map((entry): Change => ({ verb: "end", entry })),
      ...additions.entries.map(
        ({ kind, name }): Change => ({ verb: "add", kind, ...(name && { party: draft.hashValue(partyField, name) }) }),
      ),
      ...plain.refers.flatMap((number) => (isLinked(number) ? [] : draft.addLink(referenceLinkKind, number, false))),
      ...Object.entries({ ...additions.fields, ...wrongField, ...copyField }).map(([field, value]) =>
        draft.setField(field, value),
      ),
    ];
    if (isAdoption) change.push(...completeAdoption(rules, stored, item.record, change, draft));
    // Those who follow a name are told of a swapped image too, and of a record whose kind had hidden its names.
    const isNews = isImageReplaced || (policy !== undefined && isRestricted(policy, values));
    const oldEntries = isNews ? (toTableRecord(record, stored.names).entries ?? []) : [];
    const entries = [...oldEntries, ...additions.entries];
    const kind = acceptedBy === undefined ? "correction" : "change";
    const name = isAdoption ? adoptionStepName : stepNameFor(rules, item, kind, record.state);
    const header = await headerOf(tx, rules, item, name);
    const isOnlyLoss = isFileLost && comparison.differences.length === 1;
    const instruments = keepsEarlierFiles || isOnlyLoss ? [...header.instruments, rewriteMark] : header.instruments;
    const step = { name, instruments, record: record.number, version: record.version, change };
    return apply(tx, rules, { step, draft, item, names: listPublicNames(policy, { ...additions, entries }, values) });
  });
}
