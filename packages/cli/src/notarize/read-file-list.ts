/** `notarize --list`: a table of files with their record numbers. All of it is checked before anything is registered. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve } from "node:path";
import { AttestryError, decodeLossyText, isAttestryError, isInCodePage, spellingsOf, tidyText } from "@attestry/core";
import { detectFileKind, isSameName, readTableFile, type Table } from "@attestry/intake";
import { createProofPathAssigner } from "../files/proof-location.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { checkText, readBytes } from "../settings/cli-settings.ts";

export interface FileListOptions {
  /** The names of the file column and the record number column, separated by a comma. */
  readonly columns?: string;
  readonly encoding?: string;
  readonly out?: string;
}

const defaultColumnPatterns = [
  /^(file([ _-]?(name|path))?|path|archivo)$/i,
  /^(record([ _-]?(number|no\.?|id))?|subject|expediente)$/i,
] as const;

const maxProblemsShown = 10;

const encodingHint =
  " The table is not in UTF-8, and was read as Windows-1252. If its letters are right, add --encoding windows-1252. If not, save it as CSV UTF-8.";

/** The listed files, each once. Their paths are relative to the list's folder. @throws USAGE, USAGE_FILE */
export async function readFileList(listPath: string, options: FileListOptions): Promise<FoundFile[]> {
  const bytes = readBytes(listPath);
  const isText = detectFileKind(bytes) === "text";
  const isLegacyEncoding = isText && isInCodePage(bytes);
  const isEncodingGuessed = isLegacyEncoding && options.encoding === undefined;
  // `--encoding` applies only to a table that is not Unicode; otherwise it would garble the record numbers.
  const encoding = isLegacyEncoding ? (options.encoding ?? "windows-1252") : undefined;
  const read = (wanted: readonly string[]): Promise<Table> =>
    readListTable(listPath, bytes, wanted, isText ? encoding : options.encoding);
  const findNames = async (): Promise<string[]> =>
    findHeaderNames(isText ? splitTopLines(bytes) : listLines(await read([])));
  const requestedNames = parseColumnNames(options.columns);
  const table = await read(requestedNames ?? (await findNames()));
  const { rows, fileColumn, subjectColumn, columnCount } = findColumns(listPath, table, requestedNames);
  const proofPathOf = createProofPathAssigner(options.out, false);
  const files = new Map<string, FoundFile>();
  const addRow = (cells: readonly string[]): void => {
    if (cells.slice(columnCount).some((cell) => cell.trim() !== ""))
      throwFileError("It has more cells than there are columns.");
    const file = findFile(dirname(listPath), cells[fileColumn] ?? "");
    const subject = readSubject(cells[subjectColumn] ?? "");
    if (isEncodingGuessed && /\P{ASCII}|\?/u.test((cells[subjectColumn] ?? "").trim()))
      throwFileError(`The record number may be misread as "${subject}".`);
    const existing = files.get(resolve(file.path));
    if (existing?.subject === subject) return;
    if (existing !== undefined)
      throwFileError(`An earlier row gives ${file.path} the record number ${existing.subject}.`);
    const proofPath =
      proofPathOf(file) ?? throwFileError(`The proof of ${file.path} would have the path of another's.`);
    files.set(resolve(file.path), { ...file, proofPath, subject });
  };
  const problems: string[] = [];
  for (const { row, cells } of rows) {
    try {
      addRow(cells);
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      problems.push(`Row ${row}: ${error.message}`);
    }
  }
  if (problems.length === 0) return files.size > 0 ? [...files.values()] : throwFileError(`${listPath} lists no file.`);
  const moreText =
    problems.length > maxProblemsShown ? ` ${problems.length - maxProblemsShown} more rows have problems.` : "";
  const hint = isEncodingGuessed ? encodingHint : "";
  const message = `Nothing was registered. Correct ${listPath}. ${problems.slice(0, maxProblemsShown).join(" ")}${moreText}${hint}`;
  throw new AttestryError("USAGE_FILE", message, { data: { path: listPath, problems } });
}

interface Columns extends Pick<Table, "rows"> {
  readonly fileColumn: number;
  readonly subjectColumn: number;
  readonly columnCount: number;
}

