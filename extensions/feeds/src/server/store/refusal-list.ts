/**
 * What a feed has not taken. The log has how much of it is open, so that deleting a row hides nothing. The lists name
 * records, so they are stored encrypted, and each is deleted once another has replaced it.
 */
import type { FeedLine, FeedOpenRefusal } from "@attestry/core/client";
import { inChunks } from "@attestry/platform/internal/system";
import type { FeedItem } from "../model/feed-target.ts";
import { type Unread, unreadCodes } from "../sources/export-source.ts";
import type { FeedStore, RefusalSummary, StoredNight, StoredPages } from "./feed-store.ts";

export interface RefusalEntry extends Omit<FeedOpenRefusal, "awaitsFile"> {
  /** A keyed hash of what was refused. A dismissal holds while it stays the same. */
  readonly fingerprint: string;
  /** What its export is known by, should that be read again. */
  readonly origins: readonly string[];
  readonly isDismissed?: true;
  /** An archive that a row has named as its file. It is kept as dismissed and without its name, for later nights. */
  readonly isOwnFile?: true;
}

/** A row of a feed of changes that came without its file. The office does not send it again when the file comes. */
export interface HeldRow {
  /** Without files. */
  readonly item: FeedItem;
  readonly filePatterns: readonly string[];
  /** ISO 8601. */
  readonly since: string;
  /** A keyed hash of files that were refused, so that they are not tried each night. */
  readonly refusedFiles?: string | undefined;
}

export interface RefusalList {
  readonly entries: readonly RefusalEntry[];
  readonly heldRows: readonly HeldRow[];
}

const pageSize = 1000;
const maxNamedUnread = 20;

export const countOpen = (entries: readonly RefusalEntry[]): number =>
  entries.reduce((sum, { isDismissed, count }) => sum + (isDismissed ? 0 : count), 0);

export const isUnread = ({ problem }: RefusalEntry): boolean => unreadCodes.some((code) => code === problem);

export const entryIdOf = (hashText: (text: string) => string, ...key: unknown[]): string =>
  hashText(JSON.stringify(["refusal", ...key])).slice(0, 32);

/** The night whose row says what is open. If no night has `refusals`, that is the last one that has ended. */
export function findRefusalNight(nights: readonly StoredNight[]): StoredNight | undefined {
  const sizeOf = ({ refusals }: StoredNight): number => refusals?.logSize ?? -1;
  return nights
    .filter(({ state }) => state !== "running")
    .reduce<StoredNight | undefined>((last, night) => (last && sizeOf(last) > sizeOf(night) ? last : night), undefined);
}

export function countOpenRefusals(nights: readonly StoredNight[]): number {
  const night = findRefusalNight(nights);
  return night?.refusals?.openCount ?? night?.counts.refused ?? 0;
}

/** Changes whenever the open entries do. */
export function versionOfRefusals(nights: readonly StoredNight[]): string {
  const night = findRefusalNight(nights);
  return night?.refusals?.entries?.id ?? night?.id ?? "";
}

/** Returns the number of pages. */
export async function putList(store: FeedStore, list: string, items: readonly unknown[]): Promise<number> {
  let page = 0;
  for await (const chunk of inChunks(items, pageSize)) await store.putListPage(list, page++, chunk);
  return page;
}

/** Undefined if a page is lost. */
async function readPages<T>(
  store: Pick<FeedStore, "readListPage">,
  pages: StoredPages | undefined,
): Promise<T[] | undefined> {
  const items: T[] = [];
  for (let page = 0; pages !== undefined && page < pages.count; page++) {
    const next = await store.readListPage<T>(`list ${pages.id}`, page);
    if (next === undefined) return undefined;
    items.push(...next);
  }
  return items;
}

/** Whatever the stored entries do not account for is one entry, so that the log's count stays open. */
export async function readRefusalEntries(
  store: Pick<FeedStore, "loadHasher" | "readLines" | "readListPage">,
  nights: readonly StoredNight[],
): Promise<RefusalEntry[]> {
  const night = findRefusalNight(nights);
  if (night === undefined || (night.refusals === undefined && night.counts.refused === 0)) return [];
  const hashText = await store.loadHasher();
  const common = { night: night.id, name: night.name, since: night.startedAt, fingerprint: "", origins: [] };
  const toEntry = ({ number, refusal }: FeedLine, index: number): RefusalEntry[] => {
    const id = entryIdOf(hashText, number ?? [night.id, index]);
    return refusal === undefined ? [] : [{ ...common, id, count: 1, refusal, ...(number && { number }) }];
  };
  const stored =
    night.refusals === undefined
      ? (await store.readLines(night.id))?.flatMap(toEntry)
      : await readPages<RefusalEntry>(store, night.refusals.entries);
  const entries = [...new Map(stored?.map((entry) => [entry.id, entry])).values()];
  const count = countOpenRefusals(nights) - countOpen(entries);
  if (count <= 0) return entries;
  const problem = stored === undefined ? "lost" : "unlisted";
  return [...entries, { ...common, id: entryIdOf(hashText, problem, night.id), count, problem }];
}

