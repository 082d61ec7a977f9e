/** What a register's counter expects of its rules and profile (docs/format/register.md). */
import { type Bill, calculateFees, type FeeQuery, listApplicableFees } from "./profile/calculate-fees.ts";
import { kindFields } from "./profile/document-access.ts";
import { resolveChoices } from "./profile/profile-labels.ts";
import type { FeeSchedule, Profile } from "./profile/register-profile.ts";
import { normalizeRecordNumber } from "./record-numbers.ts";
import type { RecordLink } from "./record-state.ts";

/** The kind of link from an instrument to an earlier one that it names. */
export const referenceLinkKind = "refers";

/** The kind of link from an instrument to the recorded order by which a court has struck it. */
export const voidLinkKind = "voided-by";

/** The step that replaces an instrument's scan. */
export const rescanStepName = "rescan";

/** The step that corrects an instrument's fees: with a new price or exemption, or after another correction. */
export const feeCorrectionStepName = "correct-fee";

/** The kind of line in the index that names a parcel. */
export const parcelRole = "parcel";

/** Asks for a specimen of the stamp, in place of a kind of certificate. */
export const stampSpecimenKind = "stamp";

/** The fields that only programs read. */
export const counterDataFields: readonly string[] = ["counter-scan", "counter-bill", "counter-hidden", "counter-wrong", "counter-basis", "counter-pages"]; // biome-ignore format: one list

/** The fields that the counter fills in, and that no clerk enters. */
export const counterFields: readonly string[] = ["recorded", "pages", "fee", "copy", "protected", "clerk", "reason", "note", ...counterDataFields]; // biome-ignore format: one list

/** Whether a clerk types the field's value, which can therefore be shielded. A kind cannot: it decides what is public. */
export function isTypedField(field: string): boolean {
  return field === "reason" || !(kindFields.includes(field) || counterFields.includes(field));
}

/** Whether the text can be a line of the index. "|" separates protected names. */
export function isIndexName(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text) && !text.includes("|");
}

/** The references of an instrument that were indexed in error, given its value of `counter-wrong`. A link never ends. */
export function parseWrongReferences(value: string | undefined): string[] {
  return JSON.parse(value ?? "[]");
}

/** The numbers that an instrument refers to, given its links and its value of `counter-wrong`. */
export function referencesOf(links: readonly RecordLink[], wrongValue: string | undefined): string[] {
  const wrongNumbers = parseWrongReferences(wrongValue);
  return links.flatMap(({ kind, record = "" }) =>
    kind === referenceLinkKind && !wrongNumbers.includes(record) ? record : [],
  );
}

export function hasCounter(profile: Profile | undefined): boolean {
  return profile?.stamp !== undefined && profile.fees !== undefined;
}

/** The number of the order that makes an instrument void, given its links and its value of `counter-wrong`. */
export function findVoidingOrder(links: readonly RecordLink[], wrongValue: string | undefined): string | undefined {
  const wrongNumbers = parseWrongReferences(wrongValue);
  return links.findLast(({ kind, record = "" }) => kind === voidLinkKind && !wrongNumbers.includes(record))?.record;
}

export interface PresentedInstrument extends Pick<FeeQuery, "day" | "price" | "exemptions"> {
  readonly pages: number;
  readonly lines: readonly { readonly role: string; readonly name?: string | undefined }[];
  readonly fieldValues: Readonly<Record<string, string>>;
  /** The numbers of the earlier instruments that it names. */
  readonly refers?: readonly string[] | undefined;
}

/** Every line of the index counts as a name, except a parcel's. A parcel or a reference that is typed twice counts once. */
function toFeeQuery(profile: Profile, instrument: PresentedInstrument): FeeQuery {
  const { pages, lines, fieldValues, refers = [], ...basis } = instrument;
  const parcels = lines.filter(({ role }) => role === parcelRole);
  return {
    ...basis,
    serviceName: "record",
    pageCount: pages,
    nameCount: lines.length - parcels.length,
    parcelCount: new Set(parcels.map(({ name }, index) => (name ? normalizeRecordNumber(name) : index))).size,
    referenceCount: new Set(refers.map(normalizeRecordNumber)).size,
    fieldValues: resolveChoices(profile, fieldValues),
  };
}

/** The fees for recording, at a register that has a counter. @throws as `calculateFees` */
export function billFor(profile: Profile, instrument: PresentedInstrument): Bill {
  return calculateFees(profile.fees as FeeSchedule, toFeeQuery(profile, instrument));
}

/** As `billFor`, without the exemptions that waive none of the fees. Undefined if a tax needs a price that is missing. */
export function findBillFor(profile: Profile, instrument: PresentedInstrument): Bill | undefined {
  const items = listApplicableFees(profile.fees as FeeSchedule, toFeeQuery(profile, instrument));
  const { price, exemptions: claims = [] } = instrument;
  const exemptions = claims.filter(({ name }) => items.some(({ waivedBy }) => waivedBy?.includes(name)));
  const needsPrice = items.some(
    ({ rate, waivedBy }) => rate && !exemptions.some(({ name }) => waivedBy?.includes(name)),
  );
  return needsPrice && price === undefined ? undefined : billFor(profile, { ...instrument, exemptions });
}

/** What the fees of a recorded instrument depend on, besides its price and exemptions. */
export function toPresentedInstrument(
  lines: PresentedInstrument["lines"],
  links: readonly RecordLink[],
  values: Readonly<Record<string, string | undefined>>,
): PresentedInstrument {
  return {
    day: values["recorded"]?.slice(0, 10) ?? "",
    pages: Number(values["pages"] ?? 0),
    lines,
    refers: referencesOf(links, values["counter-wrong"]),
    fieldValues: Object.fromEntries(Object.entries(values).map(([field, value = ""]) => [field, value])),
  };
}
