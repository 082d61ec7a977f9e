/** Detects a file's type from its first bytes, so that the error for an unsupported file can name its type. */
import { AttestryError } from "@attestry/core";

export type FileKind = "archive" | "geopackage" | "dbase" | "text";

const saveTable = "Save the table as a workbook (.xlsx) or as CSV.";
const saveMap = "Save the layer as a GeoPackage, a zipped shapefile or GeoJSON; QGIS and ogr2ogr can.";
const unpack = "Unpack it, and import the table that is in it.";
const askForTable = "Ask for the table that it was made from.";

/** Unsupported file types: a pattern for their first bytes (one character per byte), a name, and advice. */
const others: readonly (readonly [begins: RegExp, what: string, cure: string])[] = [
  [/^\0\0\x27\x0a/, "one part of a shapefile", "Put its .shp, .dbf, .prj and .cpg files into one ZIP archive."],
  [/^\xd0\xcf\x11\xe0/, "an older Office file (.xls, .doc), or a workbook with a password", saveTable],
  [/^\0\x01\0\0Standard (Jet|ACE) DB/, "an Access database", saveTable],
  [/^%PDF-/, "a PDF document", askForTable],
  [/^\{\\rtf/, "a text document (RTF)", askForTable],
  [/^(\x89PNG|\xff\xd8\xff|GIF8[79]a|II\*\0|MM\0\*)/, "a picture", askForTable],
  [/^\x1f\x8b/, "a gzip archive", unpack],
  [/^7z\xbc\xaf/, "a 7-Zip archive", unpack],
  [/^Rar!\x1a/, "a RAR archive", unpack],
  [/^.{257}ustar/s, "a tar archive", unpack],
  [/^PAR1[^ -~]/, "a Parquet file", saveMap],
  [/^fgb\x03/, "a FlatGeobuf file", saveMap],
  [/^(AC10\d\d\0|\s*0\r?\nSECTION\r?\n)/, "a CAD drawing (DWG, DXF)", saveMap],
  [/^(\xef\xbb\xbf)?\s*<.*<kml\b/s, "a KML map", saveMap],
  [/^(\xef\xbb\xbf)?\s*<.*opengis\.net\/gml/s, "a GML map", saveMap],
  [/^(\xef\xbb\xbf)?\s*<(!doctype html|html)\b/i, "a web page", saveTable],
  [/^(\xef\xbb\xbf)?\s*<(\?xml|\w+[^>]* xmlns)/, "an XML document", saveTable],
];

/** @throws USAGE_FILE for a kind that cannot be imported */
export function kindOf(bytes: Uint8Array): FileKind {
  const start = String.fromCharCode(...bytes.subarray(0, 2000));
  if (/^PK(\x03\x04|\x05\x06)/.test(start)) return "archive";
  if (start.startsWith("SQLite format 3\0")) return "geopackage";
  if (/^[\x03\x04\x30\x31\x83\x8b\xf5].[\0-\x0c][\0-\x1f]/s.test(start)) return "dbase"; // a version, then a date
  const [, what, cure] = others.find(([begins]) => begins.test(start)) ?? [];
  if (what !== undefined) throw unreadKind(what, cure);
  if (/[\x01-\x08]/.test(start) && /\0\0\0/.test(start)) throw unreadKind("neither a table nor a map", readable);
  return "text";
}

const readable = "CSV, workbooks (.xlsx), GeoJSON, zipped shapefiles and GeoPackage can be imported.";

/** The error for an archive in which nothing can be imported. */
export function unreadArchive(names: readonly string[]): AttestryError {
  const has = (name: RegExp): boolean => names.some((one) => name.test(one));
  if (has(/\.gdbtable$/i)) return unreadKind("an Esri file geodatabase", saveMap);
  if (has(/\.kml$/i)) return unreadKind("a KMZ map", saveMap);
  if (has(/\.gml$/i)) return unreadKind("a zipped GML map", saveMap);
  if (has(/^content\.xml$/)) return unreadKind("an OpenDocument file (.ods, .odt)", saveTable);
  if (has(/^xl\/workbook\.bin$/)) return unreadKind("a binary workbook (.xlsb)", saveTable);
  if (has(/^word\/document\.xml$/)) return unreadKind("a Word document", askForTable);
  return unreadKind(`an archive of ${names.slice(0, 5).join(", ") || "nothing"}`, readable);
}

export function unreadKind(what: string, cure: string = saveMap): AttestryError {
  return new AttestryError("USAGE_FILE", `This is ${what}. ${cure}`);
}

/** The error for a truncated or damaged file. @param what the kind of file, such as "workbook" */
export function damaged(what: string, cause?: unknown): AttestryError {
  return new AttestryError("USAGE_FILE", `The ${what} is truncated or damaged. Copy or save it again.`, { cause });
}

/**
 * The sheet or layer that the user named, or else the file's only one.
 * @throws USAGE, whose data has the `choice` ("sheet" or "layer") and the `names` to choose from
 */
export function chooseOne(what: "sheet" | "layer", names: readonly string[], named: string | undefined): string {
  const [first, ...more] = names.filter((name) => named === undefined || name.toLowerCase() === named.toLowerCase());
  if (first !== undefined && more.length === 0) return first;
  const problem = named === undefined ? `several ${what}s` : `no ${what} "${named}"`;
  throw new AttestryError("USAGE", `The file has ${problem}. Choose one with --${what}: ${names.join(", ")}.`, {
    data: { choice: what, names },
  });
}
