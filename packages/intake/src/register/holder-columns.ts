/** Reads the holders of a table's row. */

import type { OldHolder } from "@attestry/core/client";
import {
  areWholeNames,
  findNamesAmbiguity,
  findNonNameReason,
  isNameSuffix,
  listInterpretations,
  splitCareOf,
  trimConjunction,
} from "../table/cells/holder-names.ts";
import type { CellUse } from "../table/cells/no-value.ts";
import type { Table } from "../table/read-table.ts";
import { isReason, type Reason } from "../words/reason.ts";
import { requireColumnIndex } from "./column-index.ts";
import { appendUnit, isPercentHeader } from "./column-units.ts";
import {
  type CellReader,
  type ColumnSource,
  createColumnQuestion,
  headerOf,
  type Mapping,
  type ReaderFactory,
} from "./mapping.ts";
import { createAnswer, type MappingQuestion, UnreadableRowError } from "./mapping-question.ts";
import { isRoundedShare, parseShare, type Share } from "./share.ts";

/** The notary's limit, in characters. */
const maxNameLength = 512;
/**
 * The first group number for joint holders named in one row. It is high, to stay clear of the group numbers in the
 * `joint` column.
 */
const firstRowGroupNumber = 1_000_000;

export interface RowHolders {
  readonly holders: readonly OldHolder[];
  /** A "care of" line of a mailing address that was found among the names: "C/O Ann Ash". */
  readonly careOf: string;
  /** Whether the names were ambiguous, and were read as the mapping's `doubtfulNames` says. */
  readonly wasInDoubt: boolean;
}

/**
 * A holder's name, and the text of their own share. A holder who has no share of their own holds the first holder's
 * share jointly.
 */
interface NameAndShare {
  readonly name: string;
  readonly share: string | undefined;
}

/** Returns a function that reads a row's holders, or throws `UnreadableRowError`. */
export function createHoldersReader(
  table: Table,
  createReader: (use: CellUse) => ReaderFactory,
  mapping: Mapping,
  hasHolders: boolean,
): (cells: readonly string[]) => RowHolders {
  const furtherHolders = [
    ...(mapping.jointHolders ?? []).map((column) => ({ holder: [column], share: undefined })),
    ...(mapping.furtherHolders ?? []),
  ];
  const holderReaders = [mapping, ...furtherHolders].map(({ holder, share }) => ({
    name: createReader("text")(holder),
    share: share && createShareReader(table, createReader("code"), share),
  }));
  const readJointLabel = createReader("code")(mapping.joint);
  const readKey = createReader("code")(mapping.key);
  const isLiteral = mapping.isOwn === true || (mapping.holder !== undefined && "text" in mapping.holder);
  const groups = new Map<string, number>();
  const rowGroups = new Map<string, number>();
  const holderColumnQuestion = createColumnQuestion(table, "holder");
  return (cells) => {
    const rawNames = holderReaders.map(({ name, share }) => ({ name: name(cells), share: share?.(cells) }));
    const thumbprint = readKey(cells);
    if (rawNames[0]?.name === "" && thumbprint === "") {
      if (mapping.isOwn || !hasHolders) return { holders: [], careOf: "", wasInDoubt: false };
      if (mapping.holder !== undefined) throw new UnreadableRowError(["no-holder"]);
      throw new UnreadableRowError(["no-holder-column"], holderColumnQuestion);
    }
    if (thumbprint !== "" && !/^[0-9a-f]{64}$/.test(thumbprint))
      throw new UnreadableRowError(["not-a-key", thumbprint]);
    const { named: nameEntries, ...remarks } =
      isLiteral || thumbprint !== ""
        ? { named: rawNames.filter(({ name }, index) => index === 0 || name !== ""), careOf: "", wasInDoubt: false }
        : readNames(rawNames, mapping);
    const [first, ...otherHolders] = nameEntries as [NameAndShare, ...NameAndShare[]];
    const jointCount = 1 + otherHolders.filter(({ share }) => share === undefined).length;
    const [numerator, denominator] = first.share === undefined ? [1, 1] : readShare(first.share);
    const jointShare: Share =
      jointCount === 1 ? [numerator, denominator] : readShare(`${numerator}/${denominator * jointCount}`);
    const label = readJointLabel(cells);
    const rowGroup =
      jointCount > 1 ? assignGroupNumber(rowGroups, first.name || thumbprint, firstRowGroupNumber) : undefined;
    let group = rowGroup;
    if (label !== "") group = /^\d{1,9}$/.test(label) ? Number(label) : assignGroupNumber(groups, label, 1);
    const holders = nameEntries.map(({ name, share }, index): OldHolder => {
      if (name.length > maxNameLength) throw new UnreadableRowError(["long-holder", maxNameLength]);
      const hasOwnShare = index > 0 && share !== undefined;
      return {
        ...(name !== "" && { name: name.replace(/\s+/g, " ") }),
        ...(index === 0 && thumbprint !== "" && { key: thumbprint }),
        share: hasOwnShare ? readShare(share) : jointShare,
        ...(group !== undefined && (!hasOwnShare || label !== "") && { joint: group }),
      };
    });
    return { holders, ...remarks };
  };
}