function parseColumnNames(columns: string | undefined): string[] | undefined {
  const names = columns?.split(",");
  if (names !== undefined && names.length !== 2)
    throw new AttestryError("USAGE", `--columns takes two names, as in "Scan,Case number", not "${columns}".`);
  return names;
}

async function readListTable(
  listPath: string,
  bytes: Uint8Array,
  wanted: readonly string[],
  encoding: string | undefined,
): Promise<Table> {
  const openDatabase = async (): Promise<never> => throwFileError(`${listPath} is a database. Export the list as CSV.`);
  try {
    return await readTableFile(bytes, { encoding, wanted, isExact: true, openDatabase });
  } catch (error) {
    if (!isAttestryError(error) || error.data["choice"] === undefined) throw error;
    return throwFileError(
      `${listPath} has several sheets or tables. Save the list alone, or name columns that only its sheet has, with --columns.`,
    );
  }
}

function findColumns(listPath: string, table: Table, requestedNames: readonly string[] = []): Columns {
  const [fileColumn = 0, subjectColumn = 0] = defaultColumnPatterns.map((pattern, index) => {
    const name = requestedNames[index];
    const matches = (column: string): boolean =>
      name === undefined ? pattern.test(tidyText(column)) : isSameName(column, name);
    if (table.columns.filter(matches).length === 1) return table.columns.findIndex(matches);
    const [first = "file", second = "record"] = requestedNames;
    return throwFileError(
      `${listPath} needs one column "${first}" and one column "${second}"; it has: ${table.columns.join(", ")}. Add a row with these names, or name yours: --columns "Scan,Case number"`,
    );
  });
  return { rows: table.rows, fileColumn, subjectColumn, columnCount: table.columns.length };
}

const splitTopLines = (bytes: Uint8Array): string[][] =>
  decodeLossyText(bytes.subarray(0, 65_536))
    .split(/[\r\n]/)
    .map((line) => line.split(/[,;\t|"]/));

/** A title may have been taken for the header. */
const listLines = ({ columns, rows }: Table): (readonly string[])[] => [columns, ...rows.map(({ cells }) => cells)];

/**
 * Finds the header: the first line with a recognized name for both the file column and the record number column. Lines
 * above it are titles. Returns the two names as they are spelled there.
 */
function findHeaderNames(lines: readonly (readonly string[])[]): string[] {
  for (const cells of lines) {
    const names = defaultColumnPatterns.flatMap((pattern) => cells.find((cell) => pattern.test(tidyText(cell))) ?? []);
    if (names.length === defaultColumnPatterns.length) return names;
  }
  return [];
}

function findFile(folder: string, cell: string): FoundFile {
  const name = cell.trim().replace(/^"(.*)"$/, "$1"); // Windows Explorer's "Copy as path" adds quotes
  if (name === "") throwFileError("It names no file.");
  const slashedName = name.replaceAll("\\", "/");
  const spellings = [name, cell, slashedName, slashedName.normalize("NFD"), ...spellingsOf(slashedName)];
  const paths = spellings.map((candidate) => (isAbsolute(candidate) ? candidate : join(folder, candidate)));
  const path =
    paths.find((candidate) => existsSync(candidate)) ?? throwFileError(`There is no file ${resolve(folder, name)}.`);
  if (!statSync(path).isFile()) throwFileError(`${path} is not a file.`);
  const relativePath = relative(folder, path);
  return {
    path,
    relativePath: /^\.\.[\\/]/.test(relativePath) || isAbsolute(relativePath) ? basename(path) : relativePath,
  };
}

function readSubject(cell: string): string {
  // Exports use this form to keep a spreadsheet from dropping leading zeros.
  const subject = tidyText(cell).replace(/^="(.*)"$/, "$1");
  if (subject === "") throwFileError("It has no record number.");
  if (/^\d([.,]\d+)?E\+\d+$|^#(N\/A|[A-Z/0]+[!?]|#+)$/i.test(subject))
    throwFileError(
      `A spreadsheet replaced the record number by ${subject}. Format the column as text, and enter it again.`,
    );
  if (subject.includes("\ufffd"))
    throwFileError("The record number has a damaged character. Check it, and the encoding.");
  checkText("the record number", subject);
  return subject;
}

function throwFileError(message: string): never {
  throw new AttestryError("USAGE_FILE", message);
}
