/** The names in a ZIP archive: each member has one path, and no two share it (docs/format/archives.md#names). */
import { encodeUtf8, equalBytes } from "../bytes.ts";
import { decodeCp437, decodeInEachCodePage } from "./code-pages.ts";
import { ambiguousArchiveError } from "./container-refusal.ts";

export interface MemberName {
  /** With "/" between its parts. A folder's ends in "/", or is empty for the archive's top. */
  readonly path: string;
  /** The paths that other programs may give the member: they ignore the Unicode path field, or assume a code page. */
  readonly aliases: readonly string[];
}

/**
 * @param isUtf8 whether the header's flag says so. macOS and Info-ZIP write UTF-8 without it.
 * @param unicodePath the name in the Unicode path field (PKWARE APPNOTE §4.6.9)
 * @throws USAGE_FILE
 */
export function parseMemberName(name: Uint8Array, isUtf8: boolean, unicodePath: Uint8Array | undefined): MemberName {
  const utf8Name = tryDecodeUtf8(name);
  const unicodeName = unicodePath && tryDecodeUtf8(unicodePath);
  if ((isUtf8 && utf8Name === undefined) || (unicodePath !== undefined && unicodeName === undefined))
    throw ambiguousArchiveError("a name is marked as UTF-8, and is not");
  const headerName = utf8Name ?? decodeCp437(name);
  if (unicodeName !== undefined && !isSameName(isUtf8 ? [headerName] : readingsOf(name, headerName), unicodeName))
    throw ambiguousArchiveError(`one file has two names, ${quote(headerName)} and ${quote(unicodeName)}`);
  const aliases = isUtf8 ? [headerName] : [headerName, decodeCp437(name)];
  return { path: toPath(unicodeName ?? headerName), aliases: aliases.map(withSlashes) };
}

function* readingsOf(name: Uint8Array, headerName: string): Generator<string> {
  yield headerName;
  yield* decodeInEachCodePage(name);
}

function tryDecodeUtf8(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
  return equalBytes(encodeUtf8(text), bytes) ? text : undefined;
}

function isSameName(readings: Iterable<string>, unicodeName: string): boolean {
  const wanted = withSlashes(unicodeName).normalize("NFC").split("");
  for (const reading of readings) {
    const found = withSlashes(reading).normalize("NFC");
    if (found.length === wanted.length && wanted.every((character, index) => standsFor(found.charAt(index), character)))
      return true;
  }
  return false;
}

/** For a character that its code page lacks, Windows writes a sign such as "_", or "L" for "Ł". */
function standsFor(written: string, character: string): boolean {
  if (written === character) return true;
  if (character <= "\x7f") return false;
  return /[_?'"-]/.test(written) || (/[a-z]/i.test(written) && /\p{Script=Latin}/u.test(character));
}

/** PowerShell 5 writes backslashes, and bsdtar begins with "./". */
function withSlashes(name: string): string {
  return name.replaceAll("\\", "/").replace(/^\.\//, "");
}

/** @throws USAGE_FILE for a name that programs repair in different ways */
function toPath(name: string): string {
  const path = withSlashes(name);
  // bsdtar and Dropbox list the archive's top as a folder.
  if (name === "./" || name === "/") return "";
  // Finder keeps a folder's picture in a file called "Icon" and a carriage return.
  if (/[\p{Cc}\ufeff]/u.test(path.replace(/(^|\/)(\._)?Icon\r$/, "")))
    throw ambiguousArchiveError(`the name ${quote(name)} has a control character`);
  const parts = path.replace(/\/$/, "").split("/");
  if (/^[a-z]:/i.test(path) || parts.some((part) => /^[. ]*$/.test(part)))
    throw ambiguousArchiveError(`the name ${quote(name)} is not a plain path inside the archive`);
  return path;
}

/** @throws USAGE_FILE if two members would be unpacked to one place, on any common system */
export function checkDistinctNames(names: readonly MemberName[]): void {
  const places = names.flatMap((name) =>
    [...new Set([name.path, ...name.aliases].map(placeOf))].map((place) => ({ name, place })),
  );
  // In this order, whatever lies in a folder directly follows a file of that folder's name.
  places.sort((a, b) => Number(a.place > b.place) - Number(a.place < b.place));
  for (const [index, { name, place }] of places.entries()) {
    const next = places[index + 1];
    if (next === undefined || isFolderPath(name.path)) continue;
    if (next.place === place || next.place.startsWith(`${place}\0`))
      throw ambiguousArchiveError(`${quote(name.path)} and ${quote(next.name.path)} can be unpacked to one place`);
  }
}

export function isFolderPath(path: string): boolean {
  return path === "" || path.endsWith("/");
}

/** Windows and macOS ignore case. Windows also drops dots and spaces at the end, and cannot store some signs. */
function placeOf(path: string): string {
  const folded = path.normalize("NFD").toUpperCase().toLowerCase();
  const parts = folded.replaceAll(/[:*?"<>|]/g, "_").split("/");
  return parts.map((part) => part.replace(/(?<![. \r])[. \r]+$/, "")).join("\0");
}

function quote(name: string): string {
  return JSON.stringify(name.slice(0, 200));
}
