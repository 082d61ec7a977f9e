/** The first part of a night: reads and hashes the whole export, and sets aside what may need a change. It changes nothing. */
import { createHash } from "node:crypto";
import { AttestryError } from "@attestry/core";
import type { OldRecord } from "@attestry/core/client";
import {
  type BadRow,
  type ExportedRecord,
  listValueColumns,
  readExport,
  type TableFaultCode,
} from "@attestry/intake/feed";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { ExportFile, MappedParts } from "../model/feed-target.ts";
import type { SourceFile, Unread } from "../sources/export-source.ts";
import type { Waiting } from "../sources/find-exports.ts";
import { preferOrdinary } from "../sources/table-sets.ts";
import type { HeldRow } from "../store/refusal-list.ts";
import { markImageless } from "./fingerprint-cache.ts";
import type { LateRow } from "./late-files.ts";
import { type Candidate, createRemoval, type NightContext, readChecked, refuse } from "./night-context.ts";
import { maxListedRows } from "./night-refusals.ts";
import { type ExportTables, findTables, lacksNames, listFiles, mayHide } from "./survey-files.ts";

export interface SurveyRequest {
  /** The tables of a dated set. If it is empty, the night only looks for late files. Default: all. */
  readonly tablePaths?: readonly string[] | undefined;
  /** A night has taken these tables, merged with others. So only missing and `unmerged` records count. */
  readonly addsOnly?: boolean | undefined;
  /** With `addsOnly`: the numbers that were refused then, so that these tables still have their news. */
  readonly unmerged: ReadonlySet<string>;
  readonly heldRows: readonly HeldRow[];
  /** From `readFlagged`. */
  readonly flagged: ReadonlySet<string> | undefined;
  /** Whether an earlier night's row has named that archive as its file. */
  wasOwnFile(archive: Unread): boolean;
}

export interface Survey extends Pick<ExportTables, "exportedAtMs" | "completeAtMs"> {
  /** A keyed hash of the tables, and of the files that they name. */
  readonly digest: string;
  /** A keyed hash of the tables alone. */
  readonly tablesDigest: string;
  /** When any of its files last changed, in milliseconds of Unix time. */
  readonly changedAtMs: number;
  /** How many of its records the scratch does not list as followed. At most that many are new. */
  readonly unknownCount: number;
  /** Whether a row must come with its record's files. */
  readonly repeatsFiles: boolean;
  /** The numbers of the records whose correction flag is set after this export. */
  readonly flagged: ReadonlySet<string>;
  /** Set if a table does not fit the mapping. Nothing was set aside then. */
  readonly missingColumn?: { readonly file: string; readonly column: string };
  /** Set if a file is no table that can be read. Nothing was set aside then either. */
  readonly unreadableTable?: { readonly file: string; readonly code: TableFaultCode };
  /** The folders and archives that were passed over, except those archives that are a record's file. */
  readonly unread: readonly Unread[];
  /** Those of them that may hold a table, or a file that a row lacks. */
  readonly hiding: readonly Unread[];
  /** The archives that were passed over, and that are a record's file or lie within one. */
  readonly ownArchives: readonly Unread[];
  readonly lateRows: readonly LateRow[];
  /** In a feed of changes, the first rows that lack a file. */
  readonly rowsWithoutFiles: readonly Omit<HeldRow, "since">[];
}

/** How many files or records pass between two looks at the clock. */
const yieldInterval = 64;
const comparedAtOnce = 500;
const maxUnread = 100;
/** If the settings do not say, two exports in a row that omit more files than this have only the new files. */
const maxOmitted = 20;

/** The order of rows does not count. */
function encodeRecord({
  number,
  state,
  holders,
  parcels = [],
  entries = [],
  fields = {},
  refers = [],
}: OldRecord): string {
  const lists = [
    holders.map(({ name, share }) => `${share.join("/")}\t${name}`),
    parcels.map((parcel) => parcel.number),
    entries.map(({ kind, name }) => `${kind}\t${name}`),
    Object.entries(fields).map(([name, value]) => `${name}\t${value}`),
    [...refers],
  ];
  return JSON.stringify([number, state, ...lists.map((list) => list.sort())]);
}

