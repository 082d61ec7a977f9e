/** The search parameters in the page's address, so that a search can be shared as a link. */

/** The search form's fields as the user typed them; a field that was not filled in is empty. */
export interface SearchFields {
  readonly subject: string;
  readonly issuer: string;
  /** Hexadecimal. */
  readonly hash: string;
  /** The first and the last day, like 2026-11-22. */
  readonly from: string;
  readonly to: string;
  /** "yes" lists custody events too. */
  readonly custody: string;
}

const names = ["subject", "issuer", "hash", "from", "to", "custody"] as const;
const pageLength = 20;
const day = 86_400_000;

export function readFields(query: URLSearchParams): SearchFields {
  const [subject = "", issuer = "", hash = "", from = "", to = "", custody = ""] = names.map(
    (name) => query.get(name) ?? "",
  );
  return { subject, issuer, hash, from, to, custody };
}

/** The search's address; `cursor` is the start of an older page. */
export function searchHref(fields: SearchFields, cursor?: string): string {
  const query = new URLSearchParams();
  for (const name of names) if (fields[name].trim() !== "") query.set(name, fields[name].trim());
  if (cursor !== undefined) query.set("cursor", cursor);
  return query.size === 0 ? "/search" : `/search?${query}`;
}

/** Removes white space and converts to lower case, since hashes are copied in many forms. */
export function tidyHash(text: string): string {
  return text.replaceAll(/\s/g, "").toLowerCase();
}

export function isHash(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(tidyHash(text));
}

/** The query for the notary. Invalid values, such as half a date, are left out. */
export function toQuery(fields: SearchFields, cursor: string | null): Record<string, string> {
  const from = Date.parse(fields.from);
  const to = Date.parse(fields.to);
  return {
    limit: String(pageLength),
    custody: String(fields.custody !== ""),
    ...(fields.subject !== "" && { subject: fields.subject }),
    ...(fields.issuer !== "" && { issuer: fields.issuer }),
    ...(isHash(fields.hash) && { hash: tidyHash(fields.hash) }),
    ...(!Number.isNaN(from) && { from: new Date(from).toISOString() }),
    ...(!Number.isNaN(to) && { to: new Date(to + day).toISOString() }), // including the whole last day
    ...(cursor !== null && { cursor }),
  };
}
