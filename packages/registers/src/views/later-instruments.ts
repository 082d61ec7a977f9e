/** Finds the later instruments that refer to one, as a viewer may see them. They do not change the record that they name. */
import type { LaterInstrument } from "@attestry/core/client";
import { choiceLabel, type Profile, parcelRole, referencesOf } from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { isPlaceholder, isRemoved, isUnderReview } from "../records/audience/withdrawals.ts";
import { continues, type IndexedInstrument, isRelease } from "../records/instrument-effect.ts";
import { dayField, kindField } from "../records/mentions.ts";
import { decryptRecordTexts } from "../records/record-texts.ts";
import { readVoidingOrder } from "../records/voiding-order.ts";
import { exactRange, linkKey } from "../store/index/index-keys.ts";
import { readProfile } from "../store/state/profile-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";

interface ReadInstrument extends IndexedInstrument {
  readonly isUnderReview?: boolean;
}

export interface LaterInstruments {
  readonly instrument: IndexedInstrument;
  /** In the order of recording, as `decideEffect` takes them. */
  readonly later: readonly ReadInstrument[];
  /** Their records, and those that no longer count: struck, removed, or referring in error. None of them is hidden. */
  readonly records: readonly RecordState[];
  /** Whether one that counts is left out, since the viewer may not know whom or what it concerns. */
  readonly hasHidden: boolean;
  /** Whether there were too many to read. */
  readonly isCut: boolean;
}

/** The most steps with a reference that are read for one instrument. */
const maxReferences = 1000;

/** Whether the instrument's kind is for entitled persons only, so that the viewer finds it only by its number. */
export const isRestrictedFor = (view: RegisterView, grants: Grants): boolean =>
  isGranted(view.grants, "names") && !isGranted(grants, "names");

async function readInstrument(context: ReadContext, record: RecordState, grants: Grants): Promise<ReadInstrument> {
  const fields = record.fields.filter(({ name }) => [kindField, dayField, "old-kind", "counter-wrong"].includes(name));
  const digests = fields.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, undefined, [record]);
  const values = Object.fromEntries(fields.map(({ name, digest }) => [name, findOpening(digest)?.value]));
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
      const { own = [] } = (await view.describeRecords([other], async ([own]) => ({ own }))) ?? {};
      const read = await readInstrument(context, other, own);
      const isGone = isRemoved(context, other);
      const isHidden = !isGone && (!isGranted(own, "links") || isRestrictedFor(view, own));
      if (!isHidden) records.set(other.number, other);
      if (isGone || !read.refers.includes(target.number) || (await readVoidingOrder(context, other)) !== undefined)
        continue;
      if (target !== instrument && continues(target) && concernsAnother(read, target, instrument)) continue;
      hasHidden ||= isHidden;
      if (isHidden) continue;
      later.set(other.number, { ...read, isUnderReview: await isUnderReview(context, other) });
      if (continues(read) || isRelease(read)) targets.push(read);
    }
  }
  const sorted = [...later.values()].sort(byRecording);
  return { instrument, later: sorted, records: [...records.values()], hasHidden, isCut: remaining <= 0 };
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
  const profile = await readProfile(context, view.rules.register);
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
  const described = await view.describeRecords([record], async ([grants = []]) => {
    if (!isGranted(grants, "links")) return undefined;
    await context.searchIndex.catchUp();
    return {
      list: await describeLaterInstruments(context, view, await findLaterInstruments(context, view, record, grants)),
    };
  });
  return described?.list ?? [];
}
