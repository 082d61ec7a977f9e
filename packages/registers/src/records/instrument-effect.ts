/**
 * What the index alone shows of an instrument's fate (docs/format/standing.md). A recorder knows what is on record, and not
 * what a paper does in law. So only two plain cases are decided, and in every other one somebody must read the papers.
 */
import { parcelRole } from "@attestry/core/internal/register";
import { compareNames, parseName } from "../fields/names/compare-names.ts";
import { matchParcel } from "../fields/names/parcel-numbers.ts";

export interface IndexedInstrument {
  readonly number: string;
  readonly kind?: string | undefined;
  /** What an imported or fed instrument was called in the office's own index. */
  readonly oldKind?: string | undefined;
  /** The day of recording, perhaps with its time. */
  readonly recorded?: string | undefined;
  /** A line has no name if that is shielded, masked or erased. */
  readonly lines: readonly { readonly role: string; readonly name?: string | undefined }[];
  /** Without the references that were indexed in error. */
  readonly refers: readonly string[];
}

export type InstrumentEffect =
  { readonly state: "continues" | "unclear" } | { readonly state: "released"; readonly release: string };

const releaseKind = "release";
const assignmentKind = "assignment";
const continuingKinds: readonly string[] = [assignmentKind, "partial-release"];

/** A release may name these too, such as the land's deed, and does not end them. */
const lastingKinds: readonly string[] = ["deed", releaseKind, ...continuingKinds, "court-order", "military-discharge"];

/** An old index may file these among its releases. Such a name never decides anything: it only raises a doubt. */
const doubtfulOldKind = /(?<![a-z])(partial|(partl?|prtl?|ptl?)(?![a-z])|p\W?rel|resci|revo[ck]|withdr|reinst)/i;

export const continues = ({ kind = "" }: IndexedInstrument): boolean => continuingKinds.includes(kind);
export const isRelease = ({ kind }: IndexedInstrument): boolean => kind === releaseKind;

/** Undefined unless the instrument has such lines, and all of them are known. */
function namesOf({ lines }: IndexedInstrument, role: string): string[] | undefined {
  const names = lines.filter((line) => line.role === role).map(({ name }) => name);
  return names.length > 0 && names.every((name) => name !== undefined) ? names : undefined;
}

const knownNamesOf = ({ lines }: IndexedInstrument, role: string): string[] =>
  lines.flatMap((line) => (line.role === role && line.name) || []);

function isSameButForEndings(first: string, second: string): boolean {
  return ["exact", "spelling"].includes(compareNames(parseName(first), parseName(second)) ?? "");
}

const generationWords = [["sr", "senior"], ["jr", "junior"], ["ii", "2nd"], ["iii", "3rd"], ["iv"]];

function generationsOf(name: string): string[][] {
  const words = parseName(name).allWords.map(({ text }) => text);
  return generationWords.filter((spellings) => spellings.some((spelling) => words.includes(spelling)));
}

/** A search passes over "Jr." and "III", but they tell a son from his father, and one fund from the next. */
function isSameName(first: string, second: string): boolean {
  if (!isSameButForEndings(first, second)) return false;
  const [a, b] = [generationsOf(first), generationsOf(second)];
  // A person's generation is often left out, but a company's number is part of its name.
  if (a.length !== b.length && [first, second].some((name) => parseName(name).isCompany)) return false;
  return a.length === 0 || b.length === 0 || a.some((generation) => b.includes(generation));
}

const includesName = (names: readonly string[], name: string): boolean => names.some((one) => isSameName(one, name));

/** Whether two lines may name the same person. A middle name or an initial may differ. */
export function mayBeSameParty(first: string, second: string): boolean {
  const [a, b] = [parseName(first), parseName(second)];
  return [compareNames(a, b), compareNames(b, a)].some((match) =>
    ["exact", "spelling", "initials"].includes(match ?? ""),
  );
}

export const mayBeSameParcel = (first: string, second: string): boolean =>
  (matchParcel(first, second) ?? matchParcel(second, first)) !== undefined;

