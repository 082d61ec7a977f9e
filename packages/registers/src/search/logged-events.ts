/**
 * Finds the steps and erasures in the log, and their rows. The index follows the log and not the tables, so a row that
 * somebody added is not counted, and one that they deleted is noticed as lost.
 */

import { hash } from "node:crypto";
import { equalBytes, type Statement, sha256 } from "@attestry/core";
import { fallbackIf, hasCode, isRefusal } from "@attestry/core/internal/fallback";
import { parseIfStatement } from "@attestry/core/map";
import { erasureContentType, stepContentType } from "@attestry/core/register";
import type { EntryRun, NotaryState } from "@attestry/notary/internal/map";
import { selectRows } from "@attestry/platform/internal/sql";
import { type IsAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import type { StoredStep } from "../model/history-step.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { readStepsAt } from "../store/tables/step-queries.ts";

/** One of the notary's steps or erasures. A damaged entry may have been a step, and counts as one without a statement. */
export interface LoggedEvent {
  readonly entryIndex: number;
  readonly kind: "step" | "erasure";
  readonly statement: Statement | undefined;
}

/** Consecutive entries of the log. */
interface LogPage {
  readonly lastIndex: number;
  /** The last entry's hash, as `entryHashAt` returns it. */
  readonly lastHash: string;
  readonly events: readonly LoggedEvent[];
  /** More entries may follow. */
  readonly isFull: boolean;
}

export interface EventRows {
  readonly steps: readonly StoredStep[];
  /** Each from `encodeErasure`. */
  readonly erasures: readonly Uint8Array[];
  /** The events whose rows are missing, or are not what the log has. */
  readonly lostEvents: readonly LoggedEvent[];
}

/** The most events of a page. */
export const maxPageEvents = 500;
/** The most entries of a page. */
const maxPageEntries = 32_768;

const kindsByContentType = new Map<string | undefined, LoggedEvent["kind"]>([
  [stepContentType, "step"],
  [erasureContentType, "erasure"],
]);

/** `other`: an entry that is no statement. Undefined: beyond the log's end. */
type EntryContent = Statement | "damaged" | "other" | undefined;

async function readStatementAt(notaryState: NotaryState, entry: number): Promise<EntryContent> {
  try {
    return (await notaryState.log.readEntry(entry)).statement;
  } catch (error) {
    if (hasCode("FATAL_CORRUPT")(error)) return "damaged";
    if (hasCode("MALFORMED_REQUEST")(error)) return undefined;
    if (isRefusal(error)) return "other";
    throw error;
  }
}

const hashOf = (statement: EntryContent): string =>
  typeof statement === "object" ? hash("sha256", statement.toBeSigned) : "";

/** Ties an index to one history of the log. Empty if the log has no such entry, or it is damaged. */
export const entryHashAt = async (notaryState: NotaryState, entry: number): Promise<string> =>
  hashOf(await readStatementAt(notaryState, entry));

/** The events at entries that a page has listed before. */
export function readEventsAt(notaryState: NotaryState, entries: readonly number[]): Promise<LoggedEvent[]> {
  return Promise.all(
    entries.map(async (entryIndex) => {
      const content = await readStatementAt(notaryState, entryIndex);
      const statement = typeof content === "object" ? content : undefined;
      return { entryIndex, kind: kindsByContentType.get(statement?.contentType) ?? "step", statement };
    }),
  );
}

/** The returned function reads the page after an entry; undefined at the log's end. */
export function createLogPager(
  notaryState: NotaryState,
  isAwaited: IsAwaited,
): (after: number) => Promise<LogPage | undefined> {
  let run: EntryRun | undefined;
  /** A run with a damaged entry cannot be proved, so entries below this one are proved singly. */
  let proveSinglyBelow = 0;

  async function readRun(from: number): Promise<EntryRun | undefined> {
    for await (const firstRun of notaryState.log.scan(from)) return firstRun;
    return undefined;
  }

  /** @returns the entry's bytes if they came with a run; otherwise as `readStatementAt` */
  async function read(entry: number): Promise<Uint8Array | EntryContent> {
    if (run?.entries[entry - run.from] === undefined && entry >= proveSinglyBelow) {
      const nextRun = await readRun(entry).catch(fallbackIf(hasCode("FATAL_CORRUPT"), "damaged" as const));
      if (nextRun === "damaged") proveSinglyBelow = entry + maxPageEvents;
      else run = nextRun;
    }
    return (
      run?.entries[entry - run.from] ?? (entry < proveSinglyBelow ? readStatementAt(notaryState, entry) : undefined)
    );
  }

  return async (after) => {
    // An event may state no facts, and those of closed records all have one subject.
    const indexesByKey = new Map<string, Set<number>>();
    async function isNotaryEvent(index: number, statement: Statement): Promise<boolean> {
      if (!notaryState.isNotaryKey(statement.key.thumbprint)) return false;
      if ((statement.facts?.length ?? 0) > 0) return notaryState.isValidEvent({ index, statement });
      const { contentType = "", subject = "" } = statement;
      const id = `${contentType} ${subject}`;
      const indexes = indexesByKey.get(id) ?? new Set(await notaryState.listEventIndexes(contentType, subject));
      indexesByKey.set(id, indexes);
      return indexes.has(index);
    }

    await notaryState.log.refresh();
    const events: LoggedEvent[] = [];
    let lastIndex = after;
    let lastContent: Uint8Array | EntryContent;
    const isFull = (): boolean => events.length === maxPageEvents || lastIndex - after === maxPageEntries;
    while (!isFull()) {
      const content = await read(lastIndex + 1);
      if (content === undefined) break;
      await yieldToRequests(isAwaited);
      [lastIndex, lastContent] = [lastIndex + 1, content];
      const statement = content instanceof Uint8Array ? parseIfEvent(content) : content;
      if (statement === "damaged") events.push({ entryIndex: lastIndex, kind: "step", statement: undefined });
      if (typeof statement !== "object") continue;
      const kind = kindsByContentType.get(statement.contentType);
      if (kind !== undefined && (await isNotaryEvent(lastIndex, statement)))
        events.push({ entryIndex: lastIndex, kind, statement });
    }
    const lastHash = hashOf(lastContent instanceof Uint8Array ? parseIfStatement(lastContent) : lastContent);
    return lastIndex === after ? undefined : { lastIndex, lastHash, events, isFull: isFull() };
  };
}

function parseIfEvent(entry: Uint8Array): Statement | undefined {
  const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
  return bytes.includes(stepContentType) || bytes.includes(erasureContentType) ? parseIfStatement(entry) : undefined;
}

/** A row is written after its entry, so one that is lost here may be on its way. */
export async function readEventRows(store: RegisterStore, events: readonly LoggedEvent[]): Promise<EventRows> {
  const storedSteps = await readStepsAt(
    store,
    events.flatMap(({ entryIndex, kind }) => (kind === "step" ? entryIndex : [])),
  );
  const stepsByEntry = Map.groupBy(storedSteps, ({ entry }) => Number(entry));
  const steps: StoredStep[] = [];
  const erasures: Uint8Array[] = [];
  const lostEvents: LoggedEvent[] = [];
  for (const event of events) {
    const { entryIndex, kind, statement } = event;
    const matchesLog = (bytes: unknown): boolean =>
      statement !== undefined && bytes instanceof Uint8Array && equalBytes(statement.digest, sha256(bytes));
    const step = stepsByEntry.get(entryIndex)?.find((row) => matchesLog(row.step));
    const [erasure] = kind === "erasure" ? await selectRows(store, "erasures", { entry: entryIndex }) : [];
    if (step !== undefined) steps.push(step);
    else if (erasure !== undefined && matchesLog(erasure.body)) erasures.push(erasure.body);
    else lostEvents.push(event);
  }
  return { steps, erasures, lostEvents };
}