export async function surveyExport(context: NightContext, request: SurveyRequest): Promise<Survey | Waiting> {
  const { definition, target, source, scratch, tally, refusals, hashText, signal } = context;
  const { mapping } = definition;
  const mappedFields = mapping.tables.flatMap(({ fields = {} }) => Object.keys(fields));
  const isMapped = (part: keyof MappedParts): boolean => mapping.tables.some((table) => table[part]?.length);
  const mappedParts = { holders: isMapped("holders"), parcels: isMapped("parcels"), refers: isMapped("refers") };
  const mappedPaths = await listFiles(context);
  const passedOver = source.listUnread().filter((item) => !request.wasOwnFile(item));
  const unread = new Map(passedOver.map((item) => [item.path, item]));
  const unreadByArchive = Map.groupBy(unread.values(), ({ path }) => source.findArchive(path));
  const hiding = new Set<Unread>();
  const rowsWithoutFiles: Omit<HeldRow, "since">[] = [];
  const digest = createHash("sha256");
  let changedAtMs = 0;
  let count = 0;
  let unknownCount = 0;
  let hasRepeatedFile = false;
  let omittedCount = 0;
  const flagged = new Set(request.flagged);
  // A flag without a column is the agency's choice that every change is a correction.
  const canClearFlags = mapping.tables.some(({ correction }) => listValueColumns(correction).length > 0);
  const expectsFiles = (): boolean =>
    definition.repeatsFiles ?? (mapping.scope === "full" && omittedCount <= maxOmitted);

  async function describe(path: string): Promise<SourceFile | undefined> {
    const file = await source.describe(path);
    changedAtMs = Math.max(changedAtMs, file?.changedAtMs ?? 0);
    digest.update(file?.sha256 ?? "");
    // An archive that is a record's file need not be opened, nor need those within it.
    for (const own of unreadByArchive.get(path) ?? []) unread.delete(own.path);
    unread.delete(path);
    return file;
  }

  function noteHiding(patterns: readonly string[]): void {
    for (const item of unread.values().take(maxUnread))
      if (patterns.some((pattern) => mayHide(item, pattern))) hiding.add(item);
  }

  /** `files` is undefined if one of them cannot be read. */
  async function findFiles(patterns: readonly string[]): Promise<{ files?: ExportFile[]; lacksFile: boolean }> {
    const paths = patterns.map((pattern) => preferOrdinary(scratch.findFiles(pattern), source.findArchive));
    const lacksFile = paths.some(({ length }) => length === 0);
    const files: ExportFile[] = [];
    for (const path of paths.flat()) {
      const file = await describe(path);
      if (file === undefined) return { lacksFile };
      files.push({ path, size: file.size, sha256: file.sha256 });
    }
    return { files, lacksFile };
  }

  function toReading(record: OldRecord, files: readonly ExportFile[] = []): Pick<Candidate, "item" | "fingerprint"> {
    const emptyFields = mappedFields.filter((field) => record.fields?.[field] === undefined);
    const fingerprint = hashText(encodeRecord(record));
    return {
      item: { record, emptyFields, mappedParts, files, isRemoved: false, fingerprint },
      fingerprint: hashText(fingerprint + files.map(({ sha256 }) => sha256).join()).slice(0, 32),
    };
  }

  /** Undefined if it is refused, since one of its files cannot be read. */
  async function toCandidate(exported: ExportedRecord): Promise<Candidate | undefined> {
    const { record, row, isCorrection, filePatterns, doubt, formerRecord, keepsCommonText } = exported;
    const { files, lacksFile } = await findFiles(filePatterns);
    // A row of totals has no file.
    const isDoubtful = doubt !== undefined && (doubt.code !== "not_record" || files?.length === 0);
    const candidate = {
      ...toReading(record, files),
      row,
      // A flag excuses one change, and then nothing until it has been cleared.
      isCorrection: isCorrection && request.flagged?.has(record.number) === false,
      lacksFile,
      ...(isDoubtful && { doubt: doubt.code }),
      ...(formerRecord && { former: { ...toReading(formerRecord, files), keepsCommonText } }),
    };
    if (lacksFile && hiding.size < unread.size) noteHiding(filePatterns);
    // A full disk leaves empty files.
    const awaitsFile = lacksFile || files === undefined || files.some(({ size }) => size === 0);
    if (awaitsFile && !isDoubtful && mapping.scope === "changes" && rowsWithoutFiles.length < maxListedRows)
      rowsWithoutFiles.push({ item: { ...candidate.item, files: [] }, filePatterns });
    if (files !== undefined) return candidate;
    refuse(context, candidate, { code: "file_unreadable" });
    return undefined;
  }

  async function refuseBadRow(badRow: BadRow, tablesDigest: string): Promise<void> {
    const { number, column, content, code, table, row, filePatterns = [] } = badRow;
    if (number !== undefined) {
      scratch.markSeen(number);
      scratch.forgetFingerprint(number);
    }
    const refusal = { code, table, row, ...(column && { column }) };
    tally.add({ outcome: "refused", ...(number && { number }), refusal });
    // A dismissal must not cover a file that is swapped later.
    const { files = [] } = await findFiles(filePatterns);
    const hashes = files.map(({ sha256 }) => sha256).join();
    refusals.addRow(number, refusal, (content ?? `${tablesDigest} ${table} ${row}`) + hashes);
  }

  /** Sets candidates aside whose fate depends on whether their records are new. */
  async function sortByExistence(candidates: readonly Candidate[], areNamesMissing: boolean): Promise<void> {
    const comparisons = await target.compare(candidates.map(({ item }) => item));
    for (const [index, candidate] of candidates.entries()) {
      const { kind } = comparisons[index] ?? {};
      const { record, isRemoved } = candidate.item;
      if (kind === "absent" && areNamesMissing && !isRemoved) refuse(context, candidate, { code: "no_names" });
      else if (kind === "different" && request.addsOnly && !request.unmerged.has(record.number))
        tally.add({ outcome: "outdated", number: record.number });
      else scratch.push("candidates", candidate);
    }
  }

  function noteFlag({ record, isCorrection }: ExportedRecord): void {
    if (isCorrection && canClearFlags) flagged.add(record.number);
    else flagged.delete(record.number);
  }

  /** Returns whether the row is unchanged, and counts the signs that exports repeat or omit old files. */
  function compareWithCache({ fingerprint, item }: Candidate, knownFingerprint: string | undefined): boolean {
    if (knownFingerprint === fingerprint) {
      hasRepeatedFile ||= item.files.length > 0;
      return true;
    }
    if (knownFingerprint !== markImageless(fingerprint)) return false;
    omittedCount += 1;
    return !expectsFiles();
  }

  async function readRows(found: ExportTables, tablesDigest: string): Promise<void> {
    const read = (path: string) => readChecked(source, found.tables.get(path) as SourceFile);
    const areNamesMissing = await lacksNames(context, found);
    const unsorted: Candidate[] = [];
    let repeatCount = 0;
    const results = readExport(mapping, { files: found.tableFiles, read }, scratch.spool, { keepsDoubtful: true });
    for await (const result of results) {
      if (++count % yieldInterval === 0) await yieldToRequests();
      signal.throwIfAborted();
      context.progress?.read(count);
      if ("code" in result) {
        await refuseBadRow(result, tablesDigest);
        continue;
      }
      repeatCount += result.repeatCount ?? 0;
      const { number } = result.record;
      const isFirst = scratch.markSeen(number);
      const knownFingerprint = scratch.readFingerprint(number);
      if (knownFingerprint === undefined) unknownCount += 1;
      const candidate = result.isDeleted ? createRemoval(context, number, result.row) : await toCandidate(result);
      if (candidate === undefined) continue;

      noteFlag(result);
      const isUnchanged = compareWithCache(candidate, knownFingerprint);
      if (isFirst && isUnchanged) tally.counts.unchanged += 1;
      else if (!areNamesMissing && !request.addsOnly) scratch.push("candidates", candidate);
      else if (unsorted.push(candidate) === comparedAtOnce) await sortByExistence(unsorted.splice(0), areNamesMissing);
    }
    if (unsorted.length > 0) await sortByExistence(unsorted, areNamesMissing);
    // The parts of one export share at most one record at each cut. An earlier export would hide what has vanished.
    const [firstFiles = []] = found.tableFiles;
    if (mapping.scope === "full" && repeatCount >= firstFiles.length)
      refusals.addProblem("export_merged", "", { content: firstFiles.length });
  }

  async function findLateRows(): Promise<LateRow[]> {
    const lateRows: LateRow[] = [];
    for (const held of request.heldRows) {
      if (++count % yieldInterval === 0) await yieldToRequests();
      if (held.filePatterns.some((pattern) => scratch.findFiles(pattern).length === 0)) continue;
      const { files } = await findFiles(held.filePatterns);
      const filesHash = hashText(JSON.stringify(files ?? []));
      if (files !== undefined && filesHash !== held.refusedFiles) lateRows.push({ held, files, filesHash });
    }
    return lateRows;
  }

  const { tablePaths = mappedPaths } = request;
  const found = request.tablePaths?.length === 0 ? undefined : await findTables(context, tablePaths, describe);
  if (found !== undefined && "code" in found) return found;
  const tablesDigest = hashText(digest.copy().digest("hex"));
  noteHiding(mapping.tables.map(({ file }) => file));
  const finish = (lateRows: readonly LateRow[]): Survey => ({
    digest: hashText(digest.digest("hex")),
    tablesDigest,
    exportedAtMs: found?.exportedAtMs ?? 0,
    completeAtMs: found?.completeAtMs ?? 0,
    changedAtMs,
    unknownCount,
    repeatsFiles: definition.repeatsFiles ?? (hasRepeatedFile && expectsFiles()),
    flagged,
    unread: [...unread.values().take(maxUnread)],
    hiding: [...hiding].filter(({ path }) => unread.has(path)),
    ownArchives: passedOver.filter(({ path }) => !unread.has(path)),
    lateRows,
    rowsWithoutFiles,
  });
  try {
    if (found !== undefined) await readRows(found, tablesDigest);
  } catch (error) {
    if (!(error instanceof AttestryError) || error.code !== "USAGE_FILE") throw error;
    const { file, column, fault } = error.data ?? {};
    if (typeof file === "string" && fault !== undefined)
      return { ...finish([]), unreadableTable: { file, code: fault as TableFaultCode } };
    if (typeof file !== "string" || typeof column !== "string") return { name: source.name, code: "changing" };
    return { ...finish([]), missingColumn: { file, column } };
  }
  return finish(await findLateRows());
}