/** Those who hold the instrument after its assignments; undefined if the index does not show them. */
function findHolders(instrument: IndexedInstrument, later: readonly IndexedInstrument[]): string[] | undefined {
  let holders = namesOf(instrument, "grantee");
  for (const assignment of later.filter(({ kind }) => kind === assignmentKind)) {
    const [givers, takers] = [namesOf(assignment, "grantor"), namesOf(assignment, "grantee")];
    if (holders === undefined || givers === undefined || takers === undefined) return undefined;
    const remaining: string[] = holders.filter((holder) => !includesName(givers, holder));
    if (remaining.length < holders.length) holders = [...remaining, ...takers];
    // Its giver may be a holder under another name, such as a short form or a successor's.
    else if (!takers.every((taker) => includesName(remaining, taker))) return undefined;
  }
  return holders;
}

/**
 * A bank holds many mortgages, even of one borrower, so a mistyped number may well be that of another one of its own. A
 * release that leaves out a parcel may be a partial one, unless its giver has released that parcel separately.
 */
function isForAnother(
  release: IndexedInstrument,
  instrument: IndexedInstrument,
  later: readonly IndexedInstrument[],
): boolean {
  const [releasedParcels, parcels] = [knownNamesOf(release, parcelRole), knownNamesOf(instrument, parcelRole)];
  const isReleased = (parcel: string): boolean => releasedParcels.some((other) => mayBeSameParcel(other, parcel));
  const givers = knownNamesOf(release, "grantor");
  const freedParcels = later
    .filter(
      (other) =>
        other.kind === "partial-release" && knownNamesOf(other, "grantor").some((name) => includesName(givers, name)),
    )
    .flatMap((other) => knownNamesOf(other, parcelRole));
  const isCovered = (parcel: string): boolean =>
    isReleased(parcel) || freedParcels.some((other) => mayBeSameParcel(other, parcel));
  if (namesOf(release, parcelRole) && !parcels.every(isCovered)) return true;
  if (parcels.some(isReleased)) return false;
  const [freed, debtors] = [namesOf(release, "grantee"), namesOf(instrument, "grantor")];
  if (freed === undefined || debtors === undefined) return false;
  return !freed.some((name) => debtors.some((debtor) => mayBeSameParty(name, debtor)));
}

/** A release from before the instrument's day is for an earlier loan, perhaps between the same parties. */
function isOlder({ recorded }: IndexedInstrument, instrument: IndexedInstrument): boolean {
  return recorded !== undefined && recorded.slice(0, 10) < (instrument.recorded?.slice(0, 10) ?? "");
}

/** The release that completes those of all holders, if nothing on record puts it in doubt. */
function findPlainRelease(instrument: IndexedInstrument, later: readonly IndexedInstrument[]): string | undefined {
  if (instrument.kind === undefined || lastingKinds.includes(instrument.kind)) return undefined;
  const holders = findHolders(instrument, later);
  // A debtor who has the holder's name, as a son may, might have given the release.
  if (holders === undefined || holders.some((holder) => includesName(knownNamesOf(instrument, "grantor"), holder)))
    return undefined;
  const isGivenBy = (release: IndexedInstrument, holder: string): boolean =>
    includesName(knownNamesOf(release, "grantor"), holder);
  const releases = later.filter(
    (other) =>
      isRelease(other) &&
      other.refers.includes(instrument.number) &&
      !doubtfulOldKind.test(other.oldKind ?? "") &&
      holders.some((holder) => isGivenBy(other, holder)) &&
      !isOlder(other, instrument) &&
      !isForAnother(other, instrument, later),
  );
  const positions = holders.map((holder) =>
    later.findIndex((other) => releases.includes(other) && isGivenBy(other, holder)),
  );
  if (positions.includes(-1)) return undefined;
  const refersToAny = ({ refers }: IndexedInstrument, targets: readonly IndexedInstrument[]): boolean =>
    targets.some(({ number }) => refers.includes(number));
  const assignments = later.filter(({ kind }) => kind === assignmentKind);
  const isInDoubt = later.some((other, position) => {
    if (refersToAny(other, releases)) return true;
    if (continues(other) || releases.includes(other)) return false;
    return position > Math.min(...positions) || refersToAny(other, assignments);
  });
  return isInDoubt ? undefined : later[Math.max(...positions)]?.number;
}

/**
 * @param later in the order of recording: all that refer to the instrument, or to one of its assignments, partial releases
 *   or releases
 */
export function decideEffect(instrument: IndexedInstrument, later: readonly IndexedInstrument[]): InstrumentEffect {
  if (later.every(continues)) return { state: "continues" };
  const release = findPlainRelease(instrument, later);
  return release === undefined ? { state: "unclear" } : { state: "released", release };
}