function assignGroupNumber(groups: Map<string, number>, label: string, firstNumber: number): number {
  if (!groups.has(label)) groups.set(label, firstNumber + groups.size);
  return groups.get(label) as number;
}

function readShare(text: string): Share {
  const share = parseShare(text);
  if (isReason(share)) throw new UnreadableRowError(share);
  return share;
}

function createShareReader(table: Table, createTextReader: ReaderFactory, source: ColumnSource): CellReader {
  const read = createTextReader(source);
  // Two columns are a numerator and a denominator.
  if (Array.isArray(source) && source.length === 2) return (cells) => read(cells).replace(/^(\d+) (\d+)$/, "$1/$2");
  // In a "%" column, spreadsheets may also store a half as 0.5.
  const isAboveOne = (cells: readonly string[]): boolean => {
    try {
      return Number(read(cells).replace(",", ".")) > 1;
    } catch {
      return false; // harmless: reported; the row is refused when it is read
    }
  };
  const unit = isPercentHeader(headerOf(source)) && table.rows.some(({ cells }) => isAboveOne(cells)) ? "%" : undefined;
  const rounded = findRoundedShares(table, source, unit);
  return (cells) => {
    const text = appendUnit(read(cells), unit);
    if (rounded.has(text)) throw new UnreadableRowError(["share-rounded", text, rounded.get(text)]);
    return text;
  };
}

/** The shares that a workbook shows rounded, each with its stored number. 67% and 33% add up, but may be thirds. */
function findRoundedShares(table: Table, source: ColumnSource, unit: string | undefined): Map<string, string> {
  const rounded = new Map<string, string>();
  if (table.readStored === undefined || headerOf(source) === "") return rounded;
  const position = requireColumnIndex(table, headerOf(source));
  for (const { row, cells } of table.rows) {
    const text = appendUnit(cells[position] ?? "", unit);
    const stored = table.readStored(row, position);
    if (stored !== undefined && isRoundedShare(text, Number(stored))) rounded.set(text, stored);
  }
  return rounded;
}

