/**
 * A forgiving search: it accepts variants of a record number, and a part of an issuer's name. It merges the results of
 * several exact searches.
 */
import { custodyContentType, handOverKind, type Statement, tidyText } from "@attestry/core";
import type { EntryPage, EntryQuery, FoundEntry } from "./find-entries.ts";
import { numberVariants } from "./number-variants.ts";

export interface LooseQuery extends EntryQuery {
  /** Whether the vault's custody events are listed too. */
  readonly includeCustody: boolean;
  /** Whether the other events that Attestry records for itself are listed too. Default: true. */
  readonly includeHousekeeping?: boolean | undefined;
  /** A second name under which `issuer` finds an issuer, by that issuer's own name. */
  readonly issuerAliases?: ReadonlyMap<string, string> | undefined;
}

export interface SearchableLog {
  find(query: EntryQuery): Promise<EntryPage>;
  /** The enrolled issuers. An issuer without a name is a root, whose certificates may use any of their own names. */
  readonly issuers: { list(): readonly { readonly issuer?: string | undefined }[] };
}

/** One exact search, and the position at which it continues. */
type Branch = Pick<EntryQuery, "subject" | "issuer" | "beforeIndex">;

/** The most entries that a page reads before it ends with a `next`, not counting the first query of each branch. */
const maxEntriesRead = 1000;
/** If more issuers than this match, the search reads the log in order and filters it, instead of using the index. */
const maxIssuers = 50;

/** Returns a page of results, newest first. A page may be empty and still have a `next`. */
export async function findLoosely(log: SearchableLog, query: LooseQuery): Promise<EntryPage> {
  const branches = await branchesOf(log, query);
  const entriesPerQuery = Math.min(query.limit, Math.ceil(maxEntriesRead / branches.length));
  const matches = filterOf(query);
  const results: FoundEntry[] = [];
  const pendingBranches: (Branch & { readonly beforeIndex: number })[] = [];
  const advance = async (branch: Branch): Promise<void> => {
    const { entries, next } = await log.find({
      ...query,
      subject: undefined,
      issuer: undefined,
      ...branch,
      limit: entriesPerQuery,
    });
    results.push(...entries.filter(matches));
    if (next !== undefined) pendingBranches.push({ ...branch, beforeIndex: next });
  };
  for (const branch of branches) await advance(branch);
  for (let entriesRead = 0; ; entriesRead += entriesPerQuery) {
    // The results are complete only down to the position of the branch that has advanced least.
    const slowestBranch = pendingBranches.sort((a, b) => a.beforeIndex - b.beforeIndex).pop();
    const confirmedResults = results
      .filter(({ index }) => index >= (slowestBranch?.beforeIndex ?? 0))
      .sort((a, b) => b.index - a.index);
    const entries = confirmedResults.slice(0, query.limit);
    if (confirmedResults.length > query.limit) return { entries, next: entries.at(-1)?.index };
    if (slowestBranch === undefined || entriesRead >= maxEntriesRead)
      return { entries, next: slowestBranch?.beforeIndex };
    await advance(slowestBranch);
  }
}

/**
 * Splits the query into branches. Each uses at most one index key. An empty branch (`{}`) narrows by neither subject
 * nor issuer, and relies on the filter.
 */
async function branchesOf(
  log: SearchableLog,
  { digest, subject, issuer, issuerAliases }: LooseQuery,
): Promise<Branch[]> {
  if (digest !== undefined) return [{}];
  if (subject !== undefined) return numberVariants(subject).map((number) => ({ subject: number }));
  if (issuer === undefined) return [{}];
  const enrolledNames = log.issuers.list().map((enrollment) => enrollment.issuer);
  const names = new Set(enrolledNames.filter((name) => name !== undefined && matchesName(name, issuer, issuerAliases)));
  const isFullName = (await log.find({ issuer, limit: 1 })).entries.length > 0;
  if (isFullName) names.add(issuer);
  if (names.size > maxIssuers || (enrolledNames.includes(undefined) && !isFullName)) return [{}];
  return [...names].map((name) => ({ issuer: name }));
}

function filterOf({
  subject,
  issuer,
  includeCustody,
  includeHousekeeping = true,
  issuerAliases,
}: LooseQuery): (entry: FoundEntry) => boolean {
  const numbers = subject === undefined ? undefined : new Set(numberVariants(subject));
  return ({ statement }) =>
    (statement.contentType === custodyContentType ? includeCustody : includeHousekeeping || !isEvent(statement)) &&
    (numbers === undefined || numbers.has(statement.subject)) &&
    (issuer === undefined || matchesName(statement.issuer, issuer, issuerAliases));
}

/** Whether the entry is one of Attestry's own events, such as an action or a register's step, and not a document. */
function isEvent({ contentType = "", subject }: Statement): boolean {
  const isHandOver = contentType === handOverKind.contentType && subject === handOverKind.subject;
  return isHandOver || /^application\/vnd\.attestry[.-]/.test(contentType);
}

/** Whether the name, with its alias, has every typed word, whatever its case and accents. */
function matchesName(name: string, input: string, aliases: LooseQuery["issuerAliases"]): boolean {
  const normalize = (text: string): string => tidyText(text).normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase();
  const normalizedName = normalize(`${name} ${aliases?.get(name) ?? ""}`);
  return normalize(input)
    .split(" ")
    .every((word) => normalizedName.includes(word));
}