export async function readRefusalList(store: FeedStore, nights: readonly StoredNight[]): Promise<RefusalList> {
  return {
    entries: await readRefusalEntries(store, nights),
    // Without its row, a refusal only stays open.
    heldRows: (await readPages<HeldRow>(store, findRefusalNight(nights)?.refusals?.heldRows)) ?? [],
  };
}

/** The numbers of the records whose last row had the correction flag. Undefined if the list is lost. */
export async function readFlagged(store: FeedStore, nights: readonly StoredNight[]): Promise<Set<string> | undefined> {
  const numbers = await readPages<string>(store, findRefusalNight(nights)?.refusals?.flagged);
  return numbers && new Set(numbers);
}

/** The first of these folders and archives that no night has listed. */
export async function filterUnlisted(store: FeedStore, feed: string, unread: readonly Unread[]): Promise<Unread[]> {
  if (unread.length === 0) return [];
  const hashText = await store.loadHasher();
  const listedIds = new Set((await readRefusalEntries(store, await store.listNights(feed))).map(({ id }) => id));
  return unread.filter(({ code, path }) => !listedIds.has(entryIdOf(hashText, code, path))).slice(0, maxNamedUnread);
}

/** The rows that were refused before the feed took its sets one by one, and that no later set has had. */
export function listUnmerged(entries: readonly RefusalEntry[], nights: readonly StoredNight[]): RefusalEntry[] {
  const mergedIds = new Set(nights.flatMap(({ id, set }) => (set === undefined ? id : [])));
  return entries.filter(({ number, night }) => number !== undefined && mergedIds.has(night));
}

/** The first folders and archives among the open entries. */
export async function listUnread(store: FeedStore, nights: readonly StoredNight[]): Promise<Omit<Unread, "size">[]> {
  const { hasUnread, entries } = findRefusalNight(nights)?.refusals ?? {};
  const first = hasUnread && entries ? await store.readListPage<RefusalEntry>(`list ${entries.id}`, 0) : undefined;
  return (first ?? []).slice(0, maxNamedUnread).flatMap(({ problem, file: path = "", isDismissed }) => {
    const code = unreadCodes.find((known) => known === problem);
    return code === undefined || isDismissed ? [] : { path, code };
  });
}

/** Stores the lists, has `log` write their summary, and then deletes the lists before them. `flagged` stays unless it is given. */
export async function saveRefusalList<Result>(
  store: FeedStore,
  feed: string,
  { entries, heldRows, flagged }: RefusalList & { readonly flagged?: readonly string[] | undefined },
  log: (summary: RefusalSummary) => Promise<Result>,
): Promise<Result> {
  const hashText = await store.loadHasher();
  const earlier = findRefusalNight(await store.listNights(feed))?.refusals;
  async function putPages(items: readonly unknown[]): Promise<StoredPages | undefined> {
    if (items.length === 0) return undefined;
    const id = hashText(JSON.stringify([feed, items])).slice(0, 32);
    return { id, count: await putList(store, `list ${id}`, items) };
  }
  const isOpenUnread = (entry: RefusalEntry): boolean => isUnread(entry) && !entry.isDismissed;
  const lists = {
    entries: await putPages(entries.toSorted((a, b) => Number(isOpenUnread(b)) - Number(isOpenUnread(a)))),
    heldRows: await putPages(heldRows),
    flagged: flagged === undefined ? earlier?.flagged : await putPages(flagged),
  };
  const isOld = ({ id }: StoredPages): boolean => !Object.values(lists).some((list) => list?.id === id);
  await removePages(store, earlier?.replaced?.filter(isOld));
  const replaced = [earlier?.entries ?? [], earlier?.heldRows ?? [], earlier?.flagged ?? []].flat().filter(isOld);
  const result = await log({
    ...lists,
    logSize: Math.max(store.readLogSize(), (earlier?.logSize ?? 0) + 1),
    openCount: countOpen(entries),
    ...(entries.some(isOpenUnread) && { hasUnread: true }),
    ...(replaced.length > 0 && { replaced }),
  });
  await removePages(store, replaced);
  return result;
}

async function removePages(store: FeedStore, lists: readonly StoredPages[] = []): Promise<void> {
  for (const { id, count } of lists)
    for (let page = 0; page < count; page++) await store.removeListPage(`list ${id}`, page);
}

/** Deletes held rows at once, without waiting for a night. */
export async function pruneHeldRows(
  store: FeedStore,
  feed: string,
  keep: (rows: readonly HeldRow[]) => Promise<HeldRow[]>,
): Promise<void> {
  const { heldRows } = findRefusalNight(await store.listNights(feed))?.refusals ?? {};
  for (let page = 0; heldRows !== undefined && page < heldRows.count; page++) {
    const rows = (await store.readListPage<HeldRow>(`list ${heldRows.id}`, page)) ?? [];
    const kept = await keep(rows);
    if (kept.length < rows.length) await store.updateListPage(`list ${heldRows.id}`, page, kept);
  }
}
