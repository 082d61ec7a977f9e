/** A sample night, which never leaves the browser: the start of each table, and the names of the other files. */
import {
  type BadRow,
  createFileMatcher,
  createMemorySpool,
  decodeSample,
  type ExportedRecord,
  type FeedMapping,
  findTableFiles,
  inspectFile,
  type NamedFile,
  readExport,
  type SampleSheet,
  sortNaturally,
  type TableFaultCode,
} from "@attestry/intake/feed";
import { pathOf } from "@attestry/portal/internal/dropped-files";

export interface SampleFile {
  /** Below the export's folder. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** Whether the file is longer than `bytes`. */
  readonly isCut: boolean;
  readonly whole: Blob;
  /** Set unless the file is text. Then `bytes` is empty. */
  readonly sheets?: readonly SampleSheet[];
}

export interface SampleNight {
  readonly tables: readonly SampleFile[];
  readonly files: readonly string[];
  /** The files that may have been meant as tables, and cannot be read. */
  readonly faults?: readonly { readonly path: string; readonly fault: TableFaultCode }[];
}

export interface SamplePreview {
  readonly records: readonly (ExportedRecord & { readonly files: readonly string[] })[];
  readonly badRows: readonly BadRow[];
  readonly tableNames: readonly string[];
}

const maxSampleBytes = 256 * 1024;
/** An export with more text files than this has one for each document. */
const maxTables = 20;
const maxInspectedFiles = 200;
/** Such files are not opened. Any other may be a table, since offices end their tables' names as they like. */
const documentPattern = /\.(tiff?|pdf|jpe?g|png|gif|bmp|jp2|mp[34]|mov|avi|mkv|wav|m4[av]|json)$|(^|\/)\.[^/]*$/i;

const depthOf = ({ path }: NamedFile): number => path.split("/").length;

async function readNight(named: readonly NamedFile[], opensArchives = true): Promise<Required<SampleNight>> {
  const tables: SampleFile[] = [];
  const faults: Required<SampleNight>["faults"][number][] = [];
  const files: string[][] = [];
  const opened = new Set<NamedFile>();
  const candidates = named.filter(({ path }) => !documentPattern.test(path)).sort((a, b) => depthOf(a) - depthOf(b));
  for (const file of candidates.slice(0, maxInspectedFiles)) {
    if (tables.length >= maxTables && !/\.zip$/i.test(file.path)) continue;
    const { path } = file;
    const content = await inspectFile(file);
    if (content.kind === "other") faults.push({ path, fault: content.fault });
    else if (content.kind !== "archive") {
      const whole = file.open();
      const start = whole.slice(0, content.kind === "text" ? maxSampleBytes : 0);
      const bytes = new Uint8Array(await start.arrayBuffer());
      if (content.kind === "sheets") tables.push({ path, bytes, isCut: false, whole, sheets: content.sheets });
      else if (whole.size > 0) tables.push({ path, bytes, isCut: whole.size > maxSampleBytes, whole });
      else continue;
      opened.add(file);
    } else if (opensArchives) {
      const inner = await readNight(content.members, false);
      tables.push(...inner.tables);
      faults.push(...inner.faults);
      files.push([...inner.files]);
      opened.add(file);
    }
  }
  return { tables, faults, files: [...files.flat(), ...named.flatMap((file) => (opened.has(file) ? [] : file.path))] };
}

/**
 * Adds the files to the earlier sample. If one folder holds them all, tables included, it is taken for the night's
 * folder, and its name is left out of the paths.
 */
export async function addToSample(earlier: SampleNight, chosen: readonly File[]): Promise<SampleNight> {
  const named = chosen.map((file) => ({ path: file.webkitRelativePath || pathOf(file), open: () => file }));
  const { tables, files, faults } = await readNight(named);
  const folder = `${named[0]?.path.split("/")[0]}/`;
  if (tables.length > 0 && named.every(({ path }) => path.startsWith(folder))) {
    const shorten = <Named extends { readonly path: string }>(each: Named): Named => ({
      ...each,
      path: each.path.slice(folder.length),
    });
    const shortFiles = sortNaturally(files.map((path) => path.slice(folder.length)));
    return { tables: tables.map(shorten), files: shortFiles, faults: faults.map(shorten) };
  }
  return {
    tables: [...earlier.tables.filter(({ path }) => !tables.some((table) => table.path === path)), ...tables],
    files: sortNaturally([...new Set([...earlier.files, ...files])]),
    faults,
  };
}

/** Safari cannot iterate over a stream. */
export async function* readChunks(blob: Blob): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < blob.size; offset += maxSampleBytes)
    yield new Uint8Array(await blob.slice(offset, offset + maxSampleBytes).arrayBuffer());
}

/** Looks only at the files that share the pattern's start, since a night may have very many. */
function createFileFinder(files: readonly string[]): (pattern: string) => string[] {
  const sorted = files.map((path) => ({ path, key: path.toLowerCase() })).sort((a, b) => (a.key < b.key ? -1 : 1));
  return (pattern) => {
    const start = pattern
      .toLowerCase()
      .replaceAll("\\", "/")
      .replace(/^\.\/|\*.*/gs, "");
    let low = 0;
    for (let high = sorted.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((sorted[middle]?.key ?? "") < start) low = middle + 1;
      else high = middle;
    }
    const candidates = sorted.slice(low, low + 500).flatMap(({ path, key }) => (key.startsWith(start) ? path : []));
    return sortNaturally(candidates.filter(createFileMatcher(pattern)));
  };
}

/** Reads the sample as a night would. @throws USAGE_FILE if a table lacks a column */
export async function previewSample(mapping: FeedMapping, night: SampleNight): Promise<SamplePreview> {
  const paths = night.tables.map(({ path }) => path);
  // A folder may hold the dated tables of several nights, which must not be mixed.
  const files = findTableFiles(mapping, paths).map((matches) => matches.slice(0, 1));
  async function* read(path: string): AsyncGenerator<Uint8Array> {
    const { sheets, whole, bytes, isCut } = night.tables[paths.indexOf(path)] as SampleFile;
    if (sheets !== undefined) yield* readChunks(whole);
    else yield new TextEncoder().encode(decodeSample(bytes, mapping.encoding, isCut));
  }
  const results = await Array.fromAsync(
    readExport({ ...mapping, encoding: "utf-8" }, { files, read }, createMemorySpool()),
  );
  const findFiles = createFileFinder(night.files);
  // A row's document may lie beyond the end of the sample.
  const isCut = night.tables.some((table) => table.isCut);
  return {
    records: results.flatMap((each) =>
      "record" in each ? { ...each, files: each.filePatterns.flatMap(findFiles) } : [],
    ),
    badRows: results.flatMap((each) => ("code" in each && !(isCut && each.code === "no_document") ? each : [])),
    tableNames: mapping.tables.map(({ file }, index) => files[index]?.[0] ?? file),
  };
}
