/** A sample night, which never leaves the browser: the start of each table, and the names of the other files. */
import {
  type BadRow,
  createFileMatcher,
  createMemorySpool,
  decodeSample,
  type ExportedRecord,
  type FeedMapping,
  findTableFiles,
  readExport,
  sortNaturally,
} from "@attestry/intake/feed";
import { pathOf } from "../../../../parts/dropped-files.ts";

export interface SampleFile {
  /** Below the export's folder. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** Whether the file is longer than `bytes`. */
  readonly isCut: boolean;
}

export interface SampleNight {
  readonly tables: readonly SampleFile[];
  readonly files: readonly string[];
}

export interface SamplePreview {
  readonly records: readonly (ExportedRecord & { readonly files: readonly string[] })[];
  readonly badRows: readonly BadRow[];
  readonly tableNames: readonly string[];
}

const maxSampleBytes = 256 * 1024;
/** An export with more text files than this has one for each document. */
const maxTables = 20;
const tablePattern = /\.(csv|tsv|psv|txt|tab|dat|idx|asc|exp)$/i;

/**
 * Adds the files to the earlier sample. If one folder holds them all, tables included, it is taken for the night's
 * folder, and its name is left out of the paths.
 */
export async function addToSample(earlier: SampleNight, chosen: readonly File[]): Promise<SampleNight> {
  const paths = chosen.map((file) => file.webkitRelativePath || pathOf(file));
  const folder = `${paths[0]?.split("/")[0]}/`;
  const isWholeNight = paths.every((path) => path.startsWith(folder)) && paths.some((path) => tablePattern.test(path));
  const named = chosen.map((file, index) => ({
    file,
    path: paths[index]?.slice(isWholeNight ? folder.length : 0) ?? "",
  }));
  const depthOf = ({ path }: { path: string }): number => path.split("/").length;
  const tableFiles = named
    .filter(({ path }) => tablePattern.test(path))
    .sort((a, b) => depthOf(a) - depthOf(b))
    .slice(0, maxTables);
  const tables = await Array.fromAsync(tableFiles, async ({ file, path }) => ({
    path,
    bytes: new Uint8Array(await file.slice(0, maxSampleBytes).arrayBuffer()),
    isCut: file.size > maxSampleBytes,
  }));
  const kept = isWholeNight ? { tables: [], files: [] } : earlier;
  return {
    tables: [...kept.tables.filter(({ path }) => !tables.some((table) => table.path === path)), ...tables],
    files: sortNaturally([
      ...new Set([...kept.files, ...named.flatMap((each) => (tableFiles.includes(each) ? [] : each.path))]),
    ]),
  };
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
    for (let high = sorted.length; low < high; ) {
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
  const files = findTableFiles(
    mapping,
    night.tables.map(({ path }) => path),
  );
  async function* read(path: string): AsyncGenerator<Uint8Array> {
    for (const table of night.tables)
      if (table.path === path) yield new TextEncoder().encode(decodeSample(table.bytes, mapping.encoding, table.isCut));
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
