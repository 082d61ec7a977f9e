/**
 * Version 0.5.0 dropped words such as NA and Null from names. A row that has not changed since then raises no alarm: its
 * record gets the word back as a correction, or else stays as it is.
 */
import { isOwnNameField } from "@attestry/intake/feed";
import type { Comparison, FeedTarget } from "../../model/feed-target.ts";
import type { StoredNight } from "../../store/feed-store.ts";
import type { Candidate } from "../night-context.ts";

export interface ComparedRow {
  readonly candidate: Candidate;
  readonly comparison: Comparison;
}

export interface FormerReadings {
  /** Only a record that was last written before this entry of the log gets a word back without a person. */
  readonly restoresBefore: number;
  /** Version 0.5.0 has read exports by the same settings. */
  readonly hasReleasedSettings: boolean;
}

/**
 * A word comes back once: a full export has every row in its first night with these settings, and a later record of a feed
 * of changes has lost none. After that, such a word is a change that the export's writer has made.
 */
export function findFormerReadings(
  { hash, mapping }: { readonly hash: string; readonly mapping: { readonly scope: string } },
  nights: readonly Pick<StoredNight, "definition" | "state" | "startSize" | "tablesDigest">[],
): FormerReadings {
  const taken = nights.filter(({ definition, state }) => definition === hash && state === "taken");
  // The nights of version 0.5.0 have no digest of their tables.
  const first = taken.find(({ tablesDigest }) => tablesDigest !== undefined);
  const hasReleasedSettings = taken.some(({ tablesDigest }) => tablesDigest === undefined);
  if (first === undefined) return { restoresBefore: Number.POSITIVE_INFINITY, hasReleasedSettings };
  return { restoresBefore: mapping.scope === "full" ? 0 : first.startSize, hasReleasedSettings };
}

/** Settings of version 0.5.0 go on leaving a column of placeholders, such as None for no middle name, out of new records. */
function withoutCommonText({ former, ...candidate }: Candidate): Candidate | undefined {
  return former?.keepsCommonText === "all" ? { ...candidate, item: former.item } : undefined;
}

/** Whether the change only completes names, and the record may take it without a person. */
function isRestoration({ candidate, comparison }: ComparedRow): boolean {
  if (comparison.kind !== "different" || candidate.former?.keepsCommonText) return false;
  const { differences, obstacle, refusal, mayDisclose, isEarlierVersion } = comparison;
  if (obstacle !== undefined || refusal !== undefined || mayDisclose || isEarlierVersion) return false;
  return differences.every(
    ({ part, name = "", before, after }) =>
      ["field", "entry", "holder"].includes(part) &&
      after !== undefined &&
      (before !== undefined || (part === "field" && isOwnNameField(name))),
  );
}

/**
 * Compares rows with their records. A row that differs is compared in its former reading too.
 * @param hasAlarm whether a row's difference has an alarm already
 */
export async function compareRows(
  target: Pick<FeedTarget, "compare">,
  candidates: readonly Candidate[],
  { isOlder, restoresBefore, hasReleasedSettings }: FormerReadings & { readonly isOlder: boolean },
  hasAlarm: (row: ComparedRow) => boolean,
): Promise<ComparedRow[]> {
  const comparisons = await target.compare(candidates.map(({ item }) => item));
  const rows = candidates.map((candidate, index) => {
    const comparison = comparisons[index] as Comparison;
    const isAsFormerly = hasReleasedSettings && comparison.kind === "absent";
    return { candidate: (isAsFormerly && withoutCommonText(candidate)) || candidate, comparison };
  });
  const rereads = rows.flatMap((row, index) => {
    const { former, ...candidate } = row.candidate;
    if (former === undefined || row.comparison.kind !== "different" || hasAlarm(row)) return [];
    const { record, emptyFields = [], fingerprint } = former.item;
    const item = { ...candidate.item, record, emptyFields, fingerprint };
    return { row, index, candidate: { ...candidate, item, fingerprint: former.fingerprint } };
  });
  if (rereads.length === 0) return rows;
  const formerComparisons = await target.compare(rereads.map(({ candidate }) => candidate.item));
  for (const [position, { row, index, candidate }] of rereads.entries()) {
    const comparison = formerComparisons[position] as Comparison;
    const isSame = comparison.kind === "same";
    const getsFirstFile =
      comparison.kind === "different" && comparison.isFirstFile && comparison.differences[0]?.part === "file";
    if (isSame && !isOlder && isRestoration(row)) {
      const restoresName = (comparison.written?.entryIndex ?? 0) < restoresBefore;
      rows[index] = { ...row, candidate: { ...row.candidate, restoresName } };
    }
    // The cache gets the row's present fingerprint, so that a large column of placeholders is compared only once.
    else if (isSame && row.candidate.former?.keepsCommonText)
      rows[index] = { candidate: { ...candidate, fingerprint: row.candidate.fingerprint }, comparison };
    else if (isSame || getsFirstFile || hasAlarm({ candidate, comparison })) rows[index] = { candidate, comparison };
  }
  return rows;
}
