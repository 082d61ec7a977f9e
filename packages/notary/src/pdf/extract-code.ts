/**
 * The content of an extract's QR code: the address of its page, and after the "#" its main facts
 * (docs/format/paper.md).
 */
import { encodeHex } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { parseGeometry } from "@attestry/core/internal/outline";
import { counterDataFields, type Profile, parsePaper, removedValue } from "@attestry/core/internal/register";
import { type PaperFacts, type PaperRow, type PaperSection, sortByRank } from "@attestry/core/register";
import type { CertificateLanguage } from "./localization.ts";

/**
 * The capacity, in bytes, of a QR code of version 25 at error correction level M. A larger one would take too much of
 * the page.
 */
const maxQrBytes = 997;

/** @param base the notary's public address, without a slash at the end */
export function buildExtractLink(
  base: string,
  { register, number, version }: Pick<RegisterRecord, "register" | "number" | "version">,
  language: CertificateLanguage,
): string {
  const query = new URLSearchParams({ version: String(version), ...(language !== "en" && { lang: language }) });
  return `${base}/registers/${encodeURIComponent(register)}/extracts/${encodeURIComponent(number)}?${query}`;
}

/**
 * The address that a certificate, or the extract of a hidden record, prints. Nobody types signed facts, so it has the first
 * bytes of their hash instead. They tell this paper from a guessed record number.
 */
export function buildPrintedLink(link: string, fragment: string | undefined): string {
  return fragment === undefined ? link : `${link}&code=${encodeHex(parsePaper(fragment).digest.subarray(0, 6))}`;
}

/** How many bytes the QR code has left after `link` and its "#". */
export function remainingQrBytes(link: string): number {
  return maxQrBytes - Buffer.byteLength(link) - 1;
}

/** The GeoJSON in a field that holds a boundary. Undefined for other fields, and for a boundary in words. */
export function geometryOf({ name, value }: RegisterRecord["fields"][number]): object | undefined {
  const geometry = name === "outline" || name === "geometry" ? parseGeometry(value) : undefined;
  return typeof geometry === "object" && geometry !== null ? geometry : undefined;
}

/** The record's fields that people read. Those that the profile lists come first, in its order. */
export function sortPrintedFields(
  { fields }: Pick<RegisterRecord, "fields">,
  profile: Profile,
): RegisterRecord["fields"] {
  const names = Object.keys(profile.fields);
  const positionOf = (name: string): number => (names.includes(name) ? names.indexOf(name) : names.length);
  return fields
    .filter((field) => !counterDataFields.includes(field.name) && geometryOf(field) === undefined)
    .filter(({ value }) => value !== removedValue)
    .sort((a, b) => positionOf(a.name) - positionOf(b.name));
}

/** The facts for the QR code: only those that the extract prints as text, in the same order. */
export function paperFactsOf(record: RegisterRecord, profile: Profile, issuedAt: number): PaperFacts {
  const { register, number, version, state, holders, entries, parcels } = record;
  return {
    register,
    record: number,
    version,
    issuedAt,
    state,
    holders: sectionOf(holders.map(({ share, name }) => rowOf(share, name))),
    entries: sectionOf(
      sortByRank(entries).map(({ kind, name, amount, currency }) => rowOf(kind, name, amount, currency)),
    ),
    parcels: sectionOf(parcels.map((parcel) => rowOf(parcel.number, parcel.area, parcel.statedArea))),
    fields: sectionOf(sortPrintedFields(record, profile).map(({ name, value }) => rowOf(name, value))),
  };
}

function sectionOf(rows: readonly PaperRow[]): PaperSection {
  return { count: rows.length, rows };
}

function rowOf(...cells: readonly (string | number | undefined)[]): PaperRow {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== undefined) + 1).map((cell) => String(cell ?? ""));
}
