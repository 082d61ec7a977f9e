/** Shows what a feed has not taken to whoever may see its records, and carries out a person's dismissal. */
import { AttestryError, checkCustodyText } from "@attestry/core";
import type { FeedOpenRefusal, FeedRefusalPage } from "@attestry/core/client";
import type { Principal } from "@attestry/notary/internal/access";
import { definePageSize } from "@attestry/platform/internal/system";
import type { AlarmContext } from "./feed-alarms.ts";
import { filterAwaiting } from "./night/late-files.ts";
import {
  countOpen,
  findRefusalNight,
  pruneHeldRows,
  type RefusalEntry,
  readRefusalList,
  saveRefusalList,
  versionOfRefusals,
} from "./store/refusal-list.ts";

/** It names one entry by its `id`, or all by the `version` of the list that the person has seen. */
export interface Dismissal {
  readonly reason: string;
  readonly id?: string | undefined;
  readonly version?: string | undefined;
}

const listLength = definePageSize(100);

/** Whole exports, folders and archives come first, and then the newest rows. @param before the last id of the page before */
export async function listRefusals(
  { feed, target, store }: AlarmContext,
  principal: Principal,
  before: string | undefined,
): Promise<FeedRefusalPage> {
  const nights = await store.listNights(feed);
  const { entries, heldRows } = await readRefusalList(store, nights);
  const isRow = ({ refusal }: RefusalEntry): number => Number(refusal !== undefined);
  const open = entries
    .filter(({ isDismissed }) => !isDismissed)
    .sort((a, b) => isRow(a) - isRow(b) || Date.parse(b.since) - Date.parse(a.since));
  const start = before === undefined ? 0 : open.findIndex(({ id }) => id === before) + 1 || open.length;
  const page = open.slice(start, start + listLength());
  const numbers = page.flatMap(({ number }) => number ?? []);
  const insights = await target.readInsights(principal, numbers);
  const hidden = new Set(numbers.filter((_, index) => insights[index] === "none"));
  const held = new Set(heldRows.map(({ item }) => item.record.number));
  function show({ fingerprint: _fingerprint, origins: _origins, number, ...entry }: RefusalEntry): FeedOpenRefusal {
    if (number === undefined || entry.refusal === undefined) return entry;
    const { detail: _detail, ...place } = entry.refusal;
    return hidden.has(number) ? { ...entry, refusal: place } : { ...entry, number, awaitsFile: held.has(number) };
  }
  return { refusals: page.map(show), count: countOpen(entries), version: versionOfRefusals(nights) };
}

/**
 * No night of the feed may run meanwhile.
 * @throws POLICY_FORBIDDEN, MALFORMED_REQUEST; CONFLICT_EXISTS if the entry is not open, or the list has changed
 */
export async function dismissRefusals(
  { feed, target, store }: AlarmContext,
  principal: Principal,
  { reason, id, version }: Dismissal,
): Promise<void> {
  checkCustodyText(reason, "reason");
  if ((id === undefined) === (version === undefined))
    throw new AttestryError(
      "MALFORMED_REQUEST",
      'Name one refusal by its "id", or all by the "version" of their list.',
    );
  if (!target.mayDecide(principal))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "Only an officer who decides this feed's alarms dismisses its refusals.",
    );
  const nights = await store.listNights(feed);
  if (version !== undefined && version !== versionOfRefusals(nights))
    throw new AttestryError("CONFLICT_EXISTS", "The refusals have changed meanwhile. Read them again.");
  const list = await readRefusalList(store, nights);
  const chosen = new Set(list.entries.filter((entry) => !entry.isDismissed && entry.id === (id ?? entry.id)));
  const night = findRefusalNight(nights);
  if (night === undefined || chosen.size === 0)
    throw new AttestryError(
      "CONFLICT_EXISTS",
      "No such refusal is open. It may have been taken or dismissed meanwhile.",
    );
  const numbers = new Set([...chosen].map(({ number }) => number));
  const entries = list.entries.map(
    (entry): RefusalEntry => (chosen.has(entry) ? { ...entry, isDismissed: true } : entry),
  );
  const heldRows = list.heldRows.filter(({ item }) => !numbers.has(item.record.number));
  await saveRefusalList(store, feed, { entries, heldRows }, (refusals) =>
    store.putDismissal(
      principal,
      feed,
      { ...night, refusals },
      { refusal: id ?? "all", count: countOpen([...chosen]), reason },
    ),
  );
}

/** Deletes the held rows of records that were erased, shielded or sealed since. @param now whole seconds of Unix time */
export function reviewHeldRows({ feed, target, store }: AlarmContext, now: number): Promise<void> {
  return pruneHeldRows(store, feed, (rows) => filterAwaiting(target, rows, now * 1000));
}
