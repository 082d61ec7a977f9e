/** Finds the later instruments that refer to one, as a viewer may see them. They do not change the record that they name. */

import type { LaterInstrument, ParcelInstrument, RecordStanding } from "@attestry/core/client";
import { standingMarksOf } from "@attestry/core/internal/proofs";
import { choiceLabel, type Profile, parcelRole, referencesOf } from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import type { ListedDocument } from "../../model/register-kind.ts";
import { anonymousViewer } from "../../records/audience/viewer.ts";
import { isPlaceholder, isRemoved, isUnderReview } from "../../records/audience/withdrawals.ts";
import { laterDigestOf } from "../../records/extracts/list-digest.ts";
import { readNamedValues } from "../../records/field-values.ts";
import { continues, type IndexedInstrument, isRelease } from "../../records/instrument-effect.ts";
import { dayField, kindField } from "../../records/mentions.ts";
import { decryptRecordTexts } from "../../records/record-texts.ts";
import { readVoidingOrder } from "../../records/voiding-order.ts";
import { exactRange, linkKey } from "../../store/index/index-keys.ts";
import { readPaper } from "../../store/state/hidden-papers.ts";
import { type ReadContext, requireRecord } from "../../store/state/register-context.ts";
import { createRegisterView, type RegisterView } from "../../views/register-view.ts";

interface ReadInstrument extends IndexedInstrument {
  readonly isUnderReview?: boolean;
}

export interface LaterInstruments {
  readonly instrument: IndexedInstrument;
  /** In the order of recording, as `decideEffect` takes them. */
  readonly later: readonly ReadInstrument[];
  /** Their records, and those that no longer count: struck, removed, canceled, or referring in error. None of them is hidden. */
  readonly records: readonly RecordState[];
  /** Those that were struck or canceled, and of which the viewer may know whom and what they concern. */
  readonly voided: readonly IndexedInstrument[];
  /** Whether one that counts is left out, since the viewer may not know whom or what it concerns. */
  readonly hasHidden: boolean;
  /** Whether there were too many to read. */
  readonly isCut: boolean;
}

/** The most steps with a reference that are read for one instrument. */
const maxReferences = 1000;

async function readInstrument(context: ReadContext, record: RecordState, grants: Grants): Promise<ReadInstrument> {
  const values = await readNamedValues(context, record, [kindField, dayField, "old-kind", "counter-wrong"]);
  const ifGranted = (field: string) => (isGranted(grants, "field", field) ? values[field] : undefined);
  const { names } = (await decryptRecordTexts(context, [record], grants))(record);
  const lines = (isGranted(grants, "entries") ? record.entries : []).map(({ kind: role, party }) => {
    const name = party && names.get(party);
    return { role, name: name && !isPlaceholder(name) ? name : undefined };
  });
  return {
    number: record.number,
    kind: ifGranted(kindField),
    oldKind: values["old-kind"],
    recorded: ifGranted(dayField),
    lines,
    refers: referencesOf(record.links, values["counter-wrong"]),
  };
}

const byRecording = (a: ReadInstrument, b: ReadInstrument): number =>
  (a.recorded?.slice(0, 10) ?? "9").localeCompare(b.recorded?.slice(0, 10) ?? "9") ||
  a.number.localeCompare(b.number, "en", { numeric: true });

/**
 * It searches what the index has, so call `SearchIndex.catchUp` first.
 * @param grants the viewer's on the record
 * @throws UNAVAILABLE_MISMATCH
 */
export async function findLaterInstruments(
  context: ReadContext,
  view: RegisterView,
  record: RecordState,
  grants: Grants,
): Promise<LaterInstruments> {
  const { searchIndex, reader } = context;
  const { register } = record;
  const instrument = await readInstrument(context, record, grants);
  const later = new Map<string, ReadInstrument>();
  const records = new Map<string, RecordState>();
  const voided: IndexedInstrument[] = [];
  let hasHidden = false;
  let remaining = maxReferences;
  const targets = [instrument];
  // The loop also visits the targets that it adds.
  for (const target of targets) {
    if (remaining <= 0) break;
    const entries = searchIndex.find([[exactRange(linkKey(`${register}/${target.number}`))]], { maxCount: remaining });
    remaining -= entries.length;
    const numbers = (await searchIndex.readLoggedStepsAt(entries)).flatMap(({ parsedStep: step }) =>
      step.register === register && step.record !== record.number && !later.has(step.record) ? step.record : [],
    );
    for (const other of await reader.readRecords(register, [...new Set(numbers)])) {
      const { grants: own, hidesNames } = await view.visibilityOf(other);
      const read = await readInstrument(context, other, own);
      const isGone = isRemoved(context, other) || view.rules.revoked.includes(other.state);
      const isHidden = !isGone && (!isGranted(own, "links") || hidesNames);
      if (!isHidden) records.set(other.number, other);
      if (!read.refers.includes(target.number)) continue;
      if (target !== instrument && continues(target) && concernsAnother(read, target, instrument)) continue;
      if (isGone || (await readVoidingOrder(context, other)) !== undefined) {
        if (isGranted(own, "links") && !hidesNames && ![read, target].some(hidesParcel)) voided.push(read);
        continue;
      }
      hasHidden ||= isHidden;
      if (isHidden) continue;
      later.set(other.number, { ...read, isUnderReview: await isUnderReview(context, other) });
      if (continues(read) || isRelease(read)) targets.push(read);
    }
  }
  const sorted = [...later.values()].sort(byRecording);
  return { instrument, later: sorted, records: [...records.values()], voided, hasHidden, isCut: remaining <= 0 };
}