/** @throws UnreadableRowError */
function readNames(
  rawNames: readonly NameAndShare[],
  { holderSeparator, doubtfulNames, names: answeredNames = {} }: Mapping,
): { named: readonly NameAndShare[]; careOf: string; wasInDoubt: boolean } {
  const lines = rawNames.map(({ name, share }) => ({ ...splitCareOf(name), share }));
  const careOf = lines.flatMap((line) => line.careOf || []).join(", ");
  if (lines[0]?.name === "") throw new UnreadableRowError(["care-of", careOf]);
  const shareWithoutName = lines.find(({ name, share = "" }) => name === "" && /[1-9]/.test(share));
  if (shareWithoutName !== undefined) throw new UnreadableRowError(["lone-share", shareWithoutName.share]);
  const nonEmptyLines = lines.filter(({ name }) => name !== "");
  const key = namesKeyOf(nonEmptyLines);
  if (Object.hasOwn(answeredNames, key))
    return { named: applyAnsweredNames(nonEmptyLines, answeredNames[key] ?? []), careOf, wasInDoubt: false };
  const parts = nonEmptyLines.map((line, index) =>
    holderSeparator === undefined ? [line] : splitJointNames(line, index, holderSeparator),
  );
  const nameEntries = parts.flat();
  const names = nameEntries.map(({ name }) => name);
  for (const name of names) {
    const reason = findNonNameReason(name);
    if (reason !== undefined) throw new UnreadableRowError(["holder", name, reason]);
  }
  const nameAfterCareOf = lines
    .slice(lines.findIndex((line) => line.careOf !== "") + 1)
    .find(({ name }) => name !== "");
  const generalDoubt: Reason | undefined =
    careOf !== "" && nameAfterCareOf !== undefined
      ? ["after-care-of", nameAfterCareOf.name, careOf]
      : findNamesAmbiguity(names);
  // A list separator divides whole names, but a word such as "and" may also divide two given names.
  const isCouple = (cellNames: readonly NameAndShare[]): boolean =>
    cellNames.length > 1 && !areWholeNames(cellNames.map(({ name }) => name));
  const mayShareFamilyName = !listSeparatorPattern.test(holderSeparator ?? "") && parts.some(isCouple);
  const doubt: Reason | undefined = generalDoubt ?? (mayShareFamilyName ? ["family-name", key] : undefined);
  const isAnswered =
    doubtfulNames === "a holder in each cell" || (doubtfulNames !== undefined && generalDoubt !== undefined);
  if (doubt !== undefined && !isAnswered)
    throw new UnreadableRowError(doubt, createNamesQuestion(nonEmptyLines, holderSeparator, mayShareFamilyName));
  if (names.length === 1 || (doubt !== undefined && doubtfulNames === "one holder" && !hasOwnShares(nameEntries)))
    return {
      named: [{ name: names.join(" "), share: nameEntries[0]?.share }],
      careOf,
      wasInDoubt: doubt !== undefined,
    };
  const separateNames: NameAndShare[] = [];
  for (const { name, share } of nameEntries) {
    const previous = isNameSuffix(name) ? separateNames.pop() : undefined;
    separateNames.push(
      previous ? { ...previous, name: `${previous.name} ${name}` } : { name: trimConjunction(name), share },
    );
  }
  return { named: separateNames, careOf, wasInDoubt: doubt !== undefined };
}

/**
 * Splits a cell into joint holders. The cell of a further holder who has a separate share is not split, since only the
 * first holder's share can be held jointly.
 */
function splitJointNames({ name, share }: NameAndShare, position: number, separator: string): NameAndShare[] {
  const names = name.split(separator).flatMap((part) => part.trim() || []);
  if (names.length < 2 || (position > 0 && share !== undefined)) return [{ name, share }];
  return names.map((part, index) => ({ name: part, share: index === 0 ? share : undefined }));
}

const listSeparatorPattern = /[;|\n]/;

/** A row's names as the mapping's `names` has them. */
const namesKeyOf = (cells: readonly NameAndShare[]): string =>
  cells.map(({ name }) => name.replace(/\s+/g, " ")).join(" | ");

const hasOwnShares = (cells: readonly NameAndShare[]): boolean =>
  cells.slice(1).some(({ share }) => share !== undefined);

function applyAnsweredNames(cells: readonly NameAndShare[], names: readonly string[]): NameAndShare[] {
  if (hasOwnShares(cells) && names.length !== cells.length)
    throw new UnreadableRowError(["uneven-shares", cells.length, names.length]);
  return names.map((name, index) => ({
    name,
    share: index === 0 || hasOwnShares(cells) ? cells[index]?.share : undefined,
  }));
}

function createNamesQuestion(
  cells: readonly NameAndShare[],
  separator: string | undefined,
  mayShareFamilyName: boolean,
): MappingQuestion {
  const namesKey = namesKeyOf(cells);
  const rawNames = cells.map(({ name }) => name);
  const interpretations = listInterpretations(rawNames).filter(
    ({ length }) => !hasOwnShares(cells) || length === cells.length,
  );
  const [foundSeparator] = (separator === undefined && listSeparatorPattern.exec(rawNames.join())) || [];
  const tableWideAnswers = [
    foundSeparator && createAnswer("separator", { holderSeparator: foundSeparator }, foundSeparator),
    (mayShareFamilyName || cells.length > 1) && createAnswer("all-whole", { doubtfulNames: "a holder in each cell" }),
    !mayShareFamilyName && createAnswer("all-one", { doubtfulNames: "one holder" }),
  ].flatMap((option) => option || []);
  const rowAnswers = interpretations.map((names) =>
    createAnswer("holders", { names: { [namesKey]: names } }, ...names),
  );
  return { code: "names", about: namesKey, answers: [...rowAnswers, ...tableWideAnswers] };
}
