/**
 * What the office's recorder has on a record's land, for its page, its extract and that extract's standing. An extract is
 * passed on, so everybody gets what the public may see, and the list names no person.
 */

import type { ParcelIndex, ParcelInstrument } from "@attestry/core/client";
import {
  confirmsFiles,
  feeCorrectionStepName,
  forceOf,
  localize,
  type Profile,
  rescanStepName,
} from "@attestry/core/internal/register";
import { isGranted, type RecordState } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Shown } from "../../model/viewer.ts";
import { anonymousViewer } from "../../records/audience/viewer.ts";
import { awaitsChoice, isUnderReview } from "../../records/audience/withdrawals.ts";
import { listLostNumbers } from "../../records/lost-numbers.ts";
import { dayField, kindField } from "../../records/mentions.ts";
import { decryptMentions } from "../../records/record-history.ts";
import { findRecordCancellation } from "../../records/withdrawn-documents.ts";
import { type ReadContext, recordNotFoundError } from "../../store/state/register-context.ts";
import { skipMismatch } from "../../store/state/skip-mismatch.ts";
import { createRegisterView, type RegisterView } from "../../views/register-view.ts";
import { findInstrumentFate, type InstrumentFate } from "./instrument-fate.ts";
import { inBothLanguages, kindLabelOf } from "./later-instruments.ts";
import {
  findNamingInstruments,
  isLandRegister,
  listInstrumentRegisters,
  type NamingInstrument,
  parcelNumbersOf,
  seesIndexLines,
} from "./naming-instruments.ts";

type IndexChange = NonNullable<ParcelInstrument["lastChange"]>;
type LandRecord = Pick<RecordState, "register" | "number" | "parcels">;

/** These steps change nothing that the list says. */
const neutralSteps: readonly string[] = ["shield", rescanStepName, feeCorrectionStepName];

/** The entries of the log between which an instrument may have been listed. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export interface ParcelLists {
  readonly indexes: ParcelIndex[];
  /** The newest change among the listed instruments, and those that refer to them. */
  readonly lastChange?: IndexChange | undefined;
  /** One for each instrument whose line for this land may have been corrected away. */
  readonly formerSpans: readonly Span[];
  /** False if the index could not be searched in full, or if an instrument that bears on the lists is under review. */
  readonly isSettled: boolean;
}

async function describeInstrument(
  context: ReadContext,
  view: RegisterView,
  profile: Profile,
  { record, grants, line }: NamingInstrument,
): Promise<{ readonly instrument: ParcelInstrument; readonly isSettled: boolean }> {
  const history = await context.reader.readSteps(record.register, record.number);
  const mentions = await decryptMentions(context, record, [], grants, new Set([kindField, dayField]));
  const textOf = (field: string) => mentions.find(({ source, role }) => source === "field" && role === field)?.text;
  const [kind, day] = [textOf(kindField), textOf(dayField)?.slice(0, 10)];
  const isCanceled = findRecordCancellation(history) !== undefined;
  const fate: InstrumentFate =
    isGranted(grants, "links") && !isCanceled
      ? await findInstrumentFate(context, view, record, history, grants)
      : { doubt: "hidden" };
  const { ending, doubt, withHiddenParcel = [] } = fate;
  const isListed = (number = ""): boolean => number === ending?.instrument || !withHiddenParcel.includes(number);
  const later = (fate.later ?? []).filter(({ number, through }) => isListed(number) && isListed(through));
  const related = (fate.related ?? []).filter(({ number }) => isListed(number));
  const relatedHistories = await Array.fromAsync(related, ({ register, number }) =>
    context.reader.readSteps(register, number),
  );
  const steps = [...history, ...relatedHistories.flat()].filter(
    ({ parsedStep: { name } }) => isGranted(grants, "step", name) && !neutralSteps.includes(name),
  );
  const lastStep = steps.toSorted((a, b) => a.entry - b.entry).at(-1);
  const isPlain = doubt === undefined && forceOf(view.rules, record.state) === "full";
  const instrument: ParcelInstrument = {
    number: record.number,
    parcel: line,
    ...(kind && { kind, kindLabel: kindLabelOf(profile, kind) }),
    ...(day && { day }),
    standing: isCanceled ? "canceled" : (ending?.reason ?? (isPlain ? "recorded" : "unknown")),
    ...((await isUnderReview(context, record)) && { isUnderReview: true }),
    ...(ending && { endedBy: ending.instrument }),
    ...(later.length > 0 && { laterInstruments: later.map(({ parties: _, ...other }) => other) }),
    ...(lastStep && { lastChange: { entryIndex: lastStep.entry, at: toIsoTime(lastStep.registeredStep.entered) } }),
  };
  return { instrument, isSettled: doubt !== "unsettled" };
}

