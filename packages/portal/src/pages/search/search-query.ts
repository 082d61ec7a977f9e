/** The search parameters in the page's address, so that Back and a reload keep the search. */
import { endOfDay, startOfDay } from "@attestry/core/internal/time-zone";
import { timeZone } from "../../office.ts";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";

/** The search form's fields as the user typed them; a field that was not filled in is empty. */
export interface SearchFields {
  /** What was typed into the search box. */
  readonly q: string;
  /** The only group of results to show. */
  readonly in: string;
  readonly issuer: string;
  /** Hexadecimal. */
  readonly hash: string;
  /** The first and the last day, like 2026-11-22. */
  readonly from: string;
  readonly to: string;
  /** "yes" lists custody events too. */
  readonly custody: string;
  /** "yes" lists the notary's other events too. */
  readonly housekeeping: string;
}

const fieldNames = ["q", "in", "issuer", "hash", "from", "to", "custody", "housekeeping"] as const;
const pageSize = 20;

export function readFields(query: URLSearchParams): SearchFields {
  const fields = Object.fromEntries(fieldNames.map((name) => [name, query.get(name)?.trim() ?? ""]));
  // Links in printed QR codes may have the record number in `subject`.
  return {
    ...(fields as Record<keyof SearchFields, string>),
    q: (query.get("q") ?? query.get("subject") ?? "").trim(),
  };
}

/** Whether the search has a filter that only the log knows. */
export function hasLogFilter({ issuer, hash, from, to, custody, housekeeping }: SearchFields): boolean {
  return [issuer, hash, from, to, custody, housekeeping].some((value) => value !== "");
}

/** The search's address; `cursor` is the start of an older page. */
export function searchHref(fields: SearchFields, cursor?: string): string {
  const query = new URLSearchParams();
  for (const name of fieldNames) if (fields[name].trim() !== "") query.set(name, fields[name].trim());
  if (cursor !== undefined) query.set("cursor", cursor);
  return query.size === 0 ? "/search" : `/search?${query}`;
}

/** The query for the notary. Invalid values, such as half a date, are left out. */
export function toQuery(fields: SearchFields, cursor: string | null): Record<string, string> {
  const from = startOfDay(fields.from, timeZone ?? "UTC");
  const to = endOfDay(fields.to, timeZone ?? "UTC") + 1;
  const hash = [fields.hash, fields.q].find(isHash);
  return {
    limit: String(pageSize),
    custody: String(fields.custody !== ""),
    housekeeping: String(fields.housekeeping !== "" || hash !== undefined), // whoever has the file wants its entry
    ...(fields.q !== "" && fields.q !== hash && { subject: fields.q }),
    ...(fields.issuer !== "" && { issuer: fields.issuer }),
    ...(hash !== undefined && { hash: normalizeHash(hash) }),
    ...(!Number.isNaN(from) && { from: new Date(from * 1000).toISOString() }),
    ...(!Number.isNaN(to) && { to: new Date(to * 1000).toISOString() }),
    ...(cursor !== null && { cursor }),
  };
}