/** One assignment may pass on many mortgages. A paper that names it with another of those says nothing of this one. */
function concernsAnother(paper: IndexedInstrument, assignment: IndexedInstrument, own: IndexedInstrument): boolean {
  return (
    !paper.refers.includes(own.number) &&
    assignment.refers.includes(own.number) &&
    paper.refers.some((number) => assignment.refers.includes(number))
  );
}

type Bilingual = NonNullable<LaterInstrument["kindLabel"]>;

export const inBothLanguages = (textIn: (language: string) => string): Bilingual => ({
  en: textIn("en"),
  es: textIn("es"),
});

export const kindLabelOf = (profile: Profile, kind: string): Bilingual =>
  inBothLanguages((language) => choiceLabel(profile, kindField, kind, language));

export const hidesParcel = ({ lines }: Pick<IndexedInstrument, "lines">): boolean =>
  lines.some(({ role, name }) => role === parcelRole && name === undefined);

/**
 * For an answer. If a party of the instrument is hidden, the list names nobody, since it would name that party again. Nor
 * does it name the parties of one whose parcel is hidden, since the instrument shows that parcel.
 */
export async function describeLaterInstruments(
  context: ReadContext,
  view: RegisterView,
  { instrument, later }: Pick<LaterInstruments, "instrument" | "later">,
): Promise<LaterInstrument[]> {
  if (later.length === 0) return [];
  const profile = await context.profiles.readParsed(view.rules.register);
  const showsParties = instrument.lines.every(({ name }) => name !== undefined);
  return later.map(({ number, kind, recorded, lines, refers, isUnderReview }) => {
    const parties = lines.flatMap(({ role, name }) =>
      showsParties && !hidesParcel({ lines }) && name && role !== parcelRole ? { role, name } : [],
    );
    const through = refers.includes(instrument.number)
      ? undefined
      : refers.find((referred) => later.some((other) => other.number === referred));
    return {
      number,
      ...(kind && { kind, kindLabel: kindLabelOf(profile, kind) }),
      ...(recorded && { day: recorded.slice(0, 10) }),
      ...(parties.length > 0 && { parties }),
      ...(through && { through }),
      ...(isUnderReview && { isUnderReview }),
    };
  });
}

/** What a paper or a search result lists. It is empty if the viewer may not see the instrument's references. */
export async function listLaterInstruments(
  context: ReadContext,
  view: RegisterView,
  record: RecordState,
): Promise<LaterInstrument[]> {
  const described = await view.describeRecord(record, async ({ grants }) => {
    if (!isGranted(grants, "links")) return undefined;
    await context.searchIndex.catchUp();
    return describeLaterInstruments(context, view, await findLaterInstruments(context, view, record, grants));
  });
  return described ?? [];
}

/** What a paper lists. It is passed on, so it has only what the public may see. */
export async function listPublicLaterInstruments(
  context: ReadContext,
  register: string,
  number: string,
): Promise<LaterInstrument[]> {
  const record = await context.reader.readRecord(register, number);
  return record ? listLaterInstruments(context, createRegisterView(context, register, anonymousViewer), record) : [];
}

/**
 * The entry below which an instrument's extracts are replaced, since one lists a later instrument that no longer counts, or
 * lacks an older one. An instrument that follows those listed replaces none: the standing names it.
 */
export async function findLaterInstrumentsChanged(
  context: ReadContext,
  { register, number }: RecordState,
): Promise<RecordStanding["instrumentsChanged"]> {
  let digests: (string | undefined)[] | undefined;
  for (const { entry } of ((await context.reader.readItem("extracts", register, number)) ?? []).toReversed()) {
    const { list } = standingMarksOf(await readPaper(context, entry));
    if (list === undefined) continue;
    digests ??= (await listPublicLaterInstruments(context, register, number)).map((_, last, later) =>
      laterDigestOf(later.slice(0, last + 1)),
    );
    if (!digests.includes(list)) return { entryIndex: entry + 1 };
  }
  return undefined;
}

/** The page no longer lists a canceled or struck release, but its mortgage burdens the land again. */
export async function listVoided(
  context: ReadContext,
  register: string,
  { number, laterInstruments = [] }: ParcelInstrument,
): Promise<ListedDocument[]> {
  const view = createRegisterView(context, register, anonymousViewer);
  const record = await requireRecord(context, register, number);
  const { voided } = await findLaterInstruments(context, view, record, (await view.visibilityOf(record)).grants);

  const listedNumbers = [number, ...laterInstruments.map((later) => later.number)];
  const profile = await context.profiles.readParsed(register);
  return voided
    .filter(({ refers }) => refers.some((referred) => listedNumbers.includes(referred)))
    .map(({ number, kind }) => ({ register, number, ...(kind && { kindLabel: kindLabelOf(profile, kind) }) }));
}