async function listFormerSpans({ reader }: ReadContext, { register, number }: RecordState): Promise<Span[]> {
  const steps = await reader.readSteps(register, number);
  const lastEnd = steps.findLast(({ parsedStep }) => parsedStep.change.some(({ verb }) => verb === "end"));
  return steps[0] && lastEnd ? [{ from: steps[0].entry, to: lastEnd.entry }] : [];
}

async function listRemovalChanges({ reader }: ReadContext, { register, number }: RecordState): Promise<IndexChange[]> {
  return (await reader.readSteps(register, number))
    .filter(({ feedKind }) => feedKind === "removal")
    .map(({ entry, registeredStep }) => ({ entryIndex: entry, at: toIsoTime(registeredStep.entered) }));
}

/** The change of rules by which an index went over to proofs only. Nothing tells since whether an earlier list still holds. */
async function findClosing({ ruleBook, issuer }: ReadContext, register: string): Promise<IndexChange | undefined> {
  const files = ruleBook.history(register);
  const entryIndex = files[files.findLastIndex(({ rules }) => !confirmsFiles(rules)) + 1]?.entryIndex;
  if (entryIndex === undefined) return undefined;
  const { issuedAt = 0 } = (await issuer.notaryState.log.readEntry(entryIndex)).statement;
  return { entryIndex, at: toIsoTime(issuedAt) };
}

/**
 * One list for each recorder's index of the office, the oldest instrument first. There is none for a record that is not of
 * land. The caller's viewer must be granted the record's parcels.
 */
export async function readParcelIndexes(context: ReadContext, record: LandRecord): Promise<ParcelLists> {
  const { searchIndex } = context;
  const registers = listInstrumentRegisters(context);
  if (registers.length === 0 || !(await isLandRegister(context, record.register)))
    return { indexes: [], formerSpans: [], isSettled: true };
  const isIndexWhole = (await searchIndex.catchUp()) && (await searchIndex.checkComplete().catch(skipMismatch(false)));
  const changes: (IndexChange | undefined)[] = [];
  const formerSpans: Span[] = [];
  let isSettled = true;
  const indexes = await Array.fromAsync(registers, async (register): Promise<ParcelIndex> => {
    const view = createRegisterView(context, register, anonymousViewer);
    const profile = await context.profiles.readParsed(register);
    const title = inBothLanguages((language) => localize(profile.title, language) ?? view.rules.title);
    if (!seesIndexLines(view) || (await awaitsChoice(context, register))) {
      changes.push(await findClosing(context, register));
      return { register, title, instruments: [], isClosed: true };
    }
    const found = await findNamingInstruments(context, view, {
      register: record.register,
      parcels: parcelNumbersOf(record),
    });
    const described = await Array.fromAsync(found.instruments, (instrument) =>
      describeInstrument(context, view, profile, instrument).catch(skipMismatch(undefined)),
    );
    const instruments = described
      .flatMap((description) => description?.instrument ?? [])
      .sort((a, b) => (a.day ?? "").localeCompare(b.day ?? "") || a.number.localeCompare(b.number));
    const removals = await Array.fromAsync(found.removed, (removed) =>
      listRemovalChanges(context, removed).catch(skipMismatch(undefined)),
    );
    changes.push(...removals.flat(), ...instruments.map(({ lastChange }) => lastChange));
    const spans = await Array.fromAsync(found.unlisted, (unlisted) =>
      listFormerSpans(context, unlisted).catch(skipMismatch(undefined)),
    );
    formerSpans.push(...spans.flatMap((span) => span ?? []));
    const isComplete = isIndexWhole && found.isComplete && ![...removals, ...spans, ...described].includes(undefined);
    isSettled &&= isComplete && described.every((description) => description?.isSettled);
    const hasLostNumbers = (await listLostNumbers(context, register)).length > 0;
    return {
      register,
      title,
      instruments,
      ...(hasLostNumbers && { hasLostNumbers }),
      ...(!isComplete && { incomplete: true }),
    };
  });
  const [lastChange] = changes.filter((change) => change !== undefined).sort((a, b) => b.entryIndex - a.entryIndex);
  return { indexes, lastChange, formerSpans, isSettled };
}

/** @throws NOT_FOUND, also for a hidden record */
export async function showParcelInstruments(
  context: ReadContext,
  view: RegisterView,
  number: string,
): Promise<Shown<{ readonly indexes: readonly ParcelIndex[] }>> {
  const record = await view.readRecord(number);
  const answer =
    record &&
    (await view.describeRecord(record, async ({ grants }) => {
      if (!isGranted(grants, "record")) return undefined;
      return { indexes: isGranted(grants, "parcels") ? (await readParcelIndexes(context, record)).indexes : [] };
    }));
  if (answer === undefined) throw recordNotFoundError(view.rules.register, number);
  return answer;
}
