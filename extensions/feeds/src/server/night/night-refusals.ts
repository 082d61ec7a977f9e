/** Gathers what a night refuses, in bounded memory, and works out what is open after it. */
import type { FeedOpenRefusal, FeedRefusal } from "@attestry/core/client";
import { entryIdOf, isUnread, type RefusalEntry } from "../store/refusal-list.ts";

export type Refused = Pick<RefusalEntry, "id" | "fingerprint" | "count" | "number" | "refusal" | "problem" | "file"> &
  Partial<Pick<RefusalEntry, "origins" | "name" | "night" | "isDismissed" | "isOwnFile">>;

export interface RefusalCollector {
  /** @param content changes whenever the row does, but not when it only moves */
  addRow(number: string | undefined, refusal: FeedRefusal, content: string): void;
  /** @param key tells it from others with that problem */
  addProblem(
    problem: NonNullable<FeedOpenRefusal["problem"]>,
    key: string,
    facts?: Pick<Refused, "file" | "origins" | "name" | "night" | "isDismissed" | "isOwnFile"> & {
      readonly content?: unknown;
    },
  ): void;
  /** The rows for which the list has no room are one entry. */
  list(): Refused[];
}

/** At most so many rows are listed as open, and so many as dismissed. */
export const maxListedRows = 10_000;

export function createRefusalCollector(
  earlier: readonly RefusalEntry[],
  hashText: (text: string) => string,
  maxRows: number = maxListedRows,
): RefusalCollector {
  const earlierById = new Map(earlier.map((entry) => [entry.id, entry]));
  const refused = new Map<string, Refused>();
  let room = maxRows - earlier.filter(({ refusal, isDismissed }) => refusal && !isDismissed).length;
  let unlistedCount = 0;
  let unlistedSum = 0n;
  return {
    addRow(rowNumber, refusal, rowContent) {
      // A row of totals has other figures each night, and must stay dismissed all the same.
      const [number, content] = refusal.code === "not_record" ? [undefined, ""] : [rowNumber, rowContent];
      const fingerprint = entryIdOf(hashText, number, refusal.code, content);
      const id = number === undefined ? fingerprint : entryIdOf(hashText, number);
      const [twin, known] = [refused.get(id), earlierById.get(id)];
      if (twin !== undefined) {
        if (number === undefined) refused.set(id, { ...twin, count: twin.count + 1 });
      } else if (known !== undefined || room > 0) {
        // A dismissed row that returns takes its room again, so that the same export lists the same rows.
        if (known === undefined || known.isDismissed) room -= 1;
        refused.set(id, { id, fingerprint, count: 1, refusal, ...(number && { number }) });
      } else {
        unlistedCount += 1;
        unlistedSum = BigInt.asUintN(128, unlistedSum + BigInt(`0x${fingerprint}`));
      }
    },
    addProblem(problem, key, { content, ...facts } = {}) {
      const id = entryIdOf(hashText, problem, key);
      refused.set(id, { ...facts, id, fingerprint: entryIdOf(hashText, content), count: 1, problem });
    },
    list() {
      const id = entryIdOf(hashText, "unlisted", unlistedSum.toString(16));
      const unlisted = { id, fingerprint: id, count: unlistedCount, problem: "unlisted" } as const;
      return [...refused.values(), ...(unlistedCount > 0 ? [unlisted] : [])];
    },
  };
}

export interface SettlingNight extends Pick<RefusalEntry, "night" | "name" | "since" | "origins"> {
  /** The place of its whole day. A set that lacks a table is known by that, since its runs cannot be told apart yet. */
  readonly dayPlace?: string | undefined;
  /** Its tables were read, and no later export was taken before it. */
  readonly isNewest: boolean;
  /** It has every record, so what it does not refuse again is mended. */
  readonly isComplete: boolean;
  hasRow(number: string): boolean;
  isCompleted(number: string): boolean;
  hasRead(path: string): boolean;
}

function isSettled(entry: RefusalEntry, night: SettlingNight): boolean {
  const isSameExport = entry.origins.some((origin) => night.origins.includes(origin));
  // An older row does not stand in for a later one that was refused.
  if (entry.number !== undefined)
    return night.isCompleted(entry.number) || (night.hasRow(entry.number) && (night.isNewest || isSameExport));
  if (entry.problem === "export_incomplete" && entry.origins[0] === night.dayPlace) return true;
  if (isUnread(entry) && entry.file !== undefined && night.hasRead(entry.file)) return true;
  return isSameExport || (night.isNewest && night.isComplete);
}

/** The entries after a night. Its own come last. */
export function settleRefusals(
  earlier: readonly RefusalEntry[],
  refused: readonly Refused[],
  night: SettlingNight,
  maxDismissed: number = maxListedRows,
): RefusalEntry[] {
  const earlierById = new Map(earlier.map((entry) => [entry.id, entry]));
  const own = refused.map((item): RefusalEntry => {
    const known = earlierById.get(item.id);
    const isSame = known?.fingerprint === item.fingerprint && known.count >= item.count && !known.isOwnFile;
    const isKnownLater = known?.number !== undefined && !night.isNewest && !isSettled(known, night);
    if (isKnownLater && !known.isDismissed) return known;
    const entry = { night: night.night, name: night.name, origins: night.origins, ...item };
    const since = known !== undefined && (isSame || !known.isDismissed) ? known.since : night.since;
    return { ...entry, since, ...(isSame && known.isDismissed && { isDismissed: true }) };
  });
  const ownIds = new Set(own.map(({ id }) => id));
  const rest = earlier.filter((entry) => !ownIds.has(entry.id) && !isSettled(entry, night));
  const dismissed = rest.filter(({ isDismissed }) => isDismissed);
  const room = Math.max(0, maxDismissed - own.filter(({ isDismissed }) => isDismissed).length);
  const forgotten = new Set(dismissed.slice(0, Math.max(0, dismissed.length - room)));
  return [...rest.filter((entry) => !forgotten.has(entry)), ...own];
}
