/** Reads a file of any kind as a table. The library for each kind is loaded on first use. */

import { chooseByName, detectFileKind, unsupportedArchiveError, unsupportedKindError } from "./files/file-kind.ts";
import type { OpenDatabase } from "./files/geopackage.ts";
import type { WorkbookOptions } from "./files/workbook.ts";
import { type ReadTableOptions, readTable, type Table } from "./read-table.ts";

export interface TableFileOptions extends ReadTableOptions, WorkbookOptions {
  /** The layer to read, if a GeoPackage or an archive has several. */
  readonly layer?: string | undefined;
  readonly openDatabase: OpenDatabase;
}

/** @throws USAGE, USAGE_FILE */
export async function readTableFile(bytes: Uint8Array, options: TableFileOptions, isUnpacked = false): Promise<Table> {
  switch (detectFileKind(bytes)) {
    case "text":
      return readTable(bytes, options);
    case "dbase":
      return (await import("./files/dbase.ts")).readDbase(bytes, options);
    case "geopackage":
      return (await import("./files/geopackage.ts")).readGeoPackage(bytes, options.openDatabase, options.layer);
    case "archive":
      return readArchivedTable(bytes, options, isUnpacked);
  }
}

/**
 * The extensions to look for in an archive, in order of preference. Text files come last, because next to a map they
 * usually only describe it.
 */
const extensionsByPreference = [/\.(shp|gpkg|geojson)$/i, /\.(xlsx|csv|tsv|dbf)$/i, /\.(json|txt)$/i];

async function readArchivedTable(bytes: Uint8Array, options: TableFileOptions, isUnpacked: boolean): Promise<Table> {
  const archive = (await import("./files/zip-archive.ts")).openZipArchive(bytes);
  if (archive.fileNames.includes("xl/workbook.xml"))
    return (await import("./files/workbook.ts")).readWorkbook(archive, options);
  if (isUnpacked) throw unsupportedKindError("an archive within an archive", "unpack-outer");
  const paths = extensionsByPreference
    .map((extension) => archive.fileNames.filter((name) => extension.test(name)))
    .find(({ length }) => length);
  if (paths === undefined) throw unsupportedArchiveError(archive.fileNames);
  const baseNames = paths.map((path) => path.replace(/^.*\/|\.\w+$/g, ""));
  const layers = new Set(baseNames).size === paths.length ? baseNames : paths;
  const path = paths[paths.length === 1 ? 0 : layers.indexOf(chooseByName("layer", layers, options.layer))] as string;
  if (/\.shp$/i.test(path))
    return (await import("./files/shapefile.ts")).readShapefile(archive, path, options.encoding);
  const innerOptions = paths.length === 1 ? options : { ...options, layer: undefined };
  return readTableFile(archive.unpack([path])[path] as Uint8Array, innerOptions, true);
}
